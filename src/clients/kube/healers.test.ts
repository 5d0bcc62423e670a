import { describe, expect, it } from "vitest";
import { createError } from "../../core/errors.ts";
import type { RawKube } from "../../core/kube/api-signs.ts";
import { messageText, say } from "../../text/say.ts";
import { readDistribution } from "./distribution.ts";
import { findHealers } from "./healers.ts";
import { kubeLimits } from "./limits.ts";

const never = new AbortController().signal;
const CONNECTION = {
  kubeconfig: "/nowhere",
  context: null,
  servers: [],
  front: "https://127.0.0.1:1",
};

interface Api {
  readonly version?: string;
  readonly node?: object;
  /** Objects by `group/version/resource`. Null means that listing is forbidden. */
  readonly objects?: Readonly<Record<string, readonly object[] | null>>;
  readonly deployments?: readonly object[];
  readonly daemonSets?: readonly object[];
  readonly kubeadmConfig?: boolean;
}

/** A fake API that answers cluster-level queries and returns 404 for everything else. */
function api({
  version = "v1.34.4",
  node = {},
  objects = {},
  deployments = [],
  daemonSets = [],
  kubeadmConfig = false,
}: Api): RawKube {
  const groups = Object.keys(objects).map((path) => {
    const [name, preferred] = path.split("/");
    return { name, preferredVersion: { version: preferred } };
  });
  const answers = new Map<string, unknown>([
    ["/version", { gitVersion: version }],
    ["/apis", { groups }],
    ["/api/v1/nodes", { items: [node] }],
    ["/apis/apps/v1/deployments", { items: deployments }],
    ["/apis/apps/v1/daemonsets", { items: daemonSets }],
    ...Object.entries(objects).map(
      ([path, items]) => [`/apis/${path}`, items === null ? null : { items }] as const,
    ),
    ...(kubeadmConfig
      ? [["/api/v1/namespaces/kube-system/configmaps/kubeadm-config", {}] as const]
      : []),
  ]);
  return {
    raw: async (path) => {
      const answer = answers.get(path.split("?")[0] ?? "");
      return answer === undefined
        ? { status: 404, body: "404 page not found" }
        : { status: answer === null ? 403 : 200, body: JSON.stringify(answer) };
    },
  };
}

const labelled = (...labels: readonly string[]): object => ({
  metadata: { labels: Object.fromEntries(labels.map((label) => [label, "x"])) },
});

describe("distribution detection", () => {
  it.each<[string, Api]>([
    ["OpenShift", { objects: { "config.openshift.io/v1/infrastructures": [] } }],
    [
      "Talos",
      { node: { status: { nodeInfo: { osImage: "Talos (v1.12.0)" } } }, kubeadmConfig: false },
    ],
    ["EKS", { version: "v1.34.1-eks-113cf36" }],
    ["GKE", { version: "v1.34.1-gke.1279000" }],
    ["AKS", { node: labelled("kubernetes.azure.com/role") }],
    ["MicroK8s", { node: labelled("microk8s.io/cluster") }],
    ["k0s", { version: "v1.34.1+k0s" }],
    ["kOps", { node: labelled("kops.k8s.io/instancegroup") }],
    ["unknown", {}],
  ])("detects %s and explains why node drills are unavailable", async (name, signs) => {
    const found = await readDistribution(api(signs), never);
    expect([found.name, messageText(found.limit ?? "")]).toEqual([
      name,
      expect.stringMatching(/^Node drills are unavailable: .+\. You can still drain nodes/),
    ]);
  });

  it.each<[string, Api]>([
    ["kubeadm", { kubeadmConfig: true }],
    [
      "kubeadm",
      {
        node: { metadata: { annotations: { "kubeadm.alpha.kubernetes.io/cri-socket": "/run/x" } } },
      },
    ],
    ["RKE2", { version: "v1.34.1+rke2r1" }],
    ["k3s", { version: "v1.34.1+k3s1" }],
    // kind nodes are also kubeadm nodes.
    [
      "kind",
      { node: { spec: { providerID: "kind://docker/lab/lab-worker" } }, kubeadmConfig: true },
    ],
  ])("detects %s and allows node drills", async (name, signs) => {
    expect(await readDistribution(api(signs), never)).toEqual({ name, limit: null });
  });
});

describe("healers", () => {
  const check = (spec: object, annotations: object = {}): object => ({
    apiVersion: "machine.openshift.io/v1beta1",
    metadata: { name: "workers", namespace: "openshift-machine-api", annotations },
    spec,
  });
  const ready = { type: "Ready", status: "Unknown" };

  it("finds none in a plain cluster", async () => {
    expect(await findHealers(api({ kubeadmConfig: true }), never)).toEqual([]);
  });

  it("a MachineHealthCheck acts after its shortest timeout, in either schema, unless paused", async () => {
    const old = check({
      unhealthyConditions: [
        { ...ready, timeout: "10m0s" },
        { ...ready, timeout: "300s" },
      ],
    });
    const [found] = await findHealers(
      api({ objects: { "machine.openshift.io/v1beta1/machinehealthchecks": [old] } }),
      never,
    );
    expect(found).toEqual({
      name: 'MachineHealthCheck "workers"',
      actsOn: "silent-node",
      actsAfterMs: 300_000,
      deletes: true,
      pause: say`run \`${'kubectl -n openshift-machine-api annotate machinehealthchecks.machine.openshift.io workers cluster.x-k8s.io/paused=""'}\``,
    });
    const now = check({ checks: { unhealthyNodeConditions: [{ ...ready, timeoutSeconds: 240 }] } });
    const paused = check(
      { unhealthyConditions: [{ ...ready, timeout: "1s" }] },
      { "cluster.x-k8s.io/paused": "" },
    );
    const both = await findHealers(
      api({ objects: { "cluster.x-k8s.io/v1beta2/machinehealthchecks": [now, paused] } }),
      never,
    );
    expect(both.map(({ actsAfterMs }) => actsAfterMs)).toEqual([240_000]);
  });

  it("infers a MachineHealthCheck in a management cluster from node annotations", async () => {
    const node = { metadata: { annotations: { "cluster.x-k8s.io/machine": "w-1" } } };
    expect(await findHealers(api({ node }), never)).toMatchObject([
      { name: say`a MachineHealthCheck in the management cluster`, deletes: true },
    ]);
    const seen = api({
      node,
      objects: { "cluster.x-k8s.io/v1beta1/machinehealthchecks": [check({})] },
    });
    expect((await findHealers(seen, never)).map(({ name }) => name)).toEqual([
      'MachineHealthCheck "workers"',
    ]);
  });

  it("suspects no other MachineHealthCheck once the cluster's own is paused", async () => {
    const node = { metadata: { annotations: { "cluster.x-k8s.io/machine": "w-1" } } };
    const paused = { metadata: { annotations: { "cluster.x-k8s.io/paused": "" } } };
    const objects = { "cluster.x-k8s.io/v1beta1/machinehealthchecks": [paused] };
    expect(await findHealers(api({ node, objects }), never)).toEqual([]);
  });

  it("doesn't take unlisted Argo CD applications for something that deletes machines", async () => {
    const objects = { "argoproj.io/v1alpha1/applications": null };
    expect(await findHealers(api({ objects }), never)).toMatchObject([{ deletes: false }]);
  });

  it("reports a resource that may not be listed instead of ignoring it", async () => {
    const [found] = await findHealers(
      api({ objects: { "karpenter.sh/v1/nodepools": null } }),
      never,
    );
    expect(found).toMatchObject({
      actsAfterMs: null,
      deletes: true,
      pause: say`allow the verb "list" on "${"nodepools.karpenter.sh"}", so that Firedrill can check those resources`,
    });
  });

  it("finds the cluster autoscaler and its timeout, unless it is scaled to zero", async () => {
    const deployment = (replicas: number, command: readonly string[]): object => ({
      metadata: { name: "ca", namespace: "kube-system" },
      spec: {
        replicas,
        template: {
          spec: {
            containers: [
              { image: "registry.k8s.io/autoscaling/cluster-autoscaler:v1.34.0", command },
            ],
          },
        },
      },
    });
    const timesOf = async (...deployments: readonly object[]) =>
      (await findHealers(api({ deployments }), never)).map(({ actsAfterMs }) => actsAfterMs);
    expect(await timesOf(deployment(1, ["./cluster-autoscaler"]), deployment(0, []))).toEqual([
      20 * 60_000,
    ]);
    expect(
      await timesOf(deployment(1, ["./cluster-autoscaler", "--scale-down-unready-time=3m"])),
    ).toEqual([180_000]);
  });

  it("finds kured, unless it is locked manually", async () => {
    const set = (annotations: object): object => ({
      metadata: { name: "kured", namespace: "kured", annotations },
    });
    expect(await findHealers(api({ daemonSets: [set({})] }), never)).toMatchObject([
      { actsOn: "anything", deletes: false },
    ]);
    expect(
      await findHealers(
        api({ daemonSets: [set({ "weave.works/kured-node-lock": '{"nodeID":"manual"}' })] }),
        never,
      ),
    ).toEqual([]);
  });

  it("finds self-healing GitOps and Karpenter, unless disabled", async () => {
    const of = (spec: object): object => ({ metadata: { name: "x", namespace: "n" }, spec });
    const objects = {
      "argoproj.io/v1alpha1/applications": [
        of({ syncPolicy: { automated: { selfHeal: true } } }),
        of({ syncPolicy: { automated: {} } }),
      ],
      "kustomize.toolkit.fluxcd.io/v1/kustomizations": [
        of({ interval: "10m" }),
        of({ interval: "1m", suspend: true }),
      ],
      "karpenter.sh/v1/nodepools": [
        of({ disruption: { consolidateAfter: "30s" } }),
        of({ disruption: { budgets: [{ nodes: "0" }] } }),
      ],
    };
    const found = await findHealers(api({ objects }), never);
    expect(found.map(({ actsOn, actsAfterMs, deletes }) => [actsOn, actsAfterMs, deletes])).toEqual(
      [
        ["changed-workload", 5000, false],
        ["drained-node", 30_000, true],
        ["changed-workload", 600_000, false],
      ],
    );
  });

  it.each([
    ["v1.34.1-gke.1279000", {}, 10],
    ["v1.34.1-eks-113cf36", labelled("eks.amazonaws.com/nodegroup"), 30],
    ["v1.34.1", labelled("kubernetes.azure.com/cluster"), 5],
  ])("finds cloud node auto-repair: %s", async (version, node, minutes) => {
    expect(await findHealers(api({ version, node }), never)).toMatchObject([
      { actsAfterMs: minutes * 60_000, deletes: true },
    ]);
  });
});

it("a target's limits name the distribution and node replacers, and are empty when the API is down", async () => {
  const limits = await kubeLimits(api({ version: "v1.34.1-gke.1279000" }), CONNECTION, never);
  expect(limits.map((each) => messageText(each))).toEqual([
    expect.stringContaining("Node drills are unavailable") as string,
    expect.stringMatching(/^A node may be replaced after 10 min by GKE node auto-repair/) as string,
  ]);
  const down: RawKube = {
    raw: async () => Promise.reject(createError("KUBE_UNREACHABLE", say`connection refused`)),
  };
  expect(await kubeLimits(down, CONNECTION, never)).toEqual([]);
});

it("Karpenter repairs nodes only with its feature gate, which is named", async () => {
  const found = async (value: string) => {
    const deployment = {
      spec: { template: { spec: { containers: [{ env: [{ name: "FEATURE_GATES", value }] }] } } },
    };
    return (await findHealers(api({ deployments: [deployment] }), never)).map(({ pause }) =>
      messageText(pause),
    );
  };
  expect(await found("A=true,NodeRepair=true")).toEqual([
    "set NodeRepair=false in Karpenter's FEATURE_GATES",
  ]);
  expect(await found("A=true,NodeRepair=false")).toEqual([]);
});

it.each([
  ["aws:///a/i-1", 30],
  ["azure:///vm-1", 10],
])("Karpenter repairs %s after %i minutes", async (providerID, minutes) => {
  const env = [{ name: "FEATURE_GATES", value: "NodeRepair=true" }];
  const kube = api({
    node: { ...labelled("karpenter.sh/nodepool"), spec: { providerID } },
    deployments: [{ spec: { template: { spec: { containers: [{ env }] } } } }],
  });
  expect(await findHealers(kube, never)).toMatchObject([{ actsAfterMs: minutes * 60_000 }]);
});

it.each(["deployments", "daemonsets"])("unreadable %s may hide a healer", async (resource) => {
  const kube = api({ objects: { [`apps/v1/${resource}`]: null } });
  const healers = await findHealers(kube, never);
  expect(healers.map(({ name }) => messageText(name))).toEqual([expect.stringContaining(resource)]);
  expect(healers).toMatchObject([{ deletes: false }]);
});

it("a list that fails with a server error is not taken for empty", async () => {
  const raw: RawKube["raw"] = async (path, ...rest) =>
    path.includes("deployments") ? { status: 503, body: "" } : api({}).raw(path, ...rest);
  expect(await findHealers({ raw }, never)).toHaveLength(1);
});

it("finds an autoscaler on a later page of Deployments", async () => {
  const containers = [{ image: "example.org/cluster-autoscaler:1" }];
  const last = api({ deployments: [{ spec: { template: { spec: { containers } } } }] });
  const raw: RawKube["raw"] = async (path, ...rest) =>
    path.includes("deployments") && !path.includes("continue=a%2Bb")
      ? { status: 200, body: JSON.stringify({ metadata: { continue: "a+b" }, items: [] }) }
      : last.raw(path, ...rest);
  expect(await findHealers({ raw }, never)).toMatchObject([{ deletes: true }]);
});

it("a MachineHealthCheck's conditions on the machine count too", async () => {
  const checks = {
    unhealthyNodeConditions: [{ timeoutSeconds: 900 }],
    unhealthyMachineConditions: [{ timeoutSeconds: 60 }],
  };
  const objects = { "cluster.x-k8s.io/v1beta2/machinehealthchecks": [{ spec: { checks } }] };
  expect(await findHealers(api({ objects }), never)).toMatchObject([{ actsAfterMs: 60_000 }]);
});

it("an EC2 instance may be in an Auto Scaling group, unless Karpenter made it", async () => {
  const find = (...labels: string[]) =>
    findHealers(
      api({ node: { ...labelled(...labels), spec: { providerID: "aws:///a/i-1" } } }),
      never,
    );
  expect(await find()).toMatchObject([{ actsOn: "failed-machine", actsAfterMs: null }]);
  expect(await find("karpenter.sh/nodepool")).toEqual([]);
});

it.each([
  [200, "failed-machine"],
  [429, "anything"],
])("a later page of nodes that answers %i can't hide a pool's repair", async (status, actsOn) => {
  const first = { items: [{}], metadata: { continue: "more" } };
  const second = { items: [{ spec: { providerID: "aws:///a/i-1" } }] };
  const raw: RawKube["raw"] = async (path, ...rest) => {
    if (!path.startsWith("/api/v1/nodes")) return await api({}).raw(path, ...rest);
    return path.includes("continue=more")
      ? { status, body: JSON.stringify(second) }
      : { status: 200, body: JSON.stringify(first) };
  };
  expect(await findHealers({ raw }, never)).toMatchObject([{ actsOn, deletes: true }]);
});
