// Digests and checks the rule by which a drill picks its victims, such as "the leader". An exercise
// (several drills under one approval) approves rules instead of names, because each drill may
// change the next one's victims.

import type { Plan } from "../../core/plan.ts";
import type { ExerciseDigests } from "../../core/records/approval.ts";
import { recordField } from "../../core/records/recorded.ts";
import { ruleDigestV1 } from "../../stored/plan-digests.ts";
import { abbreviateList } from "../../text/lists.ts";
import { type Message, say } from "../../text/say.ts";
import { sha256 } from "../../util/digest.ts";
import { stableStringify } from "../../util/json.ts";
import type { GuardFinding } from "../guards/finding.ts";
import { findRunbookChanges } from "./plan-changes.ts";

/** Digest of everything that determines how victims are picked. */
export function ruleDigest(plan: Plan): string {
  const { digestVersion, playbook, parameters, seed, target, steps, suppliedParts } = plan;
  if (digestVersion === undefined) return ruleDigestV1(plan);
  const runbooks = steps.flatMap(({ runbook }) => runbook?.sha256 ?? []);
  const cluster = target.fingerprint;
  return sha256(
    stableStringify({
      digestVersion,
      playbook,
      parameters: plan.secretsDigest ?? parameters,
      seed,
      cluster,
      runbooks,
      suppliedParts,
    }),
  );
}

export function exerciseDigest({ content, rules }: ExerciseDigests): string {
  return sha256(stableStringify({ content, rules }));
}

/** Checks that the rule is the planned one and picks no more victims than the plan showed. */
export function checkRule(planned: Plan, now: Plan): GuardFinding {
  const finding = (ok: boolean, detail: Message): GuardFinding => ({
    guard: "approved plan",
    ok,
    ...recordField("detail", detail),
  });
  const [changed] = findRunbookChanges(planned, now);
  if (changed !== undefined) return finding(false, say`${changed}; plan it again`);
  if (ruleDigest(planned) !== ruleDigest(now))
    return finding(
      false,
      say`the cluster, the playbook or its parameters differ from the exercise's plan; plan the exercise again`,
    );
  for (const [index, { name, victims }] of now.steps.entries()) {
    const max = planned.steps[index]?.victims.length ?? 0;
    if (victims.length > max)
      return finding(
        false,
        say`step "${name}" would now affect ${abbreviateList(victims)}, but the plan showed at most ${max}; plan the exercise again`,
      );
  }
  return finding(true, say`the selector in the exercise's plan decides what the fault affects`);
}
