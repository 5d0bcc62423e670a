// Watches whether a runbook has reached its goal: working probes, and its checks or else the steady
// state with full redundancy.
import { describeSplit } from "../../../core/etcd/voters.ts";
import type { RunbookSpec } from "../../../core/playbook.ts";
import { recordField } from "../../../core/records/recorded.ts";
import { appendIfPossible } from "../../../runner/acts.ts";
import { checkExpectation } from "../../../runner/check.ts";
import { neededProbes } from "../../../runner/settle.ts";
import type { StepContext } from "../../../runner/steps/context.ts";
import { joinTexts } from "../../../text/lists.ts";
import { say, type Text } from "../../../text/say.ts";
import { bestEffort } from "../../../util/attempt.ts";
import { sleep } from "../../../util/clock.ts";

/** Probes and redundancy are read from memory, whereas checks cost the cluster requests. */
const EVERY_MS = { memory: 100, checks: 1000 };
const BLIP_MS = 3000;
/** A reason with a number in it may change at every reading. */
const NEW_REASON_MS = 5000;

export interface HealthWatch extends AsyncDisposable {
  /** Resolves after the first reading. */
  readonly ready: Promise<void>;
  /** Null while the cluster is healthy. */
  readonly problem: () => Text | null;
  /** One slow answer of a healthy cluster must not count as the fault. */
  readonly wasJustHealthy: () => boolean;
  /** Whether every reading for `forMs` was healthy, and the last began after `afterMs`. */
  readonly hasHeld: (forMs: number, afterMs: number) => boolean;
}

export function watchHealth(
  context: StepContext,
  { until, site = "", becomes }: RunbookSpec,
  step: string,
): HealthWatch {
  const { playbook, journal, live, watch, registry, siteObserver } = context;
  const ending = new AbortController();
  const needed = neededProbes(playbook);
  let problem: Text | null = say`not checked`;
  let healthy: { readonly fromMs: number; readonly toMs: number } | null = null;
  let journaled = { state: "", because: "", atMs: 0 };
  let pauseMs = 0;
  let lastHealthyMs = Number.NEGATIVE_INFINITY;
  const runChecks = async (): Promise<Text | null> => {
    pauseMs = EVERY_MS.checks;
    for (const each of until ??
      playbook.steadyState.filter((check) => site === "" || (check.site ?? site) === site)) {
      const checked = await checkExpectation(
        registry,
        { ...each, withinMs: 0 },
        context.checkContext(each),
        "during",
        step,
        ending.signal,
      );
      if (!checked.ok) return checked.message ?? checked.observed;
    }
    return null;
  };
  const read = async (): Promise<void> => {
    const atMs = journal.nowMs();
    const down = live
      .probes()
      .find(({ probe }) => needed.has(probe) && live.goodSinceMs(probe, atMs) === null);
    pauseMs = EVERY_MS.memory;
    const missing = until === null && !watch.redundant() ? [watch.missing()] : [];
    const seen = [...(down === undefined ? [] : [say`probe "${down.probe}" is down`]), ...missing];
    problem =
      describeSplit(watch.lastView()?.view ?? { members: [] }) ??
      (becomes && siteObserver?.findMissing(site, becomes)) ??
      (seen.length > 0 ? joinTexts(seen, ";") : await runChecks());
    healthy = problem === null ? { fromMs: healthy?.fromMs ?? atMs, toMs: atMs } : null;
    if (problem === null) lastHealthyMs = journal.nowMs();
    const state = { step, isServing: down === undefined, isHealthy: problem === null };
    const reason = recordField("because", problem ?? say`probes and checks pass`);
    const hasNewReason =
      reason.because !== journaled.because && atMs - journaled.atMs >= NEW_REASON_MS;
    if (journaled.state === JSON.stringify(state) && !hasNewReason) return;
    journaled = { state: JSON.stringify(state), because: reason.because, atMs };
    appendIfPossible(journal, {
      type: "runbook.health",
      data: { ...state, ...reason },
    });
  };
  // A check throws only when the watch ends. The pause lets a fault that was just injected show.
  const next = (ms: number): Promise<void> => bestEffort(sleep(ms, ending.signal).then(read));
  const ready = next(EVERY_MS.checks);
  const loop = ready.then(async () => {
    while (!ending.signal.aborted) await next(pauseMs);
    return undefined;
  });
  return {
    ready,
    problem: () => problem,
    wasJustHealthy: () => problem === null || journal.nowMs() - lastHealthyMs < BLIP_MS,
    hasHeld: (forMs, afterMs) =>
      healthy !== null && healthy.toMs > afterMs && healthy.toMs - healthy.fromMs >= forMs,
    [Symbol.asyncDispose]: async () => {
      ending.abort();
      await loop;
    },
  };
}
