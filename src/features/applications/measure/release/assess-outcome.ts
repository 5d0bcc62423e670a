// Reports how an upgrade or rollback ended. A rollback drill upgrades again at its end, so this
// also checks that requests succeeded on the old release, and not only after that second upgrade.

import { describeReleaseChange, readReleaseChanged } from "../../../../core/application/release.ts";
import { isSpared } from "../../../../core/application/roles.ts";
import { recordedText } from "../../../../core/records/recorded.ts";
import type { CheckResult } from "../../../../measure/checkers/checker.ts";
import { type Draft, WEIGHT } from "../../../../measure/findings/draft.ts";
import type { Collected } from "../../../../measure/fold/collect.ts";
import type { Opinion } from "../../../../measure/judges/run-judge.ts";
import { type Evidence, pickTimelines } from "../../../../measure/recovery.ts";
import { sentence } from "../../../../text/layout.ts";
import { abbreviateList } from "../../../../text/lists.ts";
import { say } from "../../../../text/say.ts";
import { isReleaseChange, readReleaseAct } from "../../core/release-acts.ts";
import { listWatched } from "../workload-facts.ts";
import { listRetiredProbes } from "./release-steps.ts";

/** A rollback fails if requests failed in each of these last seconds on the old release. */
const LAST_SECONDS = [1, 2, 3];

/**
 * Reports how each change of release ended, and fails a rollback after which requests kept failing.
 */
export function assessReleaseOutcome(collected: Collected, evidence: Evidence): Opinion {
  const steps = collected.steps.filter(({ acts }) => acts.some(({ op }) => isReleaseChange(op)));
  if (steps.length === 0) return {};
  const oldReleaseEndsMs = steps
    .flatMap(({ acts }) => acts)
    .flatMap((act) => {
      const changed = readReleaseChanged(act.evidence);
      return changed?.to === "old" && changed.status === "done" ? act.startedAtMs + act.tookMs : [];
    });
  const remarks = steps.flatMap(({ acts: [first] }) => {
    const changed = readReleaseChanged(first?.evidence ?? null);
    return changed?.status === "done" ? [describeReleaseChange(changed)] : [];
  });
  const changes = steps.flatMap(({ acts }) => acts.flatMap((act) => readReleaseAct(act) ?? []));
  const sqlErrors = changes.flatMap(({ sqlError }) => sqlError ?? []);
  // As part of the step's own finding, these could be cut from the first screen.
  const notes = [...remarks, ...sqlErrors, ...changes.flatMap(({ waited }) => waited ?? [])];
  const note = { kind: "caveat", subject: say`Note`, verdict: null, isAlwaysShown: true } as const;
  return {
    remarks,
    listDrafts: () => [...notes.map((what) => ({ ...note, what })), ...steps.flatMap(draftFailure)],
    explainEffect: (effect) => {
      const own = steps.find((step) => step.effect === effect)?.effect;
      return own ? sentence(recordedText(own.because, own.message)) : null;
    },
    methodCheckers: {
      migration: () =>
        steps.some(({ effect }) => effect?.failed === true)
          ? sqlErrors.map((text) => ({ verdict: "missed", text, isItemized: true }))
          : [],
      rollback: () =>
        oldReleaseEndsMs.flatMap((endMs) => checkOldRelease(endMs, collected, evidence)),
    },
  };
}

/**
 * Builds the finding of a rejected or stuck release. It has the sentence of the step's own finding,
 * and so is merged with that.
 */
function draftFailure({ acts, effect }: Collected["steps"][number]): readonly Draft[] {
  const failed = acts.map(readReleaseAct).find((each) => each?.status !== "done");
  if (effect?.failed !== true || failed === undefined) return [];
  const isRejected = failed.status === "rejected";
  const isImmutable = failed.isImmutable === true;
  return [
    {
      kind: "step",
      subject: say`Release`,
      what: sentence(recordedText(effect.because, effect.message)),
      figure: isRejected ? say`rejected{@release}` : say`rollout stuck`,
      verdict: "missed",
      weight: WEIGHT.service,
      advice: isImmutable
        ? say`Keep that field as it is in the running release, because Kubernetes can't change it.`
        : say`Fix that object in the release. The report has the details.`,
    },
  ];
}

/**
 * Fails a rollback if requests were still failing at `endMs`, when its time on the old release
 * ended.
 */
function checkOldRelease(
  endMs: number,
  collected: Collected,
  evidence: Evidence,
): readonly CheckResult[] {
  const retired = listRetiredProbes(collected);
  const keptFailing = (probe: string): boolean =>
    !retired.includes(probe) &&
    pickTimelines(evidence, [probe]).timelines.some(({ failedDueMs }) => {
      const seconds = new Set([...failedDueMs].map((ms) => Math.ceil((endMs - ms) / 1000)));
      return LAST_SECONDS.every((second) => seconds.has(second));
    });
  // A workload that only the new release has can't answer on the old one.
  const removed = new Set(
    collected.steps
      .flatMap(({ acts }) => acts.map((act) => readReleaseChanged(act.evidence)))
      .flatMap((changed) => (changed?.to === "old" ? changed.workloads.removed : [])),
  );
  const failing = listWatched(collected)
    .filter(({ role, probes }) => !isSpared(role) && probes.some(keptFailing))
    .map(({ traits }) => traits.name)
    .filter((name) => !removed.has(name));
  if (failing.length === 0) return [];
  const text = say`The release can't be rolled back: requests to ${abbreviateList(failing)} kept failing on the old release.`;
  const advice = say`Keep the schema and data usable by the previous release: add in one release, and remove in a later one.`;
  return [{ verdict: "missed", text, finding: { advice } }];
}
