import { expect, test } from "vitest";
import { sampleContext } from "../../../../../test/support/kube-samples.ts";
import { dataLedgerProber, type Store } from "./prober.ts";

test("rows that a lagging replica shows late are stale, not lost", async () => {
  const [primary, replica]: [number[], number[]] = [[], []];
  const store: Store = {
    replication: "asynchronous",
    isOrdered: true,
    last: 0,
    write: async (n) => void primary.push(n),
    has: async (n) => replica.includes(n),
    // The replica applies one row per read.
    list: async () => replica.splice(0, replica.length, ...primary.slice(0, replica.length + 1)),
    clean: async () => undefined,
    [Symbol.asyncDispose]: async () => undefined,
  };
  const prober = dataLedgerProber(sampleContext(), async () => store);
  await prober.begin?.(new AbortController().signal);
  for (const n of [1, 2]) await prober.sample(n);
  expect(await prober.end?.("rows", 100, () => undefined)).toMatchObject({
    complete: true,
    acked: 2,
    stale: 2,
    lost: 0,
  });
});
