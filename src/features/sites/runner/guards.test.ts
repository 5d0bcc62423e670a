import { expect, test } from "vitest";
import { FULL_REGISTRY, playbookWith, rulings } from "../../../../test/support/guarded.ts";
import { memoryTarget } from "../../../../test/support/memory-target.ts";
import { saying } from "../../../../test/support/message-values.ts";
import type { Target } from "../../../core/target/target.ts";
import {
  checkSiteCapabilities,
  checkSitePermissions,
  guardEachCluster,
} from "../../../runner/guards/each-site.ts";
import { reasonText } from "../../../text/advised.ts";
import { messageText } from "../../../text/say.ts";
import { IS_READ_ONLY, type OpenSitePool } from "../probes/databases.ts";
import { checkSwitch, findUnsafeSteps, listSiteLedgers } from "./guards.ts";

const { signal } = new AbortController();
const argv = ["true"];
const STEPS: Readonly<Record<string, object>> = {
  cut: { drill: "site-outage" },
  cutStateless: { drill: "site-outage", with: { stateless: true } },
  fence: { drill: "site-fence", with: { argv, check: argv, lift: argv } },
  promote: { drill: "site-switch", with: { argv } },
  follow: { drill: "site-switch", with: { argv, becomes: "standby" } },
  command: { drill: "command", with: { argv, undo: argv, effect: { argv } } },
  runbook: { runbook: "r.md", limit: "5m" },
  crash: { drill: "etcd-member-crash" },
  heal: { undo: "step 0" },
};

/** `steps` is such as "fence a, promote b". */
function sitesPlaybook(steps: string, ledger: object | null = {}) {
  const method = steps.split(", ").map((step, index) => {
    const [kind = "", site] = step.split(" ");
    return { name: `step ${index}`, ...STEPS[kind], site };
  });
  const rows = { type: "site-ledger", database: "app", ...ledger };
  const playbook = playbookWith({ sites: { b: {}, a: {} }, probes: { rows }, method });
  return ledger === null ? { ...playbook, probes: [] } : playbook;
}

function twoSites(a: Target = memoryTarget(), b: Target = memoryTarget()): Target {
  return {
    ...memoryTarget(),
    sites: { targets: new Map(Object.entries({ a, b })) },
  } as unknown as Target;
}

/** `states` has "writes", "reads" or "down" for each site. */
async function checkWith(
  states: string,
  playbook: ReturnType<typeof sitesPlaybook>,
  unlogged: string[] = [],
) {
  const unopened = states.split(" ");
  const open = async () => {
    const state = unopened.shift();
    if (state === "down") throw new Error("no answer");
    const query = async (sql: string) => {
      if (sql.includes(IS_READ_ONLY)) return [[state === "reads"]];
      return sql.includes("relpersistence") ? unlogged.map((name) => [name, false]) : [];
    };
    return { query, [Symbol.asyncDispose]: async () => undefined };
  };
  const adapters = { openSitePool: open as unknown as OpenSitePool };
  return rulings(
    await checkSwitch({ playbook, registry: FULL_REGISTRY, target: twoSites(), adapters }, signal),
  );
}

const SWITCH = "fence a, promote b";
const ALLOWED = 'sites allows: only site "a" accepts writes';

test.each([
  ["writes reads", SWITCH, [ALLOWED]],
  ["reads writes", SWITCH, ['"b" will be the writer at that point']],
  ["writes writes", "fence b, promote a", ["sites refuses: both sites accept writes"]],
  ["reads reads", SWITCH, ["refuses: no site accepts writes"]],
  ["writes down", SWITCH, ['refuses: the database at "b" can\'t be reached: no answer']],
  ["down reads", SWITCH, ['refuses: the database at "a"']],
  ["writes down", "follow b", [ALLOWED]],
  ["down reads", "follow b", ['refuses: the database at "a"']],
  ["writes reads", "promote b", ["put a site-fence step before it"]],
])("sites that are '%s', before '%s'", async (states, steps, expected) => {
  expect(await checkWith(states, sitesPlaybook(steps))).toEqual(saying(...expected));
});

test.each([
  [SWITCH, {}, "refuses: switching sites empties the unlogged tables carts, jobs;"],
  [SWITCH, { accept: ["jobs"] }, "the unlogged tables carts;"],
  [SWITCH, { accept: ["jobs", "carts"] }, ALLOWED],
  ["cut a, heal", {}, ALLOWED],
])("unlogged tables, before '%s' with %j", async (steps, dataLedger, ruling) => {
  expect(
    await checkWith("writes reads", sitesPlaybook(steps, dataLedger), ["carts", "jobs"]),
  ).toEqual(saying(ruling));
});

test.each([
  ["billing", {}, false, "refuses: switching sites empties the unlogged tables billing/carts;"],
  ["billing", { accept: ["carts"] }, true, "the unlogged tables billing/carts;"],
  ["billing", { accept: ["billing/carts"] }, false, ALLOWED],
  ["locked", {}, false, 'the database "locked" can\'t be checked for them: permission denied;'],
  ["locked", {}, true, ALLOWED],
])("the other database %s, with %j and allowDataLoss: %s", async (other, ledger, allow, ruling) => {
  const open = async (_engine: string, { database, host }: Record<string, string>) => {
    if (database === "locked") throw new Error("permission denied");
    const query = async (sql: string) => {
      if (sql.includes(IS_READ_ONLY)) return [[host === "b"]];
      if (sql.includes("pg_database")) return [[other]];
      return sql.includes("relpersistence") && database === "billing" ? [["carts", false]] : [];
    };
    return { query, [Symbol.asyncDispose]: async () => undefined };
  };
  const written = sitesPlaybook(SWITCH, { ...ledger, at: { b: { host: "b" } } });
  const playbook = { ...written, guards: { ...written.guards, allowDataLoss: allow } };
  const adapters = { openSitePool: open as unknown as OpenSitePool };
  const context = { playbook, registry: FULL_REGISTRY, target: twoSites(), adapters };
  expect(rulings(await checkSwitch(context, signal))).toEqual(saying(ruling));
});

test("without a ledger, only the order of the steps is judged", async () => {
  expect(await checkWith("", sitesPlaybook(SWITCH, null))).toEqual([]);
  expect(await checkWith("", sitesPlaybook("promote b", null))).toEqual(saying("can still write"));
});

test.each([
  ["cut a, runbook b", undefined, ['"a" can still write']],
  ["cut a, runbook b", "b", []],
  ["cutStateless a, runbook b", undefined, []],
  ["cutStateless a, runbook b", "a", ['"a" can still write']],
  ["cut a, heal, command b", "a", []],
  ["cut a, crash b", "a", []],
  ["fence a, command a, promote b", "a", []],
  ["cut a, fence a, command b, command a", "a", ["an earlier step cuts off"]],
  ["cut a, fence a, runbook b, command a", "a", []],
  ["cut a, cut b, fence a, promote b", "a", ["an earlier step cuts off"]],
  ["follow b, fence a, promote b", "a", []],
])("'%s', with the writer at %s", (steps, writer, problems) => {
  const found = findUnsafeSteps(sitesPlaybook(steps), FULL_REGISTRY, writer);
  expect(found.map((each) => messageText(reasonText(each)))).toEqual(saying(...problems));
});

test("a playbook needs its own sites, each able to do its own steps", async () => {
  const refusals = async (playbook: ReturnType<typeof sitesPlaybook>, target: Target) =>
    rulings((await checkSiteCapabilities(playbook, FULL_REGISTRY, target)).filter(({ ok }) => !ok));
  const target = twoSites(memoryTarget({ lacks: ["nodeNetwork"] }));
  expect(await refusals(sitesPlaybook("cut b"), target)).toEqual([]);
  expect(await refusals(sitesPlaybook("cut a"), target)).toEqual(
    saying("capabilities refuses: a: "),
  );
  expect(await refusals(sitesPlaybook("cut a"), memoryTarget())).toEqual(saying("--site a=TARGET"));
  expect(await refusals(playbookWith({}), target)).toEqual(saying("has no sites"));
});

test("each site is guarded by its own state", async () => {
  const target = twoSites(memoryTarget({ members: 1 }), memoryTarget({ members: 5 }));
  const findings = await guardEachCluster(
    { playbook: sitesPlaybook("cut a"), target },
    await target.readState(signal),
    (_part, { members }) => [{ guard: "size", ok: true, detail: String(members.length) }],
    signal,
  );
  expect(rulings(findings)).toEqual(saying("a: 1", "b: 5"));
});

test("the ledger's permissions are checked at the site where it needs them", async () => {
  const site: Target = {
    ...memoryTarget(),
    permissions: {
      own: [],
      refused: async (asked) => asked.filter(({ namespace }) => namespace === "db"),
    },
  };
  const playbook = sitesPlaybook("cut a", { at: { b: { service: "db/postgres" } } });
  const findings = await checkSitePermissions(
    playbook,
    FULL_REGISTRY,
    twoSites(site, site),
    signal,
  );
  expect(rulings(findings)).toEqual(saying("allows: a: ", "refuses: b: "));
});

test("each site's permissions are checked with its own settings of the data ledger", () => {
  const playbook = sitesPlaybook(SWITCH, { at: { a: { host: "east" }, b: { host: "west" } } });
  const [other] = playbookWith({ probes: { writes: { type: "etcd-write" } } }).probes;
  const probes = [...playbook.probes, ...(other ? [other] : [])];
  expect(
    listSiteLedgers({ ...playbook, probes }, "b").map(({ params }) => [
      params["host"],
      params["at"],
    ]),
  ).toEqual([["west", {}]]);
});
