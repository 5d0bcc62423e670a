// Plans a suite, or several playbooks, as one exercise.

import { emit, type Io } from "../../../app/io.ts";
import { findExperimental } from "../../../app/plan/experimental.ts";
import { savePlanFile } from "../../../app/plan/plan-file.ts";
import type { SuiteRequest } from "../../../app/plan/suite-request.ts";
import { fitToTarget } from "../../../app/playbooks/load-playbooks.ts";
import { useTarget } from "../../../app/target/use-target.ts";
import { createError } from "../../../core/errors.ts";
import { EXIT } from "../../../core/outcome.ts";
import { displayName } from "../../../core/playbook-names.ts";
import { oneLine } from "../../../report/html/escape.ts";
import { resolveDrill } from "../../../runner/plan/resolve-drill.ts";
import { exerciseDigest } from "../../../runner/plan/rule.ts";
import { say, type Text } from "../../../text/say.ts";
import { wallNow } from "../../../util/clock.ts";
import { redactDeep } from "../../../util/redact.ts";
import type { ExercisePlan } from "../core/records/exercise.ts";
import { computeDigests } from "../runner/compute-digests.ts";
import { traceLimits } from "./limit-origins.ts";

/** Far more than fit into one evening; each takes seconds to plan. */
const MAX_DRILLS = 200;

export interface PlannedExercise {
  readonly exercise: ExercisePlan;
  readonly digest: string;
  /** Refusals that may no longer apply at run time, such as a change freeze. */
  readonly notNow: readonly string[];
  readonly needsApproval: boolean;
  /** What the plan relies on that never ran on the real thing. */
  readonly experimental: readonly string[];
  readonly exitCode: number;
}

export async function planExercise(io: Io, options: SuiteRequest): Promise<PlannedExercise> {
  const { playbooks, suite, registry, seed, named, target: request, out } = options;
  if (request.name === null)
    throw createError(
      "USAGE",
      say`planning an exercise needs an existing cluster`,
      say`add --target cluster:NAME, or start a local cluster with "firedrill up" and add --target local:NAME`,
    );
  if (named.includes("-"))
    throw createError(
      "USAGE",
      say`an exercise can't take a playbook from standard input`,
      say`name a file`,
    );
  if (playbooks.length > MAX_DRILLS)
    throw createError(
      "USAGE",
      say`an exercise can have at most ${MAX_DRILLS} playbooks`,
      say`split the suite`,
    );
  const print = (text: Text): void => emit(io, { type: "progress", text: oneLine(text) });
  await using target = (await useTarget(io, request, null, print, io.interrupted)).target;
  const facts = await target.facts(io.interrupted);
  const resolved = [];
  for (const [index, loaded] of playbooks.entries()) {
    print(`planning ${index + 1} of ${playbooks.length}: ${loaded.name}`);
    const playbook = await fitToTarget(loaded, target, print, io.interrupted);
    resolved.push({
      playbook,
      objectives: await traceLimits(loaded, playbook, registry),
      ...(await resolveDrill(
        { playbook, registry, target, seed, shell: io },
        facts,
        io.interrupted,
      )),
    });
  }
  const drills = resolved.flatMap(({ drill, objectives }) =>
    drill === null ? [] : [{ ...drill, objectives }],
  );
  const predicted =
    options.predict === true && drills.length > 0
      ? await (await import("../../predictions/app/predict.ts")).addPredictions(
          io,
          target,
          registry,
          drills.map(({ plan }) => plan),
        )
      : [];
  const { type, name, environment, fingerprint } = target;
  const exercise = redactDeep<ExercisePlan>({
    name: suite?.name ?? "exercise",
    title: suite?.title ?? named.join(", "),
    named,
    brief: suite?.brief ?? null,
    target: { type, name, environment, fingerprint, versions: facts.versions },
    plannedBy: io.user,
    plannedAt: wallNow().toISOString(),
    drills: drills.map((drill, index) => ({ ...drill, plan: predicted[index] ?? drill.plan })),
    leftOut: resolved.flatMap(({ drill, playbook, reasons }) =>
      drill === null
        ? [
            {
              playbook: playbook.name,
              displayName: displayName(playbook),
              title: playbook.title,
              reasons,
            },
          ]
        : [],
    ),
  });
  const notNow = [
    ...new Map(
      resolved
        .flatMap((each) => each.notNow)
        .map(({ guard, detail }) => [guard, `${guard}: ${detail}`]),
    ).values(),
  ];
  const digest = exerciseDigest(computeDigests(exercise));
  if (out !== undefined && exercise.drills.length > 0)
    savePlanFile(io, out, { firedrill: "exercise-plan/v1", digest, exercise });
  const exitCode = exercise.leftOut.length + notNow.length === 0 ? EXIT.passed : EXIT.refused;
  return {
    exercise,
    digest,
    notNow,
    needsApproval: target.approvers !== undefined,
    experimental: await findExperimental(playbooks, target, io.interrupted),
    exitCode,
  };
}
