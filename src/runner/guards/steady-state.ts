// The state that a run needs before its first fault: the playbook's own checks, and the workloads
// that the drill relies on. Anything else may be down, and is only named.

import { createError, FiredrillError } from "../../core/errors.ts";
import type { KubeClient } from "../../core/kube/client.ts";
import type { Plan } from "../../core/plan.ts";
import type { Expectation, Playbook, Registry } from "../../core/playbook.ts";
import { type AlreadyDown, describeAlreadyDown } from "../../core/records/down.ts";
import type { AssertionChecked } from "../../core/records/event.ts";
import { watchingProbes } from "../../core/records/reach.ts";
import { recordField, recordReason } from "../../core/records/recorded.ts";
import { siteTarget } from "../../core/sites/sites.ts";
import { onlyRestoresCopies } from "../../core/target/playbook-needs.ts";
import type { Target } from "../../core/target/target.ts";
import type { Journal } from "../../journal/journal.ts";
import { workloadQuery } from "../../probes/kinds/workload-ready.ts";
import { type Message, say, type Text } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
import { checkExpectation } from "../check.ts";
import { type Before, readBefore } from "../down/before.ts";
import type { GuardFinding } from "./finding.ts";

export const STEADY_STATE = "steady state";
/** A plan has no progress to show, so it waits less than a run. */
const PLAN_WAIT_MS = 15_000;
const MAX_JOURNALED = 100;

interface Subject {
  readonly playbook: Playbook;
  readonly registry: Registry;
  readonly target: Target;
  readonly runId: string;
}

/** Throws NOT_STEADY if a check fails. Returns the state that the run is compared with, if any. */
export async function requireSteadyState(
  subject: Subject,
  journal: Journal,
  signal: AbortSignal,
): Promise<Before | undefined> {
  const { kube, own, waitMs } = splitChecks(subject);
  for (const expectation of own) {
    const checked = await check(subject, expectation, signal);
    journal.append({ type: "assertion.checked", data: checked });
    if (!checked.ok)
      throw createError(
        "NOT_STEADY",
        describeFailure(checked),
        say`nothing was touched; repair the cluster first`,
      );
  }
  if (kube === null) return undefined;
  const onWait = (starting: readonly AlreadyDown[]): void => {
    const text = say`waiting up to ${formatDuration(waitMs)} for what may still be starting: ${describeAlreadyDown(starting)}`;
    journal.append({ type: "note", data: { kind: "evidence", ...recordField("text", text) } });
  };
  const before = await readBefore(kube, { waitMs, onWait }, signal).catch((error: unknown) => {
    if (!(error instanceof FiredrillError)) throw error;
    const what = say`could not read the nodes and workloads that the run is compared with: ${error.said}`;
    throw createError("NOT_STEADY", what, error.advice, error);
  });
  if (before.alreadyDown.length > 0)
    journal.append({
      type: "down.before",
      data: { found: before.alreadyDown.slice(0, MAX_JOURNALED) },
    });
  return before;
}

/** For the plan: what a run would refuse, as far as reading can tell, and what it would only name. */
export async function previewSteadyState(
  subject: Subject,
  plan: Plan,
  signal: AbortSignal,
): Promise<readonly GuardFinding[]> {
  const { kube, own, waitMs } = splitChecks(subject);
  for (const { withinMs, ...expectation } of own) {
    if (
      !subject.registry.assertions.some(
        (each) => each.id === expectation.assertion && each.onlyReads,
      )
    )
      continue;
    const soon = { ...expectation, withinMs: Math.min(withinMs, PLAN_WAIT_MS) };
    const checked = await check(subject, soon, signal);
    if (!checked.ok) return [refusal(describeFailure(checked), say`repair the cluster first`)];
  }
  if (kube === null) return [];
  const before = await readBefore(kube, { waitMs: 0 }, signal);
  // The run waits for these.
  const alreadyDown = before.alreadyDown.filter(
    (each) => waitMs === 0 || !before.starting.some(({ name }) => name === each.name),
  );
  if (alreadyDown.length === 0) return [];
  const named = say`the run is held to no worse than this: ${describeAlreadyDown(alreadyDown)}`;
  const refusals = checkReliedOn(subject.playbook, plan, { ...before, alreadyDown });
  return refusals.length > 0
    ? refusals
    : [{ guard: STEADY_STATE, ok: true, ...recordField("detail", named) }];
}

/**
 * Refuses a drill that would take more pods of a workload that already lacks some, or whose probe
 * watches a broken workload by name, or only broken ones.
 */
export function checkReliedOn(
  { probes }: Playbook,
  { steps }: Plan,
  { alreadyDown, working }: Before,
): readonly GuardFinding[] {
  const hit = new Set(steps.flatMap(({ workloadsHit = [] }) => workloadsHit));
  const weakened = alreadyDown.filter(({ name, had }) => had > 0 && hit.has(name));
  const watched = watchingProbes(probes).flatMap(({ params }) => {
    const query = workloadQuery(params);
    const isSelected = ({ kind, name }: { kind: string; name: string }): boolean => {
      const [namespace, own] = name.split("/");
      return (
        query.kinds.some((each) => each === kind) &&
        (query.namespace ?? namespace) === namespace &&
        (query.name ?? own) === own
      );
    };
    const isNeeded = query.name !== undefined || !working.some(isSelected);
    return isNeeded ? alreadyDown.filter(isSelected) : [];
  });
  const needed = [...new Set([...weakened, ...watched])];
  return needed.length === 0
    ? []
    : [
        refusal(
          say`the drill takes or watches pods of a workload that already lacks some: ${describeAlreadyDown(needed)}`,
          say`repair that workload first, or choose another node or workload for the drill`,
        ),
      ];
}

/** Checks with `asBefore` have nothing to compare with yet. Their time goes to `readBefore`. */
function splitChecks({ playbook, registry, target }: Subject): {
  readonly kube: KubeClient | null;
  readonly own: readonly Expectation[];
  readonly waitMs: number;
} {
  // A failover leaves its old site down on purpose, and a copy's restore breaks nothing.
  const isCompared = target.sites === undefined && !onlyRestoresCopies(playbook, registry);
  const kube = isCompared ? target.kube : null;
  const comparing = playbook.steadyState.filter(
    ({ params }) => kube !== null && params["asBefore"] === true,
  );
  return {
    kube,
    own: playbook.steadyState.filter((each) => !comparing.includes(each)),
    waitMs: Math.max(0, ...comparing.map(({ withinMs }) => withinMs)),
  };
}

function check(
  { registry, target, runId }: Subject,
  expectation: Expectation,
  signal: AbortSignal,
): Promise<AssertionChecked> {
  const own = siteTarget(target, expectation.site);
  const context = { target: own, runId, baseline: null, output: () => undefined };
  return checkExpectation(registry, expectation, context, "before", null, signal);
}

function describeFailure({ assertion, message, observed }: AssertionChecked): Message {
  return say`the cluster is not in its steady state before the drill: ${assertion}: ${message ?? observed}`;
}

function refusal(what: Text, advice: Text): GuardFinding {
  return { guard: STEADY_STATE, ok: false, ...recordReason("detail", { what, advice }) };
}
