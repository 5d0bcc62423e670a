import { describe, expect, test } from "vitest";
import { fakeSetup, type Items, indexItems } from "../../../test/support/fake-copy.ts";
import {
  node,
  pods,
  replicaSet,
  requesting,
  withStatus,
  ZONE,
} from "../../../test/support/saved-cluster.ts";
import { answerWorkloads } from "./answer.ts";
import { addCures } from "./cures.ts";
import { resize } from "./sizes.ts";
import { playScenario } from "./trial.ts";

const LARGE = requesting({ cpu: "3" });

/** The answer for the app "web". */
async function lose(lost: readonly string[], ...items: Items) {
  const setup = fakeSetup(items, lost);
  const trials = await playScenario(setup);
  const answers = await addCures(setup, trials.all, answerWorkloads(setup, trials), new Map());
  const web = answers.find(({ workload }) => workload.endsWith("/web"));
  return `${web?.isCertain === false ? "may: " : ""}${web?.answer}`;
}

describe("an autoscaler", () => {
  const group = { "eks.amazonaws.com/nodegroup": "system" };
  const made = { "karpenter.sh/nodepool": "main" };
  const managed = [node("a1", "a", { labels: group }), node("b1", "b", { labels: group })];

  test.each([
    ["survives", pods("karpenter", ["a1", "b1"]), {}, "needs-nodes"],
    ["is rescheduled", pods("karpenter", ["a1"]), {}, "needs-nodes"],
    ["runs at the provider", [], {}, "needs-nodes"],
    [
      "may be rescheduled",
      pods("karpenter", ["a1"], { schedulerName: "x" }),
      {},
      "may: needs-nodes",
    ],
    ["finds no node", pods("karpenter", ["a1"], LARGE), {}, "short"],
    ["is pending", pods("karpenter", [""]), {}, "short"],
    ["is not ready", withStatus(pods("karpenter", ["b1"]), { conditions: [] }), {}, "short"],
    ["scales another pool", pods("karpenter", ["b1"]), group, "short"],
  ])("Karpenter %s", async (_name, own, nodeSelector, expected) => {
    const web = pods("web", ["a1", "b1", "b2"], { ...LARGE, nodeSelector });
    expect(await lose(["a1"], managed, node("b2", "b", { labels: made }), own, web)).toBe(expected);
  });

  const status = (text: string) => ({ kind: "ConfigMap", data: { status: text } });
  const inYaml = (name: string, max = 5, size = 2) =>
    status(
      `nodeGroups:\n- health:\n    cloudProviderTarget: ${size}\n    maxSize: ${max}\n  name: ${name}\n`,
    );
  const inText = (max: number) =>
    status(
      `NodeGroups:\n  Name:  eks-system-1\n  Health:  Healthy (cloudProviderTarget=2 (minSize=1, maxSize=${max}))\n`,
    );
  const byFlag = (flag: string) =>
    pods("cluster-autoscaler", ["b1"], { containers: [{ args: [flag] }] });

  test.each([
    ["lists the pool", inYaml("eks-system-1"), "needs-nodes"],
    ["lists it in the older format", inText(3), "needs-nodes"],
    ["has it in a flag", byFlag("--nodes=1:5:system.example.org"), "needs-nodes"],
    ["has it at its maximum", inYaml("eks-system-1", 2), "short"],
    ["has it at its maximum in the older format", inText(2), "short"],
    ["lists only another pool", inYaml("https://example.org/gke-prod-batch-1a-grp"), "short"],
    ["has an empty group", inYaml("gke-prod-batch-1a-grp", 5, 0), "may: short"],
    ["has an empty group in a flag", byFlag("--nodes=0:5:aks-batch-1-vmss"), "may: short"],
    ["has a group that must stay empty", inYaml("gke-prod-batch-1a-grp", 0, 0), "short"],
    ["lists a group of unknown nodes", inYaml("asg-7"), "may: needs-nodes"],
    ["doesn't show its pools", byFlag("--v=4"), "may: needs-nodes"],
    [
      "is lost, though its status stays",
      [inText(3), ...pods("cluster-autoscaler", ["a1"], LARGE)],
      "short",
    ],
    ["is only a namesake", pods("pvc-autoscaler", ["b1"]), "short"],
  ])("Cluster Autoscaler %s", async (_name, own, expected) => {
    expect(await lose(["a1"], managed, own, pods("web", ["a1", "b1"], LARGE))).toBe(expected);
  });

  test.each([
    [4, 8, "may: needs-nodes"],
    [3, 6, "needs-nodes"],
    [4, 9, "needs-nodes"],
  ])("that loses %i of a group's %i nodes, in a cluster of 20", async (down, size, expected) => {
    const names = Array.from({ length: 20 }, (_, at) => `n${at}`);
    const nodes = names.map((name, at) =>
      node(name, at < down ? "a" : "b", { labels: at < size ? group : {} }),
    );
    const own = inYaml("eks-system-1", 30, size);
    expect(await lose(names.slice(0, down), nodes, own, pods("web", names, LARGE))).toBe(expected);
  });

  test.each([
    ["only the lost zone", "other", made, "may: needs-nodes"],
    ["only the lost zone, while another pool suits", "other", {}, "needs-nodes"],
    ["the zone that the pod needs", "main", { ...made, [ZONE]: "c" }, "needs-nodes"],
    ["another zone than the pod needs", "main", { ...made, [ZONE]: "b" }, "may: needs-nodes"],
  ])("whose pool has nodes in %s", async (_name, pool, nodeSelector, expected) => {
    const labels = { "karpenter.sh/nodepool": pool };
    const nodes = [node("a1", "a", { labels: made }), node("b1", "b"), node("c1", "c", { labels })];
    const web = pods("web", ["a1", "b1", "c1"], { ...LARGE, nodeSelector });
    expect(await lose(["a1"], nodes, web)).toBe(expected);
  });
});

describe("a loss that leaves no node is certain", () => {
  const lost = ["a1", "a2", "a3"];
  const nodes = lost.map((name) => node(name, "a"));
  const tainted = { spec: { taints: [{ key: "control-plane", effect: "NoSchedule" }] } };
  test.each([
    ["at all", [], {}, "down"],
    ["for an operator's pod", [], { kind: "Cluster", apiVersion: "example.org/v1" }, "down"],
    ["but a tainted one", node("a4", "a", tainted), {}, "down"],
    ["unlike one that only stops evictions", node("a4", "a"), {}, "may: down"],
  ])("%s", async (_name, left, owner, expected) => {
    expect(await lose(lost, nodes, left, pods("web", ["a1"], {}, owner))).toBe(expected);
  });
});

describe("a pod", () => {
  const nodes = [node("a1", "a"), node("b1", "b")];
  const read = (...items: Items) =>
    indexItems([nodes, ...items]).objects.pods[0] ?? expect.unreachable();
  const web = (cpu: string) => pods("web", ["a1"], requesting({ cpu }));

  test("of GKE's scheduler gets an answer", async () => {
    const spec = { schedulerName: "gke.io/optimize-utilization-scheduler" };
    expect(await lose(["a1"], nodes, pods("web", ["a1"], spec))).toBe("rescheduled");
  });

  test("whose GPU comes from DRA is in doubt, and asks the copy for none", () => {
    const pod = read(
      withStatus(pods("web", ["a1"], requesting({ cpu: "1", "nvidia.com/gpu": "1" })), {
        extendedResourceClaimStatus: {},
      }),
    );
    expect(pod.doubt?.about).toBe("obstacles");
    expect(pod.rules.containers?.[0]?.resources).toEqual({ requests: { cpu: "1" } });
  });

  test.each([
    ["1", {}, 2],
    ["3", {}, 3],
    ["90", { resize: "Infeasible" }, 2],
  ])("that is resized from 2 CPUs to %s (%j) holds %i", (wanted, more, held) => {
    const containerStatuses = requesting({ cpu: "2" }).containers;
    expect(read(withStatus(web(wanted), { containerStatuses, ...more })).requests.cpu).toBe(held);
  });

  test.each([
    [{ allocatedResources: { cpu: "1250m" } }, 1.25],
    [{ resources: { requests: { cpu: "2250m" } } }, 2.25],
  ])("with the status %j counts its overhead once", (status, held) => {
    const spec = { resources: { requests: { cpu: "1" } }, overhead: { cpu: "250m" } };
    expect(read(withStatus(pods("web", ["a1"], spec), status)).requests.cpu).toBe(held);
  });

  const mutating = { kind: "MutatingWebhookConfiguration" };
  test.each([
    ["1", [], "2"],
    ["3", [], "2"],
    ["1", mutating, "2"],
    ["3", mutating, "3"],
  ])(
    "of %s CPUs from a template of 2, with webhooks %j, is replaced with %s",
    (cpu, webhooks, expected) => {
      const { rules, template } = read(
        web(cpu),
        replicaSet("web", requesting({ cpu: "2" })),
        webhooks,
      );
      const replacement = resize(rules, template?.sizes ?? {}, template?.isExact === true);
      expect(replacement.containers?.[0]?.resources?.requests).toEqual({ cpu: expected });
    },
  );

  test("that a webhook may size differently only may stay down", async () => {
    const from = (cpu: string) =>
      lose(["a1"], nodes, web("5"), replicaSet("web", requesting({ cpu })), mutating);
    expect([await from("1"), await from("5000m")]).toEqual(["may: down", "down"]);
  });
});
