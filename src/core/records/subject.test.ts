import { describe, expect, test } from "vitest";
import type { Json } from "../../util/json.ts";
import { backupSubject } from "../backup/subject.ts";
import type { Playbook } from "../playbook.ts";
import type { RunRecord } from "./record.ts";
import { historyName, lastingTarget, runSubject, subjectField } from "./subject.ts";

type Values = Readonly<Record<string, string | number | boolean>>;
type Settings = Readonly<Record<string, Json>>;

function subject(values: Values, settings: Settings = {}, probe: Settings = {}): string {
  const parameters = Object.fromEntries(
    Object.entries(values).map(([name, value]) => [
      name,
      { type: "string", value, default: value, description: null },
    ]),
  );
  const method: Playbook["method"] = [
    { kind: "drill", name: "step", drill: "any", with: settings, holdMs: 0, deadlineMs: null },
  ];
  return (
    subjectField({
      parameters,
      method,
      probes: [{ id: "p", type: "any", everyMs: 1, deadlineMs: 1, params: probe }],
    }).subject ?? ""
  );
}

describe("a backup's series", () => {
  test.each([
    ["dump:///b/shop-2026-12-24.sql", "/b/shop-2026-12-25.sql"],
    ["/b/2026/12/24/shop.dump", "/b/2026/12/25/shop.dump"],
    ["/b/etcd-2026-12-24T02:00:01.120Z.db", "/b/etcd-2026-12-25T02:00:07.993Z.db"],
    ["/b/shop_2026-12-24_03h00m.Thursday.sql.gz", "/b/shop_2026-12-25_03h01m.Friday.sql.gz"],
    ["/b/shop-24Dec2026.sql", "/b/shop-02Jan2027.sql"],
    ["s3://b/etcd-snapshot-a-1798250000.zip", "s3://b/etcd-snapshot-a-1798336400.zip"],
    ["velero://nightly-20261225020000", "velero://schedule/nightly"],
    ["dump://s3://b/shop/", "s3://b/shop"],
  ])("%s has the same subject as %s", (one, other) =>
    expect(backupSubject(one)).toBe(backupSubject(other)),
  );

  test.each([
    ["/b/db1-20261225.sql", "/b/db2-20261225.sql"],
    ["/b/20261225-5432.sql", "/b/20261225-5433.sql"],
    ["/b/tenant-1234567890.sql", "/b/tenant-1234567891.sql"],
    ["/b/mon.sql", "/b/sun.sql"],
    ["velero://hourly-20261225020000", "velero://nightly-20261225020000"],
  ])("%s has a different subject from %s", (one, other) =>
    expect(backupSubject(one)).not.toBe(backupSubject(other)),
  );
});

test.each<[string, Values, Settings, string]>([
  [
    "a backup",
    { backup: "pgbackrest://shop", query: "SELECT 1", within: "5m", maxAge: "auto" },
    { from: "pgbackrest://shop" },
    "pgbackrest://shop",
  ],
  ["a backup written into the playbook", {}, { from: "dump:///b/shop" }, "/b/shop"],
  [
    "the day in its name",
    { day: "2026-12-25" },
    { from: "/b/shop-2026-12-25.sql" },
    "/b/shop-*.sql",
  ],
  [
    "namespaces in any order",
    { namespaces: "b, a", velero: "velero" },
    { from: "velero://x" },
    "velero://x namespaces=a,b",
  ],
  [
    "a claim's cluster",
    {},
    { from: "pvc://a/b/", volume: { context: "prod" } },
    "pvc://a/b context=prod",
  ],
  [
    "a database",
    { cluster: "db", port: 5433, how: "pod", rpo: "0 writes", patience: "1m30s", loud: true },
    {},
    "cluster=db port=5433",
  ],
  ["a number that is only compared", { rows: 1000 }, { prints: "1000" }, ""],
  ["a victim", { server: "one", node: "worker-2" }, { server: "one", node: "worker-2" }, ""],
  ["a server that is a database", { server: "db1" }, { argv: ["failover", "db1"] }, "server=db1"],
  [
    "no credential",
    { dbPassword: "hunter2", url: "postgres://app:hunter2@db1" },
    {},
    "url=postgres://app:[redacted]@db1",
  ],
])(
  "derives the subject of %s, including from a 0.3 run",
  (_what, parameters, settings, expected) => {
    expect(subject(parameters, settings)).toBe(expected);
    const stored = {
      run: { parameters },
      plan: { steps: [{ with: settings }] },
    } as unknown as RunRecord;
    if (!expected.includes("redacted")) expect(runSubject(stored)).toBe(expected);
  },
);

test("a value that a probe connects to is a subject, even if a query also mentions it", () => {
  expect(subject({ db: "shop" }, { query: "SELECT 1 FROM shop" }, { database: "shop" })).toBe(
    "db=shop",
  );
});

test("long subjects stay distinct when shortened", () => {
  const [one, other] = ["a", "b"].map((end) => subject({ path: `${"x".repeat(500)}${end}` }));
  expect([one?.length, one === other]).toEqual([200, false]);
});

test("disposable local and standalone targets share one history", () => {
  const standIns = ["local:run-623d5a", "local:", "standalone:run-0a1b2c"];
  expect(standIns.map((target) => [lastingTarget(target), historyName(target)])).toEqual(
    standIns.map(() => ["", "local-targets"]),
  );
  expect([lastingTarget("standalone:db1"), historyName("standalone:db1")]).toEqual([
    "standalone:db1",
    "db1",
  ]);
});
