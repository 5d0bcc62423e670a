// A suite: playbooks to run one after the other on one cluster, by their paths.

import { z } from "zod";
import type { ByWorkload, WorkloadSettings } from "../core/application/workload-settings.ts";
import { briefShape, type ExerciseBrief } from "../core/exercise-brief.ts";
import type { Problem, TargetSpec } from "../core/playbook.ts";
import { plainValue } from "./expression.ts";
import { checkSchema } from "./judge.ts";
import { locateFinding, makeProblem } from "./locate-finding.ts";
import { findForeignFile } from "./other-yaml.ts";
import { type Finding, sortProblems } from "./problem.ts";
import { id, text } from "./schema/fields.ts";
import { API_V1, API_VERSION } from "./schema/schema.ts";
import { target } from "./schema/target.ts";
import { toTargetSpec } from "./schema/target-spec.ts";
import { toWorkloadSettings, workloadsField } from "./schema/workloads.ts";
import { readTree } from "./tree.ts";

const values = z.record(z.string(), z.union([z.string(), z.number(), z.boolean()])).default({});

const entryShape = z.strictObject({
  playbook: text().meta({ description: "A path, or the name of a playbook." }),
  set: values.meta({ description: "Values for its parameters. --set overrides them." }),
});

export const suiteShape = z.strictObject({
  apiVersion: z.enum([API_V1, API_VERSION]).meta({ description: "Version of this format." }),
  kind: z.literal("Suite").meta({ description: "Kind of document." }),
  metadata: z
    .strictObject({
      name: id("a suite's name").meta({ description: "Identifies the suite." }),
      title: text().meta({ description: "What it is for, in a few words." }),
      description: text()
        .optional()
        .meta({ description: "When to run it, and how long it takes." }),
    })
    .meta({ description: "The suite's name and description." }),
  spec: z
    .strictObject({
      exercise: briefShape.optional().meta({
        description: "The exercise's purpose and participants, for the approver and the report.",
      }),
      target: target.optional().meta({
        description:
          "The target to create, and what to deploy to it. It replaces the playbooks' own. Paths start at the suite's folder.",
      }),
      set: values.meta({
        description:
          "Values for every playbook that has these parameters, also for an upgrade. A playbook's own set and --set override them.",
      }),
      workloads: workloadsField.default({}).meta({
        description:
          "Settings for single workloads, by NAME or NAMESPACE/NAME. They apply to every playbook that judges workloads, also to an upgrade.",
      }),
      playbooks: z
        .array(z.union([text(), entryShape]))
        .min(1)
        .meta({
          description:
            "Playbooks, folders or patterns to run, in order. Paths are relative to this file.",
        }),
    })
    .meta({ description: "What runs." }),
});

export interface Suite {
  readonly name: string;
  readonly title: string;
  readonly file: string;
  readonly brief: ExerciseBrief | null;
  readonly target: TargetSpec | null;
  readonly set: Readonly<Record<string, string>>;
  readonly workloads: ByWorkload<WorkloadSettings>;
  readonly place: (finding: Finding) => Problem;
  /** As written in the file, relative to its folder. */
  readonly playbooks: readonly {
    readonly name: string;
    readonly set: Readonly<Record<string, string>>;
  }[];
  /** Locates a problem at the n-th playbook entry. */
  readonly problemWith: (index: number, problem: Problem) => Problem;
  /** Locates a problem with a value that the n-th entry sets. */
  readonly problemWithValue: (index: number, finding: Finding) => Problem;
}

/** Parses a suite; null if the file is not one, which leaves it to the playbook parser. */
export function readSuite(
  source: string,
  file: string,
): Suite | { readonly problems: readonly Problem[] } | null {
  const body = source.startsWith("\ufeff") ? source.slice(1) : source;
  const isInBraces =
    body.trimStart().startsWith("{") &&
    /["']?\bkind["']?\s*:\s*["']?Suite["']?\s*[,}]/.test(source);
  if (!isInBraces && !/^["']?kind["']?\s*:\s*["']?Suite["']?\s*(#.*)?$/m.test(body)) return null;
  if (findForeignFile(body) !== null) return null;
  const { tree, lines, problems: textProblems } = readTree(body);
  const problems: Problem[] = textProblems.map((found) =>
    makeProblem(found.span, found, file, body, lines),
  );
  if (tree === null) return { problems: sortProblems(problems) };
  const place = (finding: Finding): Problem =>
    makeProblem(locateFinding(tree, finding, body), finding, file, body, lines);
  const report = (finding: Finding): void => void problems.push(place(finding));
  const skip = new Set<string>();
  const shape = checkSchema(suiteShape, plainValue(tree, null, report, skip), [], { report, skip });
  if (shape === undefined || problems.length > 0) return { problems: sortProblems(problems) };
  return {
    name: shape.metadata.name,
    title: shape.metadata.title,
    file,
    brief: shape.spec.exercise ?? null,
    target: shape.spec.target === undefined ? null : toTargetSpec(shape.spec.target),
    set: toTexts(shape.spec.set),
    workloads: Object.fromEntries(
      Object.entries(shape.spec.workloads).map(([name, each]) => [name, toWorkloadSettings(each)]),
    ),
    place,
    playbooks: shape.spec.playbooks.map((entry) =>
      typeof entry === "string"
        ? { name: entry, set: {} }
        : { name: entry.playbook, set: toTexts(entry.set) },
    ),
    problemWithValue: (index, finding) =>
      place({ ...finding, path: ["spec", "playbooks", index, "set", ...finding.path] }),
    problemWith: (index, { file: entry, message, hint }) =>
      place({
        code: "unreadable",
        message: `"${entry}": ${message}`,
        hint: hint ?? undefined,
        path: ["spec", "playbooks", index],
      }),
  };
}

function toTexts(set: z.output<typeof values>): Readonly<Record<string, string>> {
  return Object.fromEntries(Object.entries(set).map(([name, value]) => [name, String(value)]));
}
