// Repairs what a scan finds on a target, without needing a journal.

import { createError, errorDetails, errorText } from "../../core/errors.ts";
import { type Op, opFacts, rewindsEtcd } from "../../core/operations/index.ts";
import { retryRead } from "../../core/patient-read.ts";
import type { Registry } from "../../core/playbook.ts";
import type { RunEvent } from "../../core/records/event.ts";
import type { Webhook } from "../../core/records/notice.ts";
import { areStopsNeedless, withoutStops } from "../../core/target/needless-stops.ts";
import {
  harmfulResidue,
  owesRepair,
  type Residue,
  type Target,
  type UndoTimerState,
} from "../../core/target/target.ts";
import { type Message, say, type Text } from "../../text/say.ts";
import { bestEffort } from "../../util/attempt.ts";
import { deadline } from "../../util/clock.ts";
import { isObject } from "../../util/json.ts";
import type { Adapters } from "../adapters.ts";
import { announceWait, withWaitLimit } from "../announce-wait.ts";
import { takeOver } from "../claim.ts";
import { silentApiServers, waitForApiReady } from "../measuring/api-servers.ts";
import { findResidue } from "../recheck.ts";
import { type Lock, listActive, lockCluster, thisProcess } from "../state.ts";
import { maskTimerSecrets } from "./exact-undo.ts";
import { dropStopsFromTimer } from "./restarts.ts";

const SCAN_BUDGET_MS = 60_000;
/**
 * A restarted node takes three minutes to become ready; an undo timer's rollback of a five-node
 * upgrade takes nine.
 */
const SWEEP_BUDGET_MS = 900_000;
/**
 * Two rounds of waiting for API servers (READY_BUDGET_MS in operations/kube/ready.ts), and time to
 * start them.
 */
const API_BUDGET_MS = 240_000;

export interface RecoverOptions {
  /** Lets an undo repeat its fault's proof. */
  readonly registry?: Pick<Registry, "drills">;
  readonly adapters?: Adapters | undefined;
  /** For a database's password. */
  readonly env?: Readonly<Record<string, string | undefined>>;
  readonly home: string;
  readonly operator: string;
  readonly onEvent: (event: RunEvent) => void;
  readonly onProgress: (what: Text) => void;
  /** Notified of the end of a run whose start they were notified of. */
  readonly webhooks?: readonly Webhook[];
  /**
   * Reopens the target to reach machines that the undo has powered on. Null if it can't be opened.
   */
  readonly reopen?: () => Promise<Target | null>;
}

export interface Recovered {
  readonly run: string | null;
  readonly target: string;
  /** One line per restored item; empty if there was nothing to do. */
  readonly restored: readonly Text[];
  /** Items that could not be restored. */
  readonly left: readonly Text[];
  /** The target could not be read; `left` has the reason. */
  readonly unreachable?: true;
  /** The run's folder, if its report should be regenerated. */
  readonly dir: string | null;
}

/**
 * Removes everything Firedrill left on a target: first by running the undos of armed timers, then
 * by fixing what a scan finds.
 */
export async function sweepTarget(
  target: Target,
  run: string | null,
  options: RecoverOptions,
): Promise<Recovered> {
  using _lock = lockForSweep(target, run, options);
  await using _claim = await takeOver(target, run ?? "sweep", options.operator);
  using budget = deadline(say`sweeping`, SWEEP_BUDGET_MS);
  const repairs = startRepairs(target, options, { ...budget, withinMs: SWEEP_BUDGET_MS });
  // First, because undos that go through the API would fail without them.
  await repairs.apiServers();
  const traces: UndoTimerState[] = [];
  const timers = await target.undoTimers(budget.signal);
  maskTimerSecrets(timers);
  for (const undoTimer of timers.toReversed()) {
    if (undoTimer.state === "armed" || undoTimer.state === "failed") {
      const isDone = await takeOverTimer(undoTimer, target, repairs, budget.signal);
      if (!isDone && (await isStillTrace(undoTimer, target, budget.signal))) {
        traces.push(undoTimer);
        continue;
      }
    }
    // Disarming waits for a timer that is firing right now; the scan finds anything it misses.
    await target.disarmUndoTimer(undoTimer.id, budget.signal);
  }
  // One fix can reveal more: a second scan finds what the first could not see (alarms of a member
  // that was down).
  for (let round = 0; round < 3; round++) {
    const found = await findResidue(target, budget.signal);
    const fixable = found.filter(
      ({ kind, fix }) => fix.length > 0 && (traces.length === 0 || kind !== "dead-man"),
    );
    if (harmfulResidue(found).length === 0 && (round > 0 || fixable.length === 0)) break;
    for (const residue of fixable)
      await repairs.perform(residue.message ?? residue.what, residue.fix);
    await repairs.untilApiReady();
  }
  for (const undoTimer of traces)
    if (!(await isStillTrace(undoTimer, target, budget.signal)))
      await target.disarmUndoTimer(undoTimer.id, budget.signal);
  const found = await findLeftovers(target);
  for (const { message, what } of found.filter(({ harmless }) => harmless === true))
    options.onProgress(message ?? what);
  const left = harmfulResidue(found).map(({ message, what }) => message ?? what);
  if (left.length === 0) await removeAllReceipts(target, run, options, budget.signal);
  return {
    run,
    target: `${target.type}:${target.name}`,
    restored: repairs.restored,
    left: left.length === 0 ? [] : [...left, ...repairs.problems],
    dir: null,
  };
}

/** Performs the operations of a timer that are still due. Returns whether all succeeded. */
async function takeOverTimer(
  { id, state, ops: undo }: UndoTimerState,
  target: Target,
  repairs: Repair,
  signal: AbortSignal,
): Promise<boolean> {
  const due = (await areStopsNeedless(target, undo, {}, signal)) ? withoutStops(undo) : undo;
  // Postponed, or the nodes could move etcd's data while this process does.
  const postpone = async (ops: readonly Op[]): Promise<void> => {
    if (state === "armed" && rewindsEtcd(undo))
      await bestEffort(target.armUndoTimer({ id, ops, afterMs: SWEEP_BUDGET_MS }, signal));
  };
  await postpone(due);
  return await repairs.perform(say`recorded undo of ${id}`, due, dropStopsFromTimer(due, postpone));
}

/** A run that is still open keeps its receipts, or its `recover` would restart everything. */
async function removeAllReceipts(
  target: Target,
  run: string | null,
  { home }: RecoverOptions,
  signal: AbortSignal,
): Promise<void> {
  const hasOpenRun = listActive(home).some(
    (each) => each.run !== run && each.target.fingerprint === target.fingerprint,
  );
  if (!hasOpenRun) await bestEffort(target.restarts?.removeReceipts(null, signal));
}

/** Without its timer, what a drill stopped would pass for something that the team stopped. */
async function isStillTrace(
  timer: UndoTimerState,
  target: Target,
  signal: AbortSignal,
): Promise<boolean> {
  if (target.type !== "cluster") return false;
  const found = await retryRead(() => target.residue([], signal), signal);
  return found.some((each) => /-(down|off|paused)$/.test(each.kind) && owesRepair(timer, each));
}

/**
 * Starts API servers that a drill left down, and nothing else, because journaled undos go
 * through them. Returns what was done; a later scan reports the rest.
 */
export async function startApiServers(
  target: Target,
  options: RecoverOptions,
): Promise<readonly Text[]> {
  using _lock = lockForSweep(target, null, options);
  await using _claim = await takeOver(target, "sweep", options.operator);
  using budget = deadline(say`starting API servers`, API_BUDGET_MS);
  const repairs = startRepairs(target, options, { ...budget, withinMs: API_BUDGET_MS });
  await repairs.apiServers();
  return repairs.restored;
}

function lockForSweep(target: Target, run: string | null, { home }: RecoverOptions): Lock {
  // A sweep would reconnect the site without asking who writes.
  const open = listActive(home).find(
    (each) => each.sites?.fingerprints.includes(target.fingerprint) === true,
  );
  if (open !== undefined)
    throw createError(
      "LOCKED",
      say`run ${open.run} has not finished a failover that involves this site`,
      say`close that run first: firedrill recover ${open.run}`,
    );
  const holder = thisProcess(run ?? "sweep");
  return lockCluster(home, target.fingerprint, holder);
}

interface Repair {
  /**
   * Returns whether all operations of a repair succeeded. A failure doesn't stop the others. Until
   * one fails, `onWait` is called before each wait, with the number of operations done.
   */
  readonly perform: (
    what: Text,
    ops: readonly Op[],
    onWait?: (done: number) => Promise<void>,
  ) => Promise<boolean>;
  readonly apiServers: () => Promise<void>;
  readonly untilApiReady: () => Promise<void>;
  readonly restored: readonly Text[];
  readonly problems: readonly Text[];
}

function startRepairs(
  target: Target,
  options: RecoverOptions,
  { signal, withinMs }: { readonly signal: AbortSignal; readonly withinMs: number },
): Repair {
  const waiting = withWaitLimit(options, withinMs);
  const restored: Text[] = [];
  const problems: Text[] = [];
  const perform: Repair["perform"] = async (what, ops, onWait) => {
    options.onProgress(say`${what}: ${ops.map(target.describe).join("; ")}`);
    let ok = true;
    for (const [done, op] of ops.entries()) {
      if (ok && opFacts(op).role === "wait") await onWait?.(done);
      using _waiting = announceWait(waiting, () => target.describe(op));
      try {
        const seen = await target.perform(op, signal);
        // A namespace that the cluster can't finish deleting yet.
        if (isObject(seen) && seen["left"] !== undefined) ok = false;
      } catch (error) {
        ok = false;
        problems.push(say`${target.describe(op)}: ${errorDetails(error)}`);
      }
    }
    if (ok) restored.push(what);
    return ok;
  };
  const ready = async (): Promise<void> => {
    const why = await waitForApiReady(target, signal);
    if (why !== null) problems.push(why);
  };
  return {
    perform,
    apiServers: async () => {
      const found = await silentApiServers(target, signal);
      for (const { message, what, fix } of found) await perform(message ?? what, fix);
      if (found.length > 0) await ready();
    },
    untilApiReady: ready,
    restored,
    problems,
  };
}

/** Firedrill's current leftovers on the target. Throws TARGET_UNREACHABLE if it can't be read. */
export async function findLeftovers(target: Target): Promise<readonly Residue[]> {
  using budget = deadline(say`looking for leftovers`, SCAN_BUDGET_MS);
  try {
    return await findResidue(target, budget.signal);
  } catch (error) {
    const unseen: Message = say`could not check ${`${target.type}:${target.name}`}: ${errorText(error)}`;
    throw createError("TARGET_UNREACHABLE", unseen, say`see: firedrill status`, error);
  }
}
