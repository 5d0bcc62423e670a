import { expect, it } from "vitest";
import { sampleContext } from "../../test/support/kube-samples.ts";
import { probes } from "./index.ts";
import { feeds, probers } from "./probers/index.ts";
import { planRows } from "./rows.ts";

it("every probe kind has an implementation and describes all its parameters", () => {
  const sampledBy = (who?: string) =>
    probes.filter(({ traits }) => traits.sampledBy === who).map(({ id }) => id);
  expect(Object.keys(probers).toSorted()).toEqual(sampledBy());
  expect(Object.keys(feeds).toSorted()).toEqual(sampledBy("feed"));
  expect(probes.map((kind) => kind.id)).toEqual(probes.map((kind) => kind.id).toSorted());
  for (const kind of probes) {
    for (const [name, field] of Object.entries(kind.params.shape)) {
      expect((field as { description?: string }).description, `${kind.id}.${name}`).toMatch(/\.$/);
    }
  }
});

it("plans one row per member for a per-member kind, staggered over the interval", () => {
  const connection = {
    members: ["m1", "m2"].map((name) => ({ name, clientUrl: "http://127.0.0.1:1" })),
    tls: null,
    kube: null,
  };
  const spec = { everyMs: 20, deadlineMs: 1000, params: {} };
  const rows = planRows(
    [
      { id: "w", type: "etcd-write", ...spec },
      { id: "r", type: "etcd-redundancy", ...spec },
    ],
    probes,
    connection,
    500,
  );
  expect(rows.map((row) => [row.row, row.probe, row.endpoint, row.t0Ms])).toEqual([
    [0, "w", "m1", 500],
    [1, "w", "m2", 510],
    [2, "r", "-", 503],
  ]);
});

it("thins out fast probes while healthy, but keeps every write that the sentinel needs", () => {
  const members = ["m1", "m2", "m3"].map((name) => ({ name, clientUrl: "http://127.0.0.1:1" }));
  const oneIn = (type: string, everyMs: number, sentinelMs?: number) =>
    planRows(
      [{ id: "p", type, everyMs, deadlineMs: 1000, params: {} }],
      probes,
      { members, tls: null, kube: null },
      0,
      sentinelMs,
    )[0]?.oneIn;
  expect([10, 20, 40, 200].map((everyMs) => oneIn("etcd-read", everyMs))).toEqual([12, 6, 3, 2]);
  expect([20, 40, 60, 80, 500].map((sentinelMs) => oneIn("etcd-write", 20, sentinelMs))).toEqual([
    3, 6, 3, 6, 3,
  ]);
});

it("plans one row through the front, or one for each API server", () => {
  const { connection } = sampleContext();
  const plan = (type: string, params: Readonly<Record<string, unknown>>) =>
    planRows([{ id: "p", type, everyMs: 30, deadlineMs: 1000, params }], probes, connection, 0).map(
      (row) => [row.endpoint, row.t0Ms],
    );
  const kindOf = (id: string) => probes.find((kind) => kind.id === id);
  const each = [
    ["apiserver-1", 0],
    ["apiserver-2", 10],
    ["apiserver-3", 20],
  ];
  // Parsed like a playbook that omits the parameter.
  expect(plan("api-read", kindOf("api-read")?.params.parse({}) ?? {})).toEqual([["front", 0]]);
  expect(plan("api-write", { through: "servers" })).toEqual(each);
  expect(plan("watch-delivery", kindOf("watch-delivery")?.params.parse({}) ?? {})).toEqual(each);
  expect(plan("kube-redundancy", {})).toEqual([["-", 0]]);
});
