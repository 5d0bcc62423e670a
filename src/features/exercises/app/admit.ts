// Checks that a plan is still valid at run time: same playbooks, same cluster, valid approval.
// Collects all problems in one pass.

import { existsSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import type { Io } from "../../../app/io.ts";
import { resolvePlannedSet } from "../../../app/plan/plan-file.ts";
import { parseAll, readNamedPlaybooks } from "../../../app/playbooks/load-playbooks.ts";
import { DIGEST_VERSION } from "../../../core/plan.ts";
import type { Playbook, Registry } from "../../../core/playbook.ts";
import { type Approval, approvalTarget } from "../../../core/records/approval.ts";
import type { Target } from "../../../core/target/target.ts";
import { checkApproval } from "../../../runner/guards/approval-guards.ts";
import { approvalUsedBy } from "../../../runner/guards/used-approvals.ts";
import { say, type Text } from "../../../text/say.ts";
import { wallNow } from "../../../util/clock.ts";
import type { ExercisePlan, PlannedDrill } from "../core/records/exercise.ts";

/**
 * Loads a drill's planned playbook from the working directory or the plan's folder, or returns the
 * problem.
 */
export async function plannedPlaybook(
  io: Io,
  { file, set, plan }: PlannedDrill,
  planFile: string,
  registry: Registry,
): Promise<{ readonly playbook: Playbook } | { readonly problem: Text }> {
  if (plan.digestVersion !== DIGEST_VERSION)
    return {
      problem: say`another version of Firedrill planned playbook "${file}", and this one would plan it differently`,
    };
  const name = locatePlaybook(io, file, planFile);
  const read = await readNamedPlaybooks(io, [name], {}, plan);
  const [text] = read.files;
  if (text === undefined)
    return {
      problem: say`playbook "${file}" is gone or can't be read; run the exercise from the folder where you planned it`,
    };
  if (text.sha256 !== plan.playbook.sha256)
    return { problem: say`playbook "${file}" changed after it was planned` };
  const [parsed = { problems: [] }] = await parseAll(
    io,
    read,
    registry,
    resolvePlannedSet(set, false),
  );
  if ("playbook" in parsed) return parsed;
  const problems = parsed.problems.flatMap(({ message, hint }) => [message, hint ?? []].flat());
  return { problem: say`${file}: ${problems.join("; ")}` };
}

function locatePlaybook({ cwd }: Io, file: string, planFile: string): string {
  return (
    [file, join(dirname(planFile), file)].find((name) => existsSync(resolve(cwd, name))) ?? file
  );
}

/**
 * Differences between the cluster and the plan. A version that can't be read is left to the health
 * check.
 */
export async function clusterDrift(
  { target: planned }: ExercisePlan,
  target: Target,
  signal: AbortSignal,
): Promise<readonly Text[]> {
  if (approvalTarget(planned) !== approvalTarget(target))
    return [
      say`the plan is for ${approvalTarget(planned)}, but the current target is ${approvalTarget(target)}`,
    ];
  if (planned.fingerprint !== target.fingerprint)
    return [
      say`${approvalTarget(target)} now points to a different cluster than when the plan was made`,
    ];
  const { versions } = await target.facts(signal);
  return ["kubernetes", "etcd", "kubelet"].flatMap((part) => {
    const [then, now] = [planned.versions[part], versions[part]];
    return then === undefined || now === undefined || then === now
      ? []
      : [say`${part} was ${then} when the exercise was planned, and is ${now} now`];
  });
}

/** Lists what is wrong with the approval, except its remaining time, which each drill checks. */
export function approvalProblems(
  io: Io,
  target: Target,
  approval: Approval | null,
  exercise: { readonly id: string; readonly digest: string; readonly planFile: string },
): readonly Text[] {
  const { id, digest, planFile } = exercise;
  const usedBy = approval && approvalUsedBy(io.home, approval.approved.nonce, id);
  return checkApproval(target, {
    approval,
    digest,
    planFile,
    longestMs: 0,
    now: wallNow(),
    usedBy,
  }).flatMap(({ ok, message, detail }) => (ok ? [] : [message ?? detail]));
}
