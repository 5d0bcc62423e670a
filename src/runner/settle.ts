// Waits until the probes show that the cluster has recovered, between faults and after the last.
import { errorSummary } from "../core/errors.ts";
import type { ObjectiveSpec } from "../core/objective.ts";
import type { Playbook } from "../core/playbook.ts";
import { declaredProbe } from "../core/records/customers.ts";
import { recordField } from "../core/records/recorded.ts";
import type { Journal } from "../journal/journal.ts";
import { isClientProbe, KUBE_REDUNDANCY } from "../measure/recovery.ts";
import { outageThresholdMs } from "../measure/threshold.ts";
import { type Message, say } from "../text/say.ts";
import { bestEffort } from "../util/attempt.ts";
import { deadline, sleep } from "../util/clock.ts";
import { formatDuration } from "../util/duration.ts";
import { appendIfPossible } from "./acts.ts";
import type { Live, LiveProbe } from "./live.ts";
import { longestTeamIntervalMs } from "./measuring/team-requests.ts";
import type { Watch } from "./watch/watch.ts";

/** Time to wait after an abort, for redundancy only, since no measurement is needed any more. */
export const ABORTED_WAIT_MS = 30_000;

/**
 * If the runner keeps stalling, no hold window is free of stalls; after this long the run is judged
 * as it is.
 */
const PROOF_WAIT_MS = 20_000;
/** A wait for recovery that lasts this long says what it is waiting for. */
const ANNOUNCE_AFTER_MS = 45_000;
/** Share of stalled time from which waiting for a hold window is pointless. */
const BUSY_SHARE = 0.2;

const ETCD_REDUNDANCY = "etcd-redundancy";

export interface SettleOptions {
  readonly playbook: Playbook;
  readonly watch: Watch;
  readonly live: Live;
  readonly journal: Journal;
  readonly aborted: boolean;
  /** Aborts, with the reason, once waiting can't bring a recovery. */
  readonly hopeless?: AbortSignal;
  /** Anything else that the recovery still lacks. */
  readonly findMissing?: (() => Message | null) | undefined;
}

/**
 * Waits until everything has been recovered for the hold window, then soaks. The window must be one
 * that can't hide an interruption. Gives up after `recoverWithin` and reports what is missing.
 * Throws the reason of `signal`.
 */
export async function settleDown(
  options: SettleOptions,
  signal: AbortSignal = new AbortController().signal,
): Promise<void> {
  if (!(await waitForRecovery(options, signal)) || options.aborted) return;
  const soakedFromMs = options.journal.nowMs();
  await soak(options, signal);
  await outlastFault(options, signal);
  const interrupted = interruptedSince(options, soakedFromMs);
  if (interrupted !== null && !(await waitForRecovery(options, signal, interrupted))) return;
  await proveHold(options, signal);
  // An outage may also begin while the hold is being confirmed.
  if (findDownProbe(options, "all") !== undefined) await waitForRecovery(options, signal);
}

/**
 * Finds a failing probe that a verdict needs. Sampling continues while there is one, however busy
 * this machine is.
 */
function findDownProbe(
  { playbook, live, journal }: SettleOptions,
  what: "service" | "all",
): LiveProbe | undefined {
  const needed = awaitedProbes(playbook);
  const hasObjective = playbook.objectives.some(
    ({ promise }) => promise.kind === "rto" && promise.of === "redundancyRestored",
  );
  const etcdId =
    playbook.probes.find(({ type }) => type === ETCD_REDUNDANCY)?.id ?? ETCD_REDUNDANCY;
  const isInternal = (each: LiveProbe): boolean =>
    isRedundancyProbe(playbook, each) ||
    (hasObjective && each.probe === etcdId && each.lastOkMs !== null);
  return live
    .probes()
    .find(
      (each) =>
        (needed.has(each.probe) || (what === "all" && isInternal(each))) &&
        live.goodSinceMs(each.probe, journal.nowMs()) === null,
    );
}

/** Kubernetes may notice a fault only during the soak. */
function interruptedSince(
  { playbook, live, journal }: SettleOptions,
  fromMs: number,
): "service" | "all" | null {
  const needed = awaitedProbes(playbook);
  const interrupted = live
    .probes()
    .filter(
      ({ probe }) =>
        (live.goodSinceMs(probe, journal.nowMs()) ?? Number.POSITIVE_INFINITY) > fromMs,
    );
  if (interrupted.some((each) => isRedundancyProbe(playbook, each))) return "all";
  return interrupted.some(({ probe }) => needed.has(probe)) ? "service" : null;
}

/**
 * Whether this is the Kubernetes redundancy probe. It is not waited for if it never succeeded, even
 * before the fault.
 */
function isRedundancyProbe({ probes }: Playbook, { probe, lastOkMs }: LiveProbe): boolean {
  return (
    probe === (probes.find(({ type }) => type === KUBE_REDUNDANCY)?.id ?? KUBE_REDUNDANCY) &&
    lastOkMs !== null
  );
}

/** Like `settleDown` without the soak, for use mid-run before an unrelated outage. */
export async function recoverBetween(options: SettleOptions, signal: AbortSignal): Promise<void> {
  if (await waitForRecovery(options, signal)) await proveHold(options, signal);
  signal.throwIfAborted();
}

/**
 * Waits until the recoveries that objectives bind to these steps have held, because the next fault
 * ends their measurement.
 */
export async function holdBetween(
  options: SettleOptions,
  earlier: readonly string[],
  signal: AbortSignal,
): Promise<void> {
  const { playbook } = options;
  const isBound = ({ promise, step }: ObjectiveSpec): boolean =>
    promise.kind === "rto" && (step === null || earlier.includes(step));
  const objectives = earlier.length === 0 ? [] : playbook.objectives.filter(isBound);
  // The next fault always meets a cluster with full redundancy.
  const hadFault = playbook.method.some(
    (step) => step.kind === "undo" && earlier.includes(step.of),
  );
  if (objectives.length === 0 && !hadFault) return;
  // An outage that was too short to be told from a slow answer has ended by then.
  const overMs = (probe: string): number =>
    (options.watch.injectedMs() ?? 0) +
    outageThresholdMs(playbook.probes.find(({ id }) => id === probe)?.everyMs ?? 0);
  const goodSinceMs = (probe: string, nowMs: number): number | null => {
    const since = options.live.goodSinceMs(probe, nowMs);
    return since === null ? null : Math.max(since, overMs(probe));
  };
  const live = { ...options.live, goodSinceMs };
  await waitForRecovery({ ...options, live, playbook: { ...playbook, objectives } }, signal);
  signal.throwIfAborted();
}

async function waitForRecovery(
  options: SettleOptions,
  signal?: AbortSignal,
  what: "service" | "all" = "all",
): Promise<boolean> {
  const { playbook, watch, journal, aborted, hopeless } = options;
  const waitMs = aborted
    ? Math.min(ABORTED_WAIT_MS, playbook.after.recoverWithinMs)
    : playbook.after.recoverWithinMs;
  using budget = deadline(say`recovery`, waitMs, signal);
  const awaited = (live: LiveProbe): boolean => isRedundancyProbe(playbook, live);
  const [startedMs, stalledBeforeMs] = [journal.nowMs(), options.live.stalledMs()];
  const tooBusy = (): boolean => {
    const waitedMs = journal.nowMs() - startedMs;
    return (
      waitedMs > PROOF_WAIT_MS && options.live.stalledMs() - stalledBeforeMs > waitedMs * BUSY_SHARE
    );
  };
  const missing = (): Message | null => {
    if (what === "all") {
      if (!watch.redundant()) return say`redundancy: ${watch.missing()}`;
      if (aborted) return null;
      // Data that is lost for good is a finding, so don't wait for it.
      if (!watch.dataVerified() && watch.hopeless() === null) return say`data: ${watch.missing()}`;
    }
    const down = findDownProbe(options, what);
    if (down !== undefined) return say`probe "${down.probe}" is down`;
    if (tooBusy()) return null;
    const nowMs = journal.nowMs();
    const needed = awaitedProbes(playbook);
    for (const { probe } of options.live
      .probes()
      .filter((live) => needed.has(live.probe) || (what === "all" && awaited(live)))) {
      const since = options.live.goodSinceMs(probe, nowMs) ?? nowMs;
      // A failure is known only when its deadline has passed: hold that much longer.
      if (nowMs - since < playbook.after.recoveredForMs + probeDeadline(playbook, probe))
        return say`probe "${probe}" has not yet been healthy for ${formatDuration(playbook.after.recoveredForMs)}`;
    }
    return null;
  };
  let isAnnounced = false;
  for (;;) {
    const waitingFor = options.findMissing?.() ?? missing();
    if (waitingFor === null) return true;
    signal?.throwIfAborted();
    if (budget.signal.aborted || hopeless?.aborted === true) {
      // The missing part may no longer be the one that was lost first.
      if (what === "all" && !watch.redundant())
        appendIfPossible(journal, {
          type: "observed",
          data: {
            what: "redundancyLost",
            ok: false,
            ...recordField("detail", watch.missing()),
            atMs: journal.nowMs(),
            resolutionMs: 200,
          },
        });
      appendIfPossible(journal, {
        type: "note",
        data: {
          kind: "deviation",
          ...recordField(
            "text",
            hopeless?.aborted === true
              ? say`no longer waiting for a recovery: ${errorSummary(hopeless.reason)}`
              : say`not recovered within ${formatDuration(waitMs)}: ${waitingFor}`,
          ),
        },
      });
      return false;
    }
    if (!isAnnounced && journal.nowMs() - startedMs >= ANNOUNCE_AFTER_MS) {
      isAnnounced = true;
      const text = say`waiting up to ${formatDuration(waitMs - ANNOUNCE_AFTER_MS)} more for a recovery: ${waitingFor}`;
      appendIfPossible(journal, {
        type: "note",
        data: { kind: "evidence", ...recordField("text", text) },
      });
    }
    await bestEffort(sleep(100, budget.signal));
  }
}

async function proveHold({ playbook, live }: SettleOptions, signal: AbortSignal): Promise<void> {
  using budget = deadline(say`confirming that the recovery is stable`, PROOF_WAIT_MS, signal);
  const needed = awaitedProbes(playbook);
  const isProved = (): boolean =>
    live
      .probes()
      .every(
        ({ probe, everyMs }) =>
          !needed.has(probe) || live.provedGoodMs(probe) + everyMs >= playbook.after.recoveredForMs,
      );
  while (!isProved() && !budget.signal.aborted) await bestEffort(sleep(100, budget.signal));
}

/** A probe that never failed has been healthy since before the fault, but that time doesn't count. */
async function outlastFault(
  { playbook, watch, journal }: SettleOptions,
  signal: AbortSignal,
): Promise<void> {
  const needed = awaitedProbes(playbook);
  const sampleMs = Math.max(
    0,
    ...playbook.probes.filter(({ id }) => needed.has(id)).map(({ everyMs }) => everyMs),
  );
  const untilMs = Math.max(
    (watch.injectedMs() ?? -Infinity) + playbook.after.recoveredForMs + sampleMs,
    // A rare request must reach the pods that are left at the end, and not only their predecessors.
    journal.nowMs() + longestTeamIntervalMs(playbook.probes),
  );
  if (untilMs > journal.nowMs()) await sleep(untilMs - journal.nowMs(), signal);
}

async function soak({ playbook, journal }: SettleOptions, signal: AbortSignal): Promise<void> {
  appendIfPossible(journal, {
    type: "hold",
    data: { step: "soak", plannedMs: playbook.after.soakMs },
  });
  using budget = deadline(say`the soak`, playbook.after.soakMs + 60_000, signal);
  await sleep(playbook.after.soakMs, budget.signal);
}

/** Probes that objectives bind, or all probes if they bind none. */
export function neededProbes(playbook: Playbook): ReadonlySet<string> {
  const named = playbook.objectives.flatMap((objective) => objective.probes);
  return new Set(named.length > 0 ? named : playbook.probes.map((probe) => probe.id));
}

/**
 * Also every other client, since one that stays down fails the run, unless the playbook accepts
 * that.
 */
function awaitedProbes(playbook: Playbook): ReadonlySet<string> {
  const excused = listExcusedProbes(playbook);
  const clients = playbook.probes.filter(
    ({ id, type }) => isClientProbe(type) && !excused.has(declaredProbe(id)),
  );
  return new Set([...neededProbes(playbook), ...clients.map(({ id }) => id)]);
}

/** The probes that the playbook allows to stay down. */
export function listExcusedProbes(playbook: Playbook): ReadonlySet<string> {
  return new Set(
    (playbook.accept ?? [])
      .filter(({ step, upToMs }) => (step ?? upToMs) === undefined)
      .flatMap(({ probe }) => probe ?? []),
  );
}

function probeDeadline(playbook: Playbook, probe: string): number {
  return playbook.probes.find(({ id }) => id === probe)?.deadlineMs ?? 1000;
}
