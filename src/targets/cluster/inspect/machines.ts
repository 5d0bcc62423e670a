// Polls one machine. A frozen or stopped machine must not slow a read, a busy one must not look as
// if its processes died, and a read never returns a scan that began before it.

import { FiredrillError } from "../../../core/errors.ts";
import type { MachineView } from "../../../core/target/view.ts";
import {
  type NodeMachine,
  type NodePower,
  nodePresence,
} from "../../../nodes/access/node-access.ts";
import { say } from "../../../text/say.ts";
import { orUnknown } from "../../../util/attempt.ts";
import { deadline, monoMs, sleep } from "../../../util/clock.ts";
import type { NodeScan } from "../context.ts";
import { type NodeSetup, scanNode } from "./scan.ts";

/** After this, the power state is queried and the machine counts as silent for this read. */
const ANSWER_MS = 650;
/** Extra wait for the power state. */
const POWER_MS = 250;
/** Timeout for a request that outlives its read; it isn't repeated until then. */
const GIVE_UP_MS = 4000;
/**
 * Cache lifetime of a powered-off state, because querying it costs as much as the rest of a read.
 */
const OFF_FRESH_MS = 1000;
/** A scan through a pod takes two API writes, so it is rarer and may take longer. */
const POD_SCAN_EVERY_MS = 1000;
const POD_ANSWER_MS = 6000;

/** One machine's state in a read. */
export interface MachineState {
  readonly machine: NodeMachine;
  readonly power: MachineView["power"];
  /** Null if it wasn't scanned or didn't respond. */
  readonly scan: NodeScan | null;
  /** The last successful scan; null if there was none, or the machine has been off since. */
  readonly last: NodeScan | null;
  /** For a silent machine, the power query's error; null if it wasn't queried or timed out. */
  readonly why: string | null;
}

/** Polls one machine. */
export interface MachineWatch extends Disposable {
  readonly readState: (signal: AbortSignal) => Promise<MachineState>;
  /**
   * The previous read's scan; null if the machine didn't respond, "off" if it is known not to run.
   */
  readonly before: () => NodeScan | "off" | null;
  /** Drops the cached power state after it was changed. */
  readonly forget: () => void;
}

/** Sends no requests until the first read. */
export function watchMachine(machine: NodeMachine, setup: NodeSetup): MachineWatch {
  const own = new AbortController();
  let last: NodeScan | null = null;
  let answered = true;
  let off: { readonly power: NodePower; readonly atMs: number } | null = null;
  /**
   * Incremented when an older power reply becomes stale: the machine responded, or its power was
   * changed.
   */
  let era = 0;
  /** The last power query's error. */
  let powerError: string | null = null;
  let scanning: Promise<NodeScan | null> | null = null;
  let queued: Promise<NodeScan | null> | null = null;
  let asking: Promise<NodePower | null> | null = null;

  const byPod = machine.access.onDemand !== undefined;
  const answerMs = byPod ? POD_ANSWER_MS : ANSWER_MS;
  let scannedMs = Number.NEGATIVE_INFINITY;
  const begin = (): Promise<NodeScan | null> => {
    if (nodePresence(machine) !== "inside") return Promise.resolve(null);
    scannedMs = monoMs();
    // The power state decides what a failed scan means.
    scanning = orUnknown(scanNode(machine, setup, own.signal, GIVE_UP_MS)).finally(() => {
      scanning = null;
    });
    return scanning;
  };
  /** Returns a scan that starts from now on, never the one in flight. */
  const scan = (): Promise<NodeScan | null> => {
    const restMs = byPod ? scannedMs + POD_SCAN_EVERY_MS - monoMs() : 0;
    if (scanning === null && queued === null && restMs <= 0) return begin();
    queued ??= Promise.allSettled([scanning, restMs > 0 ? sleep(restMs, own.signal) : null]).then(
      () => {
        queued = null;
        return begin();
      },
    );
    return queued;
  };
  const askPower = (): Promise<NodePower | null> => {
    asking ??= queryPower(machine, own.signal, era).finally(() => {
      asking = null;
    });
    return asking;
  };
  /** Queries the power state and caches it briefly. Null if unknown or already stale. */
  const queryPower = async (
    { access, name }: NodeMachine,
    signal: AbortSignal,
    asked: number,
  ): Promise<NodePower | null> => {
    using limit = deadline(say`reading the power state of ${name}`, GIVE_UP_MS, signal);
    const power = await access.power(limit.signal).catch((error: unknown) => {
      powerError = error instanceof FiredrillError ? error.message : null;
      return null;
    });
    if (power !== null) powerError = null;
    if (asked !== era) return null;
    off = power === null || power === "running" ? null : { power, atMs: monoMs() };
    return power;
  };
  const isOff = (): boolean => off !== null && monoMs() - off.atMs < OFF_FRESH_MS;
  const recordState = (power: MachineState["power"], found: NodeScan | null): MachineState => {
    answered = found !== null;
    // Its processes are gone.
    if (power === "stopped" || power === "gone") last = null;
    if (found !== null) {
      last = found;
      powerError = null;
      forget();
    }
    return { machine, power, scan: found, last, why: power === "silent" ? powerError : null };
  };
  const forget = (): void => {
    era += 1;
    off = null;
  };
  const readMachine = async (signal: AbortSignal): Promise<MachineState> => {
    if (nodePresence(machine) !== "inside")
      return { machine, power: "running", scan: null, last: null, why: null };
    if (off !== null && isOff()) return recordState(off.power, null);
    using limit = deadline(say`scanning node ${machine.name}`, answerMs, signal);
    using powerLimit = deadline(
      say`reading the power state of ${machine.name}`,
      answerMs + POWER_MS,
      signal,
    );
    const asked = Promise.race([scan(), whenAborted(limit.signal)]);
    // If it didn't respond last time, query its power at once.
    const early = answered ? null : askPower();
    const first = await Promise.race([
      asked,
      ...(early === null ? [] : [early.then(async (power) => power ?? (await asked))]),
    ]);
    signal.throwIfAborted();
    if (typeof first === "string" && first !== "running") return recordState(first, null);
    const found = await asked;
    signal.throwIfAborted();
    if (found !== null) return recordState("running", found);
    const power = await Promise.race([early ?? askPower(), whenAborted(powerLimit.signal)]);
    signal.throwIfAborted();
    return recordState(power === null || power === "running" ? "silent" : power, null);
  };
  return {
    readState: readMachine,
    before: () => {
      if (isOff()) return "off";
      return answered ? last : null;
    },
    forget,
    [Symbol.dispose]: () => own.abort(new Error("the target was closed")),
  };
}

async function whenAborted(signal: AbortSignal): Promise<null> {
  const ended = Promise.withResolvers<null>();
  if (signal.aborted) return null;
  signal.addEventListener("abort", () => ended.resolve(null), { once: true });
  return ended.promise;
}
