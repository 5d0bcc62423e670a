import { expect, test } from "vitest";
import { inVirtualTime } from "../../../test/support/virtual-clock.ts";
import type { Op } from "../../core/operations/index.ts";
import type { EtcdOpContext } from "./context.ts";
import { revive } from "./revive.ts";

/** The survivor m1 has no leader. Returns whether it is forced. */
async function isForced(running: readonly string[], silent: readonly string[]) {
  const performed: Op[] = [];
  const context = {
    clients: { of: () => ({ status: async () => ({ leaderId: null }) }) },
    readState: async () => ({
      members: ["m1", "m2"].map((name) => ({ name, running: running.includes(name) })),
      machines: ["m1", "m2", "worker"].map((name) => ({
        name,
        power: silent.includes(name) ? "stopped" : "running",
      })),
    }),
    perform: async (op: Op) => performed.push(op),
  } as unknown as EtcdOpContext;
  const op = { op: "etcd.revive" as const, member: "m1", others: ["m2"] };
  await inVirtualTime(() => revive(op, context, new AbortController().signal).catch(() => null));
  return JSON.stringify(performed).includes("--force-new-cluster");
}

test.each([
  ["the other member is down", ["m1"], [], true],
  ["only a worker is silent", ["m1"], ["worker"], true],
  ["the other member runs", ["m1", "m2"], [], false],
  ["the other member's machine is silent", ["m1"], ["m2"], false],
])("a survivor without a leader, where %s", async (_name, running, silent, forced) => {
  expect(await isForced(running, silent)).toBe(forced);
});
