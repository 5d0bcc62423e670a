// Follows etcd's history through a run, because restores and compactions erase it. It keeps names
// and revisions in memory, never values.

import {
  type HistoryPage,
  type KeyHistory,
  type KeyPhase,
  type PhasedEvent,
  worstPhase,
} from "../../core/etcd/key-history.ts";
import type { EtcdReader } from "../../core/target/target.ts";
import { say } from "../../text/say.ts";
import { bestEffort, orUnknown } from "../../util/attempt.ts";
import { deadline, sleep } from "../../util/clock.ts";
import { unlessAborted } from "../../util/unless-aborted.ts";

const POLL_MS = 500;
const CATCH_UP_MS = 10_000;
const MAX_KEYS = 500_000;
/** A jump of this size is a restore's revision bump, not a stretch of missed writes. */
const MIN_BUMP = 1_000_000;
/** These would fill the memory of a long run, and only their deletions matter. */
const OFTEN_WRITTEN = /^\/registry\/(events|leases|masterleases|pods)\//;

export interface KeyFollower extends Disposable {
  /** Waits briefly until the history so far has been read. */
  readonly catchUp: (signal: AbortSignal) => Promise<void>;
  readonly enter: (phase: KeyPhase) => void;
  /** The history up to now. */
  readonly read: (signal: AbortSignal) => Promise<KeyHistory>;
}

export function followKeys(etcd: Pick<EtcdReader, "history">, startRevision: number): KeyFollower {
  const stop = new AbortController();
  const events = new Map<string, PhasedEvent[]>();
  const gaps = new Set<KeyPhase>();
  /** The phases that unread events may belong to. The last is the current one. */
  const phases: KeyPhase[] = ["calm"];
  let hadProcedure = false;
  let cursor = startRevision;
  let clusterId: string | undefined;
  let wasDown = false;
  /** While history is read again, revisions up to this one may be absent without being a gap. */
  let replayTo = 0;

  const record = (page: HistoryPage): void => {
    const phase = worstPhase(phases);
    const from = Math.max(cursor, replayTo);
    const seen = new Set(page.events.map(({ revision }) => revision).filter((at) => at > from));
    const missed = page.upTo - from - seen.size;
    if (missed > 0 && missed < MIN_BUMP) gaps.add(phase);
    for (const { key, type, revision } of page.events) {
      if (key.startsWith("/firedrill/") || (type !== "delete" && OFTEN_WRITTEN.test(key))) continue;
      const known = events.get(key) ?? [];
      const isRepeat =
        revision <= replayTo &&
        known.some((each) => each.revision === revision && each.type === type);
      if (isRepeat) continue;
      known.push({ type, revision, phase });
      if (events.size < MAX_KEYS || events.has(key)) events.set(key, known);
      else gaps.add(phase);
    }
    cursor = page.upTo;
  };

  const readToEnd = async (): Promise<true> => {
    const ended = phases.length - 1;
    let goal = Number.POSITIVE_INFINITY;
    while (cursor < goal) {
      const page = await etcd.history(cursor, stop.signal);
      goal = Math.min(goal, page.revision);
      const isRestored = page.revision < cursor || page.clusterId !== (clusterId ?? page.clusterId);
      // A runbook's restore may keep the cluster ID, and use the same revisions again.
      if (isRestored || (wasDown && phases.includes("procedure"))) {
        replayTo = isRestored ? page.revision : cursor;
        cursor = Math.min(startRevision, page.revision);
      } else record(page);
      [clusterId, wasDown] = [page.clusterId, false];
    }
    phases.splice(0, ended);
    return true;
  };

  let reading = Promise.resolve();
  const tryReading = async (): Promise<void> => {
    wasDown = (await orUnknown(readToEnd())) === null;
  };
  const readInTurn = (): Promise<void> => {
    reading = reading.then(tryReading);
    return reading;
  };
  const poll = async (): Promise<void> => {
    for (;;) {
      await readInTurn();
      await sleep(POLL_MS, stop.signal);
    }
  };
  void bestEffort(poll());

  return {
    catchUp: async (signal) => {
      using limit = deadline(say`watching from an old revision`, CATCH_UP_MS, signal);
      await bestEffort(unlessAborted(readInTurn(), limit.signal));
      signal.throwIfAborted();
    },
    enter: (phase) => {
      hadProcedure ||= phase === "procedure";
      const next = phase === "calm" && hadProcedure ? "aftermath" : phase;
      if (next === phases.at(-1)) return;
      phases.push(next);
      void readInTurn();
    },
    read: async (signal) => {
      await unlessAborted(readInTurn(), signal);
      return { events, gaps: new Set([...gaps, ...(wasDown ? phases : [])]) };
    },
    [Symbol.dispose]: () => stop.abort(),
  };
}
