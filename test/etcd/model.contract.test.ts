// Sends the same operations to the simulator's model and to real etcd, and compares them after
// each.
import { rmSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { releaseOldData } from "../../src/core/operations/builders.ts";
import type { Op } from "../../src/core/operations/index.ts";
import { isStop } from "../../src/core/target/needless-stops.ts";
import type { Target } from "../../src/core/target/target.ts";
import { findEtcd } from "../../src/system/assets/etcd.ts";
import { createLocal } from "../../src/targets/local/create.ts";
import { destroyLocal } from "../../src/targets/local/destroy.ts";
import { openLocal } from "../../src/targets/local/open.ts";
import { sleep } from "../../src/util/clock.ts";
import { processStartTime } from "../../src/util/process-identity.ts";
import { NEVER } from "../simulator/model/timers.ts";
import { HEALTHY } from "../simulator/model/traits.ts";
import { createWorld, openTarget } from "../simulator/model/world.ts";
import { loadShipped } from "../simulator/playbooks.ts";
import { bound } from "../support/drill-steps.ts";
import { freshHome } from "../support/fake-target.ts";
import { contextFor } from "../support/memory-target.ts";

const PREFIX = "/firedrill/contract/";
const home = freshHome();
const world = createWorld({
  playbook: await loadShipped("etcd/demo"),
  seed: 1,
  traits: HEALTHY,
  hasKubernetes: false,
  environment: "disposable",
});
const model = await openTarget(world);
let real: Target;
let steps = 0;

beforeAll(async () => {
  const onProgress = () => undefined;
  const tools = await findEtcd(
    { env: process.env, cacheDir: `${home}/cache`, isRoot: false, onProgress },
    NEVER,
  );
  const spec = {
    type: "local",
    members: 3,
    quotaBytes: 16 * 1024 ** 2,
    etcdArgs: [],
    kubernetes: null,
  } as const;
  const owner = { pid: process.pid, startTime: processStartTime(process.pid) ?? "" };
  await createLocal(
    { home, name: "contract", spec, tools, throwAway: true, owner, onProgress },
    NEVER,
  );
  real = await openLocal({ home, name: "contract" }, NEVER);
});

afterAll(async () => {
  await real[Symbol.asyncDispose]();
  await destroyLocal(home, "contract", NEVER);
  rmSync(home, { recursive: true, force: true });
});

/** Leaves out what chance decides, such as who leads. */
async function observe(target: Target) {
  const { leader, members } = await target.readState(NEVER);
  const processes = members.map(({ running, paused }) => ({ running, paused }));
  if (leader === null) return { processes, hasLeader: false };
  const read = async (name: string) =>
    (await target.etcd.get(PREFIX + name, { member: leader }, NEVER))?.value;
  return {
    processes,
    hasLeader: true,
    voters: members.map(({ believesLeader, learner }) => believesLeader === leader && !learner),
    hasAlarm: members.some(({ alarms }) => alarms.length > 0),
    value: await read("key"),
  };
}

async function performOnBoth(ops: readonly Op[], expected: "fulfilled" | "rejected" = "fulfilled") {
  for (const op of ops) {
    const renamed = JSON.parse(JSON.stringify(op).replace(/"m(\d)"/g, '"cp-$1"')) as Op;
    const results = await Promise.allSettled([
      real.perform(op, NEVER),
      world.clock.run(() => model.perform(renamed, NEVER)),
    ]);
    expect(
      results.map((each) => (each.status === expected ? expected : each)),
      op.op,
    ).toEqual([expected, expected]);
    const modelled = await world.clock.run(() => sleep(10_000, NEVER).then(() => observe(model)));
    await expect
      .poll(() => observe(real), { timeout: 90_000, interval: 200, message: JSON.stringify(op) })
      .toEqual(modelled);
  }
}

const write = (value: string) => performOnBoth([{ op: "etcd.put", key: `${PREFIX}key`, value }]);

async function plan(id: string, params: Record<string, unknown>) {
  const drill = bound(id, params);
  return drill.plan(await drill.prepare({ ...contextFor(real), tag: `fd-ab12-${++steps}` }));
}

async function breakAndUndoTwice(id: string, params: Record<string, unknown>) {
  await write(id);
  const { breaks, undo } = await plan(id, params);
  await performOnBoth([...breaks, ...undo, ...undo]);
}

test.each([
  ["etcd-member-crash", { member: "leader" }],
  ["etcd-member-pause", { member: "leader" }],
  ["etcd-quorum-loss", { how: "kill" }],
  ["etcd-partition", { isolate: "leader" }],
])("%s, its undo, and that undo again", breakAndUndoTwice);

test.each(["etcd-member-replace", "etcd-force-new-cluster"])("%s keeps the data", async (id) => {
  await write(id);
  const { breaks, recovers, cleanup } = await plan(id, {});
  await performOnBoth([...breaks, ...recovers, ...cleanup]);
});

test("a restore loses what was written after its snapshot, and its undo brings that back", async () => {
  const file = `${real.snapshotDir}/contract.db`;
  await write("saved");
  await performOnBoth([
    { op: "snapshot.save", member: (await real.readState(NEVER)).leader ?? "", file },
  ]);
  await write("newer");
  const { breaks, recovers, undo } = await plan("etcd-snapshot-restore", { from: file });
  await performOnBoth([...breaks, ...recovers]);
  expect(await observe(model)).toMatchObject({ value: "saved" });
  await performOnBoth([...undo.filter(isStop), ...releaseOldData(recovers, false), ...undo]);
  expect(await observe(model)).toMatchObject({ value: "newer" });
});

test("both refuse to move the data of a running member", async () => {
  await performOnBoth([{ op: "data.setAside", member: "m1", tag: "fd-ab12-99" }], "rejected");
});

// Last, because a member that joins later replays the filler from the log, and may raise NOSPACE
// again.
test("etcd-nospace, its undo, and that undo again", () =>
  breakAndUndoTwice("etcd-nospace", { maxFill: "64MiB" }));
