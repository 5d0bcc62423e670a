import { expect, test } from "vitest";
import { memoryTarget } from "../../../test/support/memory-target.ts";
import type { Op } from "../operations/index.ts";
import {
  areStopsNeedless,
  identifyStopped,
  type OtherEvidence,
  withoutStops,
} from "./needless-stops.ts";
import type { PutBack } from "./restarts.ts";

const { signal } = new AbortController();
const MEMBERS = ["m1", "m2"];
const each = (op: (member: string) => Op) => MEMBERS.map(op);
const STARTS = each((member) => ({ op: "member.start", member }));
const KEYS: Op = { op: "pki.bringBack", node: "m1", tag: "fd-a-1" };
const UNDO = [
  ...each((member) => ({ op: "member.stop", member, how: "kill" })),
  ...each((member) => ({ op: "data.bringBack", member, tag: "fd-a-1" })),
  KEYS,
  ...STARTS,
];
const PENDING: PutBack = { status: "pending" };
const UNKNOWN: PutBack = { status: "unknown" };
const back = (sinceMs: number, node?: string): PutBack => ({
  status: "back",
  sinceMs,
  ...(node !== undefined && { node }),
});

/** m1 started at 100 ms, and m2 at 200 ms. */
function decide(putBacks: PutBack[], evidence: OtherEvidence = {}, target = memoryTarget()) {
  const processes = MEMBERS.map((node, index) => ({ node, startedAtMs: 100 + 100 * index }));
  const restarts = {
    read: async () => ({ putBacks, processes }),
    removeReceipts: async () => undefined,
  };
  return areStopsNeedless({ ...target, restarts }, UNDO, evidence, signal);
}

test.each<[string, PutBack[], boolean]>([
  ["all is back, and all have started since", [back(50), back(90)], true],
  ["one member's data is still aside", [back(50), PENDING], false],
  ["one member has no receipt", [back(50), UNKNOWN], false],
  ["one started while another member had other data", [back(50), back(150)], false],
  ["one started before its own keys were back", [back(50), back(150, "m1")], false],
  ["one started before another node's keys were back", [back(50), back(150, "m2")], true],
])("the stops are needless if %s", async (_name, putBacks, expected) => {
  expect(await decide(putBacks)).toBe(expected);
});

test("members that have never stopped need no receipt", async () => {
  const target = memoryTarget();
  const processes = identifyStopped(UNDO, await target.readState(signal));
  expect(await decide([UNKNOWN], { processes }, target)).toBe(true);
  expect(await decide([UNKNOWN, PENDING], { processes }, target)).toBe(false);
  await target.perform({ op: "member.stop", member: "m2", how: "kill" }, signal);
  const whileDown = identifyStopped(UNDO, await target.readState(signal));
  expect(await decide([UNKNOWN], { processes: whileDown }, target)).toBe(false);
  await target.perform({ op: "member.start", member: "m2" }, signal);
  expect(await decide([UNKNOWN], { processes }, target)).toBe(false);
});

test("timers that have finished replace only a missing receipt", async () => {
  const evidence = { hasTimerFinished: true };
  expect(await decide([UNKNOWN], evidence)).toBe(true);
  expect(await decide([PENDING], evidence)).toBe(false);
  expect(await decide([back(150)], evidence)).toBe(false);
});

test("an undo without its stops still starts everything, and removes the copy of the keys", () => {
  expect(withoutStops(UNDO)).toEqual([KEYS, ...STARTS]);
});
