import { expect, test } from "vitest";
import { some } from "../../../../../test/support/run-facts.ts";
import { CRASH_LIMITS } from "../../../../core/kube/containers/crash-loop.ts";
import type { Pod } from "../../../../core/kube/objects.ts";
import type { ClusterObjects, Waiting } from "../readiness.ts";
import { trackHopeless } from "./hopeless.ts";

const OBJECTS: ClusterObjects = {
  workloads: [],
  replicaSets: [],
  jobs: [],
  pods: [],
  areNodesReady: true,
};

function crashing(restartCount: number): Waiting {
  const containerStatuses = [{ name: "app", ready: false, restartCount }];
  const pod: Pod = { metadata: { name: "web-1" }, status: { containerStatuses } };
  return { object: pod, name: "web", pod, trouble: { type: "crash", message: "", isFinal: false } };
}

const pod = { metadata: { name: "db-0" } };
const STARTING: Waiting = { object: pod, name: "db", pod, trouble: null };

test("crashes are excused while a database starts, and count again once it is back", () => {
  const find = trackHopeless();
  expect(find([STARTING, crashing(5)], OBJECTS, 60_000)).toEqual([]);
  expect(find([crashing(5)], OBJECTS, 70_000)).toEqual([]);
  expect(find([crashing(6)], OBJECTS, 80_000)).toHaveLength(1);
});

test("the same crashes are hopeless if nothing else is starting", () => {
  expect(trackHopeless()([crashing(5)], OBJECTS, 60_000)).toHaveLength(1);
});

type Trouble = NonNullable<Waiting["trouble"]>;

function blocked(type: Trouble["type"], isFinal = false): Waiting {
  return { ...STARTING, name: type, trouble: { type, message: "", isFinal } };
}

function job(failed: number): Waiting {
  const object = { metadata: { name: "migrate" }, status: { failed } };
  return { ...STARTING, name: "migrate", object, pod: undefined };
}

function initializing(...kinds: readonly string[]): Waiting {
  const metadata = { name: "a", ownerReferences: kinds.map((kind) => ({ kind, name: "a" })) };
  const status = { conditions: [{ type: "Initialized", status: "False" }] } as const;
  return { ...STARTING, pod: some<Pod>({ metadata, status }) };
}

const LEAVING: Pod = { metadata: { name: "old", deletionTimestamp: "2026-01-01T00:00:00Z" } };

test.each<[string, Waiting[], number, string[], Pod[]?]>([
  ["crashes below the limit", [crashing(CRASH_LIMITS.upgrade - 1)], 60_000, []],
  ["crashes at the limit", [crashing(CRASH_LIMITS.upgrade)], 60_000, ["web"]],
  ["crashes while things settle", [crashing(9)], 2999, []],
  ["crashes after that", [crashing(9)], 3000, ["web"]],
  ["two failed pods of a Job", [job(2)], 60_000, []],
  ["three", [job(3)], 60_000, ["migrate"]],
  ["a Job that starts", [job(0), crashing(9)], 60_000, []],
  ["no place for 30 s", [blocked("placement")], 30_000, []],
  ["no place for longer", [blocked("placement")], 30_001, ["placement"], [pod]],
  ["no place while a pod leaves", [blocked("placement")], 60_000, [], [pod, LEAVING]],
  ["no quota while a pod leaves", [blocked("creation")], 60_000, [], [LEAVING]],
  ["crashes while a pod leaves", [job(1), crashing(9)], 60_000, ["web"], [LEAVING]],
  ["an init container that waits", [initializing("ReplicaSet"), job(3)], 60_000, ["migrate"]],
  ["that of a bare pod", [initializing(), job(3)], 60_000, ["migrate"]],
  ["that of a store", [initializing("StatefulSet"), job(3)], 60_000, []],
])("what is hopeless with %s", (_name, waiting, nowMs, names, pods = []) => {
  const found = trackHopeless()(waiting, { ...OBJECTS, pods }, nowMs);
  expect(found.map(({ name }) => name)).toEqual(names);
});

test("final trouble ends the wait after 3 s without a break, even while others start", () => {
  const find = trackHopeless();
  const final = blocked("creation", true);
  const count = (nowMs: number, ...waiting: Waiting[]) =>
    find([STARTING, ...waiting], OBJECTS, nowMs).length;
  expect([count(0, final), count(1000), count(5000, final), count(7999, final)]).toEqual([
    0, 0, 0, 0,
  ]);
  expect(count(8000, final)).toBe(1);
});

test("the time of being stuck starts again when a pod arrives, or nothing is awaited", () => {
  const status = { phase: "Running", conditions: [{ type: "Ready", status: "True" }] } as const;
  const arrived = { ...OBJECTS, pods: [{ ...pod, status }] };
  const stuck = [blocked("placement")];
  for (const [waiting, objects] of [
    [stuck, arrived],
    [[], OBJECTS],
  ] as const) {
    const find = trackHopeless();
    find(waiting, objects, 50_000);
    expect([find(stuck, objects, 80_000), find(stuck, objects, 80_001)]).toEqual([[], stuck]);
  }
});

type LoggedError = NonNullable<Waiting["failedLog"]>["error"];

function logging(error: LoggedError, each: Waiting): Waiting {
  return { ...each, failedLog: { pod: "a", container: "a", text: "", error } };
}

function migration(failed: number): Waiting {
  const object = { ...job(failed).object, spec: { backoffLimit: 6 } };
  return { ...job(failed), object };
}

const STORE = initializing("StatefulSet");

test.each<[string, Waiting, Waiting, boolean]>([
  ["a rejected statement", logging("statement", migration(3)), STORE, true],
  ["one that may still pass", logging("statement", migration(2)), STARTING, false],
  ["a broken program", logging("program", crashing(4)), STARTING, true],
  ["an unknown error", logging("unknown", crashing(4)), STARTING, false],
  ["that error once more", logging("unknown", crashing(5)), STARTING, true],
  ["that error while a store starts", logging("unknown", crashing(9)), STORE, false],
  ["that error while a Job runs", logging("unknown", crashing(9)), migration(0), false],
  ["a migration that lacks a column", logging("schema", migration(4)), STARTING, true],
  ["a workload that lacks a column", logging("schema", crashing(9)), STARTING, false],
  ["a refused connection", logging("dependency", migration(9)), STARTING, false],
  ["no error", logging(undefined, migration(9)), STARTING, false],
])(
  "beside an unready neighbour, %s is hopeless or not",
  (_name, failing, neighbour, isHopeless) => {
    expect(trackHopeless()([neighbour, failing], OBJECTS, 60_000)).toEqual(
      isHopeless ? [failing] : [],
    );
  },
);

test.each([
  ["violates PodSecurity", 1],
  ['serviceaccount "web" not found', 0],
])(
  "a pod that is refused with %j is given up beside an unready neighbour, or not",
  (message, count) => {
    const trouble = { type: "creation", message, isFinal: false } as const;
    const waiting = [STARTING, { ...blocked("creation"), pod: undefined, trouble }];
    const find = trackHopeless();
    expect([1000, 31_000, 31_001].map((nowMs) => find(waiting, OBJECTS, nowMs).length)).toEqual([
      0,
      0,
      count,
    ]);
  },
);
