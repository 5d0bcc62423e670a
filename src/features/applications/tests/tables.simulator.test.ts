// The application's own tables around an upgrade or rollback. The store is demo/queue.

import { expect, test } from "vitest";
import type { Cluster } from "../../../../test/simulator/model/cluster.ts";
import { recreateOnRollout } from "../../../../test/simulator/model/objects.ts";
import {
  addStore,
  removeStore,
  runWithStore,
  type StoreScenario,
} from "../../../../test/simulator/stores.ts";
import type { FakeKube } from "../../../../test/support/fake-kube.ts";
import { inPostgres, type Tables } from "../../../../test/support/store-tables.ts";
import type { Job } from "../../../core/kube/job-status.ts";
import type { Pod } from "../../../core/kube/objects.ts";
import { documentText } from "../../../report/document/text.ts";
import { renderHtml, renderMarkdown, renderSummary } from "../../../report/run/document.ts";
import { suiteDocument, toSuite } from "../../../report/run/suite.ts";
import { ENGLISH } from "../../../text/say.ts";
import { sleep } from "../../../util/clock.ts";
import type { TablesRequest } from "../../databases/core/store-tables.ts";

const TERMINAL = { width: 400, color: false, language: ENGLISH };
const SHOP = { users: 5, orders: 40, jobs: 3, schema_migrations: 7 };
const EMPTIED = { ...SHOP, users: 0, orders: 0, jobs: 0 };
const NO_EMAIL = { ...SHOP, users: { rows: 5, columns: ["id"], columnIds: [1] } };

interface Setting extends Pick<StoreScenario, "set" | "readings" | "workloads"> {
  /** The migration runs in a rollback, or only once the old pods are gone. */
  readonly when?: "rollback" | "late";
  readonly before?: Tables;
  readonly leavesJob?: true;
  readonly restartsStore?: true;
}

/** Runs a release whose Job leaves these tables. Null makes the store unreachable. */
async function migrate(
  result: Tables | null,
  { when, before = SHOP, leavesJob, restartsStore, ...scenario }: Setting = {},
) {
  let tables: Tables | null = before;
  let isMigrating = false;
  let hasOldPods = () => true;
  const requests: string[] = [];
  const hook = async (kube: FakeKube, signal: AbortSignal) => {
    const listWeb = () =>
      kube.all<Pod>("pods").filter(({ metadata }) => metadata.name.startsWith("web"));
    const old = new Set(listWeb().map(({ metadata }) => metadata.uid));
    hasOldPods = () => listWeb().some(({ metadata }) => old.has(metadata.uid));
    const metadata = { namespace: "demo", name: "migrate" };
    if (restartsStore) recreateOnRollout({ kube } as Cluster);
    kube.put("jobs", { metadata });
    isMigrating = true;
    await sleep(1000, signal);
    if (when !== "late") tables = result;
    await sleep(1000, signal);
    isMigrating = false;
    const conditions = [{ type: "Complete", status: "True" }];
    kube.put("jobs", { metadata, status: { succeeded: 1, conditions } } as Job);
    const ownerReferences = [{ apiVersion: "batch/v1", kind: "CronJob", name: "report", uid: "1" }];
    if (leavesJob) kube.put("jobs", { metadata: { ...metadata, name: "report", ownerReferences } });
  };
  const read = ({ countsRows }: TablesRequest) => {
    requests.push(`${countsRows ? "count" : "list"}${isMigrating ? " in a Job" : ""}`);
    if (when === "late" && !hasOldPods()) tables = result;
    if (tables === null) throw new Error("down");
    const databases = inPostgres(tables).databases.map((database) => ({
      ...database,
      tables: database.tables.map(({ rows, ...table }) => ({
        ...table,
        ...(countsRows && rows !== undefined && { rows }),
      })),
    }));
    return { databases };
  };
  const replaces = restartsStore ? ["web", "queue"] : ["web"];
  const releases =
    when === "rollback"
      ? { old: { hook, replaces }, new: { replaces } }
      : { new: { hook, replaces } };
  const { last } = await runWithStore([when === "rollback" ? "rollback" : "upgrade"], {
    ...scenario,
    tables: read,
    traits: { releases },
  });
  if (last === undefined) throw new Error("no run");
  return { ...last, record: last, requests, screen: renderSummary(last, TERMINAL) };
}

test("a harmless migration passes, and is never counted while it runs", async () => {
  const { outcome, screen, requests, tables } = await migrate({ ...SHOP, extra: 0 });
  expect(outcome).toBe("passed");
  expect(screen).toMatch(/demo\/queue tables +4 tables compared/);
  expect(tables).toMatchObject([{ to: "new", compared: 4, changes: [], unchecked: [] }]);
  expect(requests).toContain("list in a Job");
  expect(requests.filter((each) => each.startsWith("count"))).toEqual(["count", "count", "count"]);
});

test.each([undefined, "rollback"] as const)("emptied tables fail, in %s", async (when) => {
  const { outcome, screen, row, record } = await migrate(EMPTIED, when && { when });
  expect([outcome, row?.verdict, row?.writes?.lost]).toEqual(["failed", "missed", 0]);
  expect(row?.causes.map(({ id }) => id)).toEqual(["rows-deleted"]);
  for (const text of [screen, renderMarkdown(record)]) {
    expect(text).toContain(`shop.users during the ${when ?? "upgrade"}`);
    expect(text).toContain("a migration in demo/migrate removed the rows");
  }
  expect(renderHtml(record, {})).toContain("table shop.orders (40 rows) was emptied");
});

const ACCEPT = "--set 'stores=demo/queue:accept=table shop.orders'";

test("one emptied table fails, until the team accepts it as advised", async () => {
  const red = await migrate({ ...SHOP, orders: 0 });
  expect([red.outcome, red.screen]).toEqual(["failed", expect.stringContaining(ACCEPT)]);
  const set = { stores: "demo/queue:accept=table shop.orders" };
  const green = await migrate({ ...SHOP, orders: 0 }, { set });
  expect(green.outcome).toBe("passed");
  expect(green.screen).toContain("table shop.orders (40 rows) was emptied");
  expect((await migrate(EMPTIED, { set })).outcome).toBe("failed");
});

test("a table that can't be read refuses the upgrade, until the team accepts it", async () => {
  const before = { ...SHOP, orders: { rows: "row-security" } } as const;
  const red = await migrate(before, { before });
  expect([red.outcome, red.steps]).toEqual(["refused", []]);
  expect(red.screen).toContain(ACCEPT);
  const green = await migrate(before, { before, set: { stores: "queue:accept=table shop.*" } });
  expect([green.outcome, green.notChecked?.[0]?.names]).toEqual(["passed", ["shop.orders"]]);
});

test("a store without rows can't lose any, even if it is down afterwards", async () => {
  expect((await migrate(null, { before: EMPTIED })).outcome).toBe("passed");
});

test("a rollback may remove a store that the upgrade added", async () => {
  let isThere = true;
  const toggle = (kube: FakeKube) => {
    (isThere ? removeStore : addStore)(kube, "queue");
    isThere = !isThere;
  };
  const change = { hook: toggle, replaces: ["web"] };
  const { last } = await runWithStore(["rollback"], {
    set: { failedRequests: "9999" },
    traits: { releases: { old: change, new: change } },
    tables: () => {
      if (!isThere) throw new Error("gone");
      return inPostgres(SHOP);
    },
  });
  const exempt = { unchecked: [{ kind: "unreachable", isExempt: true }] };
  expect(last, last?.verdict).toMatchObject({ outcome: "passed", tables: [exempt] });
});

test("a store that lost the test rows too blames no migration", async () => {
  const { outcome, screen } = await migrate(EMPTIED, { readings: [[1, 100]] });
  expect(outcome).toBe("failed");
  expect(screen).not.toContain("a migration");
});

test("a cache is not read", async () => {
  const { outcome, requests } = await migrate(EMPTIED, { set: { caches: "queue" } });
  expect([outcome, requests]).toEqual(["passed", []]);
});

test("an emptied queue is named, and passes", async () => {
  const { outcome, screen } = await migrate({ ...SHOP, jobs: 0 });
  expect(outcome).toBe("passed");
  expect(screen).toContain("table shop.jobs (3 rows) was emptied");
});

test("a column that vanished under old pods is on every first screen, and passes", async () => {
  const { outcome, screen, record } = await migrate(NO_EMAIL);
  const suite = { ...suiteDocument(toSuite([record]), ENGLISH), sections: [] };
  expect(outcome).toBe("passed");
  for (const text of [screen, documentText(suite, TERMINAL)])
    expect(text).toContain(
      "While old pods of demo/web still served, the upgrade changed demo/queue: column shop.users.email was dropped.",
    );
});

test("a column that outlived the old pods is only named", async () => {
  const { screen } = await migrate(NO_EMAIL, { when: "late" });
  expect(screen).toContain("column shop.users.email was dropped");
  expect(screen).not.toContain("still served");
});

test.each<[string, Tables | null, Setting, string]>([
  ["a policy", { ...SHOP, users: { rows: "row-security" } }, {}, "table shop.users in demo/queue"],
  ["a store that is down", null, {}, "the tables of demo/queue"],
  ["a Job that goes on", EMPTIED, { leavesJob: true }, "a hook or Job was running"],
])("%s is inconclusive, and empties no table", async (_name, result, setting, words) => {
  const { outcome, screen, tables, notChecked } = await migrate(result, setting);
  expect([outcome, tables?.[0]?.changes]).toEqual(["inconclusive", []]);
  expect(notChecked?.map(({ kind }) => kind)).toContain("table");
  expect(screen).toContain(words);
});

test("a loss beside an unreadable table fails", async () => {
  const { outcome } = await migrate({ ...EMPTIED, users: { rows: "permission" } });
  expect(outcome).toBe("failed");
});

test("no count is sent while a Job goes on", async () => {
  const { requests } = await migrate(SHOP, { leavesJob: true });
  expect(requests.filter((each) => each.startsWith("count"))).toEqual(["count", "count"]);
});

test("a known failure of a store's requests doesn't cover its rows", async () => {
  const accept = [{ downForMs: 600_000, reason: "x" }];
  const setting = {
    workloads: { queue: { limits: { accept } }, web: { limits: { accept } } },
    restartsStore: true,
  } as const;
  const [kept, lost] = [await migrate(SHOP, setting), await migrate(EMPTIED, setting)];
  expect([kept.outcome, kept.row?.accepted]).toEqual(["passed", "x"]);
  expect([lost.outcome, lost.row?.accepted]).toEqual(["failed", undefined]);
});
