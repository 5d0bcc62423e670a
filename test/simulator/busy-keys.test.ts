// Keys that the application deletes are no loss. Those that a restore or a runbook drops are.
import { expect, test } from "vitest";
import type { KeyEvent } from "../../src/core/etcd/key-history.ts";
import { type FakeData, followers } from "../support/fake-cluster.ts";
import { at, drill, listEvents } from "./drill.ts";
import { commit } from "./model/etcd.ts";
import type { World } from "./model/world.ts";
import type { Scenario } from "./simulate.ts";

const RESTORE = "etcd/snapshot-restore";
const RUNBOOK = "runbooks/replace-member";
const SECRET = "/registry/secrets/shop/db";

type Act = (world: World) => void;
type Acts = Partial<Record<Parameters<typeof at>[0], readonly Act[]>>;

const editData =
  (edit: (data: FakeData) => void): Act =>
  (world) => {
    for (const { data } of followers(world.cluster().etcd)) if (data !== null) edit(data);
  };
const change =
  (type: KeyEvent["type"], key: string): Act =>
  (world) => {
    const revision = commit(world.cluster(), key, String(world.clock.monoMs()));
    editData((data) => {
      data.history = [...(data.history ?? []), { type, key, revision }];
      if (type === "delete") data.kv.delete(key);
    })(world);
  };
const remove = (key: string) => change("delete", key);
const drop = (key: string) => editData(({ kv }) => kv.delete(key));
const compact = editData((data) => {
  data.compactRevision = data.revision;
});

function runWith(name: string, acts: Acts, more: Scenario = {}) {
  const hooks = Object.entries(acts).map(([moment, list = []]) =>
    at(moment as keyof Acts, ({ world }) => {
      for (const act of list) act(world);
    }),
  );
  return drill(name, {
    ...(name === RUNBOOK && { set: { by: "people" } }),
    prepare: (world) => {
      for (let n = 1; n <= 60; n++) change("create", `/queue/${n}`)(world);
      change("create", SECRET)(world);
    },
    onEvent: (event, stage) => {
      for (const hook of hooks) hook(event, stage);
    },
    ...more,
  });
}

const BEFORE: Acts = { "probes.started": [remove("/queue/1"), remove("/queue/2")] };
const AROUND: Acts = {
  ...BEFORE,
  "probes.stopped": [remove("/queue/3"), change("create", "/queue/61"), change("update", "/app/a")],
};

test.each<[string, string, string, Acts]>([
  [RESTORE, "passed", "a queue works on", { ...AROUND, "step.recovered": [remove(SECRET)] }],
  ["etcd/total-loss", "passed", "a queue works on", AROUND],
  [RESTORE, "failed", "it drops a key", { ...AROUND, "step.recovered": [drop("/app/b")] }],
  [
    RESTORE,
    "failed",
    "it drops the queue",
    { ...BEFORE, "step.recovered": [4, 5, 6].map((n) => drop(`/queue/${n}`)) },
  ],
  [
    RESTORE,
    "inconclusive",
    "a dropped Secret is generated again",
    { "step.recovered": [drop(SECRET), change("create", SECRET)] },
  ],
  [
    RESTORE,
    "inconclusive",
    "a compaction hides a deletion",
    { "probes.stopped": [remove("/queue/1"), compact] },
  ],
  [RUNBOOK, "passed", "a queue works before and after", AROUND],
  [RUNBOOK, "failed", "it deletes a key", { ...AROUND, "runbook.asked": [remove("/app/b")] }],
  [
    RUNBOOK,
    "inconclusive",
    "a job goes meanwhile",
    { ...BEFORE, "runbook.asked": [remove("/queue/9")] },
  ],
  [RUNBOOK, "inconclusive", "an object may be its garbage", { "probes.stopped": [remove(SECRET)] }],
])("%s is %s if %s", async (name, outcome, _what, acts) => {
  const run = await runWith(name, acts);
  expect(run.outcome, run.summary).toBe(outcome);
  const unmet = listEvents(run, "assertion.checked").filter(({ ok }) => !ok);
  expect(unmet.map(({ assertion }) => assertion)).toEqual(
    outcome === "passed" ? [] : ["keys-kept"],
  );
});

test("one dropped key fails a restore on a real cluster too", async () => {
  const acts = { "step.recovered": [drop(SECRET)] };
  const run = await runWith(RESTORE, acts, { environment: "staging", isApproved: true });
  expect(run.outcome, run.summary).toBe("failed");
});
