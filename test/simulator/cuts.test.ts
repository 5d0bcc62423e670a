// A cut is tried again before its undo.
import { expect, test } from "vitest";
import type { Playbook } from "../../src/core/playbook.ts";
import type { Target } from "../../src/core/target/target.ts";
import { drill, listEvents } from "./drill.ts";
import type { Scenario } from "./simulate.ts";

type Machines = NonNullable<Target["machines"]>;

/** Changes what the nodes answer once the cut is proved. */
function afterProof(change: (real: Machines) => Partial<Machines>): Scenario {
  return {
    before: ({ target, events }) => {
      const real = target.machines as Machines;
      const isProved = () => events.some(({ type }) => type === "effect.checked");
      const machines = new Proxy(real, {
        get: (_real, key) => Reflect.get(isProved() ? { ...real, ...change(real) } : real, key),
      });
      return { target: { ...target, machines } };
    },
  };
}

const REOPENED = afterProof(({ traffic }) => ({
  reaches: async () => true,
  reachesPods: async (_from, pods) => pods.map(({ address }) => address),
  traffic: { ...traffic, dial: async () => ({ result: "connected", ms: 1 }) },
}));

test.each(["managed/worker-partition", "network/leader-partition", "dependencies/database-outage"])(
  "%s is inconclusive only if its cut has reopened",
  async (name) => {
    expect((await drill(name)).outcome).toBe("passed");
    expect(await drill(name, REOPENED)).toMatchObject({
      outcome: "inconclusive",
      summary: expect.stringContaining("crossing the partition again"),
    });
  },
);

test("a cut without an undo step is tried again too", async () => {
  const edit = (playbook: Playbook) => ({ ...playbook, method: playbook.method.slice(0, 1) });
  expect(
    listEvents(await drill("network/leader-partition", { ...REOPENED, edit }), "fault.ended"),
  ).toHaveLength(1);
});

test("pods that have gone since the proof raise no alarm", async () => {
  const gone = afterProof(() => ({ reachesPods: async () => [] }));
  expect((await drill("managed/worker-partition", gone)).outcome).toBe("passed");
});

test("a cut that can't be tried again is not shown to have held", async () => {
  const blind = afterProof(() => ({ reaches: () => Promise.reject(new Error("no shell")) }));
  const { outcome, summary } = await drill("network/leader-partition", blind);
  expect([outcome, summary]).toEqual([
    "inconclusive",
    expect.stringContaining("could not recheck"),
  ]);
});
