// The requests that a suite lists for a workload count towards its row, and refuse an unsafe run.
import { expect, test } from "vitest";
import { drill, listEvents } from "../../../../test/simulator/drill.ts";
import { loadShipped, registry } from "../../../../test/simulator/playbooks.ts";
import { startModelProbes } from "../../../../test/simulator/probes.ts";
import { modelAdapters, type Scenario } from "../../../../test/simulator/simulate.ts";
import { formatAccess, mergeAccesses } from "../../../core/kube/permission.ts";
import type { Playbook } from "../../../core/playbook.ts";
import { SAMPLE, type SampleCode } from "../../../core/probe.ts";
import { foldRun } from "../../../measure/fold/fold.ts";
import { printRecord } from "../../../measure/fold/print-record.ts";
import { toWorkloadSettings, workloadsField } from "../../../playbook/schema/workloads.ts";
import { requiredPermissions } from "../../../runner/guards/permissions.ts";
import { say } from "../../../text/say.ts";

const RESTART = "application/rolling-restart";
const READ = { path: "/orders?key=hush-1", headers: { "x-key": "hush-2" } };
const WRITE = { path: "/orders", json: { note: "hush-3" } };
const login = { path: "/login", form: { user: "hush-4" } };
const WEB = { web: { login, requests: [READ, WRITE] } };

function withWorkloads(written: object) {
  const entries = Object.entries(workloadsField.parse(written));
  const workloads = Object.fromEntries(entries.map(([key, own]) => [key, toWorkloadSettings(own)]));
  return (playbook: Playbook): Playbook => ({ ...playbook, workloads });
}

async function run(name: string, written: object, scenario: Scenario = {}) {
  const ended = await drill(name, { ...scenario, edit: withWorkloads(written) });
  const { workloads = [] } = printRecord(foldRun(ended.events, { head: "", problem: null }));
  return { ...ended, row: workloads.find((each) => each.name === "demo/web") };
}

/** Makes the writes with these numbers fail. */
function failWrites(code: SampleCode, fails: (n: number) => boolean): Scenario {
  return {
    before: ({ world }) => {
      const own = modelAdapters(world);
      const startProbes: typeof own.startProbes = (setup, events, signal) => {
        const writer = setup.probes.findIndex(({ params }) => params["method"] === "POST");
        const onSamples: typeof events.onSamples = (row, samples) =>
          events.onSamples(
            row,
            samples.map(([n, was, ms]) => [n, row === writer && fails(n) ? code : was, ms]),
          );
        return startModelProbes(world, setup, { ...events, onSamples }, signal);
      };
      return { adapters: { ...own, startProbes } };
    },
  };
}

test.each([
  RESTART,
  "application/pod-crash",
  "application/worker-loss",
  "application/worker-drain",
])("%s passes with a read and a write, and journals neither's content", async (name) => {
  const ended = await run(name, WEB);
  expect(ended.outcome, ended.summary).toBe("passed");
  expect(ended.row?.requests.slice(1)).toEqual([
    "GET http://web.demo.svc/orders",
    "POST http://web.demo.svc/orders",
  ]);
  const rows = listEvents(ended, "probes.started").flatMap((each) => each.rows);
  const listed = rows.filter(({ probe }) => probe.includes("/orders"));
  expect(listed.map(({ everyMs }) => everyMs)).toEqual([200, 1000]);
  expect(JSON.stringify(ended.events)).not.toContain("hush");
});

test("one failed write fails the workload, although its front page answers", async () => {
  const ended = await run(
    RESTART,
    WEB,
    failWrites(SAMPLE.status5xx, (n) => n === 4),
  );
  expect([ended.outcome, ended.row?.verdict]).toEqual(["failed", "missed"]);
  expect(ended.summary).toContain("demo/web (POST /orders)");
});

test.each([
  [(n: number) => n === 4, true],
  [(n: number) => n >= 4, false],
])("a lost session is the cause only if a new login helped (%#)", async (fails, isCause) => {
  const { outcome, row } = await run(RESTART, WEB, failWrites(SAMPLE.loggedOut, fails));
  expect([outcome, row?.causes[0]?.id === "session-lost"]).toEqual(["failed", isCause]);
});

test("the rarest request is sent once more after the rollout has ended", async () => {
  const ended = await run(RESTART, { web: { requests: [{ ...WRITE, every: "5s" }] } });
  const [held] = ended.events.filter(({ type }) => type === "hold").slice(-1);
  const stopped = ended.events.find(({ type }) => type === "probes.stopped");
  const deadlineMs = listEvents(ended, "probes.started")[0]?.rows[0]?.deadlineMs ?? 0;
  expect((stopped?.atMs ?? 0) - (held?.atMs ?? 0) - deadlineMs).toBeGreaterThanOrEqual(5000);
});

test.each<[string, object, Scenario]>([
  ["only on a disposable cluster", WEB, { environment: "staging", isApproved: true }],
  ['requests for "wbe"', { wbe: WEB.web }, {}],
  ["demo/web:80", { web: { requests: [{ ...READ, service: "web:81" }] } }, {}],
  [
    "no cookie",
    WEB,
    {
      before: ({ world }) => {
        const own = modelAdapters(world);
        const placeProbe: typeof own.placeProbe = async (placing, signal) => {
          const destinations = placing.destinations.filter(({ settings }) => !settings.team);
          const placed = await own.placeProbe?.({ ...placing, destinations }, signal);
          const failing = [
            { subject: "demo/web (GET /orders)", node: "w-1", why: say`${"no cookie"}` },
          ];
          return { working: placed?.working ?? [], failing };
        };
        return { adapters: { ...own, placeProbe } };
      },
    },
  ],
])("a run is refused with: %s", async (reason, written, scenario) => {
  const ended = await run("own-cluster/pod-eviction", written, scenario);
  expect([ended.outcome, ended.summary]).toEqual(["refused", expect.stringContaining(reason)]);
});

test("a login and reads are allowed on a real cluster", async () => {
  const scenario = { environment: "staging", isApproved: true } as const;
  const ended = await run(
    "own-cluster/pod-eviction",
    { web: { login, requests: [READ] } },
    scenario,
  );
  expect(ended.outcome, ended.summary).toBe("passed");
});

test("a run needs the permission to read a login's Secret", async () => {
  const json = { user: { password: { secret: "demo/login", key: "password" } } };
  const edit = withWorkloads({ web: { login: { path: "/", json }, requests: [READ] } });
  const asked = requiredPermissions(edit(await loadShipped(RESTART)), registry, false);
  const accesses = mergeAccesses(asked).map(({ access }) => formatAccess(access));
  expect(accesses.filter((each) => each.includes("secrets"))).toEqual([
    expect.stringContaining("login"),
  ]);
});

test("the fault's line times the same request as the headline", async () => {
  const ended = await run(
    "application/worker-loss",
    WEB,
    failWrites(SAMPLE.status5xx, (n) => n >= 10 && n < 55),
  );
  const { findings } = printRecord(foldRun(ended.events, { head: "", problem: null }));
  expect(ended.outcome, ended.summary).toBe("passed");
  expect(findings.find(({ kind }) => kind === "fault")?.what).toContain(ended.row?.measured);
});
