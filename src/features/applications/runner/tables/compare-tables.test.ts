import { expect, test } from "vitest";
import {
  inMysql,
  inPostgres,
  postgresDatabase,
  type Tables,
} from "../../../../../test/support/store-tables.ts";
import type { StoreTables } from "../../../databases/core/store-tables.ts";
import { compareTables } from "./compare-tables.ts";
import { pickClients } from "./old-pods.ts";
import { listVanished, nameKey } from "./vanished-names.ts";

const compare = (before: StoreTables, after: StoreTables) => compareTables({ before, after });
const changes = (before: StoreTables, after: StoreTables) =>
  compare(before, after).changes.map(({ kind, table, column, newName }) =>
    [kind, table, column, newName].filter(Boolean).join(" "),
  );
const truncated = (rows: number) => ({ rows, file: "new" });
const recreated = (rows: number) => ({ rows, id: `new${rows}`, file: "new" });

test.each<[string, Tables, Tables, string | undefined]>([
  ["nothing changes", { users: 5 }, { users: 5 }, undefined],
  ["every table is emptied", { users: 5, notes: 9 }, { users: 0, notes: 0 }, "lost"],
  ["every table is dropped", { users: 5 }, {}, "lost"],
  ["one table keeps its rows", { users: 1, notes: 900 }, { users: 1, notes: 0 }, "lost"],
  ["one table is dropped", { users: 1, notes: 900 }, { users: 1 }, "lost"],
  ["an empty table is dropped", { users: 1, notes: 0 }, { users: 1 }, undefined],
  ["another table grows", { notes: 5, visits: 9 }, { notes: 0, visits: 90 }, "lost"],
  ["a table is merged into another", { admins: 5, users: 9 }, { users: 14 }, "moved"],
  ["most rows are copied", { users: 50 }, { people: 30 }, "moved"],
  ["only another table is copied", { users: 50, notes: 5 }, { people: 50 }, "lost"],
  ["an unrelated table is seeded", { users: 5 }, { lands: { rows: 200, columns: ["id"] } }, "lost"],
  ["a new table is unreadable", { users: 5 }, { people: { rows: "timeout" } }, "unknown"],
  ["it had no rows", { users: 0 }, {}, undefined],
  [
    "only the migrations stay",
    { users: 5, schema_migrations: 40, alembic_version: 1, DATABASECHANGELOG: 3 },
    { users: 0, schema_migrations: 41, alembic_version: 1, DATABASECHANGELOG: 3 },
    "lost",
  ],
  ["only sessions stay", { users: 5, user_sessions: 9 }, { users: 0, user_sessions: 9 }, "lost"],
  ["a queue is emptied", { emailJobs: 5, users: 0 }, { emailJobs: 0, users: 0 }, undefined],
  ["a name only contains a queue's", { blocks: 5 }, { blocks: 0 }, "lost"],
  [
    "a worker drains a table",
    { mail: { rows: 5, deleted: 80 } },
    { mail: { rows: 0, deleted: 85 } },
    undefined,
  ],
  [
    "a migration deletes from a table",
    { mail: { rows: 5, deleted: 2 } },
    { mail: { rows: 0, deleted: 7 } },
    "lost",
  ],
  [
    "a busy table is truncated",
    { mail: { rows: 5, deleted: 80 } },
    { mail: { ...truncated(0), deleted: 85 } },
    "lost",
  ],
  ["a table is renamed", { users: 5 }, { people: { rows: 5, id: "shop/users" } }, undefined],
  ["rows are copied to a new table", { users: 50 }, { people: 50 }, "moved"],
  ["rows are copied to an empty table", { users: 50, people: 0 }, { people: 50 }, "moved"],
  ["a new table gets a seed", { users: 50 }, { users: 0, settings: 2 }, "lost"],
  ["a new migrations table fills", { users: 2 }, { users: 0, knex_migrations: 9 }, "lost"],
  ["new rows follow a TRUNCATE", { notes: 100 }, { notes: truncated(3) }, "lost"],
  ["a table is rebuilt", { users: 2, log: 90 }, { users: truncated(2), log: 90 }, undefined],
  ["most rows are deleted", { notes: 100 }, { notes: 3 }, undefined],
  [
    "the application begins anew",
    { users: 1, notes: 100 },
    { users: recreated(1), notes: recreated(0) },
    "lost",
  ],
  [
    "a dump is restored",
    { users: 1, notes: 9 },
    { users: recreated(1), notes: recreated(9) },
    undefined,
  ],
  ["the only table is unreadable", { users: 5 }, { users: { rows: "timeout" } }, undefined],
  [
    "the rest is unreadable",
    { users: 5, notes: 5 },
    { users: 0, notes: { rows: "row-security" } },
    "lost",
  ],
])("if %s", (_name, before, after, kind) => {
  expect(compare(inPostgres(before), inPostgres(after)).losses[0]?.kind).toBe(kind);
});

test("each database is judged by itself, also one that is dropped", () => {
  const before = inPostgres({ users: 5 }, postgresDatabase({ invoices: 7, taxes: 9 }, "billing"));
  expect(compare(before, inPostgres({ users: 5, more: 50 })).losses).toEqual([
    {
      kind: "lost",
      database: "billing",
      tables: ["billing.taxes", "billing.invoices"],
      tableCount: 2,
      rowsBefore: 16,
      rowsAfter: 0,
    },
  ]);
});

test("rows may have gone to a new database that can't be read", () => {
  const after = inPostgres({}, { name: "next", tables: [], unread: "unreachable" });
  expect(compare(inPostgres({ users: 5 }), after).losses).toMatchObject([{ kind: "unknown" }]);
});

test.each([
  [0, []],
  [5, ["lost"]],
])("a rollback drops the upgrade's table, in a database that had %i rows", (users, kinds) => {
  const { losses } = compareTables({
    original: inPostgres({ users }),
    before: inPostgres({ users: 0, people: 5 }),
    after: inPostgres({ users: 0 }),
  });
  expect(losses.map(({ kind }) => kind)).toEqual(kinds);
});

test("a rollback may drop the upgrade's table, but not empty an earlier one", () => {
  const rollBack = (after: Tables) =>
    compareTables({
      original: inPostgres({ users: 5, notes: 9 }),
      before: inPostgres({ users: 5, notes: 9, plans: 3 }),
      after: inPostgres(after),
    }).losses.flatMap(({ tables }) => tables);
  expect(rollBack({ users: 5, notes: 9 })).toEqual([]);
  expect(rollBack({ users: 5, notes: 0 })).toContain("shop.notes");
});

test("an exact copy belongs to its own table, and not to a larger one", () => {
  const { losses } = compare(inPostgres({ users: 60, notes: 100 }), inPostgres({ people: 60 }));
  expect(losses).toMatchObject([{ kind: "lost", tables: ["shop.notes"] }, { kind: "moved" }]);
});

test("an unread table is exempt if it had no rows of the application", () => {
  const locked = { rows: "timeout" } as const;
  const { unchecked } = compare(
    inPostgres({ users: 5, notes: 0, jobs: 5 }),
    inPostgres({ users: locked, notes: locked, jobs: locked }),
  );
  expect(unchecked.map(({ names, isExempt }) => [names, isExempt])).toEqual([
    [["shop.users"], undefined],
    [["shop.notes", "shop.jobs"], true],
  ]);
});

test("PostgreSQL tells a rename from a drop", () => {
  const before = inPostgres({ a: 1, b: 1, c: 1, d: 1 });
  const after = inPostgres({
    a2: { rows: 1, id: "shop/a" },
    b2: 1,
    c: { rows: 1, columns: ["id", "mail"] },
    d: { rows: 1, columns: ["id", "mail"], columnIds: [1, 3] },
  });
  expect(changes(before, after).toSorted()).toEqual([
    "dropped shop.b",
    "dropped shop.d email",
    "renamed shop.a shop.a2",
    "renamed shop.c email mail",
  ]);
});

test.each<[Tables, string]>([
  [{}, "dropped shop.a"],
  [{ b: 1 }, "missing shop.a"],
  [{ b: { rows: 1, id: "7" } }, "renamed shop.a shop.b"],
  [{ b: { rows: 1, id: "7", columns: ["id", "price"] } }, "missing shop.a"],
  [{ a: { rows: 1, columns: ["id"] } }, "dropped shop.a email"],
  [{ a: { rows: 1, columns: ["id", "mail"] } }, "missing shop.a email"],
])("MySQL claims no more than it knows: %j", (after, change) => {
  expect(changes(inMysql({ a: { rows: 1, id: "7" } }), inMysql(after))).toEqual([change]);
});

test("what a lost grant hides is not dropped", () => {
  const [before, after] = [inMysql({ a: 5, b: 5 }, ["a", "b"]), inMysql({ b: 5 }, ["b"])];
  expect(compare(before, after)).toMatchObject({
    changes: [],
    unchecked: [{ kind: "permission", names: ["shop.a"] }],
  });
  expect(listVanished(before, after)).toEqual([]);
  expect(changes(before, inMysql({ b: 5 }, ["a", "b", "c"]))).toEqual(["dropped shop.a"]);
});

test("an unread database is neither empty nor gone", () => {
  const before = inPostgres({ users: 5 });
  const after = { databases: [{ name: "shop", tables: [], unread: "too-many" }] } as const;
  expect(compare(before, after)).toMatchObject({
    compared: 0,
    changes: [],
    losses: [],
    unchecked: [{ kind: "too-many", names: ["shop.*"] }],
  });
  expect(listVanished(before, after)).toEqual([]);
});

test("a view under the old name keeps it from vanishing", () => {
  const before = inPostgres({ users: 5 });
  const after = inPostgres({
    users: { isView: true, id: "view" },
    people: { rows: 5, id: "shop/users" },
  });
  expect(listVanished(before, after)).toEqual([]);
  expect(changes(before, after)).toEqual(["renamed shop.users shop.people"]);
});

test.each([
  [true, ["interrupted"]],
  [false, []],
])("a table that came back counts if two readings lacked it: %s", (isRepeated, kinds) => {
  const before = inPostgres({ users: 5 });
  const sightings = new Map(
    listVanished(before, inPostgres({})).map((name) => [
      nameKey(name),
      { ...name, oldPods: ["shop/web"], isRepeated },
    ]),
  );
  const found = compareTables({ before, after: before }, sightings).changes;
  expect(found.map(({ kind }) => kind)).toEqual(kinds);
});

test("a name can't act on a terminal, or pass for two names", () => {
  expect(changes(inPostgres({ "a.b\u001b[2J\u202e": 0 }), inPostgres({}))).toEqual([
    String.raw`dropped shop."a.b\u001b[2J\u{202e}"`,
  ]);
});

test("thousands of changes make a small record", () => {
  const many = Object.fromEntries(Array.from({ length: 5000 }, (_, n) => [`t${n}`, n + 1]));
  const result = compare(inPostgres(many), inPostgres({}));
  expect(result).toMatchObject({ changeCount: 5000, losses: [{ tableCount: 5000 }] });
  expect(JSON.stringify(result).length).toBeLessThan(20_000);
});

test.each<[Record<string, string[]>, string[]]>([
  [{ "a/web": ["host"], "a/cache": [] }, ["a/web"]],
  [{ "a/web": ["host", "/billing"], "a/worker": ["host", "/shop"] }, ["a/worker"]],
  [{ "a/web": [] }, ["a/worker"]],
])("old pods count if they may use the database: %j", (uses, clients) => {
  const store = { uses: new Map(Object.entries(uses)), workloads: ["a/db"] as const };
  const serving = ["a/web", "a/worker", "a/cache", "a/db"];
  expect(pickClients(serving, store, "shop", ["a/worker", "a/db"])).toEqual(clients);
});

test.each<[string, Tables, string | undefined]>([
  ["a DELETE, and one write", { users: 0, orders: 1 }, "lost"],
  ["a TRUNCATE, and 20 writes", { users: truncated(0), orders: truncated(20) }, "lost"],
  ["new tables, and 23 writes", { users: 5, orders: recreated(23) }, "unknown"],
  ["a DELETE that PostgreSQL counted", { users: 5, orders: { rows: 41, deleted: 40 } }, "unknown"],
  ["a copy, and 20 writes", { people: 5, sales: 60 }, "moved"],
  ["one emptied table, and 20 writes", { users: 0, orders: 60 }, "lost"],
  ["20 writes alone", { users: 5, orders: 60 }, undefined],
])("the suite's own writes hide no loss: %s", (_, after, kind) => {
  const before = inPostgres({ users: 5, orders: { rows: 40, deleted: 0 } });
  const { losses } = compareTables({ before, after: inPostgres(after), ownWrites: 25 });
  expect(losses[0]?.kind).toBe(kind);
});
