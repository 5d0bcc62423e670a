import type { Io } from "../../app/io.ts";
import type { Planned } from "../../app/plan/plan.ts";
import { EXIT } from "../../core/outcome.ts";
import type { PlannedExercise } from "../../features/exercises/app/plan.ts";
import { renderExercisePlan } from "../../features/exercises/report/plan-text.ts";
import { oneLine } from "../../report/html/escape.ts";
import { renderPlan } from "../../report/plan-text.ts";
import { targetText } from "../../targets/index.ts";
import { messageJson } from "../../text/say.ts";
import { SHIPPED_PREFIX } from "../../util/files/package-files.ts";
import { shellWords } from "../../util/shell-words.ts";

export interface PlanPrinting {
  readonly json?: boolean;
  readonly verbose?: boolean;
  readonly out: string | undefined;
  /** Returns the arguments the user gave for these flags, for suggested follow-up commands. */
  readonly words: (flags: readonly string[]) => readonly string[];
}

export function printPlan(
  io: Io,
  planned: Planned,
  options: PlanPrinting & { readonly named: readonly string[]; readonly file: string },
): void {
  const { plan, digest, findings, facts } = planned;
  if (options.json === true)
    io.stdout.write(`${JSON.stringify({ plan, digest, guards: findings })}\n`);
  else {
    const again = shellWords([...options.words(["set"]), ...options.named]);
    const next =
      planned.exitCode === EXIT.passed
        ? nextAfterPlan(planned, options.out, again)
        : nextAfterRefusal(options.file);
    io.stdout.write(
      renderPlan(plan, digest, findings, facts, options.verbose === true) +
        next.map((line) => `${line}\n`).join(""),
    );
  }
}

export function printExercisePlan(io: Io, planned: PlannedExercise, options: PlanPrinting): void {
  const { exercise, digest, notNow } = planned;
  if (options.json === true) io.stdout.write(`${messageJson({ exercise, digest, notNow })}\n`);
  else {
    const lines = [
      ...notNow.map(
        (why) => `REFUSES right now, and is checked again before each drill: ${oneLine(why)}`,
      ),
      ...nextSteps(planned, options),
    ];
    io.stdout.write(
      `${renderExercisePlan(exercise, digest, options.verbose === true)}\n${lines.join("\n")}\n`,
    );
  }
}

/** Next steps after planning against a shared cluster. Empty for a disposable one. */
function nextAfterPlan(
  { target, needsApproval }: Planned,
  planFile: string | undefined,
  playbook: string,
): readonly string[] {
  if (target.environment === "disposable") return [];
  const where = targetText(target);
  if (planFile === undefined)
    return [
      `Next: write it to a file: firedrill plan --target ${where} --out plan.json ${playbook}`,
    ];
  const run = `firedrill run --target ${where} --plan ${planFile} ${playbook}`;
  if (needsApproval)
    return [
      `Next: ask a second person to approve it: firedrill approve ${planFile}`,
      `Then: ${run}`,
    ];
  return [...noApproverNote(target), `Next: ${run}`];
}

function nextAfterRefusal(file: string): readonly string[] {
  const next = "Next: fix what is refused above, then plan again.";
  if (!file.startsWith(SHIPPED_PREFIX)) return [next];
  const shipped = file.slice(SHIPPED_PREFIX.length).replace(/\.yaml$/, "");
  return [next, `To change the playbook, copy it: firedrill init --from ${shipped}`];
}

function nextSteps(
  { exercise, needsApproval }: PlannedExercise,
  { out, words }: PlanPrinting,
): readonly string[] {
  const { drills, leftOut, named, target } = exercise;
  const change = `To change a playbook that comes with Firedrill, copy it (firedrill init --from NAME), or start from: firedrill init --for ${targetText(target)}`;
  if (drills.length === 0)
    return [
      "No drill can run, so there is no plan. Fix what is listed above, then plan again.",
      change,
    ];
  const first =
    leftOut.length === 0
      ? []
      : [
          "The plan skips the drills that are left out. To include them, fix the causes and plan again.",
          change,
        ];
  if (out === undefined) {
    const again = shellWords([
      ...words(["target", "context", "config-file", "set"]),
      "--out",
      "exercise.json",
      ...named,
    ]);
    return [...first, `Next: write it to a file: firedrill plan ${again}`];
  }
  const run = `firedrill run ${shellWords(["--plan", out, ...words(["context", "config-file"])])}`;
  if (needsApproval)
    return [
      ...first,
      `Next: ask a second person to approve it: firedrill approve ${shellWords([out])}`,
      `Then: ${run}`,
    ];
  return [...first, ...noApproverNote(target), `Next: ${run}`];
}

function noApproverNote(target: Planned["target"]): readonly string[] {
  if (target.environment !== "production") return [];
  return [
    `Nobody else has to approve it: the profile of ${targetText(target)} names no allowed signers (see docs/guides/approvals.md).`,
  ];
}
