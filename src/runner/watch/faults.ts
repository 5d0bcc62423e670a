// Autoscalers, GitOps and people can revert a drill's fault. While the runner waits, this checks
// that each fault is still in place.

import { createError } from "../../core/errors.ts";
import type { KubeClient } from "../../core/kube/client.ts";
import type { EndCheck } from "../../core/operations/end-checks.ts";
import { type Op, opFacts } from "../../core/operations/index.ts";
import type { StepIntent } from "../../core/records/event.ts";
import { recordField } from "../../core/records/recorded.ts";
import type { CommandEffectReader } from "../../core/target/command-effect.ts";
import type { DiskReader } from "../../core/target/disks.ts";
import type { ClusterView } from "../../core/target/view.ts";
import type { Journal } from "../../journal/journal.ts";
import { type Message, say } from "../../text/say.ts";
import { orUnknown } from "../../util/attempt.ts";
import { deadline, every, sleep } from "../../util/clock.ts";
import { appendIfPossible } from "../acts.ts";
import type { Watch } from "./watch.ts";

const POLL_EVERY_MS = 1000;
/** Views come from the run's own watch, so comparing them costs the cluster nothing. */
const VIEW_EVERY_MS = 100;
const CHECK_MS = 5000;
/** Short, because the check at the end of a hold delays the undo and lengthens the outage. */
const LAST_CHECK_MS = 500;
/** A label may be removed from a thousand nodes, so they are checked in turns. */
const READS_PER_CHECK = 5;

type Fault = Pick<StepIntent, "step" | "site" | "breaks" | "healsWithinMs">;

export interface FaultWatch {
  /**
   * Checks these faults while `wait` runs, and journals each that has ended. `wait` must not act on
   * the cluster.
   */
  readonly during: (
    faults: readonly Fault[],
    wait: () => Promise<void>,
    signal: AbortSignal,
  ) => Promise<void>;
  /**
   * Call after a later step has acted: any of these faults that is over now was ended by the
   * playbook itself.
   */
  readonly excuse: (faults: readonly Fault[], signal: AbortSignal) => Promise<void>;
  readonly isOver: (step: string) => boolean;
}

export interface FaultWatchOptions {
  readonly journal: Journal;
  readonly kube: KubeClient | null;
  readonly machines?: CommandEffectReader | null;
  readonly disks?: DiskReader | undefined;
  readonly lastView: Watch["lastView"];
}

interface Ending {
  readonly step: string;
  readonly op: Op;
  readonly why: Message;
  readonly atMs: number;
}

export function watchFaults({
  journal,
  kube,
  machines = null,
  disks,
  lastView,
}: FaultWatchOptions): FaultWatch {
  const over = new Set<string>();
  const ended = new Set<Op>();
  const watched = (faults: readonly Fault[]): readonly Watched[] =>
    faults
      .filter(({ step }) => !over.has(step))
      .flatMap(lastingOps)
      .filter(({ op }) => !ended.has(op));
  const record = (faults: readonly Fault[], endings: readonly Ending[]): void => {
    for (const { step, op, why, atMs } of endings) {
      ended.add(op);
      const healing = faults.filter(
        (fault) => fault.step === step && fault.healsWithinMs !== undefined,
      );
      // One reverted part spoils a fault, but it has healed only when all parts are reverted.
      if (over.has(step) || watched(healing).length > 0) continue;
      appendIfPossible(journal, {
        type: "fault.ended",
        data: {
          step,
          atMs,
          ...recordField("because", why),
          ...(healing.length > 0 && { expected: true }),
        },
      });
      over.add(step);
    }
  };
  let turn = 0;
  const askTarget = async (
    faults: readonly Fault[],
    withinMs: number,
    signal: AbortSignal,
  ): Promise<readonly Ending[]> => {
    const all = watched(faults).filter(
      ({ check }) => (check.inApi ?? check.onMachine ?? check.onDisk) !== undefined,
    );
    if (all.length === 0) return [];
    using limit = deadline(say`checking that the fault is still in place`, withinMs, signal);
    turn = (turn + READS_PER_CHECK) % all.length;
    const asked = [...all.slice(turn), ...all.slice(0, turn)]
      .slice(0, READS_PER_CHECK)
      .map(async ({ step, op, check }) => {
        const onMachine =
          machines === null ? undefined : check.onMachine?.(op, machines, limit.signal);
        const onDisk = disks && check.onDisk?.(op, disks, limit.signal);
        const reading = onMachine ?? onDisk ?? (kube && check.inApi?.(op, kube, limit.signal));
        // The fault itself often blocks this read, so a failure ends nothing. The next poll
        // retries.
        const why = reading && (await orUnknown(reading));
        return why == null ? [] : [{ step, op, why, atMs: journal.nowMs() }];
      });
    return (await Promise.all(asked)).flat();
  };
  const checkTarget = async (
    faults: readonly Fault[],
    withinMs: number,
    signal: AbortSignal,
  ): Promise<void> => {
    const endings = await askTarget(faults, withinMs, signal);
    record(faults, endings);
    // The other parts may be back too, and waiting for their turn would add to the measured time.
    if (endings.some(({ step }) => !over.has(step))) await checkTarget(faults, withinMs, signal);
  };
  return {
    isOver: (step) => over.has(step),
    excuse: async (faults, signal) => {
      for (const { step } of await askTarget(faults, CHECK_MS, signal)) over.add(step);
    },
    during: async (faults, wait, signal) => {
      const done = new AbortController();
      const compare = compareViews(watched(faults), journal.nowMs());
      using _views = every(VIEW_EVERY_MS, () => record(faults, compare(lastView())));
      const asking = (async () => {
        while (!done.signal.aborted) {
          await sleep(POLL_EVERY_MS, done.signal).then(
            () => checkTarget(faults, CHECK_MS, done.signal),
            () => undefined,
          );
        }
      })();
      try {
        await wait();
      } finally {
        done.abort();
        await asking;
      }
      await checkTarget(faults, LAST_CHECK_MS, signal);
    },
  };
}

/** Refuses `healsWithin` for a fault whose end can't be seen, or that the drill itself repairs. */
export function requireHealable(
  { name }: { readonly name: string },
  { breaks, recovers }: Pick<StepIntent, "breaks" | "recovers">,
): void {
  if (recovers.length === 0 && lastingOps({ step: name, breaks }).length > 0) return;
  throw createError(
    "GUARD_REFUSED",
    say`step "${name}" sets "healsWithin", but Firedrill can't detect when this kind of fault heals`,
    say`remove "healsWithin", and time the recovery with an "rto" objective`,
  );
}

interface Watched {
  readonly step: string;
  readonly op: Op;
  readonly check: EndCheck<Op>;
}

/**
 * Operations meant to last, excluding what a step stops and restarts while setting up its fault.
 */
function lastingOps({ step, breaks }: Fault): readonly Watched[] {
  return breaks
    .slice(
      breaks.findLastIndex(
        (op) => opFacts(op).role === "undo" || opFacts(op).releasesHold === true,
      ) + 1,
    )
    .flatMap((op) => {
      const check = opFacts(op).ended;
      return check === undefined ? [] : [{ step, op, check }];
    });
}

/**
 * Compares each new view with the first since `fromMs`. An ending counts when two views in a row
 * show it.
 */
function compareViews(
  watched: readonly Watched[],
  fromMs: number,
): (look: ReturnType<Watch["lastView"]>) => readonly Ending[] {
  let first: ClusterView | undefined;
  let lastMs = fromMs;
  let suspected: readonly Ending[] = [];
  return (look) => {
    if (look === null || look.atMs <= lastMs) return [];
    lastMs = look.atMs;
    first ??= look.view;
    const [before, earlier] = [first, suspected];
    suspected = watched.flatMap(({ step, op, check }) => {
      const why = check.inView?.(op, before, look.view);
      return why == null ? [] : [{ step, op, why, atMs: look.atMs }];
    });
    return earlier.filter(({ op }) => suspected.some((again) => again.op === op));
  };
}
