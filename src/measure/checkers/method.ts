// Whether the steps ran, had their effect, and passed their checks.

import type { FailureCode } from "../../core/errors.ts";
import { findTeamChange } from "../../core/operations/commands.ts";
import type { AssertionChecked } from "../../core/records/event.ts";
import { checkTitle, recordedProblem, recordedText } from "../../core/records/recorded.ts";
import { sentence, storedEnglish } from "../../text/layout.ts";
import { messageText, say, type Text } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
import { ownField } from "../../util/json.ts";
import { adviseOnShortfall } from "../causes/shortage.ts";
import type { Collected } from "../fold/collect.ts";
import { injectionTime, resolveStepName } from "../fold/steps.ts";
import { joinSentences, quotedList } from "../fold/words.ts";
import { type Checked, type CheckResult, doubtWithAdvice, results } from "./checker.ts";

/** The next step after a procedure that did not complete. */
const ADVICE: Readonly<Partial<Record<FailureCode, Text>>> = {
  BUDGET_BLOCKS: say`Find out why the budget allows no eviction: it is too strict, or new pods don't become ready.`,
  POD_NOT_STOPPED: say`Find out why these pods don't stop: check their finalizers, their grace period and their node's kubelet.`,
  LEASE_NOT_TAKEN: say`Read the standbys' logs to see why none took the lease, and check their leader election flags.`,
  SNAPSHOT_INVALID: say`Don't rely on this snapshot. Read the restore's output in the report, and check etcd for alarms and disk errors.`,
};
const USUAL_ADVICE = say`Read the logs of the components that this step involved, and its commands' output in the report.`;

export function checkProcedures({ collected, explainEffect }: Checked): readonly CheckResult[] {
  return collected.steps.flatMap((step): readonly CheckResult[] => {
    if (step.effect?.failed !== true) return [];
    const explained = explainEffect(step.effect);
    if (explained !== null) return results("missed", [explained]);
    const { because, message, code, parts } = step.effect;
    const subject = storedEnglish(resolveStepName(step, collected));
    const describe = (why: Text): Text =>
      sentence(say`"${subject}" could not be completed: ${why}`);
    const text = describe(recordedText(because, message));
    const known = code && ADVICE[code];
    // After a team's change, the next step is about that change, so the advice stays in the text.
    const isChange = findTeamChange(step.intent?.breaks ?? []) !== undefined;
    const advised =
      known === undefined && parts !== undefined && !isChange
        ? { what: describe(parts.what), advice: sentence(parts.advice) }
        : { advice: known ?? USUAL_ADVICE };
    const cause = say`The step itself failed, so the limits that depend on it are not judged.`;
    return [
      {
        verdict: "missed",
        text,
        finding: { subject, figure: say`not finished`, limit: say`must finish`, cause, ...advised },
      },
    ];
  });
}

export function checkEffects({ collected, explainEffect }: Checked): readonly CheckResult[] {
  const found: CheckResult[] = [];
  const faults = collected.steps.filter((step) => injectionTime(step) !== null);
  for (const step of faults) {
    if (step.endedEarly !== undefined && step.endedEarly.expected !== true) {
      const { atMs, because, message } = step.endedEarly;
      const lasted = formatDuration(atMs - (injectionTime(step) ?? 0));
      const doubt = {
        what: say`The fault from step "${storedEnglish(resolveStepName(step, collected))}" ended early, after ${lasted}: ${recordedText(because, message)}.`,
        advice: say`Pause whatever reverted the fault (an autoscaler, GitOps, a person) and run the drill again.`,
      };
      const alternative = say`To test self-healing instead, set healsWithin on the step.`;
      const result = doubtWithAdvice(doubt);
      found.push({ ...result, text: joinSentences(result.text, alternative) });
    }
    if (step.effect?.proved === true || step.effect?.failed === true) continue;
    const explained = step.effect && explainEffect(step.effect);
    if (explained !== null) {
      found.push({ verdict: "inconclusive", text: explained });
      continue;
    }
    const name = storedEnglish(resolveStepName(step, collected));
    const describe = (why: Text): Text => sentence(say`"${name}" had no confirmed effect: ${why}`);
    const text =
      step.effect === null
        ? sentence(say`the effect of "${name}" was not checked`)
        : describe(recordedText(step.effect.because, step.effect.message));
    const parts = step.effect?.parts;
    const finding =
      parts === undefined
        ? {
            advice: say`Read the step's commands in the report, and make sure that they can take effect.`,
          }
        : { what: describe(parts.what), advice: sentence(parts.advice) };
    found.push({ verdict: "inconclusive", text, finding });
  }
  return found;
}

export function checkProgress({ collected }: Checked): readonly CheckResult[] {
  const reasons: Text[] = [];
  const faults = collected.steps.filter((step) => injectionTime(step) !== null);
  const planned = collected.plan?.steps ?? [];
  for (const step of collected.steps) {
    // An incomplete step is already reported as a failure.
    if (step.finished?.ok === false && step.effect?.failed !== true)
      reasons.push(
        sentence(
          say`step "${storedEnglish(resolveStepName(step, collected))}" failed: ${recordedProblem(step.finished) ?? say`no reason given`}`,
        ),
      );
  }
  const begun = new Set(
    collected.steps.filter(({ started }) => started !== null).map(({ id }) => id),
  );
  const never = planned.filter(({ id }) => !begun.has(id)).map(({ name }) => storedEnglish(name));
  if (never.length > 0) reasons.push(say`Never ran: ${quotedList(never)}.`);
  else if (
    faults.length === 0 &&
    (collected.plan === null || planned.some(({ kind }) => kind === "drill"))
  )
    reasons.push(say`No fault was injected, so this run shows nothing.`);
  return results("inconclusive", reasons);
}

export function checkAssertions({ collected }: Checked): readonly CheckResult[] {
  return listChecks(collected).flatMap(
    ({ phase, title, observed, ok, unclear, params, parts, shortfall }): readonly CheckResult[] => {
      if (phase === "before") return [];
      const finding = {
        kind: "check",
        subject: title,
        event: `check ${messageText(title)}`,
        ...(ownField(params, "unchanged") === true && { limit: say`no restarts` }),
      } as const;
      if (unclear === true) {
        const text = sentence(say`check "${title}" could not be judged: ${observed}`);
        return [
          { verdict: "inconclusive", text, finding: { ...finding, figure: say`could not check` } },
        ];
      }
      const advice =
        parts === undefined
          ? say`Read the events and logs of what the check names, to see why the fault affected it.`
          : sentence(parts.advice);
      const seen = parts?.what ?? observed;
      const failure =
        phase === "after"
          ? say`check "${title}" failed after the drill: ${seen}`
          : say`check "${title}" failed during the drill: ${seen}`;
      if (ok) return [];
      const next = shortfall
        ? ({ causedBy: "shortage", advice: adviseOnShortfall(shortfall) } as const)
        : { advice };
      return [{ verdict: "missed", text: sentence(failure), finding: { ...finding, ...next } }];
    },
  );
}

export function listChecks({
  assertions,
}: Collected): readonly (Omit<AssertionChecked, "title" | "observed"> &
  Record<"title" | "observed", Text>)[] {
  return assertions.map((check) => ({
    ...check,
    title: checkTitle(check),
    observed: recordedText(check.observed, check.message),
  }));
}
