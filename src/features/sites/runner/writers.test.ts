import { expect, test } from "vitest";
import { scratchFolder } from "../../../../test/support/scratch-folder.ts";
import { intent } from "../../../../test/support/synthetic-run.ts";
import { inVirtualTime } from "../../../../test/support/virtual-clock.ts";
import type { EventBody } from "../../../core/records/event.ts";
import { createJournal } from "../../../journal/journal.ts";
import { messageText } from "../../../text/say.ts";
import { monoMs } from "../../../util/clock.ts";
import { IS_READ_ONLY } from "../probes/databases.ts";
import { checkWriters, judgeWriters, peekWriters, type SiteAccess, whyKeepCut } from "./writers.ts";

const FENCE = { check: ["is-fenced"], lift: ["unfence"] };
const CUT = intent("s1", "Cut", {
  site: "a",
  siteEffect: { cuts: { customers: true, replication: true, isStateless: false } },
});
const STARTED: EventBody = {
  type: "step.started",
  data: { step: "s", name: "", kind: "drill", drill: null },
};
const FENCED: EventBody = {
  type: "step.intent",
  data: intent("s2", "Fence", { site: "a", siteEffect: { fence: FENCE } }),
};
const HISTORY = { cut: [STARTED], fence: [STARTED, FENCED], promotion: [STARTED, FENCED, STARTED] };

/** A word for each site. "fenced" passes its check, and "late" answers only after 10 s. */
function openSites(states: string, events: readonly EventBody[]) {
  const journal = createJournal(`${scratchFolder()}/events.jsonl`, 0, () => undefined);
  for (const event of events) journal.append(event);
  const cluster = (state = "") => ({
    connection: () => ({ kube: state }),
    perform: async ({ argv }: { argv: string[] }) => {
      if (state === "gone") throw new Error("no API");
      return { exitCode: state.includes("fenced") && argv[0] === FENCE.check[0] ? 0 : 1 };
    },
  });
  const openSitePool = async (
    _engine: string,
    _database: object,
    { kube: state }: { kube: string },
  ) => {
    if (!/reads|writes/.test(state) || (state.includes("late") && monoMs() < 10_000))
      throw new Error("no answer");
    const query = async (sql: string) =>
      sql === `SELECT ${IS_READ_ONLY}` ? [[state.includes("reads")]] : [];
    return { query, [Symbol.asyncDispose]: async () => undefined };
  };
  const targets = new Map(
    ["a", "b"].map((site, index) => [site, cluster(states.split(" ")[index])]),
  );
  const access = {
    target: { sites: { targets } },
    params: { at: {} },
    surroundings: {},
    adapters: { openSitePool },
  };
  return { access: access as unknown as SiteAccess, journal, [Symbol.dispose]: journal.close };
}

test.each([
  ["promotion", "reads writes", false],
  ["promotion", "late-reads writes", false],
  ["promotion", "fenced writes", false],
  ["promotion", "down reads", false],
  ["promotion", "writes writes", true],
  ["promotion", "fenced-but-writes writes", true],
  ["promotion", "down writes", true],
  ["promotion", "gone writes", true],
  ["promotion", "writes down", true],
  ["fence", "writes down", false],
  ["cut", "writes down", false],
  ["cut", "writes writes", true],
] as const)("after the %s, with sites '%s', the cut stays: %s", async (last, states, isKept) => {
  using sites = openSites(states, [...HISTORY[last], { type: "step.intent", data: CUT }]);
  expect((await inVirtualTime(() => whyKeepCut(sites.access, sites.journal, CUT))) !== null).toBe(
    isKept,
  );
  expect(await whyKeepCut(sites.access, sites.journal, intent("s3", "Crash"))).toBeNull();
});

const seen = (site: string, role: "writer" | "standby" | "readOnly"): EventBody => ({
  type: "site.seen",
  data: { site, role, atMs: 0 },
});

test.each<[string, EventBody[], boolean | undefined, string]>([
  ["writes reads", [seen("a", "writer")], undefined, ""],
  ["writes reads", [STARTED, seen("a", "writer"), seen("b", "standby")], true, "was its standby"],
  [
    "writes reads",
    [STARTED, seen("b", "standby"), seen("b", "readOnly")],
    true,
    "Firedrill did not see the other site replicating",
  ],
  ["reads reads", [STARTED], false, "Promote one"],
  ["reads reads", [FENCED], false, 'lift the fence at "a" (unfence)'],
  ["writes writes", [FENCED], false, "Both sites"],
])("who writes in the end: %s (%#)", async (states, events, isSafe, text) => {
  using sites = openSites(states, events);
  const found = await inVirtualTime(() => checkWriters(sites.access, sites.journal));
  expect([found?.isSafe, messageText(found?.text ?? "")]).toEqual([
    isSafe,
    expect.stringContaining(text),
  ]);
});

test.each([
  ["fenced", true],
  ["unknown", false],
] as const)(
  "without a ledger, only the fence shows that there is one writer at most: %s",
  (state, isSafe) => {
    const found = [
      { site: "a", state },
      { site: "b", state: "unknown" },
    ] as const;
    expect(judgeWriters(found, new Map([["a", FENCE]]), undefined, false)).toMatchObject({
      writer: null,
      isSafe,
    });
  },
);

const PROVED: EventBody = {
  type: "effect.checked",
  data: { step: "s2", proved: true, because: "", before: 1, after: 2 },
};

test.each([
  ["writes reads", [FENCED], 15_000],
  ["writes reads", [FENCED, PROVED], 0],
  ["reads writes", [FENCED], 0],
])(
  "only a fence that may still be on its way is waited for: %s (%#)",
  async (states, events, waitedMs) => {
    using sites = openSites(states, events);
    expect(await inVirtualTime(() => checkWriters(sites.access, sites.journal).then(monoMs))).toBe(
      waitedMs,
    );
  },
);

test("nothing is said of writers that the run can't have changed", async () => {
  using sites = openSites("down down", [STARTED]);
  expect(await checkWriters({ ...sites.access, params: undefined }, sites.journal)).toBeNull();
  expect(await peekWriters(sites.access, [], new AbortController().signal)).toBeNull();
});
