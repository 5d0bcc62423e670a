// Compares the same work at ten times its usual size. A ratio above 10 means superlinear growth.

import { foldRun } from "../src/measure/fold/fold.ts";
import { printRecord } from "../src/measure/fold/print-record.ts";
import { renderHtml } from "../src/report/run/document.ts";
import { monoMs } from "../src/util/clock.ts";
import { tempCli } from "../test/e2e/support/cli.ts";
import { checkReady, pod, type ReadyCluster, readyCluster } from "../test/support/ready-cluster.ts";
import { crashRun, heldRequests, row } from "../test/support/synthetic-run.ts";
import { withoutDefaults } from "../test/support/without-defaults.ts";
import { compare, type Group, type Result } from "./compare.ts";

const PODS_PER_WORKLOAD = 10;

/** Each workload has a service and a budget. */
function makeCluster(nodes: number, pods: number): ReadyCluster {
  const cluster = readyCluster();
  const add = (
    path: string,
    count: number,
    make: (index: number, first: object) => object,
  ): void => {
    const all = cluster.api[path] as object[];
    const last = all.at(-1) ?? {};
    for (let index = 0; index < count; index++) all.push(make(index, last));
  };
  const appIdentity = (index: number) => ({
    metadata: { namespace: `team-${index % 20}`, name: `app-${index}` },
    labels: { app: `app-${index}` },
  });
  const each = (path: string, spec: (labels: object) => object): void =>
    add(path, pods / PODS_PER_WORKLOAD, (index, like) => ({
      ...like,
      metadata: appIdentity(index).metadata,
      spec: spec(appIdentity(index).labels),
    }));
  add("/api/v1/nodes", nodes, (index, like) => ({ ...like, metadata: { name: `node-${index}` } }));
  add("/api/v1/pods", pods, (index) => {
    const { metadata, labels } = appIdentity(Math.floor(index / PODS_PER_WORKLOAD));
    return pod(
      metadata.namespace,
      `pod-${index}`,
      `node-${index % nodes}`,
      labels,
      "StatefulSet",
      metadata.name,
    ) as object;
  });
  each("/apis/apps/v1/statefulsets", (matchLabels) => ({
    replicas: PODS_PER_WORKLOAD,
    selector: { matchLabels },
  }));
  each("/apis/policy/v1/poddisruptionbudgets", (matchLabels) => ({
    maxUnavailable: 1,
    selector: { matchLabels },
  }));
  each("/api/v1/services", (selector) => ({ selector }));
  return cluster;
}

/** Each node has 30 pods. A workload's pods avoid each other, and spread over three zones. */
function makeSpreadCluster(nodes: number): ReadyCluster {
  const cluster = makeCluster(nodes, 30 * nodes);
  for (const [index, { metadata }] of cluster.api["/api/v1/nodes"].entries())
    metadata.labels = { ...metadata.labels, host: metadata.name, zone: `zone-${index % 3}` };
  for (const { metadata, spec } of cluster.api["/api/v1/pods"]) {
    const labelSelector = { matchLabels: metadata.labels };
    const apart = [{ labelSelector, topologyKey: "host" }];
    spec.affinity = { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: apart } };
    spec.topologySpreadConstraints = [
      { labelSelector, topologyKey: "zone", maxSkew: 1, whenUnsatisfiable: "DoNotSchedule" },
    ];
  }
  return cluster;
}

function makePlaybook(steps: number): string {
  const method = Array.from(
    { length: steps },
    (_, index) => `{ name: s${index}, drill: etcd-compact }`,
  );
  return withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: steps, title: Many steps }
spec: { baseline: 200ms, after: { recoveredFor: 500ms, soak: 0s }, method: [${method.join(", ")}] }
`);
}

export const growthGroup: Group = {
  name: "growth",
  unable: async () => null,
  run: async (progress) => {
    /** `prepare` returns the work for a given size. */
    const compareGrowth = (
      name: string,
      usual: number,
      kept: number,
      prepare: (size: number) => () => unknown,
    ): Promise<Result> => {
      const timing = (work: () => unknown) => async () => {
        const startedMs = monoMs();
        await work();
        return { ms: monoMs() - startedMs };
      };
      const what = {
        group: "growth",
        name,
        ours: (10 * usual).toLocaleString("en"),
        peer: usual.toLocaleString("en"),
      };
      return compare(
        what,
        { warmUp: 1, kept },
        timing(prepare(10 * usual)),
        timing(prepare(usual)),
        progress,
      );
    };
    const check = (cluster: ReadyCluster) => () => checkReady(cluster);
    await using cli = tempCli();
    await cli.run(["up", "--name", "lab"]);
    return [
      await compareGrowth("check, by nodes", 100, 5, (nodes) => check(makeCluster(nodes, 3000))),
      await compareGrowth("check, by pods", 3000, 5, (pods) => check(makeCluster(100, pods))),
      await compareGrowth("check with placement rules, by nodes of 30 pods", 100, 5, (nodes) =>
        check(makeSpreadCluster(nodes)),
      ),
      await compareGrowth("report, by samples", 100_000, 5, (samples) => {
        const events = crashRun({
          rows: [{ row: row(), behave: heldRequests(10_000, 11_000) }],
          untilMs: samples * row().everyMs,
        });
        return () => renderHtml(printRecord(foldRun(events, { head: "", problem: null })), {});
      }),
      await compareGrowth("run, by steps", 5, 1, (steps) => async () => {
        const { code, stdout, stderr } = await cli.run([
          "run",
          "--target",
          "local:lab",
          cli.file(`${steps}.yaml`, makePlaybook(steps)),
        ]);
        if (code !== 0) throw new Error(stdout + stderr);
      }),
    ];
  },
};
