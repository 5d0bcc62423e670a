// Runs the playbooks of one command against a Redis whose rows a test can lose.

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import type { DeployedImage, DeployedSource } from "../../src/core/application/deploy.ts";
import type { KubeClient } from "../../src/core/kube/client.ts";
import type { KubeObject, Pod } from "../../src/core/kube/objects.ts";
import type { Playbook } from "../../src/core/playbook.ts";
import { WRITE } from "../../src/core/probe.ts";
import type { RunEvent } from "../../src/core/records/event.ts";
import type { Target } from "../../src/core/target/target.ts";
import { shareStores } from "../../src/features/applications/app/share-stores.ts";
import type { StoreTables, TablesRequest } from "../../src/features/databases/core/store-tables.ts";
import type { StoreAccess, StoreWriter } from "../../src/features/databases/core/store-writer.ts";
import { compareDataLedger } from "../../src/features/databases/probes/ledger/compare.ts";
import { foldRun } from "../../src/measure/fold/fold.ts";
import { printRecord } from "../../src/measure/fold/print-record.ts";
import { runPlaybook } from "../../src/runner/run-playbook.ts";
import { sleep } from "../../src/util/clock.ts";
import type { FakeKube } from "../support/fake-kube.ts";
import { workload } from "./model/objects.ts";
import { NEVER } from "./model/timers.ts";
import { HEALTHY, type Traits } from "./model/traits.ts";
import { createWorld, openTarget } from "./model/world.ts";
import { loadShipped, registry } from "./playbooks.ts";
import { modelAdapters, SEED } from "./simulate.ts";

/** The first and last of 100 rows that are lost, or the way that the check fails. */
export type Reading = "intact" | readonly [from: number, to: number] | "unreadable" | "writer died";

export interface StoreScenario {
  readonly set?: Readonly<Record<string, string>>;
  readonly traits?: Partial<Traits>;
  readonly workloads?: Playbook["workloads"];
  /** One for each check. Later ones are intact. */
  readonly readings?: readonly Reading[];
  readonly startError?: Error;
  /** The images that the command loaded. */
  readonly images?: readonly DeployedImage[];
  readonly isStandIn?: true;
  /** Makes the store a PostgreSQL, whose tables these are. */
  readonly tables?: (request: TablesRequest) => StoreTables;
  readonly kind?: "deployments" | "statefulsets";
  readonly type?: string;
  /** The runner sees Redis in its pods too. Otherwise only its port suggests a store. */
  readonly showsImage?: true;
  /** The workloads that Firedrill deployed; null on a cluster that it did not create. */
  readonly deployed?: readonly string[] | null;
}

/** Its name must begin with "queue". */
export function addStore(
  kube: FakeKube,
  name: string,
  kind: StoreScenario["kind"] = "deployments",
): void {
  const selector = { app: name };
  kube.put(kind, workload("demo", name, selector, 2));
  kube.put("services", {
    metadata: { namespace: "demo", name },
    spec: { selector, clusterIP: `ip-of-${name}`, ports: [{ port: 6379 }] },
  } as KubeObject);
}

export function removeStore(kube: FakeKube, name: string): void {
  kube.drop("deployments", "demo", name);
  kube.drop("services", "demo", name);
  for (const { metadata } of kube.all("pods"))
    if (metadata.labels?.["app"] === name) kube.drop("pods", "demo", metadata.name);
}

export async function runWithStore(names: readonly string[], scenario: StoreScenario = {}) {
  const { type = "kind", deployed = ["demo/queue"], images = [] } = scenario;
  const playbooks = await Promise.all(
    names.map(async (name) => ({
      ...(await loadShipped(`application/${name}`, scenario.set)),
      ...(scenario.workloads && { workloads: scenario.workloads }),
    })),
  );
  const [playbook] = playbooks;
  if (playbook === undefined) throw new Error("name a playbook");
  const traits = { ...HEALTHY, ...scenario.traits };
  const world = createWorld({
    playbook,
    seed: SEED,
    traits,
    environment: "disposable",
    hasKubernetes: true,
  });
  addStore(world.cluster().kube, "queue", scenario.kind);
  await world.clock.run(() => sleep(60_000, NEVER));
  const opened = await openTarget(world);
  const source: DeployedSource = {
    type: "chart",
    path: ".",
    namespace: "demo",
    objects: 1,
    digest: "",
    at: "",
    ...(scenario.isStandIn && { standsInFor: ["demo/redis"] }),
  };
  const target: Target = {
    ...opened,
    ...(scenario.showsImage && { kube: opened.kube && withServer(opened.kube, scenario) }),
    facts: async (signal) => ({
      ...(await opened.facts(signal)),
      ...(deployed && { deployed: { sources: [{ ...source, podOwners: deployed }], images } }),
    }),
  };
  const { openStoreWriter, ...seen } = fakeWriter(scenario);
  await using shared = await shareStores(
    { ...target, type, kube: opened.kube && withServer(opened.kube, scenario) },
    playbooks,
    {
      options: { podOwner: "suite-aaaaaa", adapters: { openStoreWriter } },
    },
  );
  const home = mkdtempSync(join(tmpdir(), "firedrill-stores-"));
  onTestFinished(() => rmSync(home, { recursive: true, force: true }));
  const records = [];
  for (const each of playbooks) {
    const events: RunEvent[] = [];
    const options = {
      playbook: each,
      registry,
      target,
      home,
      seed: SEED,
      reportsDir: join(home, "reports"),
      operator: "simulator",
      version: "simulated",
      approvedPlan: null,
      repeat: null,
      adapters: { ...modelAdapters(world), ...shared?.options.adapters },
      onEvent: (event: RunEvent) => void events.push(event),
    };
    await world.clock.run(() => runPlaybook(options, NEVER));
    const record = printRecord(foldRun(events, { head: "", problem: null }));
    records.push({ ...record, events, row: record.workloads?.find(({ writes }) => writes) });
  }
  return { ...seen, records, last: records.at(-1) };
}

/** The model's pods have no containers, and its endpoints name no pods. */
function withServer(kube: KubeClient, { tables }: StoreScenario): KubeClient {
  const containers = [
    tables === undefined
      ? { name: "app", image: "redis:7", args: ["--requirepass", "opensesame"] }
      : { name: "app", image: "postgres:17", env: [{ name: "PGPORT", value: "6379" }] },
  ];
  const dress = (pod: Pod): Pod =>
    pod.metadata.name.startsWith("queue") ? { ...pod, spec: { ...pod.spec, containers } } : pod;
  const list = async (...args: Parameters<KubeClient["list"]>) => {
    const found = await kube.list(...args);
    if (args[0] === "endpointslices") return { ...found, items: [] };
    return args[0] === "pods" ? { ...found, items: found.items.map(dress) } : found;
  };
  return { ...kube, list: list as KubeClient["list"] };
}

function fakeWriter({ readings = [], startError, tables }: StoreScenario) {
  const calls: string[] = [];
  const updates: (StoreAccess | null)[] = [];
  const addresses = new Map<string, string | null | undefined>();
  const left = [...readings];
  const writes = Array.from({ length: 100 }, (_, index) => ({
    n: index + 1,
    code: WRITE.acked,
    sentMs: index * 100,
    doneMs: index * 100,
    wasUnseen: false,
  }));
  const writer: StoreWriter = {
    start: async (store, { clusterIp }) => {
      if (startError) throw startError;
      addresses.set(store, clusterIp);
      calls.push(`start ${clusterIp}`);
    },
    update: async (store, access) => {
      addresses.set(store, access?.clusterIp);
      updates.push(access);
    },
    check: async (store) => {
      calls.push(`check ${addresses.get(store)}`);
      const reading = left.shift() ?? "intact";
      if (reading === "writer died") throw new Error(reading);
      const [from, to] = typeof reading === "string" ? [0, 0] : reading;
      const complete = reading !== "unreadable";
      const found = writes.map(({ n }) => n).filter((n) => n < from || n > to);
      return {
        probe: store,
        everyMs: 100,
        replication: "asynchronous",
        complete,
        problem: complete ? null : "wrong password",
        ...compareDataLedger(writes, complete ? found : null, false, 100),
      };
    },
    readTables: async (_store, request) => {
      calls.push(request.countsRows ? "count tables" : "list tables");
      if (tables === undefined) throw new Error("Redis has no tables");
      return tables(request);
    },
    [Symbol.asyncDispose]: async () => void calls.push("close"),
  };
  const openStoreWriter = async (): Promise<StoreWriter> => {
    calls.push("open");
    return writer;
  };
  return { openStoreWriter, calls, updates };
}
