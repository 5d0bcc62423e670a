// Putting right what is found on a target by looking: no journal is needed.

import { errorInFull, errorOf, errorText } from "../../core/errors.ts";
import type { Op } from "../../core/operations/index.ts";
import { rewindsEtcd } from "../../core/operations/index.ts";
import type { RunEvent } from "../../core/records/event.ts";
import type { Webhook } from "../../core/records/notice.ts";
import { damageIn, type Residue, type Target } from "../../core/target/target.ts";
import { type Message, say, type Text } from "../../text/say.ts";
import { deadline } from "../../util/clock.ts";
import { isObject } from "../../util/json.ts";
import { takeOver } from "../claim.ts";
import { silentApiServers, untilApiReady } from "../measuring/api-servers.ts";
import { findResidue } from "../recheck.ts";
import { type Lock, lockCluster, thisProcess } from "../state.ts";

const LOOK_BUDGET_MS = 60_000;
/** A node that was off takes three minutes until it is ready; the undo that an armed dead-man holds, for the roll back of an upgrade of five nodes, nine. */
const SWEEP_BUDGET_MS = 900_000;
/** Two rounds of waiting for API servers (READY_BUDGET_MS in operations/kube/ready.ts), and time to start them. */
const API_BUDGET_MS = 240_000;

export interface RecoverOptions {
  readonly home: string;
  readonly operator: string;
  readonly onEvent: (event: RunEvent) => void;
  readonly onProgress: (what: Text) => void;
  /** Told that a run is over whose beginning they were told of. */
  readonly webhooks?: readonly Webhook[];
  /** Opens the target again, for what lies on machines that the undo has switched on. Null: it can't be opened. */
  readonly reopen?: () => Promise<Target | null>;
}

export interface Recovered {
  readonly run: string | null;
  readonly target: string;
  /** What was put back, one line each; empty when there was nothing to do. */
  readonly restored: readonly Text[];
  /** What could not be put back. */
  readonly left: readonly Text[];
  /** The target could not be looked at; `left` says why. */
  readonly unreachable?: true;
  /** The run's folder, when its report should be written anew. */
  readonly dir: string | null;
}

/** Finds everything of ours on a target by looking, and removes it: first what armed dead-man timers hold, then what the look shows. */
export async function sweepTarget(target: Target, run: string | null, options: RecoverOptions): Promise<Recovered> {
  using _lock = lockForSweep(target, run, options);
  await using _claim = await takeOver(target, run ?? "sweep", options.operator);
  using budget = deadline(say`sweeping`, SWEEP_BUDGET_MS);
  const repairs = startRepairs(target, options, budget.signal);
  // Before anything is put back through the API, in vain.
  await repairs.apiServers();
  for (const undoTimer of (await target.undoTimers(budget.signal)).toReversed()) {
    if (undoTimer.state === "armed" && rewindsEtcd(undoTimer.ops)) {
      // Postponed, or the nodes could move etcd's data while this process does.
      await target.armUndoTimer({ id: undoTimer.id, ops: undoTimer.ops, afterMs: SWEEP_BUDGET_MS }, budget.signal).catch(() => undefined);
    }
    // One that fires just now is waited for by taking it back; what it leaves undone is found by looking.
    if (undoTimer.state === "armed" || undoTimer.state === "failed")
      await repairs.perform(say`recorded undo of ${undoTimer.id}`, undoTimer.ops);
    await target.disarmUndoTimer(undoTimer.id, budget.signal);
  }
  // What one fix leaves another may need: a second look finds what the first could not see (alarms of a member that was down).
  for (let round = 0; round < 3; round++) {
    const found = await findResidue(target, budget.signal);
    const fixable = found.filter(({ fix }) => fix.length > 0);
    if (damageIn(found).length === 0 && (round > 0 || fixable.length === 0)) break;
    for (const residue of fixable) await repairs.perform(residue.message ?? residue.what, residue.fix);
    await repairs.untilApiReady();
  }
  const found = await findLeftovers(target);
  for (const { message, what } of found.filter(({ harmless }) => harmless === true)) options.onProgress(message ?? what);
  const left = damageIn(found).map(({ message, what }) => message ?? what);
  return {
    run,
    target: `${target.type}:${target.name}`,
    restored: repairs.restored,
    left: left.length === 0 ? [] : [...left, ...repairs.problems],
    dir: null,
  };
}

/**
 * Starts API servers that are down for whatever reason, and nothing else: what journals record is put back through them. Gives what was done;
 * what was not is for a look afterwards to tell.
 */
export async function startApiServers(target: Target, options: RecoverOptions): Promise<readonly Text[]> {
  using _lock = lockForSweep(target, null, options);
  await using _claim = await takeOver(target, "sweep", options.operator);
  using budget = deadline(say`starting API servers`, API_BUDGET_MS);
  const repairs = startRepairs(target, options, budget.signal);
  await repairs.apiServers();
  return repairs.restored;
}

function lockForSweep(target: Target, run: string | null, { home }: RecoverOptions): Lock {
  const holder = thisProcess(run ?? "sweep");
  return lockCluster(home, target.fingerprint, holder);
}

interface Repair {
  /** Carries out what mends one thing; an operation that fails does not keep the others from being done. */
  readonly perform: (what: Text, ops: readonly Op[]) => Promise<void>;
  readonly apiServers: () => Promise<void>;
  readonly untilApiReady: () => Promise<void>;
  readonly restored: readonly Text[];
  readonly problems: readonly Text[];
}

function startRepairs(target: Target, options: RecoverOptions, signal: AbortSignal): Repair {
  const restored: Text[] = [];
  const problems: Text[] = [];
  const perform = async (what: Text, ops: readonly Op[]): Promise<void> => {
    options.onProgress(say`${what}: ${ops.map(target.describe).join("; ")}`);
    let ok = true;
    for (const op of ops) {
      try {
        const seen = await target.perform(op, signal);
        // A namespace that the cluster cannot let go of yet.
        if (isObject(seen) && seen["left"] !== undefined) ok = false;
      } catch (error) {
        ok = false;
        problems.push(say`${target.describe(op)}: ${errorInFull(error)}`);
      }
    }
    if (ok) restored.push(what);
  };
  const ready = async (): Promise<void> => {
    const why = await untilApiReady(target, signal);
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

/** What of ours is on the target now. Throws TARGET_UNREACHABLE when nobody can say. */
export async function findLeftovers(target: Target): Promise<readonly Residue[]> {
  using budget = deadline(say`looking for leftovers`, LOOK_BUDGET_MS);
  try {
    return await findResidue(target, budget.signal);
  } catch (error) {
    const unseen: Message = say`could not look at ${`${target.type}:${target.name}`}: ${errorText(error)}`;
    throw errorOf("TARGET_UNREACHABLE", unseen, say`see: firedrill status`, error);
  }
}
