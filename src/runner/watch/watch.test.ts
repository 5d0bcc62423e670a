import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { memoryTarget } from "../../../test/support/memory-target.ts";
import { createJournal, readJournal } from "../../journal/journal.ts";
import { messageText } from "../../text/say.ts";
import { monoMs } from "../../util/clock.ts";
import { poll } from "../../util/poll.ts";
import { watchCluster } from "./watch.ts";

let dir: string;
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), "firedrill-test-"));
});
afterEach(() => rmSync(dir, { recursive: true }));

test("a data check begun before a fault does not count for the time after it", async () => {
  const memory = memoryTarget();
  const held = Promise.withResolvers<null>();
  let checks = 0;
  // The first check hangs on a member's hash until it is released.
  const etcd = {
    ...memory.etcd,
    hashKV: async (...args: Parameters<typeof memory.etcd.hashKV>) => {
      checks += 1;
      if (checks === 1) await held.promise;
      return memory.etcd.hashKV(...args);
    },
  };
  const journal = createJournal(join(dir, "events.jsonl"), monoMs(), () => undefined);
  const sentinel = { prefix: "/firedrill/r/", everyMs: 50 };
  const options = {
    target: { ...memory, etcd },
    journal,
    runId: "r",
    expectedVoters: 3,
    expectedComponents: [],
    sentinel,
    writes: () => [],
  };
  await using watch = watchCluster(options);
  watch.injected();
  await poll(async () => checks > 0 || undefined, {
    everyMs: 5,
    signal: AbortSignal.timeout(10_000),
  });
  watch.fault();
  held.resolve(null);
  await new Promise((resolve) => setTimeout(resolve, 300));
  expect(
    readJournal(join(dir, "events.jsonl")).events.filter(({ type }) => type === "data.checked"),
  ).toEqual([]);
  // The data is checked again after the fault.
  watch.injected();
  await poll(async () => watch.dataVerified() || undefined, {
    everyMs: 20,
    signal: AbortSignal.timeout(20_000),
  });
  expect(checks).toBeGreaterThan(3);
});

test.each([
  ["is repeated if the member only fails after it", true, [true, false, true]],
  ["counts if the member failed before it", false, [true]],
])("a data check %s", async (_what, isLate, expected) => {
  const memory = memoryTarget();
  let answers = isLate;
  const readState = async (signal: AbortSignal) => {
    const view = await memory.readState(signal);
    return {
      ...view,
      members: view.members.map((member) => ({
        ...member,
        answers: answers || member.name !== "m2",
      })),
    };
  };
  const until = (holds: () => boolean) =>
    poll(async () => holds() || undefined, { everyMs: 5, signal: AbortSignal.timeout(10_000) });
  const journal = createJournal(join(dir, "events.jsonl"), monoMs(), () => undefined);
  const sentinel = { prefix: "/firedrill/r/", everyMs: 50 };
  const options = {
    journal,
    runId: "r",
    expectedVoters: 3,
    expectedComponents: [],
    sentinel,
    writes: () => [],
  };
  await using watch = watchCluster({ ...options, target: { ...memory, readState } });
  watch.injected();
  await until(watch.dataVerified);
  answers = true;
  await until(watch.redundant);
  answers = false;
  await until(() => !watch.redundant() && watch.dataVerified());
  const { events } = readJournal(journal.file);
  expect(
    events.flatMap(({ type, data }) =>
      type === "observed" && data.what === "dataVerified" ? [data.ok] : [],
    ),
  ).toEqual(expected);
});

test("polling continues while the data is checked", async () => {
  const memory = memoryTarget();
  const held = Promise.withResolvers<null>();
  let checks = 0;
  let looks = 0;
  const etcd = {
    ...memory.etcd,
    hashKV: async (...args: Parameters<typeof memory.etcd.hashKV>) => {
      checks += 1;
      await held.promise;
      return memory.etcd.hashKV(...args);
    },
  };
  const look = async (signal: AbortSignal) => {
    looks += 1;
    return memory.readState(signal);
  };
  const journal = createJournal(join(dir, "events.jsonl"), monoMs(), () => undefined);
  const sentinel = { prefix: "/firedrill/r/", everyMs: 50 };
  const options = {
    journal,
    runId: "r",
    expectedVoters: 3,
    expectedComponents: [],
    sentinel,
    writes: () => [],
  };
  await using watch = watchCluster({ ...options, target: { ...memory, etcd, readState: look } });
  watch.injected();
  await poll(async () => checks > 0 || undefined, {
    everyMs: 5,
    signal: AbortSignal.timeout(10_000),
  });
  const before = looks;
  await poll(async () => looks > before + 3 || undefined, {
    everyMs: 20,
    signal: AbortSignal.timeout(10_000),
  });
  // No second check starts concurrently.
  expect(checks).toBeLessThanOrEqual(3);
  held.resolve(null);
  await poll(async () => watch.dataVerified() || undefined, {
    everyMs: 20,
    signal: AbortSignal.timeout(20_000),
  });
});

test.each([
  ["gone a moment later is none", false],
  ["still there a second later is a loss", true],
])("a loss that only the last poll saw, and that is %s", async (_what, stays) => {
  const memory = memoryTarget();
  let silent = 0;
  const look = async (signal: AbortSignal) => {
    const view = await memory.readState(signal);
    if (silent === 0 || (silent > 1 && !stays)) return view;
    silent += 1;
    return {
      ...view,
      members: view.members.map((member) => ({ ...member, answers: member.name !== "m2" })),
    };
  };
  const journal = createJournal(join(dir, "events.jsonl"), monoMs(), () => undefined);
  const options = {
    journal,
    runId: "r",
    expectedVoters: 3,
    expectedComponents: [],
    sentinel: null,
    writes: () => [],
  };
  {
    await using watch = watchCluster({ ...options, target: { ...memory, readState: look } });
    watch.injected();
    await poll(async () => watch.redundant() || undefined, {
      everyMs: 5,
      signal: AbortSignal.timeout(10_000),
    });
    silent = 1;
    await poll(async () => silent > 1 || undefined, {
      everyMs: 1,
      signal: AbortSignal.timeout(10_000),
    });
  }
  const seen = readJournal(join(dir, "events.jsonl")).events.flatMap(({ type, data }) =>
    type === "observed" ? [data.what] : [],
  );
  expect(seen).toEqual(["redundancyRestored", ...(stays ? ["redundancyLost"] : [])]);
});

test("what is missing before the first check after a fault is said in words", async () => {
  const journal = createJournal(join(dir, "events.jsonl"), monoMs(), () => undefined);
  await using watch = watchCluster({
    target: memoryTarget(),
    journal,
    runId: "r",
    expectedVoters: 3,
    expectedComponents: [],
    sentinel: null,
    writes: () => [],
  });
  watch.injected();
  expect([watch.redundant(), messageText(watch.missing())]).toEqual([
    false,
    "no check has finished since the fault",
  ]);
});
