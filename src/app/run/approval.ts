// What `run` takes of a second person's approval, and what `plan` says about getting one.
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import type { OptionHelp, ParsedOptions } from "../../cli/command.ts";
import { errorOf } from "../../core/errors.ts";
import type { Approval } from "../../core/records/approval.ts";
import type { Target } from "../../core/target/target.ts";
import type { CountersignedPlan } from "../../evidence/approval/two-people.ts";
import { wantsApproval } from "../../runner/guards/approval-guards.ts";
import { targetText } from "../../targets/index.ts";
import { say } from "../../text/say.ts";
import type { Io } from "../io.ts";

export const APPROVAL_OPTIONS: readonly OptionHelp[] = [
  {
    flag: "approval",
    value: "FILE",
    description: "a second person's approval of the plan (from: firedrill approve)",
    default: "beside the plan: plan.approval.json",
  },
  {
    flag: "operator-key",
    value: "FILE",
    description: "your SSH key, for a run that was approved",
    default: "FIREDRILL_SSH_KEY, else the usual one in ~/.ssh, else the agent's only one",
  },
];

/** The approval that goes with a plan, signed by the operator as well; null where there is none. Asks for the key before anything is drawn or broken. */
export async function approvalOf(io: Io, options: ParsedOptions): Promise<CountersignedPlan | null> {
  const [planFile, named] = [options.text("plan"), options.text("approval")];
  if (planFile === undefined) {
    if (named === undefined) return null;
    throw errorOf("USAGE", say`--approval goes with the plan that was approved`, say`add: --plan plan.json`);
  }
  const [{ approvalFileOf, readApproval }, { countersign }] = await Promise.all([
    import("../../evidence/approval/approval-file.ts"),
    import("../../evidence/approval/two-people.ts"),
  ]);
  const file = named ?? approvalFileOf(planFile);
  const path = resolve(io.cwd, file);
  if (named === undefined && !existsSync(path)) return null;
  const key = { named: options.text("operator-key"), option: "--operator-key", cwd: io.cwd, env: io.env };
  return countersign(readApproval(path, file), key, (line) => io.stderr.write(`${line}\n`), io.interrupted);
}

/** Whose signatures an approval has, where the cluster asks for one. */
export async function judgeApproval(io: Io, target: Target, signed: CountersignedPlan | null): Promise<Approval | null> {
  if (signed === null || target.approvers === undefined || !wantsApproval(target)) return null;
  const { readSigners } = await import("../../evidence/approval/two-people.ts");
  return readSigners(signed, target.approvers, io.interrupted);
}

/** What comes after a plan for a cluster that others use. Nothing for a disposable one. */
export function nextAfterPlan(target: Target, planFile: string | undefined, playbook: string): readonly string[] {
  if (target.environment === "disposable") return [];
  const where = targetText(target);
  if (planFile === undefined) return [`Next: write it to a file: firedrill plan --target ${where} --out plan.json ${playbook}`];
  const run = `firedrill run --target ${where} --plan ${planFile} ${playbook}`;
  if (wantsApproval(target)) return [`Next: let somebody else approve it: firedrill approve ${planFile}`, `Then: ${run}`];
  return [...noApproverNote(target), `Next: ${run}`];
}

export function noApproverNote(target: Target): readonly string[] {
  if (target.environment !== "production") return [];
  return [`Nobody else has to approve it: the profile of ${targetText(target)} names no allowed signers (see docs/approvals.md).`];
}
