// Findings about workloads fit the workload, and their advice fits the checked cluster.
import { expect, test } from "vitest";
import {
  checkReady,
  findingIds,
  pod,
  type ReadyCluster,
  readyCluster,
} from "../../../test/support/ready-cluster.ts";
import { ENGLISH } from "../../text/say.ts";
import { renderCheckText } from "./report/document.ts";
import { renderCheckJunit } from "./report/junit.ts";

interface App {
  readonly name?: string;
  readonly isStateful?: boolean;
  readonly nodes?: readonly string[];
  readonly ports?: readonly string[];
  readonly service?: object;
  readonly spec?: object;
  readonly strategy?: object;
}

function withApp(app: App, cluster = readyCluster()): ReadyCluster {
  const { name = "x", isStateful = false, nodes = ["w-1"], ports = ["http"], strategy } = app;
  const { api } = cluster;
  const metadata = { namespace: "apps", name };
  for (const node of api["/api/v1/nodes"]) node.metadata.labels.host = node.metadata.name;
  api[`/apis/apps/v1/${isStateful ? "statefulsets" : "deployments"}`].push({
    metadata,
    spec: { replicas: nodes.length, strategy },
  });
  const [kind, owner] = isStateful ? ["StatefulSet", name] : ["ReplicaSet", `${name}-h`];
  for (const node of nodes) {
    const made = pod(
      "apps",
      `${name}-${node}`,
      node,
      { app: name, "pod-template-hash": "h" },
      kind,
      owner,
    );
    api["/api/v1/pods"].push({ ...made, spec: { ...made.spec, ...app.spec } });
  }
  api["/api/v1/services"].push({
    metadata,
    spec: {
      selector: { app: name },
      ports: ports.map((each) => ({ name: each, port: 8080 })),
      ...app.service,
    },
  });
  return cluster;
}

const container = (fields: object): object => ({ containers: [{ name: "main", ...fields }] });
const ELECTS = container({ args: ["--leader-elect"] });
const HOOKS = "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations";

test.each<[App, string]>([
  [{ ports: ["metrics"] }, "low"],
  [{ ports: ["tcp-prometheus-servicemonitor", "healthz"] }, "low"],
  [{ service: { ports: [{ port: 80, targetPort: "http-metrics" }] } }, "low"],
  [{ spec: container({ ports: [{ name: "metrics", containerPort: 8080 }] }) }, "low"],
  [{ name: "x-metrics-service" }, "low"],
  [{ name: "x-exporter", service: { ports: [{ port: 9115 }] } }, "low"],
  [{ name: "x-controller", spec: ELECTS }, "low"],
  [{ name: "x-controller", spec: ELECTS, service: { type: "LoadBalancer" } }, "medium"],
  [{ name: "ingress-controller", spec: ELECTS }, "medium"],
  [{ ports: ["metrics", "http"] }, "medium"],
  [{ ports: ["biometrics"] }, "medium"],
  [{ name: "metrics-server" }, "medium"],
  [{ name: "pdf-exporter" }, "medium"],
])("one replica of %j is %s, and a baseline matches it", async (app, severity) => {
  const finding = `single-replica/apps/deployment/${app.name ?? "x"}`;
  const accepted = [{ finding, until: "2099-01-01", by: "a", why: "b" }];
  expect(await checkReady(withApp(app), { accepted })).toMatchObject({
    findings: [],
    accepted: [{ severity }],
  });
});

test.each([
  ["Ignore", ["low single-replica/apps/deployment/x"]],
  ["Fail", ["medium single-replica/apps/deployment/x", "medium webhooks/x/x"]],
])("two webhooks of one name with failurePolicy %s", async (failurePolicy, found) => {
  const cluster = withApp({});
  const hook = {
    name: "x",
    failurePolicy,
    clientConfig: { service: { namespace: "apps", name: "x" } },
  };
  cluster.api[HOOKS].push({ metadata: { name: "x" }, webhooks: [hook, hook] });
  expect(await findingIds(cluster)).toEqual(found);
});

test.each<[App, RegExp]>([
  [{ isStateful: true }, /not replaced.*own replication.*out-of-service/],
  [{ isStateful: true, ports: ["metrics"] }, /not replaced.*out-of-service/],
  [{ spec: { tolerations: [{ operator: "Exists" }] } }, /indefinitely/],
  [{ spec: { tolerations: [{ operator: "Exists", tolerationSeconds: 20 }] } }, /20\ss after/],
  [{ spec: { volumes: [{ persistentVolumeClaim: {} }] } }, /its volume.*own replication/],
  [{ spec: { nodeSelector: { host: "w-1" } } }, /No other matching node(?!.*second node)/],
  [{ spec: { nodeSelector: { "kubernetes.io/hostname": "w-1" } } }, /only on w-1.*second node/],
  [{ spec: container({ image: "hub:5000/redis:8" }) }, /own replication/],
  [{ strategy: { type: "Recreate" } }, /must not run at once/],
])("one replica of %j gets its own outlook and advice", async (app, expected) => {
  const [finding] = (await checkReady(withApp(app))).findings;
  expect(`${finding?.what} ${finding?.fix}`).toMatch(expected);
});

const TERM = { topologyKey: "host", labelSelector: { matchLabels: { app: "x" } } };
const apart = (more: object = {}): object => ({
  affinity: {
    podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ ...TERM, ...more }] },
  },
});
const spread = (more: object = {}): object => ({
  topologySpreadConstraints: [{ ...TERM, maxSkew: 1, whenUnsatisfiable: "DoNotSchedule", ...more }],
});

test.each<[object, string | null]>([
  [apart(), "podAntiAffinity"],
  [apart({ topologyKey: "topology.kubernetes.io/zone" }), "podAntiAffinity"],
  [apart({ namespaceSelector: {} }), "podAntiAffinity"],
  [apart({ namespaces: ["other"] }), null],
  [apart({ topologyKey: "unset" }), null],
  [{ ...apart(), tolerations: [{ operator: "Exists" }] }, null],
  [container({ ports: [{ hostPort: 80 }] }), "hostPort"],
  [spread(), "topologySpreadConstraints"],
  [spread({ maxSkew: 2 }), null],
  [spread({ nodeTaintsPolicy: "Honor" }), null],
  [spread({ nodeTaintsPolicy: "Honor", minDomains: 2 }), "topologySpreadConstraints"],
  [spread({ whenUnsatisfiable: "ScheduleAnyway" }), null],
])("a replica on each worker with %j is held by %s", async (spec, rule) => {
  const { findings } = await checkReady(withApp({ nodes: ["w-1", "w-2"], spec }));
  expect(findings).toMatchObject(
    rule === null ? [] : [{ rule: "spare-node", what: expect.stringContaining(rule) }],
  );
});

test("workloads whose spread rules count different nodes get different answers", async () => {
  const nodes = ["w-1", "w-2"];
  const honor = spread({ nodeTaintsPolicy: "Honor", labelSelector: { matchLabels: { app: "y" } } });
  const cluster = withApp({ name: "y", nodes, spec: honor }, withApp({ nodes, spec: spread() }));
  expect(await findingIds(cluster)).toEqual(["low spare-node/apps/deployment/x"]);
});

test("suggested commands name the checked cluster", async () => {
  const { findings } = await checkReady({
    ...readyCluster(),
    outside: { backups: [], restores: [] },
  });
  expect(findings.map(({ fix }) => fix?.includes("--target cluster:prod"))).toEqual([
    true,
    true,
    true,
  ]);
});

test("each finding is printed with its own severity and advice", async () => {
  const cluster = withApp({ name: "db", isStateful: true }, withApp({ name: "web" }));
  const report = await checkReady(withApp({ ports: ["metrics"] }, cluster));
  const order = /\/web.*at least two.*\/db.*own replication.*\blow\b.*\/x /is;
  expect(renderCheckText(report, ENGLISH, { width: 999, all: false, color: false })).toMatch(order);
  expect(renderCheckJunit(report, "medium")).toMatch(order);
});
