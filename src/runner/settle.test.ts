// Tests when a run considers its cluster recovered. The fake clock advances only during waits, so
// all times are exact.

import { expect, test } from "vitest";
import { reports } from "../../test/support/message-values.ts";
import { virtualClock } from "../../test/support/virtual-clock.ts";
import type { Playbook } from "../core/playbook.ts";
import type { EventBody } from "../core/records/event.ts";
import { recordedText } from "../core/records/recorded.ts";
import type { Journal } from "../journal/journal.ts";
import { CHINESE } from "../text/languages.ts";
import { messageText, say, type Text } from "../text/say.ts";
import { monoMs } from "../util/clock.ts";
import type { Live } from "./live.ts";
import { holdBetween, settleDown } from "./settle.ts";
import type { Watch } from "./watch/watch.ts";

const HOLD_MS = 10_000;
const PROBE_DEADLINE_MS = 1000;
const SOAK_MS = 3000;
const probe = (id: string) => ({
  id,
  type: id,
  everyMs: 100,
  deadlineMs: PROBE_DEADLINE_MS,
  params: {},
});

interface Cluster {
  /** Start of each probe's uninterrupted period at a given time; null while it is down. */
  readonly goodSinceMs?: Readonly<Record<string, (nowMs: number) => number | null>>;
  /** Times from which redundancy and data are restored. */
  readonly redundantFromMs?: number;
  readonly dataFromMs?: number;
  readonly hopeless?: string;
  readonly stalledMs?: (nowMs: number) => number;
  readonly provedGoodMs?: (nowMs: number) => number;
}

interface Options {
  readonly bound?: readonly string[];
  readonly accept?: readonly object[];
  readonly aborted?: boolean;
  /** Steps before the next fault; only their recovery is waited for. */
  readonly earlier?: readonly string[];
  readonly of?: string;
  readonly injectedMs?: number;
}

/** Returns the journaled events with their times, and the time at which waiting ended. */
async function settle(cluster: Cluster, options: Options = {}) {
  const {
    redundantFromMs = 0,
    dataFromMs = 0,
    hopeless = null,
    stalledMs = () => 0,
    provedGoodMs = () => HOLD_MS,
  } = cluster;
  const probes: NonNullable<Cluster["goodSinceMs"]> = { writes: () => 0, ...cluster.goodSinceMs };
  const journaled: (readonly [number, string])[] = [];
  const inChinese: string[] = [];
  const append = (event: EventBody): void => {
    if (event.type === "hold") journaled.push([monoMs(), event.data.step]);
    if (event.type === "note") {
      journaled.push([monoMs(), event.data.text]);
      inChinese.push(messageText(recordedText(event.data.text, event.data.message), CHINESE));
    }
    if (event.type === "observed")
      journaled.push([monoMs(), `${event.data.what}: ${event.data.detail}`]);
  };
  const playbook = {
    probes: Object.keys(probes).map(probe),
    method: [],
    accept: options.accept,
    objectives:
      options.bound === undefined
        ? []
        : [
            {
              probes: options.bound,
              promise: { kind: "rto", of: options.of ?? "serviceRestored" },
              step: "Crash",
            },
          ],
    after: { recoveredForMs: HOLD_MS, recoverWithinMs: 60_000, soakMs: SOAK_MS },
  } as unknown as Playbook;
  const watch = {
    injectedMs: () => options.injectedMs ?? null,
    redundant: () => monoMs() >= redundantFromMs,
    dataVerified: () => monoMs() >= dataFromMs,
    hopeless: () => hopeless,
    missing: (): Text => say`member ${"m2"} does not answer`,
  } as unknown as Watch;
  const live = {
    probes: () =>
      Object.keys(probes).map((id) => ({
        probe: id,
        everyMs: 100,
        lastOkMs: 1,
        lastOutageEndMs: null,
      })),
    goodSinceMs: (id: string, nowMs: number) => probes[id]?.(nowMs),
    stalledMs: () => stalledMs(monoMs()),
    provedGoodMs: () => provedGoodMs(monoMs()),
  } as unknown as Live;
  const journal = { append, nowMs: () => monoMs() } as unknown as Journal;
  const all = { playbook, watch, live, journal, aborted: options.aborted === true };
  const clock = virtualClock();
  await clock.run(() =>
    options.earlier === undefined
      ? settleDown(all)
      : holdBetween(all, options.earlier, new AbortController().signal),
  );
  chineseNotes = inChinese;
  return { journaled, endedMs: clock.monoMs() };
}
/** The notes of the last run, as a Chinese report has them. */
let chineseNotes: readonly string[] = [];
const soakedFrom = (atMs: number) => ({ journaled: [[atMs, "soak"]], endedMs: atMs + SOAK_MS });

test("recovery must hold for the full window plus a probe's deadline, when a failure would be known", async () => {
  expect(
    await settle({ goodSinceMs: { writes: (nowMs) => (nowMs < 5000 ? null : 5000) } }),
  ).toEqual(soakedFrom(16_000));
});

test("an interruption restarts the hold window", async () => {
  expect(await settle({ goodSinceMs: { writes: (nowMs) => (nowMs < 9000 ? 0 : 9000) } })).toEqual(
    soakedFrom(20_000),
  );
});

test("redundancy and verified data are waited for, but not data that is lost for good", async () => {
  expect(await settle({ redundantFromMs: 30_000 })).toEqual(soakedFrom(30_000));
  expect(await settle({ dataFromMs: 40_000 })).toEqual(soakedFrom(40_000));
  expect(await settle({ dataFromMs: 40_000, hopeless: "3 writes differ" })).toEqual(
    soakedFrom(11_000),
  );
});

test("every client is waited for unless its outage is accepted, plus nodes and workloads", async () => {
  const reads = (): null => null;
  const accepting = { bound: ["writes"], accept: [{ probe: "reads" }] };
  expect(await settle({ goodSinceMs: { reads } }, { bound: ["writes"] })).toMatchObject({
    endedMs: 60_000,
  });
  expect(await settle({ goodSinceMs: { reads } }, accepting)).toEqual(soakedFrom(11_000));
  const cluster = {
    goodSinceMs: { reads, "kube-redundancy": (nowMs: number) => (nowMs < 20_000 ? null : 20_000) },
  };
  expect(await settle(cluster, accepting)).toEqual(soakedFrom(31_000));
});

test("settling gives up after recoverWithin, reports what is missing and skips the soak", async () => {
  expect(await settle({ goodSinceMs: { writes: () => null } })).toEqual({
    journaled: [
      [45_000, reports("waiting up to 15 s more", '"writes"')],
      [60_000, reports("not recovered", "60 s", '"writes"', "down")],
    ],
    endedMs: 60_000,
  });
  expect((await settle({ redundantFromMs: 90_000 })).journaled).toEqual([
    [45_000, reports("waiting up to 15 s more", "m2", "not answer")],
    [60_000, "redundancyLost: member m2 does not answer"],
    [60_000, reports("not recovered", "60 s", "redundancy", "m2", "not answer")],
  ]);
  expect(chineseNotes).toEqual([
    "最多再等待 15 s 直到恢复：冗余：成员 m2 没有应答",
    "60 s 内没有恢复：冗余：成员 m2 没有应答",
  ]);
});

test("the next fault waits until recoveries bound to earlier steps have held", async () => {
  const writes = (nowMs: number): number | null => (nowMs < 5000 ? null : 5000);
  const cluster = { goodSinceMs: { writes }, redundantFromMs: 30_000 };
  const bound = ["writes"];
  const after = async (options: Options): Promise<number> => {
    return (await settle(cluster, { bound, ...options })).endedMs;
  };
  expect(await after({ earlier: ["Snapshot", "Crash"] })).toBe(30_000);
  const redundant = { ...cluster, redundantFromMs: 0 };
  expect((await settle(redundant, { bound, earlier: ["Crash"] })).endedMs).toBe(16_000);
  expect(await after({ earlier: ["Snapshot"] })).toBe(0);
  // No outage was seen, but a short one may have occurred.
  expect(await after({ earlier: ["Crash"], injectedMs: 40_000 })).toBeGreaterThan(40_000 + HOLD_MS);
  expect(await after({ earlier: [] })).toBe(0);
});

test("after an abort only redundancy is waited for, and for half a minute", async () => {
  const down = { goodSinceMs: { writes: () => null }, dataFromMs: 90_000 };
  expect(await settle({ ...down, redundantFromMs: 20_000 }, { aborted: true })).toEqual({
    journaled: [],
    endedMs: 20_000,
  });
  expect((await settle({ ...down, redundantFromMs: 90_000 }, { aborted: true })).endedMs).toBe(
    30_000,
  );
});

test("a runner stalled for a fifth of the time does not wait for a hold window", async () => {
  const writes = (nowMs: number): number => nowMs;
  expect(
    (await settle({ goodSinceMs: { writes }, stalledMs: (nowMs) => nowMs * 0.3 })).journaled,
  ).toEqual([[20_100, "soak"]]);
  expect(
    (await settle({ goodSinceMs: { writes }, stalledMs: (nowMs) => nowMs * 0.1 })).endedMs,
  ).toBe(60_000);
});

test("after the soak the runner waits up to 20 s for a window without stalls", async () => {
  expect((await settle({ provedGoodMs: (nowMs) => nowMs - 9000 })).endedMs).toBe(18_900);
  expect((await settle({ provedGoodMs: () => 0 })).endedMs).toBe(11_000 + SOAK_MS + 20_000);
});

function downBetween(fromMs: number, toMs: number) {
  return (nowMs: number): number | null => {
    if (nowMs < fromMs) return 0;
    return nowMs < toMs ? null : toMs;
  };
}

test("an outage that begins during the soak is measured to its end", async () => {
  const { endedMs } = await settle({
    goodSinceMs: { writes: downBetween(12_000, 30_000) },
  });
  expect(endedMs).toBe(30_000 + HOLD_MS + PROBE_DEADLINE_MS);
});

test("redundancy that is lost again during the soak is waited for, though no objective binds its probe", async () => {
  const lostAtMs = HOLD_MS + PROBE_DEADLINE_MS + 1000;
  const redundancy = downBetween(lostAtMs, 30_000);
  const { endedMs } = await settle(
    { goodSinceMs: { "kube-redundancy": redundancy } },
    { bound: ["writes"] },
  );
  expect(endedMs).toBe(30_000 + HOLD_MS + PROBE_DEADLINE_MS);
});

test("a busy runner keeps sampling while a probe is down", async () => {
  const goodSinceMs = { "kube-redundancy": (nowMs: number) => (nowMs < 45_000 ? null : nowMs) };
  expect(
    (await settle({ goodSinceMs, stalledMs: (nowMs) => nowMs / 2 }, { bound: ["writes"] }))
      .journaled,
  ).toEqual([[45_000, "soak"]]);
});

test("an objective on redundancy waits for etcd's own probe", async () => {
  const goodSinceMs = { "etcd-redundancy": (nowMs: number) => (nowMs < 25_000 ? null : 25_000) };
  expect(await settle({ goodSinceMs }, { bound: ["writes"], of: "redundancyRestored" })).toEqual(
    soakedFrom(25_000),
  );
});

test("an outage that begins while the hold is confirmed is measured to its end", async () => {
  const writes = downBetween(20_000, 50_000);
  expect((await settle({ goodSinceMs: { writes }, provedGoodMs: () => 0 })).endedMs).toBe(
    50_000 + HOLD_MS + PROBE_DEADLINE_MS,
  );
});
