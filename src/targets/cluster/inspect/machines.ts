// One machine, looked at again and again. A machine that is frozen or off must not make a look long, one that is merely busy must not be taken for
// one whose processes are gone, and nothing seen before a look began may pass for what it saw.

import { FiredrillError } from "../../../core/errors.ts";
import type { MachineView } from "../../../core/target/view.ts";
import { type NodeMachine, type NodePower, presenceOn } from "../../../nodes/access/node-access.ts";
import { say } from "../../../text/say.ts";
import { deadline, monoMs, sleep } from "../../../util/clock.ts";
import { deferred } from "../../../util/deferred.ts";
import type { NodeScan } from "../context.ts";
import { type NodeSetup, scanNode } from "./scan.ts";

/** A machine that takes longer to answer is asked after, and then is silent for this look. */
const ANSWER_MS = 650;
/** How much longer a look waits to be told whether it is on. */
const POWER_MS = 250;
/** A question that outlived its look is given up after this; until then it is not put again. */
const GIVE_UP_MS = 4000;
/** How long a machine that is known to be off is taken to be so without asking again: asking costs as much as all the rest. */
const OFF_FRESH_MS = 1000;
/** By pod a scan is two writes to the API, so it is rarer and may take longer. */
const POD_SCAN_EVERY_MS = 1000;
const POD_ANSWER_MS = 6000;

/** What a look saw of one machine. */
export interface SeenMachine {
  readonly machine: NodeMachine;
  readonly power: MachineView["power"];
  /** Null: it was not asked, or did not answer. */
  readonly scan: NodeScan | null;
  /** What was there when it last answered; null when it never did, or was off since. */
  readonly last: NodeScan | null;
  /** Of a silent one: why whoever powers it could not be asked; null when nobody was, or it took too long. */
  readonly why: string | null;
}

/** Looks at one machine. */
export interface MachineWatch extends Disposable {
  readonly readState: (signal: AbortSignal) => Promise<SeenMachine>;
  /** What the look before found: null when the machine did not answer it. "off" when it is known not to run. */
  readonly before: () => NodeScan | "off" | null;
  /** Somebody just changed its power: the next look asks. */
  readonly forget: () => void;
}

/** Nothing is asked before the first look. */
export function watchMachine(machine: NodeMachine, setup: NodeSetup): MachineWatch {
  const own = new AbortController();
  let last: NodeScan | null = null;
  let answered = true;
  let off: { readonly power: NodePower; readonly atMs: number } | null = null;
  /** Counts what makes an older answer about its power worthless: it answered itself, or somebody changed it. */
  let era = 0;
  /** What kept its power from being told, when it was last asked. */
  let unasked: string | null = null;
  let scanning: Promise<NodeScan | null> | null = null;
  let queued: Promise<NodeScan | null> | null = null;
  let asking: Promise<NodePower | null> | null = null;

  const byPod = machine.access.onDemand !== undefined;
  const answerMs = byPod ? POD_ANSWER_MS : ANSWER_MS;
  let scannedMs = Number.NEGATIVE_INFINITY;
  const begin = (): Promise<NodeScan | null> => {
    if (presenceOn(machine) !== "inside") return Promise.resolve(null);
    scannedMs = monoMs();
    scanning = scanNode(machine, setup, own.signal, GIVE_UP_MS)
      // What that means is for the machine's power to say.
      .catch(() => null)
      .finally(() => {
        scanning = null;
      });
    return scanning;
  };
  /** A scan that begins after now: the one under way began before. */
  const scan = (): Promise<NodeScan | null> => {
    const restMs = byPod ? scannedMs + POD_SCAN_EVERY_MS - monoMs() : 0;
    if (scanning === null && queued === null && restMs <= 0) return begin();
    queued ??= Promise.allSettled([scanning, restMs > 0 ? sleep(restMs, own.signal) : null]).then(() => {
      queued = null;
      return begin();
    });
    return queued;
  };
  const askPower = (): Promise<NodePower | null> => {
    asking ??= powerOf(machine, own.signal, era).finally(() => {
      asking = null;
    });
    return asking;
  };
  /** Null when that cannot be told, or it does not hold any more. What is found holds for the looks that come soon, too. */
  const powerOf = async ({ access, name }: NodeMachine, signal: AbortSignal, asked: number): Promise<NodePower | null> => {
    using limit = deadline(say`power of ${name}`, GIVE_UP_MS, signal);
    const power = await access.power(limit.signal).catch((error: unknown) => {
      unasked = error instanceof FiredrillError ? error.message : null;
      return null;
    });
    if (power !== null) unasked = null;
    if (asked !== era) return null;
    off = power === null || power === "running" ? null : { power, atMs: monoMs() };
    return power;
  };
  const isOff = (): boolean => off !== null && monoMs() - off.atMs < OFF_FRESH_MS;
  const seen = (power: SeenMachine["power"], found: NodeScan | null): SeenMachine => {
    answered = found !== null;
    // Whatever ran there does not any more.
    if (power === "stopped" || power === "gone") last = null;
    if (found !== null) {
      last = found;
      unasked = null;
      forget();
    }
    return { machine, power, scan: found, last, why: power === "silent" ? unasked : null };
  };
  const forget = (): void => {
    era += 1;
    off = null;
  };
  const look = async (signal: AbortSignal): Promise<SeenMachine> => {
    if (presenceOn(machine) !== "inside") return { machine, power: "running", scan: null, last: null, why: null };
    if (off !== null && isOff()) return seen(off.power, null);
    using limit = deadline(say`a look at ${machine.name}`, answerMs, signal);
    using whole = deadline(say`power of ${machine.name}`, answerMs + POWER_MS, signal);
    const asked = Promise.race([scan(), aborted(limit.signal)]);
    // The one that did not answer before is asked after at once.
    const early = answered ? null : askPower();
    const first = await Promise.race([asked, ...(early === null ? [] : [early.then(async (power) => power ?? (await asked))])]);
    signal.throwIfAborted();
    if (typeof first === "string" && first !== "running") return seen(first, null);
    const found = await asked;
    signal.throwIfAborted();
    if (found !== null) return seen("running", found);
    const power = await Promise.race([early ?? askPower(), aborted(whole.signal)]);
    signal.throwIfAborted();
    return seen(power === null || power === "running" ? "silent" : power, null);
  };
  return {
    readState: look,
    before: () => (isOff() ? "off" : answered ? last : null),
    forget,
    [Symbol.dispose]: () => own.abort(new Error("the target was let go of")),
  };
}

async function aborted(signal: AbortSignal): Promise<null> {
  const ended = deferred<null>();
  if (signal.aborted) return null;
  signal.addEventListener("abort", () => ended.resolve(null), { once: true });
  return ended.promise;
}
