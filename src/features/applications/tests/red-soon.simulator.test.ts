// An install or upgrade gives up soon after a failure is certain, and says what it waits for.
import { expect, test } from "vitest";
import { drill, listEvents } from "../../../../test/simulator/drill.ts";
import { type FakeKube, fakeKube } from "../../../../test/support/fake-kube.ts";
import { inVirtualTime } from "../../../../test/support/virtual-clock.ts";
import { errorText } from "../../../core/errors.ts";
import type { KubeObject } from "../../../core/kube/objects.ts";
import { judgeFindings } from "../../../measure/fold/fold.ts";
import { messageText, type Text } from "../../../text/say.ts";
import { monoMs, sleep } from "../../../util/clock.ts";
import { watchFailures } from "../deploy/failures/watch-failures.ts";
import { changeRelease } from "../deploy/release/change.ts";
import { awaitReady, explainFailedHook } from "../deploy/wait.ts";

const NEVER = new AbortController().signal;
const SQL = 'pq: column "mail" contains null values near hunter2';
const LOG = [SQL, ...Array.from({ length: 40 }, (_, at) => `    at step${at} (a.js)`)].join("\n");
const mask = (text: string): string => text.replaceAll("hunter2", "[redacted]");
const namespace = "shop";

type Script = (kube: FakeKube) => Promise<void>;

function addUnreadyPod(kube: FakeKube): void {
  const containerStatuses = [
    { name: "app", ready: false, restartCount: 0, state: { running: {} } },
  ];
  const status = { phase: "Running", containerStatuses };
  kube.put("pods", {
    metadata: { name: "web", namespace },
    spec: { nodeName: "a" },
    status,
  } as KubeObject);
}

/** A hook whose pods fail with the Job controller's back-off. */
async function failMigration(kube: FakeKube, pods = 6): Promise<void> {
  const metadata = { name: "migrate", namespace, annotations: { "helm.sh/hook": "post-upgrade" } };
  const ownerReferences = [{ apiVersion: "batch/v1", kind: "Job", name: "migrate", uid: "" }];
  for (let failed = 1; failed <= pods; failed++) {
    await sleep(failed === 1 ? 1000 : 2500 * 2 ** failed, NEVER);
    const state = { terminated: { exitCode: 1, finishedAt: String(failed) } };
    const containerStatuses = [{ name: "migrate", ready: false, restartCount: 0, state }];
    kube.put("pods", {
      metadata: { name: `migrate-${failed}`, namespace, ownerReferences },
      status: { phase: "Failed", containerStatuses },
    } as KubeObject);
    kube.put("jobs", { metadata, spec: { backoffLimit: 6 }, status: { failed } } as KubeObject);
  }
}

async function failBesideUnreadyPod(kube: FakeKube): Promise<void> {
  addUnreadyPod(kube);
  await failMigration(kube, 3);
}

async function failAndDeleteHook(kube: FakeKube): Promise<void> {
  await failMigration(kube, 1);
  await sleep(1000, NEVER);
  kube.drop("pods", namespace, "migrate-1");
  kube.drop("jobs", namespace, "migrate");
}

async function refusePods(kube: FakeKube, message = "violates PodSecurity"): Promise<void> {
  const job = { metadata: { name: "seed", namespace }, spec: { backoffLimit: 6 } };
  const { uid } = kube.put("jobs", job).metadata;
  const event = {
    reason: "FailedCreate",
    message,
    involvedObject: { uid },
  };
  kube.put("events", { metadata: { name: "seed.1", namespace }, ...event });
  addUnreadyPod(kube);
}

async function failBarePod(kube: FakeKube): Promise<void> {
  kube.put("pods", {
    metadata: { name: "once", namespace },
    status: { phase: "Failed" },
  } as KubeObject);
}

function openKube(): FakeKube {
  const kube = fakeKube();
  const raw: FakeKube["raw"] = async (path, ...rest) => {
    const name = /pods\/([^/]+)\/log/.exec(path)?.[1];
    if (name === undefined) return await kube.raw(path, ...rest);
    const exists = kube.all("pods").some(({ metadata }) => metadata.name === name);
    return { status: exists ? 200 : 404, body: name.startsWith("migrate") ? LOG : "" };
  };
  return { ...kube, raw };
}

function upgrade(script: Script, rejection: string | null = null) {
  const kube = openKube();
  const stage = { run: () => script(kube).then(() => rejection), listChanges: () => [] };
  const op = { to: "new", timeoutMs: 300_000 } as const;
  return inVirtualTime(() => changeRelease(op, [stage], { kube, mask }, NEVER));
}

function install(script: Script, stderr?: string) {
  const kube = openKube();
  const progress: string[] = [];
  const onProgress = (text: Text) => void progress.push(messageText(text));
  return inVirtualTime(async () => {
    const failures = await watchFailures(kube, NEVER);
    const context = { kube, mask, failures, withinMs: 180_000, onProgress };
    const startedMs = monoMs();
    const over = new AbortController();
    const waiting = awaitReady(
      context,
      { concerns: () => true, quietMs: Infinity },
      over.signal,
    ).then(
      () => "ready",
      (error: unknown) => messageText(errorText(error)),
    );
    await script(kube);
    const hook = stderr === undefined ? undefined : await explainFailedHook(stderr, context, NEVER);
    if (stderr !== undefined) over.abort();
    const error = await waiting;
    return { error, hook: hook && messageText(hook.what), progress, tookMs: monoMs() - startedMs };
  });
}

test.each<[string, Script, RegExp]>([
  ["a migration beside an unready pod", failBesideUnreadyPod, /3 pods of Job shop\/migrate failed/],
  ["a Job whose pods are refused", refusePods, /pods of shop\/seed: violates PodSecurity/],
  ["a bare pod that fails", failBarePod, /pod shop\/once failed/],
])("%s ends an upgrade and an install within a minute", async (_name, script, cause) => {
  const [changed, installed] = [await upgrade(script), await install(script)];
  expect(messageText(changed.problem ?? "")).toMatch(cause);
  expect(installed.error).toMatch(cause);
  expect(Math.max(changed.tookMs, installed.tookMs)).toBeLessThan(60_000);
});

test("an install names the SQL error above a long stack trace, masked", async () => {
  const { error } = await install(failBesideUnreadyPod);
  expect(error.split("\n")[0]).toContain(mask(SQL));
});

test("the SQL error outlives a hook that helm deletes", async () => {
  const stderr = "Error: post-upgrade hooks failed: job migrate failed: BackoffLimitExceeded";
  expect(messageText((await upgrade(failAndDeleteHook, stderr)).sqlError ?? "")).toContain(
    mask(SQL),
  );
  expect((await install(failAndDeleteHook, stderr)).hook).toContain(mask(SQL));
});

test("a hook that failed once is not blamed for another error", async () => {
  const changed = await upgrade(failAndDeleteHook, 'Error: Service "migrate" is invalid');
  expect(changed).not.toHaveProperty("sqlError");
});

test("an install waits for an unready pod until its limit, and says how to shorten that", async () => {
  const { error, progress, tookMs } = await install(async (kube) => addUnreadyPod(kube));
  expect(tookMs).toBeGreaterThan(180_000);
  expect(progress.slice(0, 2)).toEqual([
    "waiting for shop/web",
    'waiting for shop/web (container "app" runs, but is not ready); the limit is 3 min, and --deploy-timeout DURATION shortens it',
  ]);
  expect(progress).toHaveLength(4);
  expect(error).toContain("shop/web did not become ready");
});

test("so does an upgrade, in its progress and on its first screen", async () => {
  const run = await drill("application/upgrade", {
    set: { upgradeWithin: "40s" },
    traits: { releases: { new: { replaces: ["web"], habits: { web: { startMs: 3_600_000 } } } } },
  });
  expect(run.summary).toContain("at the limit of 40 s");
  expect(listEvents(run, "note").map(({ text }) => text)).toContainEqual(
    expect.stringMatching(/^waiting for demo\/web \(.*limit is 40 s.*upgradeWithin/),
  );
  const findings = judgeFindings(run.events);
  expect(
    findings.filter(({ isAlwaysShown }) => isAlwaysShown).map(({ what }) => messageText(what)),
  ).toEqual([expect.stringMatching(/waited 40 s for demo\/web.*upgradeWithin/)]);
});

test("a webhook that did not answer doesn't end the wait, because the controller tries again", async () => {
  const { tookMs } = await upgrade(async (kube) => {
    await refusePods(kube, 'failed calling webhook "inject.test": connection refused');
    for (const resource of ["deployments", "pods"] as const)
      for (const { metadata } of kube.all(resource)) kube.drop(resource, namespace, metadata.name);
  });
  expect(tookMs).toBeGreaterThanOrEqual(300_000);
});
