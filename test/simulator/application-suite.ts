// Runs suites/application on one model, as `firedrill run` does, and prints it as that command does.

import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Display } from "../../src/app/display.ts";
import type { Io } from "../../src/app/io.ts";
import { fitToTarget } from "../../src/app/playbooks/load-playbooks.ts";
import type { RunDone } from "../../src/app/run/run-many.ts";
import { followRuns, printGithubSummary, printRuns } from "../../src/cli/print/runs.ts";
import type { KubeClient } from "../../src/core/kube/client.ts";
import type { KubeObject } from "../../src/core/kube/objects.ts";
import type { RunEvent } from "../../src/core/records/event.ts";
import { plainInvocation } from "../../src/core/records/invocation.ts";
import { splitByNode } from "../../src/features/applications/app/by-node.ts";
import { runPlaybook } from "../../src/runner/run-playbook.ts";
import { ENGLISH, type Language } from "../../src/text/say.ts";
import { sleep } from "../../src/util/clock.ts";
import { printedRun } from "../support/printed-run.ts";
import type { Cluster } from "./model/cluster.ts";
import { addCart, addWorker, workload } from "./model/objects.ts";
import { NEVER } from "./model/timers.ts";
import { type Habit, HEALTHY } from "./model/traits.ts";
import { createWorld, openTarget } from "./model/world.ts";
import { loadShipped, registry, type Values } from "./playbooks.ts";
import { modelAdapters, SEED } from "./simulate.ts";

const DRILLS = ["rolling-restart", "pod-crash", "worker-loss", "worker-drain"] as const;
const FLAGS = [
  ["target", "kind"],
  ["load-image", "shop:dev"],
  ["deploy", "./chart"],
] as const;

export interface SuiteScenario {
  readonly drills?: readonly (typeof DRILLS)[number][];
  /** How "web" copes without "store" in the last drill. */
  readonly atLast?: Habit;
  readonly set?: Values;
  /** The log of "web" whenever it is read. */
  readonly webLog?: () => string;
  readonly prepare?: (cluster: Cluster) => void;
}

/**
 * Five workloads: "store" has one replica, "web" needs it, "catalog" is sound, "worker" has no
 * Service, and a rollout of "cart" stops all of its pods.
 */
function addShop(cluster: Cluster): void {
  const { kube } = cluster;
  const addBudget = (metadata: KubeObject["metadata"], matchLabels: object): void => {
    const spec = { selector: { matchLabels }, maxUnavailable: 1 };
    kube.put("poddisruptionbudgets", { metadata, spec } as KubeObject);
  };
  kube.drop("statefulsets", "default", "db");
  for (const { metadata } of kube.all("pods"))
    if (metadata.labels?.["app"] === "db") kube.drop("pods", "default", metadata.name);
  addCart(cluster, "statefulsets", "store");
  addWorker(cluster);
  for (const [name, type] of [
    ["catalog", "RollingUpdate"],
    ["cart", "Recreate"],
  ] as const) {
    addCart(cluster, "deployments", name);
    const { metadata, spec } = workload("demo", name, { app: name }, 3);
    kube.put("deployments", { metadata, spec: { ...spec, strategy: { type } } } as KubeObject);
    addBudget(metadata, { app: name });
  }
  addBudget({ namespace: "kube-system", name: "coredns" }, { "k8s-app": "kube-dns" });
}

/** The model's pods have no logs. */
function withWebLog(kube: KubeClient, log = () => "error: store timed out\n"): KubeClient {
  return {
    ...kube,
    raw: async (path, ...rest) =>
      /\/pods\/web-.*\/log\?/.test(path) ? { status: 200, body: log() } : kube.raw(path, ...rest),
  };
}

/** Returns a function that gives the runs in a language. */
export async function simulateSuite(scenario: SuiteScenario) {
  const { drills = DRILLS, atLast, set, prepare, webLog } = scenario;
  const playbooks = await Promise.all(
    drills.map((name) => loadShipped(`application/${name}`, set)),
  );
  const [first] = playbooks;
  if (first === undefined) throw new Error("name a drill");
  const traits = { ...HEALTHY };
  const environment = "disposable";
  const world = createWorld({
    playbook: first,
    seed: SEED,
    traits,
    environment,
    hasKubernetes: true,
  });
  addShop(world.cluster());
  prepare?.(world.cluster());
  await world.clock.run(() => sleep(60_000, NEVER));
  const opened = await openTarget(world);
  const target = { ...opened, kube: opened.kube && withWebLog(opened.kube, webLog) };
  const home = mkdtempSync(join(tmpdir(), "firedrill-suite-"));
  const ran: (Omit<RunDone, "record" | "shown"> & { events: RunEvent[] })[] = [];
  try {
    for (const whole of playbooks) {
      const web = { needs: "store", ...(whole === playbooks.at(-1) && atLast) };
      Object.assign(traits, { podStartMs: 8000, habits: { web } });
      const parts = await splitByNode(whole, target, NEVER);
      for (const part of parts) {
        const file = `firedrill/playbooks/application/${whole.name}.yaml`;
        const playbook = { ...(await fitToTarget(part, target, () => undefined, NEVER)), file };
        const events: RunEvent[] = [];
        const options = {
          playbook,
          registry,
          target,
          home,
          seed: SEED,
          reportsDir: join(home, "reports"),
          operator: "simulator",
          version: "simulated",
          approvedPlan: null,
          repeat: null,
          invocation: { ...plainInvocation(whole), flags: FLAGS },
          adapters: modelAdapters(world),
          onEvent: (event: RunEvent) => void events.push(event),
        };
        const result = await world.clock.run(() => runPlaybook(options, NEVER));
        const dir = `/shop/reports/${result.runId}`;
        const partOf = parts.length > 1 && { partOf: whole.file };
        ran.push({ ...result, playbook, seed: SEED, dir, events, ...partOf });
      }
    }
  } finally {
    rmSync(home, { recursive: true, force: true });
  }
  return (language: Language = ENGLISH): readonly RunDone[] =>
    ran.map(({ events, ...done }) => {
      const shown = printedRun(events, { head: "", problem: null, language });
      return { ...done, record: shown, shown };
    });
}

/** `end` is all that follows the last drill's progress, and `summary` is the job's. */
export async function printSuite(done: readonly RunDone[], display: Partial<Display> = {}) {
  const folder = mkdtempSync(join(tmpdir(), "firedrill-summary-"));
  const file = join(folder, "summary.md");
  let [all, end] = ["", ""];
  const write = (text: string): void => {
    all += text;
    end += text;
  };
  const io = { stdout: { write, columns: 80 }, cwd: "/shop", color: false } as Io;
  const options = { language: ENGLISH, ...display };
  const { onRunDone, printed } = followRuns(io, options);
  for (const each of done) {
    end = "";
    await onRunDone?.(each);
  }
  await printRuns(io, done, { ...options, printed });
  try {
    const silent = { write: () => undefined, columns: 80 };
    const env = { GITHUB_STEP_SUMMARY: file };
    await printGithubSummary({ ...io, stdout: silent, stderr: silent, env }, done, options);
    return { all, end, summary: readFileSync(file, "utf8") };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
