// Records, as JSON and as text, how the runs verified when `report pack` packed them for an
// auditor.

import { clip, oneLine } from "../../../../report/html/escape.ts";
import { plural } from "../../../../text/count.ts";
import { messageJson, messageText } from "../../../../text/say.ts";
import { version } from "../../../../util/version.ts";
import type { PackResult } from "./packed.ts";

/** Renders verify.json and verify.txt. */
export function verifyRecord(
  { runs, exercises }: Pick<PackResult, "runs" | "exercises">,
  withKeys: boolean,
  redacted: boolean,
): { readonly json: string; readonly text: string } {
  const holding = runs.filter(({ verified }) => verified.ok).length;
  const json = {
    schema: "firedrill.dev/pack-verify/v1",
    tool: { name: "firedrill", version: version() },
    redacted,
    signaturesChecked: withKeys,
    runs: runs.map(({ folder, verified }) => ({ folder, ...verified })),
    exercises: exercises.map(({ folder, verified }) => ({ folder, ...verified })),
  };
  const lines = [
    `${holding} of ${plural(runs.length, "run")} passed verification by firedrill ${version()} when this pack was created.`,
    ...(exercises.length === 0
      ? []
      : [
          `${exercises.filter(({ verified }) => verified.ok).length} of ${plural(exercises.length, "exercise")} verified.`,
        ]),
    withKeys ? "Signatures were checked." : "Signatures were not checked: no public key was given.",
    ...[...exercises, ...runs].flatMap(
      ({ folder, verified: { ok, unconfirmed, checks, firstProblem, notChecked } }) => [
        "",
        `${folder}: ${ok ? "holds" : `${unconfirmed === true ? "could not check" : "DOES NOT HOLD"}: ${messageText(firstProblem ?? "")}`}`,
        ...checks.map(
          (check) => `  ${check.ok ? "ok  " : "FAIL"}  ${check.name}: ${messageText(check.detail)}`,
        ),
        ...notChecked.map((what) => `  not checked: ${messageText(what)}`),
      ],
    ),
  ];
  const indented = (line: string): string => `${/^ */.exec(line)?.[0] ?? ""}${clip(oneLine(line))}`;
  return { json: `${messageJson(json, 1)}\n`, text: `${lines.map(indented).join("\n")}\n` };
}
