// The referee's rules one by one, with its real data ledger on the simulator's two databases.
import { expect, test } from "vitest";
import {
  initialSites,
  openDatabase,
  SITES,
  type SiteName,
} from "../../../../test/simulator/model/sites.ts";
import type { World } from "../../../../test/simulator/model/world.ts";
import { FULL_REGISTRY, playbookWith } from "../../../../test/support/guarded.ts";
import { intent } from "../../../../test/support/synthetic-run.ts";
import { inVirtualTime } from "../../../../test/support/virtual-clock.ts";
import type { MethodStep } from "../../../core/playbook.ts";
import type { EventBody, StepIntent } from "../../../core/records/event.ts";
import type { ProbeEvents } from "../../../probes/client.ts";
import type { Live } from "../../../runner/live.ts";
import { messageText, type Text } from "../../../text/say.ts";
import { monoMs, sleep } from "../../../util/clock.ts";
import { createReferee, type RefereeOptions } from "./referee.ts";
import { findSiteLedgerParams } from "./steps.ts";

const { signal } = new AbortController();
const argv = ["true"];
const FENCE = { check: argv, lift: argv };
const PLAYBOOK = playbookWith({
  sites: { primary: {}, standby: {} },
  probes: {
    page: { type: "http", url: "http://127.0.0.1/", every: "1s" },
    rows: { type: "site-ledger", database: "app", every: "500ms" },
  },
  method: [
    { name: "fence", site: "primary", drill: "site-fence", with: { argv, ...FENCE } },
    { name: "promote", site: "standby", drill: "site-switch", with: { argv } },
    { name: "follow", site: "primary", drill: "site-switch", with: { argv, becomes: "standby" } },
    { name: "cut standby", site: "standby", drill: "site-outage" },
    { name: "runbook", site: "standby", runbook: "r.md", limit: "1m" },
    { name: "wait", hold: "1s" },
  ],
});
/** Three samples of the slowest probe. */
const QUIET_MS = 3000;

const wait = (ms: number) => sleep(ms, signal);
const words = (text: Text | null) => (text === null ? "nothing" : messageText(text));

/**
 * "primary" writes, and "standby" follows. Only the data ledger runs; tests give the page's
 * answers.
 */
async function startSwitch(over: Partial<RefereeOptions>) {
  const sites = { ...initialSites(), leak: "replication" };
  const [events, stops, open]: [EventBody[], unknown[], StepIntent[]] = [[], [], []];
  const cluster = (site: SiteName) => ({
    name: site,
    connection: () => ({ kube: site }),
    perform: async () => ({ exitCode: sites[site].isFenced ? 0 : 1 }),
  });
  const forSwitch = (_here: unknown, _site: string, lost: string[]) => ({
    target: { name: "both" },
    listUsed: () => lost,
  });
  const openSitePool = async (_engine: string, _database: object, { kube }: { kube: SiteName }) =>
    openDatabase({ sites } as World, kube);
  const referee = createReferee({
    playbook: PLAYBOOK,
    registry: FULL_REGISTRY,
    params: findSiteLedgerParams(PLAYBOOK),
    target: {
      name: "whole",
      sites: { targets: new Map(SITES.map((site) => [site, cluster(site)])), forSwitch },
    },
    journal: { append: (event: EventBody) => events.push(event), nowMs: monoMs },
    stop: (why: unknown) => stops.push(why),
    adapters: { openSitePool },
    surroundings: {},
    open,
    ...over,
  } as unknown as RefereeOptions);
  await referee.startDataLedger?.({ onSamples: () => undefined } as unknown as ProbeEvents, signal);
  await wait(2100);
  const admit = async (name: string) => {
    using admitted = await referee.admit(
      PLAYBOOK.method.find((step) => step.name === name) as MethodStep,
      signal,
    );
    return admitted.target.name;
  };
  const fence = (proved = true) => {
    Object.assign(sites.primary, { isWriter: false, isFenced: true });
    referee.onProof(intent("s1", "fence", { site: "primary", siteEffect: { fence: FENCE } }), {
      proved,
      because: "",
    });
  };
  const cut = (from: "customers" | "replication") => {
    const cuts = {
      customers: from === "customers",
      replication: from === "replication",
      isStateless: false,
    };
    const step = intent("s0", "cut", { site: "primary", siteEffect: { cuts } });
    open.push(step);
    referee.onInjected(step);
  };
  const promote = () => Object.assign(sites.standby, { isWriter: true, follows: false });
  return { referee, sites, events, stops, admit, fence, cut, promote };
}

function inSwitch(
  work: (scene: Awaited<ReturnType<typeof startSwitch>>) => Promise<void>,
  over: Partial<RefereeOptions> = {},
) {
  return inVirtualTime(async () => work(await startSwitch(over)));
}

test("a promotion needs a fence that is in place, and a site that has been quiet", () =>
  inSwitch(async ({ sites, admit, fence }) => {
    expect(await admit("fence")).toBe("primary");
    expect(monoMs(), "it waits only for the standby's next row").toBeLessThan(4000);
    fence();
    await wait(QUIET_MS);
    await expect(admit("promote")).rejects.toThrow("still writable");
    await wait(600);
    expect(await admit("promote")).toBe("both");
    sites.primary.isFenced = false;
    await expect(admit("promote")).rejects.toMatchObject({
      by: "guard",
      message: expect.stringContaining("is not fenced off"),
    });
    expect(await admit("wait")).toBe("whole");
  }));

test("a site that can't acknowledge may still be writing", () =>
  inSwitch(async ({ referee, sites, admit, events }) => {
    expect(referee.findWrites("standby")).toBeNull();
    Object.freeze(sites.primary);
    await wait(2 * QUIET_MS);
    expect(events).toContainEqual({
      type: "site.seen",
      data: expect.objectContaining({ role: "blocked" }),
    });
    await expect(admit("follow")).rejects.toThrow("still writable");
    expect(referee.findWrites("primary")).not.toBeNull();
  }));

test("the writer is fenced only once the standby shows a new row", () =>
  inSwitch(async ({ sites, admit, cut }) => {
    sites.standby.follows = false;
    await expect(admit("fence")).rejects.toThrow("is not replicating from");
    expect(await admit("cut standby")).toBe("standby");
    const admitted = admit("fence");
    await wait(15_000);
    sites.standby.follows = true;
    await admitted;
    sites.standby.follows = false;
    cut("replication");
    expect(await admit("fence")).toBe("primary");
  }));

test.each([
  ["primary", [{ by: "guard" }], true],
  ["standby", [], false],
] as const)("after the fence, %s begins to write", (site, stopped, continuesOutage) =>
  inSwitch(async ({ referee, sites, stops, fence }) => {
    fence();
    await wait(1000);
    Object.assign(sites[site], { isWriter: true, follows: false });
    await wait(1000);
    expect([stops, referee.continuesOutage()]).toMatchObject([stopped, continuesOutage]);
  }),
);

test.each([true, false])("the method goes on only behind a proved fence (%s)", (proved) =>
  inSwitch(async ({ referee, fence }) => {
    referee.onProof(intent("s0", "crash", { site: "primary" }), { proved: false, because: "" });
    referee.onProof(intent("s0", "crash", { site: "primary" }), { proved: true, because: "" });
    fence(proved);
    expect([referee.mayGoOn(), referee.continuesOutage()]).toEqual([proved, proved]);
  }),
);

test.each([
  ["runbook", { params: undefined }, false],
  ["promote", { params: undefined }, true],
  ["runbook", {}, true],
])("only without a ledger does a runbook end the switch: %s, %o", (step, over, continuesOutage) =>
  inSwitch(async ({ referee, admit, fence }) => {
    await admit("fence");
    fence();
    await wait(2 * QUIET_MS);
    await admit(step);
    expect(referee.continuesOutage()).toBe(continuesOutage);
  }, over),
);

test("a site is the writer when it alone writes, and has the customers", () =>
  inSwitch(async ({ referee, sites, fence, promote }) => {
    const probeIs = (sinceMs: number | null) =>
      referee.onLive({ goodSinceMs: () => sinceMs } as unknown as Live);
    const changes: [() => unknown, string][] = [
      [() => referee.onAnswer("page", "primary", 0), "is not accepting writes"],
      [promote, "both sites"],
      [fence, 'still gets responses from "primary"'],
      [() => referee.onAnswer("page", "standby", 0), "nothing"],
      [() => probeIs(null), "is down"],
      [() => probeIs(0), "nothing"],
    ];
    for (const [change, missing] of changes) {
      change();
      await wait(1000);
      expect(words(referee.findMissing("standby", "writer"))).toContain(missing);
    }
    expect(words(referee.findMissing("primary", "standby"))).toContain("is not replicating from");
    sites.primary.follows = true;
    await wait(1000);
    expect(referee.findMissing("primary", "standby")).toBeNull();
    sites.standby.isWriter = false;
    await wait(1000);
    expect(referee.findMissing("primary", "standby")).not.toBeNull();
  }));

test.each([
  ["customers", "primary", QUIET_MS / 2, true, "nothing"],
  ["customers", "primary", QUIET_MS / 2 + 1, true, "still responds"],
  ["customers", "a cache", QUIET_MS, true, "not in any site's"],
  ["customers", "standby", QUIET_MS, true, "nothing"],
  ["replication", "primary", QUIET_MS, false, "nothing"],
  ["replication", "primary", QUIET_MS, true, "rows still replicate"],
] as const)(
  "a cut from %s, an answer by %s after %i ms, and rows that cross (%s): %s",
  (from, answer, afterMs, follows, leak) =>
    inSwitch(async ({ referee, sites, events, admit, cut }) => {
      expect(words(referee.findLeak("primary"))).toContain("not watched");
      cut(from);
      sites.standby.follows = follows;
      referee.onAnswer("page", answer, monoMs() + afterMs);
      await wait(QUIET_MS - 1);
      expect(words(referee.findLeak("primary"))).toContain("not watched");
      await wait(1);
      expect(words(referee.findLeak("primary"))).toContain(leak);
      expect([referee.lostSites(), referee.continuesOutage()]).toEqual([
        ["primary"],
        from === "customers",
      ]);

      await admit("runbook");
      referee.flush();
      const ended = {
        type: "fault.ended",
        data: { step: "s0", because: expect.stringContaining(leak) },
      };
      expect(events.filter(({ type }) => type !== "site.seen")).toMatchObject([
        ...(leak === "nothing" ? [] : [ended]),
        { type: "site.needed", data: { site: "primary", by: "runbook" } },
        { type: "site.answered" },
      ]);
    }),
);
