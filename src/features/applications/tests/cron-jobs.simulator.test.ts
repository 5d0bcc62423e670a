// A CronJob that an upgrade changed has a row, and fails it only with evidence against the release.
import { expect, test } from "vitest";
import { crashAt, takePoint } from "../../../../test/simulator/crash-points.ts";
import { at, drill, listEvents } from "../../../../test/simulator/drill.ts";
import { modelAdapters, type Scenario } from "../../../../test/simulator/simulate.ts";
import type { FakeKube } from "../../../../test/support/fake-kube.ts";
import type { KubeClient } from "../../../core/kube/client.ts";
import type { Job } from "../../../core/kube/job-status.ts";
import type { KubeObject } from "../../../core/kube/objects.ts";
import { foldRun } from "../../../measure/fold/fold.ts";
import { messageText } from "../../../text/say.ts";
import { sleep } from "../../../util/clock.ts";
import type { CronJob } from "../deploy/release/changed-cron-jobs.ts";

const NEVER = new AbortController().signal;
const namespace = "demo";

/** The end of a version's Job, and its duration. */
interface Version {
  readonly ends?: "Complete" | "Failed";
  readonly afterMs?: number;
  readonly suspend?: true;
  readonly concurrencyPolicy?: string;
}

interface Case extends Pick<Scenario, "set" | "onEvent"> {
  readonly old?: Version | null;
  readonly next?: Version | null;
  readonly isSealed?: boolean;
  readonly blocked?: readonly string[] | null;
  readonly rejection?: string;
  readonly isUnreadable?: true;
  readonly afterUpgrade?: (kube: FakeKube) => void;
}

function install(kube: FakeKube, release: string, version: Version | null): void {
  if (version === null) return kube.drop("cronjobs.batch", namespace, "report");
  const { ends = "Complete", afterMs = 2000, ...spec } = version;
  const annotations = { release, ends, afterMs: String(afterMs) };
  const jobTemplate = { metadata: { annotations }, spec: { backoffLimit: 0 } };
  const cronJob = { metadata: { name: "report", namespace }, spec: { ...spec, jobTemplate } };
  return void kube.put("cronjobs.batch", cronJob);
}

async function endJob(
  kube: FakeKube,
  { metadata: { name, annotations } }: KubeObject,
): Promise<void> {
  await sleep(Number(annotations?.["afterMs"]), NEVER);
  const job = kube.all<Job>("jobs").find(({ metadata }) => metadata.name === name);
  const status = {
    conditions: [{ type: annotations?.["ends"], status: "True", message: "exit 1" }],
  };
  if (job !== undefined) kube.put("jobs", { ...job, status } as KubeObject);
}

async function upgrade({ old = {}, next = {}, isSealed = true, blocked = [], ...rest }: Case) {
  const { rejection, afterUpgrade, isUnreadable, ...scenario } = rest;
  let isDenied = false;
  const created: Job[] = [];
  const hook = async (kube: FakeKube) => {
    install(kube, "new", next);
    afterUpgrade?.(kube);
    isDenied = isUnreadable === true;
  };
  const changes = [
    { apiVersion: "batch/v1", kind: "CronJob", metadata: { name: "report", namespace } },
  ];
  const run = await drill("application/upgrade", {
    ...scenario,
    traits: {
      releases: { new: { replaces: ["web"], hook, changes, ...(rejection && { rejection }) } },
    },
    before: ({ world, target }) => {
      const { kube } = world.cluster();
      const { onChange } = kube;
      install(kube, "old", old);
      kube.onChange = (type, resource, object) => {
        onChange(type, resource, object);
        if (type !== "ADDED" || resource !== "jobs") return;
        created.push(object);
        void endJob(kube, object);
      };
      const changingCronJobs = old && next && !next.suspend ? ["demo/report"] : [];
      const releases = target.releases && { ...target.releases, isSealed, changingCronJobs };
      const watchBlocked = async () => async () => blocked ?? Promise.reject(new Error("no log"));
      const api = target.kube as KubeClient;
      const list: KubeClient["list"] = (resource, ...args) =>
        isDenied && resource === "cronjobs.batch"
          ? Promise.reject(new Error("denied"))
          : api.list(resource, ...args);
      return {
        target: { ...target, kube: { ...api, list }, ...(releases && { releases }) },
        adapters: { ...modelAdapters(world), watchBlocked },
      };
    },
  });
  const record = foldRun(run.events, { head: "", problem: null });
  const row = record.workloads?.find(({ kind }) => kind === "CronJob");
  return {
    ...run,
    created,
    record,
    row,
    measured: messageText(row?.measured ?? ""),
    ran: created.map(({ metadata }) => metadata.annotations?.["release"]).join(" "),
    isUnchecked: record.notChecked?.some(({ of }) => of === "CronJob") === true,
    left: run.world.cluster().kube.all("jobs"),
  };
}

const FAILS = { ends: "Failed" } as const;
const HANGS = { afterMs: 1e7 };

test.each<[string, Case, string, string, RegExp]>([
  ["works", {}, "met", "old new", /succeeded in 2/],
  ["is repaired", { old: FAILS }, "met", "old new", /succeeded/],
  ["is broken", { next: FAILS }, "missed", "old new", /^CronJob failed$/],
  ["hangs", { next: HANGS }, "missed", "old new", /took over 2 min/],
  [
    "is broken, on request",
    { next: FAILS, isSealed: false, set: { runCronJobs: "true" } },
    "missed",
    "old new",
    /failed/,
  ],
  [
    "was always slow",
    { old: { afterMs: 70_000 }, next: HANGS },
    "inconclusive",
    "old new",
    /most of that time/,
  ],
  [
    "never ends",
    { old: HANGS, next: HANGS, set: { cronJobWithin: "9s" } },
    "inconclusive",
    "old new",
    /9 s.*ran out/,
  ],
  ["never worked here", { old: FAILS, next: FAILS }, "inconclusive", "old new", /failed too/],
  [
    "calls out",
    { next: FAILS, blocked: ["pay.test"] },
    "inconclusive",
    "old new",
    /blocked pay\.test/,
  ],
  [
    "may have called out",
    { next: FAILS, blocked: null },
    "inconclusive",
    "old new",
    /could not be read/,
  ],
  ["is new", { old: null, next: FAILS }, "inconclusive", "new", /no old version/],
  [
    "was suspended",
    { old: { suspend: true }, next: FAILS },
    "inconclusive",
    "new",
    /was suspended/,
  ],
  ["is suspended", { next: { suspend: true } }, "inconclusive", "", /suspended/],
  ["is removed", { next: null }, "inconclusive", "", /removed/],
  ["is left out", { set: { workloads: "all,-report" } }, "inconclusive", "", /left out/],
  ["could reach real systems", { isSealed: false }, "inconclusive", "", /runCronJobs=true/],
])("a CronJob that %s", async (_name, given, verdict, ran, measured) => {
  const run = await upgrade(given);
  const unmet = verdict === "missed" ? "failed" : "inconclusive";
  expect(run, run.summary).toMatchObject({
    outcome: verdict === "met" || ran === "" ? "passed" : unmet,
    row: { name: "demo/report", verdict },
    measured: expect.stringMatching(measured),
    ran,
    isUnchecked: verdict === "inconclusive",
    left: [],
  });
});

test("a CronJob without a verdict names the way to leave it out", async () => {
  const { record } = await upgrade({ old: FAILS, next: FAILS });
  expect(messageText(record.findings[0]?.next?.text ?? "")).toContain("workloads=all,-demo/report");
});

test("CronJobs that can't be read after the upgrade are a doubt", async () => {
  const run = await upgrade({ isUnreadable: true });
  expect([run.outcome, run.ran]).toEqual(["inconclusive", "old"]);
  expect(run.summary).toContain("whether the release changed a CronJob");
});

test("the old version ends before the probes start, and the new one starts after they stop", async () => {
  const { events } = await upgrade({});
  const order = events
    .map(({ type }) => type)
    .filter((type) => /^(?:cronjob\.(?:st|ran)|probes\.st)/.test(type));
  const run = ["cronjob.starting", "cronjob.ran"];
  expect(order).toEqual([...run, "probes.started", "probes.stopped", ...run]);
});

test("after a rejected upgrade, the new version is not run", async () => {
  expect(await upgrade({ rejection: "no" })).toMatchObject({
    ran: "old",
    row: { isAdvisory: true },
  });
});

test.each([
  [30_000, "met", "old scheduled new"],
  [1e7, "inconclusive", "old scheduled"],
])("with Forbid, a scheduled Job of %i ms goes first", async (afterMs, verdict, ran) => {
  const run = await upgrade({
    next: { concurrencyPolicy: "Forbid" },
    afterUpgrade: (kube) => {
      const annotations = { release: "scheduled", ends: "Complete", afterMs: String(afterMs) };
      const ownerReferences = [
        { apiVersion: "batch/v1", kind: "CronJob", name: "report", uid: "" },
      ];
      kube.put("jobs", { metadata: { name: "report-1", namespace, annotations, ownerReferences } });
    },
  });
  const outcome = verdict === "met" ? "passed" : verdict;
  expect(run).toMatchObject({ outcome, row: { verdict }, ran });
  const [cronJob] = run.world.cluster().kube.all<CronJob>("cronjobs.batch");
  const held = run.created.slice(2).map(({ metadata }) => ({ uid: metadata.uid }));
  expect(cronJob?.status?.active ?? []).toMatchObject(held);
});

test("a stop removes the Job", async () => {
  const run = await upgrade({
    old: HANGS,
    onEvent: at(
      "cronjob.starting",
      ({ interrupt }) => void sleep(5000, NEVER).then(() => interrupt()),
    ),
  });
  expect(run).toMatchObject({ exitCode: 130, ran: "old", left: [] });
});

test("after a kill, recover removes the Job, and Kubernetes would too", async () => {
  const points: ReturnType<typeof takePoint>[] = [];
  const run = await upgrade({
    onEvent: at(
      "cronjob.starting",
      (stage) => void sleep(1000, NEVER).then(() => points.push(takePoint(stage, "job"))),
    ),
  });
  expect(listEvents(run, "cronjob.ran")).toHaveLength(2);
  for (const point of points) {
    const { world, recover } = await crashAt(run, point);
    const spec = { activeDeadlineSeconds: 150, ttlSecondsAfterFinished: 30 };
    expect(world.cluster().kube.all("jobs")).toMatchObject([{ spec }]);
    expect(await recover()).toEqual([]);
    expect(world.cluster().kube.all("jobs")).toEqual([]);
  }
  expect(points).toHaveLength(1);
});
