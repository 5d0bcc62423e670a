// Prints one playbook's plan, as text or JSON.
import type { Io } from "../../app/io.ts";
import type { Planned } from "../../app/plan/plan.ts";
import { EXIT } from "../../core/outcome.ts";
import { displayName, shippedName } from "../../core/playbook-names.ts";
import { experimentalNotice } from "../../core/stability.ts";
import { featurePredictors } from "../../features/joined/predictors.ts";
import { renderPlan } from "../../report/plan-text.ts";
import { targetText } from "../../targets/index.ts";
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
        ? nextAfterPlan(planned, options, again)
        : nextAfterRefusal(options.file);
    const name = displayName({ name: plan.playbook.name, file: options.file });
    const shown = { ...plan, playbook: { ...plan.playbook, name } };
    const notes = featurePredictors.map((each) => each.notes);
    io.stdout.write(
      renderPlan(shown, digest, findings, facts, options.verbose === true, notes) +
        [...experimentalNotice(planned.experimental), ...next].map((line) => `${line}\n`).join(""),
    );
  }
}

/** Next steps after planning against a shared cluster. Empty for a disposable one. */
function nextAfterPlan(
  { target, needsApproval }: Planned,
  { out: planFile, named, words }: PlanPrinting & { readonly named: readonly string[] },
  playbook: string,
): readonly string[] {
  if (target.environment === "disposable") return [];
  const where = targetText(target);
  if (planFile === undefined)
    return [
      `Next: write it to a file: firedrill plan --target ${where} --out plan.json ${playbook}`,
    ];
  const unplanned = [...words(["config-file"]), ...named.filter((name) => name === "-")];
  const run = `firedrill run ${shellWords(["--plan", planFile, ...unplanned])}`;
  if (needsApproval)
    return [
      `Next: ask a second person to approve it: firedrill approve ${planFile}`,
      `Then: ${run}`,
    ];
  return [...noApproverNote(target), `Next: ${run}`];
}

function nextAfterRefusal(file: string): readonly string[] {
  const next = "Next: fix what is refused above, then plan again.";
  const shipped = shippedName(file);
  if (shipped === null) return [next];
  return [next, `To change the playbook, copy it: firedrill init --from ${shipped}`];
}

export function noApproverNote(target: Planned["target"]): readonly string[] {
  if (target.environment !== "production") return [];
  return [
    `Nobody else has to approve it: the profile of ${targetText(target)} names no allowed signers (see docs/guides/approvals.md).`,
  ];
}
