// Kubernetes probes on a real control plane: they succeed when it is healthy, and fail only where
// something is broken.

import { afterAll, beforeAll, expect, test } from "vitest";
import { findComponent, isComponentUp, runNamespace } from "../../src/core/kube/client.ts";
import type { Op } from "../../src/core/operations/index.ts";
import { type ProbeSpec, SAMPLE } from "../../src/core/probe.ts";
import type { Sample } from "../../src/core/records/event.ts";
import type { Target } from "../../src/core/target/target.ts";
import { type ProbeRun, startProbes } from "../../src/probes/client.ts";
import { FRONT_CHECK } from "../../src/targets/local/kube/front.ts";
import { openLocal } from "../../src/targets/local/open.ts";
import { say, type Text } from "../../src/text/say.ts";
import { deadline, monoMs, sleep } from "../../src/util/clock.ts";
import { poll } from "../../src/util/poll.ts";
import { randomHex } from "../../src/util/random.ts";
import { needs } from "../support/needs.ts";
import { type KubeLab, startKubeLab, whyNoKubernetes } from "./support/kube-lab.ts";

/** Deadline of one sample: the longest a client waits. */
const DEADLINE_MS = 1000;
/** The longest that clients of the front may see one server's failures. */
const FRONT_WINDOW_MS = FRONT_CHECK.everyMs * FRONT_CHECK.fall + FRONT_CHECK.timeoutMs;
const SERVERS = ["apiserver-1", "apiserver-2", "apiserver-3"];

const missing = await whyNoKubernetes();
let shared: KubeLab;
let target: Target;

beforeAll(async () => {
  if (missing !== null) return;
  shared = await startKubeLab();
  target = await openLocal({ home: shared.cli.home, name: "lab" }, AbortSignal.timeout(60_000));
});

afterAll(async () => {
  await target?.[Symbol.asyncDispose]();
  await shared?.[Symbol.asyncDispose]();
});

interface Recording extends AsyncDisposable {
  readonly run: ProbeRun;
  readonly runId: string;
  readonly errors: readonly Text[];
  /**
   * A probe's samples at an endpoint, in order, without skipped ones. Times are on the machine's
   * monotonic clock.
   */
  readonly shots: (
    probe: string,
    endpoint: string,
  ) => readonly { readonly dueMs: number; readonly doneMs: number; readonly code: number }[];
  /** The result codes of those samples. */
  readonly codes: (probe: string, endpoint: string) => readonly number[];
}

async function record(
  lab: Target,
  probes: readonly ProbeSpec[],
  signal: AbortSignal,
): Promise<Recording> {
  // A retried test would find the namespace of its first attempt still terminating.
  const runId = `20260101T000000Z-probes-${randomHex(2)}`;
  const [samples, errors] = [new Map<number, Sample[]>(), [] as Text[]];
  const anchorMs = monoMs();
  const run = await startProbes(
    {
      connection: lab.connection(),
      expectedVoters: 3,
      probes,
      sentinel: null,
      runId,
      monoAnchorMs: anchorMs,
      batchEveryMs: 100,
    },
    {
      onSamples: (row, more) => void samples.set(row, [...(samples.get(row) ?? []), ...more]),
      onSentinel: () => undefined,
      onStall: () => undefined,
      onError: (line) => void errors.push(line),
    },
    signal,
  );
  const samplesOf: Recording["shots"] = (probe, endpoint) => {
    const row = run.rows.find((each) => each.probe === probe && each.endpoint === endpoint);
    if (row === undefined) throw new Error(`no row ${probe} at ${endpoint}`);
    return (samples.get(row.row) ?? [])
      .toSorted((a, b) => a[0] - b[0])
      .filter(([, code]) => code !== SAMPLE.notSampled)
      .map(([n, code, latencyMs]) => {
        const dueMs = anchorMs + row.t0Ms + n * row.everyMs;
        return { dueMs, doneMs: dueMs + latencyMs, code };
      });
  };
  return {
    run,
    runId,
    errors,
    shots: samplesOf,
    codes: (probe, endpoint) =>
      [...new Set(samplesOf(probe, endpoint).map(({ code }) => code))].toSorted((a, b) => a - b),
    [Symbol.asyncDispose]: async () => {
      await run.stop(AbortSignal.timeout(10_000));
      if (lab.kube !== null)
        await lab.kube.remove("namespaces", runNamespace(runId), {}, AbortSignal.timeout(10_000));
    },
  };
}

const probe = (
  id: string,
  type: string,
  everyMs: number,
  params: ProbeSpec["params"] = {},
  deadlineMs = DEADLINE_MS,
): ProbeSpec => ({
  id,
  type,
  everyMs,
  deadlineMs,
  params,
});

/** Tolerates occasional timeouts on a busy machine, but no refusals or wrong answers. */
function expectHealthy(samples: readonly { readonly code: number }[], what: string): void {
  expect(
    [...new Set(samples.map(({ code }) => code).filter((code) => code !== SAMPLE.deadline))],
    what,
  ).toEqual([SAMPLE.ok]);
  expect(
    samples.filter(({ code }) => code === SAMPLE.ok).length,
    `${what}: answered of ${samples.length}`,
  ).toBeGreaterThan(samples.length * 0.8);
}

/** The last three codes, so that one late answer at the very end doesn't hide a recovery. */
function lastCodes(samples: readonly { readonly code: number }[]): readonly number[] {
  return samples.slice(-3).map(({ code }) => code);
}

async function until(
  lab: Target,
  wanted: (up: ReadonlySet<string>) => boolean,
  signal: AbortSignal,
): Promise<void> {
  await poll(
    async () => {
      const { kube } = await lab.readState(signal);
      const up = new Set((kube?.components ?? []).filter(isComponentUp).map(({ name }) => name));
      return wanted(up) ? true : undefined;
    },
    { everyMs: 200, signal },
  );
}

async function perform(lab: Target, signal: AbortSignal, ...ops: readonly Op[]): Promise<void> {
  for (const op of ops) await lab.perform(op, signal);
}

test("every probe succeeds on a healthy control plane", needs(missing), async () => {
  using limit = deadline(say`healthy`, 60_000);
  await using recording = await record(
    target,
    [
      probe("front", "api-read", 500, { through: "front" }, 5000),
      probe("read", "api-read", 500, { through: "servers" }, 5000),
      probe("cached", "api-read", 500, { through: "servers", cached: true }, 5000),
      probe("write", "api-write", 500, { through: "servers" }, 5000),
      probe("watch", "watch-delivery", 500, { writer: "front" }, 5000),
      probe("pods", "pod-schedulable", 1000, {}, 5000),
      probe("controllers", "controller-reconcile", 1000, {}, 5000),
      probe("workloads", "workload-ready", 500, { kind: "all" }, 5000),
      probe("redundancy", "kube-redundancy", 500, {}, 5000),
    ],
    limit.signal,
  );
  const { runId } = recording;
  const namespace = runNamespace(runId);
  expect(
    (await target.kube?.get("namespaces", namespace, {}, limit.signal))?.metadata.labels,
  ).toMatchObject({
    "firedrill.dev/run": runId,
  });
  await sleep(8000, limit.signal);
  await recording.run.stop(limit.signal);
  expect(recording.errors).toEqual([]);
  for (const { probe: id, endpoint } of recording.run.rows) {
    const samples = recording.shots(id, endpoint);
    expect(samples.length, `${id} at ${endpoint}`).toBeGreaterThan(4);
    expectHealthy(samples, `${id} at ${endpoint}`);
  }
});

test(
  "no pod is left behind when the probes stop in the middle of a sample",
  needs(missing),
  async () => {
    using limit = deadline(say`stopping`, 60_000);
    await using recording = await record(
      target,
      [probe("pods", "pod-schedulable", 20, {}, 10_000)],
      limit.signal,
    );
    await sleep(500, limit.signal);
    await recording.run.stop(limit.signal);
    expect(recording.codes("pods", "-")).toContain(SAMPLE.ok);
    const pods = await target.kube?.list(
      "pods",
      { namespace: runNamespace(recording.runId) },
      limit.signal,
    );
    expect(pods?.items.map(({ metadata }) => metadata.name)).toEqual([]);
  },
);

test(
  "a paused API server makes its own rows time out, and the front only until its health checks notice",
  needs(missing),
  async () => {
    using limit = deadline(say`pause`, 120_000);
    await until(target, (up) => SERVERS.every((name) => up.has(name)), limit.signal);
    await using recording = await record(
      target,
      [
        probe("front", "api-read", 50, { through: "front" }),
        probe("read", "api-read", 50, { through: "servers" }),
        probe("watch", "watch-delivery", 200, { writer: "front" }),
        probe("redundancy", "kube-redundancy", 200),
      ],
      limit.signal,
    );
    await sleep(1500, limit.signal);
    await perform(target, limit.signal, { op: "component.pause", component: "apiserver-3" });
    const pausedMs = monoMs();
    await sleep(6000, limit.signal);
    await perform(target, limit.signal, { op: "component.resume", component: "apiserver-3" });
    // The server first works off the handshakes that queued up, which takes as long as its share of
    // the CPU allows.
    for (const id of ["read", "watch", "redundancy"])
      await expect
        .poll(() => lastCodes(recording.shots(id, id === "redundancy" ? "-" : "apiserver-3")), {
          timeout: 30_000,
          message: id,
        })
        .toContain(SAMPLE.ok);
    await sleep(3000, limit.signal);
    await recording.run.stop(limit.signal);
    expect(recording.errors).toEqual([]);

    expect(recording.codes("read", "apiserver-3")).toEqual([SAMPLE.ok, SAMPLE.deadline]);
    expect(recording.codes("watch", "apiserver-3")).toContain(SAMPLE.deadline);
    expect(recording.codes("redundancy", "-")).toContain(SAMPLE.deadline);
    for (const other of ["apiserver-1", "apiserver-2"])
      expectHealthy(recording.shots("read", other), other);
    const later = recording
      .shots("front", "front")
      .filter(({ dueMs }) => dueMs > pausedMs + FRONT_WINDOW_MS);
    expectHealthy(later, "front");
  },
);

test(
  "without schedulers only pod probes fail, and without controller managers only reconcile probes",
  needs(missing),
  async () => {
    using limit = deadline(say`canaries`, 120_000);
    await until(target, (up) => SERVERS.every((name) => up.has(name)), limit.signal);
    await using recording = await record(
      target,
      [
        probe("pods", "pod-schedulable", 500, {}, 1500),
        probe("controllers", "controller-reconcile", 500, {}, 1500),
        probe("write", "api-write", 200, { through: "front" }),
      ],
      limit.signal,
    );
    const both = (role: string, what: "pause" | "resume"): Op[] =>
      [1, 2].map((n) => ({ op: `component.${what}` as const, component: `${role}-${n}` }));
    await sleep(2000, limit.signal);
    const during = async (role: string): Promise<readonly [number, number]> => {
      const fromMs = monoMs();
      await perform(target, limit.signal, ...both(role, "pause"));
      await sleep(4000, limit.signal);
      const toMs = monoMs();
      await perform(target, limit.signal, ...both(role, "resume"));
      await sleep(4000, limit.signal);
      return [fromMs, toMs];
    };
    const noScheduler = await during("scheduler");
    const noControllers = await during("controller-manager");
    await recording.run.stop(limit.signal);
    expect(recording.errors).toEqual([]);
    const codesDuring = (
      id: string,
      [fromMs, toMs]: readonly [number, number],
    ): readonly number[] => [
      ...new Set(
        recording
          .shots(id, "-")
          // Samples sent after both were certainly paused, and finished before they resumed.
          .filter(({ dueMs, doneMs }) => dueMs > fromMs + 500 && doneMs < toMs)
          .map(({ code }) => code),
      ),
    ];
    expect(codesDuring("pods", noScheduler)).toEqual([SAMPLE.deadline]);
    expect(codesDuring("controllers", noScheduler)).toContain(SAMPLE.ok);
    expect(codesDuring("controllers", noControllers)).toEqual([SAMPLE.deadline]);
    expect(codesDuring("pods", noControllers)).toContain(SAMPLE.ok);
    for (const id of ["pods", "controllers"])
      expect(lastCodes(recording.shots(id, "-")), id).toContain(SAMPLE.ok);
    expectHealthy(recording.shots("write", "front"), "write");
    expect(findComponent((await target.readState(limit.signal)).kube, "scheduler-1")?.paused).toBe(
      false,
    );
  },
);
