// Behaviour specific to drills on node machines. See also test/integration/drills/drills.contract.test.ts.

import { describe, expect, test } from "vitest";
import {
  bound,
  kill,
  kubernetes,
  names,
  perform,
  plane,
  planStep,
  proveStep,
  why,
} from "../../test/support/drill-steps.ts";
import { machineNamed } from "../../test/support/fake-machines.ts";
import { type MemoryTarget, memoryTarget } from "../../test/support/memory-target.ts";
import { mentions, reports, withValues } from "../../test/support/message-values.ts";
import type { Proof } from "../core/drill.ts";
import type { Pod } from "../core/kube/objects.ts";
import type { Op } from "../core/operations/index.ts";
import type { Json } from "../util/json.ts";
import { findRaftLeak } from "./shared/leaks.ts";

/** The phrase tells apart causes that report the same values. */
const unproved = (values: readonly string[], phrase = "") => ({
  proved: false,
  values,
  because: expect.stringContaining(phrase),
});
const machines = (): MemoryTarget => kubernetes("kubeadm");
const power = (node: string, how: "pause" | "unpause" | "stop" | "start"): Op => ({
  op: "node.power",
  node,
  how,
});
const ops = (plan: readonly Op[]): readonly string[] =>
  plan.map((op) => ("how" in op ? `${op.op} ${op.how}` : op.op));
const hardware = ({ hardware: found }: MemoryTarget) => {
  if (found === null) throw new Error("no machines here");
  return { machines: found };
};

describe("a machine that is frozen or off", () => {
  test("node: one picks a worker; a control plane node takes its components down, and the undo waits for them", async () => {
    const seeds = [1, 2, 3, 4, 5, 6, 7, 8];
    const picked = await Promise.all(
      seeds.map(
        async (seed) => (await planStep(machines(), "node-offline", {}, seed)).nodesDown?.[0],
      ),
    );
    expect(new Set(picked)).toEqual(new Set(["w-1", "w-2"]));
    const plan = await planStep(machines(), "node-offline", { node: "cp-1", how: "poweroff" });
    expect(plan).toMatchObject({
      membersDown: ["cp-1"],
      componentsDown: [
        "apiserver-cp-1",
        "controller-manager-cp-1",
        "scheduler-cp-1",
        "kubelet-cp-1",
      ],
      nodesDown: ["cp-1"],
    });
    expect(ops(plan.breaks)).toEqual(["node.power stop"]);
    expect(ops(plan.undo)).toEqual([
      "node.power start",
      "wait.answers",
      "wait.apiReady",
      "wait.nodesReady",
    ]);
    const worker = await planStep(machines(), "node-offline", { how: "freeze" });
    expect([ops(worker.breaks), ops(worker.undo)]).toEqual([
      ["node.power pause"],
      ["node.power unpause", "wait.nodesReady"],
    ]);
    expect(worker).toMatchObject({ membersDown: [] });
  });

  test("the undo does not wait for components that were already down", async () => {
    const target = machines();
    await perform(target, [
      { op: "member.stop", member: "cp-1", how: "kill" },
      kill("scheduler-cp-1"),
    ]);
    const plan = await planStep(target, "node-offline", { node: "cp-1", how: "poweroff" });
    expect(plan.membersDown).toEqual([]);
    expect(ops(plan.undo)).toEqual(["node.power start", "wait.nodesReady"]);
    await perform(target, [...plan.breaks, ...plan.undo]);
    expect(target.cluster.members.get("cp-1")?.running).toBe(false);
    expect(plane(target).components.get("scheduler-cp-1")?.running).toBe(false);
  });

  test("every drill refuses to power off a second machine", async () => {
    const target = machines();
    await perform(target, [power("w-2", "stop")]);
    for (const [id, params] of [
      ["node-offline", { node: "w-1", how: "poweroff" }],
      ["node-reboot", { node: "w-1" }],
    ] as const) {
      await expect(planStep(target, id, params)).rejects.toMatchObject({
        code: "GUARD_REFUSED",
        message: expect.stringMatching(/^w-2 is already off/),
      });
    }
    // Frozen machines keep their addresses.
    expect(await planStep(target, "node-offline", { node: "w-1", how: "freeze" })).toMatchObject({
      nodesDown: ["w-1"],
    });
    await perform(target, [power("w-2", "start"), power("w-2", "pause")]);
    expect(await planStep(target, "node-offline", { node: "w-1", how: "poweroff" })).toMatchObject({
      nodesDown: ["w-1"],
    });
  });

  test("powering off needs power control, but pausing the kubelet does not", async () => {
    const target = memoryTarget({ kubernetes: "own", lacks: ["nodePower"] });
    await expect(planStep(target, "node-offline", { how: "poweroff" })).rejects.toMatchObject({
      code: "TARGET_LACKS_CAPABILITY",
    });
    expect(await planStep(target, "node-offline", { how: "pause" })).toMatchObject({
      componentsDown: [expect.stringMatching(/^kubelet-/)],
    });
  });

  test("freeze is refused on a machine that can only be powered off", async () => {
    const target = memoryTarget({ kubernetes: "kubeadm", lacks: ["nodeFreeze"] });
    await expect(planStep(target, "node-offline", { how: "freeze" })).rejects.toMatchObject({
      code: "TARGET_LACKS_CAPABILITY",
    });
    expect((await planStep(target, "node-offline", { how: "poweroff" })).breaks).toHaveLength(1);
  });

  test("neither a dead kubelet nor a frozen machine proves a power-off", async () => {
    const how = { node: "w-1", how: "poweroff" };
    expect(
      withValues(await proveStep(machines(), "node-offline", how, () => [kill("kubelet-w-1")])),
    ).toMatchObject(unproved(["w-1", "running", "stopped"]));
    expect(
      withValues(await proveStep(machines(), "node-offline", how, () => [power("w-1", "pause")])),
    ).toMatchObject(unproved(["w-1", "paused", "stopped"]));
    const seen = (state: string, ready: string): Json => ({
      components: {},
      nodes: { "w-1": { power: state, ready, taints: ["t"] } },
    });
    const inventory = {
      nodes: ["w-1"],
      members: [],
      components: [],
      ready: [],
      hadLeader: true,
      lastApi: false,
    };
    const prove = (before: Json, after: Json): Proof =>
      bound("node-offline", how).prove(
        before,
        after,
        { nodes: ["w-1"], kubelets: ["k"], machines: inventory, tolerated: null, stands: [] },
        [],
      );
    expect(why(prove(seen("stopped", "True"), seen("stopped", "Unknown")))).toContain(
      "so nothing changed",
    );
    expect(withValues(prove(seen("running", "True"), seen("stopped", "True")))).toMatchObject(
      unproved(["w-1"], "still marked Ready"),
    );
    expect(prove(seen("running", "True"), seen("stopped", "Unknown")).proved).toBe(true);
  });

  test("losing the only control plane node is proved by its power state alone", async () => {
    const target = memoryTarget({ kubernetes: "kubeadm", members: 1 });
    const plan = await planStep(target, "node-offline", { node: "cp-1", how: "poweroff" });
    expect(plan.componentsDown).toContain("apiserver-cp-1");
    const proof = await proveStep(target, "node-offline", { node: "cp-1", how: "poweroff" });
    expect(proof).toMatchObject({
      proved: true,
      because: expect.stringContaining("the last ready API server"),
    });
  });
});

describe("kubelet-stop", () => {
  test("the undo waits for the node to be ready", async () => {
    const plan = await planStep(machines(), "kubelet-stop", { node: "w-1" });
    expect(names(plan.breaks)).toEqual(["component.stop kubelet-w-1"]);
    expect(names(plan.undo)).toEqual(["component.start kubelet-w-1", "wait.nodesReady"]);
  });

  test("is not proved if the containers stopped too or were recreated", async () => {
    const gone = await proveStep(machines(), "kubelet-stop", { node: "cp-1" }, ({ breaks }) => [
      ...breaks,
      kill("scheduler-cp-1"),
    ]);
    expect(withValues(gone)).toMatchObject(
      unproved(["kube-system/kube-scheduler-cp-1/kube-scheduler"], "stopped"),
    );
    const none = {
      components: { "kubelet-w-1": { process: "7@70", paused: false, ready: null } },
      containers: {},
      ready: "True",
      taints: [],
    };
    const down = {
      ...none,
      components: { "kubelet-w-1": { process: "down", paused: false, ready: null } },
      ready: "Unknown",
      taints: ["t"],
    };
    const prove = (before: Json, after: Json): Proof =>
      bound("kubelet-stop").prove(before, after, { node: "w-1", kubelet: "kubelet-w-1" }, []);
    expect(why(prove(none, down))).toEqual(mentions("w-1", "no running containers"));
    const one = { "a/b/c": "id 1@10" };
    expect(prove({ ...none, containers: one }, { ...down, containers: one }).proved).toBe(true);
    expect(
      why(prove({ ...none, containers: one }, { ...down, containers: { "a/b/c": "id2 2@20" } })),
    ).toContain("a/b/c");
    expect(
      withValues(prove({ ...none, containers: one }, { ...down, ready: "True", containers: one })),
    ).toMatchObject(unproved(["w-1"], "still marked Ready"));
    expect(why(prove({ ...none, containers: one }, { ...none, containers: one }))).toContain(
      "still runs",
    );
  });
});

describe("node-reboot", () => {
  test("recovers by itself, and the undo powers on a machine that stayed off", async () => {
    const target = machines();
    const plan = await planStep(target, "node-reboot", { node: "cp-2" });
    expect(ops(plan.recovers)).toEqual(["wait.answers", "wait.apiReady", "wait.nodesReady"]);
    await perform(target, [power("cp-2", "stop"), ...plan.undo]);
    expect(machineNamed(hardware(target), "cp-2").power).toBe("running");
  });

  test("is not proved without a new boot, or by containers from before the reboot", async () => {
    expect(
      withValues(
        await proveStep(machines(), "node-reboot", { node: "w-1" }, () => [kill("kubelet-w-1")]),
      ),
    ).toMatchObject(unproved(["w-1"], "not rebooted"));
    const seen = (boot: string | null, ready: boolean, containers: readonly string[]): Json => ({
      boot,
      pods: { "demo/a": { ready, containers } },
    });
    const prove = (after: Json): Proof =>
      bound("node-reboot").prove(seen("1", true, ["x"]), after, { node: "w-1" }, []);
    expect(withValues(prove(seen(null, true, ["y"])))).toMatchObject(
      unproved(["w-1"], "not rebooted"),
    );
    expect(withValues(prove(seen("2", true, ["x"])))).toMatchObject(
      unproved(["w-1", "demo/a"], "not ready"),
    );
    expect(withValues(prove(seen("2", true, [])))).toMatchObject(
      unproved(["w-1", "demo/a"], "not ready"),
    );
    expect(withValues(prove(seen("2", false, ["y"])))).toMatchObject(
      unproved(["w-1", "demo/a"], "not ready"),
    );
    expect(prove(seen("2", true, ["y"])).proved).toBe(true);
    // Pods that moved to another node meanwhile don't count against the proof.
    expect(prove({ boot: "2", pods: {} }).proved).toBe(true);
  });
});

describe("network-service-restart", () => {
  const id = "network-service-restart";
  test("affects only pods on a worker, and also the components on a control plane node during a restart", async () => {
    const worker = await planStep(machines(), id, { node: "w-1" });
    expect(ops(worker.breaks)).toEqual(["routes.keep", "network.restart"]);
    expect(ops(worker.undo)).toEqual(["routes.bringBack", "wait.nodesReady", "wait.podsReached"]);
    expect(worker).toMatchObject({ membersDown: [], nodesDown: ["w-1"] });
    expect(await planStep(machines(), id, { node: "cp-1" })).toMatchObject({
      membersDown: ["cp-1"],
    });
    const routes = await planStep(machines(), id, { node: "cp-1", how: "routes" });
    expect([ops(routes.breaks), routes.membersDown]).toEqual([["routes.keep", "routes.drop"], []]);
  });

  test("is not proved without a restart, without a route to delete, or while no pod is reachable", async () => {
    const dropped = await proveStep(
      machines(),
      id,
      { node: "w-1", how: "routes" },
      ({ breaks, recovers }) => [...breaks, ...recovers],
    );
    expect(withValues(dropped)).toMatchObject({
      proved: true,
      values: [3, "w-1", 2],
      because: expect.stringContaining("deleted"),
    });
    const idle = await proveStep(machines(), id, { node: "w-1" }, ({ recovers }) => recovers);
    expect(withValues(idle)).toMatchObject(unproved(["systemd-networkd", "w-1"], "restarted"));
    const none = await proveStep(
      machines(),
      id,
      { node: "w-1", how: "routes" },
      ({ recovers }) => recovers,
    );
    expect(why(none)).toEqual(mentions("w-1", "no route"));
    const lost = await proveStep(machines(), id, { node: "w-1" }, ({ breaks }) => breaks);
    expect(withValues(lost)).toMatchObject(unproved(["w-1"], "reachable"));
  });

  test("is refused when only one node has pods", async () => {
    const target = machines();
    const { kube } = plane(target);
    for (const pod of kube.all<Pod>("pods"))
      if (pod.spec?.nodeName !== "w-1")
        kube.put("pods", { ...pod, spec: { ...pod.spec, hostNetwork: true } } as Pod);
    await expect(planStep(target, id, { node: "w-1" })).rejects.toMatchObject({
      code: "NOTHING_PICKED",
    });
  });
});

describe("container-kill", () => {
  test("selects by name or label, and rejects selections that match nothing", async () => {
    const target = machines();
    const static_ = await planStep(target, "container-kill", {
      namespace: "kube-system",
      pod: "kube-apiserver-cp-2",
    });
    expect(static_).toMatchObject({ membersDown: [], componentsDown: ["apiserver-cp-2"] });
    const pid = plane(target).components.get("apiserver-cp-2")?.pid;
    expect(static_.breaks).toEqual([
      expect.objectContaining({
        op: "container.kill",
        node: "cp-2",
        container: "kube-apiserver",
        pid,
      }),
    ]);
    expect(
      await planStep(target, "container-kill", { namespace: "kube-system", pod: "etcd-cp-3" }),
    ).toMatchObject({
      membersDown: ["cp-3"],
    });
    expect(
      await planStep(target, "container-kill", { namespace: "demo", selector: "app=web" }),
    ).toMatchObject({
      membersDown: [],
      undo: [],
    });
    const none = { code: "NOTHING_PICKED" };
    await expect(
      planStep(target, "container-kill", { namespace: "demo", selector: "app=none" }),
    ).rejects.toMatchObject(none);
    await expect(
      planStep(target, "container-kill", {
        namespace: "demo",
        selector: "app=web",
        container: "other",
      }),
    ).rejects.toMatchObject({
      ...none,
      hint: "running containers: main",
    });
    for (const params of [{ namespace: "demo" }, { namespace: "demo", pod: "a", selector: "b" }])
      await expect(planStep(target, "container-kill", params)).rejects.toMatchObject({
        code: "PLAYBOOK_INVALID",
      });
  });

  test("is not proved if the pod was deleted instead or the container has not restarted", async () => {
    const params = { namespace: "demo", selector: "app=web" };
    const deleted = await proveStep(machines(), "container-kill", params, ({ breaks: [op] }) => {
      if (op?.op !== "container.kill") throw new Error("expected container.kill");
      return [
        {
          op: "kube.deletePods",
          namespace: "demo",
          pods: [{ name: op.pod, uid: "x" }],
          gracePeriodSeconds: 0,
        },
      ];
    });
    expect(why(deleted)).toContain("still runs");
    const target = machines();
    const silent = await proveStep(
      target,
      "container-kill",
      { namespace: "kube-system", pod: "kube-scheduler-cp-1" },
      () => [kill("scheduler-cp-1")],
    );
    expect(why(silent)).toContain("has not restarted");
    const victim = { id: "x", namespace: "demo", pod: "a", container: "c", pid: 1, startTime: "1" };
    const prove = (before: Json, after: Json): Proof =>
      bound("container-kill", params).prove([before], [after], { victims: [victim] }, []);
    expect(why(prove({ ids: ["x"], restarts: 2 }, { ids: ["y"], restarts: 2 }))).toContain(
      "still reports 2 restarts",
    );
    expect(why(prove({ ids: ["w"], restarts: 2 }, { ids: ["y"], restarts: 3 }))).toContain(
      "so nothing changed",
    );
    expect(prove({ ids: ["x"], restarts: 2 }, { ids: ["y"], restarts: 3 }).proved).toBe(true);
  });

  test("pod-kill refuses to delete a static pod's mirror", async () => {
    const target = machines();
    const refusal = {
      code: "GUARD_REFUSED",
      hint: expect.stringMatching(/"apiserver-kill" or "etcd-member-stop"/),
    };
    for (const selector of ["component=kube-apiserver", "tier=control-plane"]) {
      for (const pods of ["one", "all"] as const)
        await expect(
          planStep(target, "pod-kill", { namespace: "kube-system", selector, pods }),
        ).rejects.toMatchObject(refusal);
    }
    // A single mirror pod among ordinary pods is enough for a refusal.
    const mirror = plane(target)
      .kube.all<Pod>("pods")
      .find(({ metadata }) => metadata.name === "etcd-cp-1");
    if (mirror === undefined) throw new Error("no mirror");
    plane(target).kube.put("pods", {
      ...mirror,
      metadata: { ...mirror.metadata, name: "x", namespace: "demo", labels: { app: "web" } },
    });
    await expect(
      planStep(target, "pod-kill", { namespace: "demo", selector: "app=web" }),
    ).rejects.toMatchObject(refusal);
    expect(target.performed).toEqual([]);
  });
});

describe("node-lost-with-volumes", () => {
  const id = "node-lost-with-volumes";

  test("fences the node once it is off, and the undo starts it before removing the taint", async () => {
    const plan = await planStep(machines(), id, { node: "w-1" });
    expect(ops(plan.breaks)).toEqual(["node.power stop", "node.fence"]);
    expect(ops(plan.undo)).toEqual(["node.power start", "node.unfence", "wait.nodesReady"]);
    const unfenced = await planStep(machines(), id, { node: "w-1", fence: "none" });
    expect([ops(unfenced.breaks), ops(unfenced.undo)]).toEqual([
      ["node.power stop"],
      ["node.power start", "wait.nodesReady"],
    ]);
  });

  test("picks the ledger pod's node, or else a worker whose pods use volumes", async () => {
    const target = machines();
    const { kube } = plane(target);
    for (const node of ["cp-1", "cp-2", "cp-3", "w-1"]) kube.drop("pods", "demo", `agent-${node}`);
    expect(await planStep(target, id)).toMatchObject({ nodesDown: ["w-2"] });
    const volumes = [{ name: "ledger", persistentVolumeClaim: { claimName: "ledger" } }];
    kube.put("pods", {
      metadata: { name: "volume-ledger-0", namespace: "firedrill-ab12" },
      spec: { nodeName: "w-1", volumes },
    } as Pod);
    expect(await planStep(target, id)).toMatchObject({ nodesDown: ["w-1"] });
  });

  test("is refused if power-off can't be verified, no pod uses a volume, or the node is already fenced", async () => {
    const blind = memoryTarget({ kubernetes: "kubeadm", lacks: ["nodeFence"] });
    await expect(planStep(blind, id)).rejects.toMatchObject({
      code: "TARGET_LACKS_CAPABILITY",
      hint: expect.stringContaining("power.isOff"),
    });
    expect(await planStep(blind, id, { fence: "none" })).toMatchObject({
      nodesDown: [expect.any(String)],
    });
    const target = machines();
    const { kube } = plane(target);
    kube.drop("pods", "demo", "agent-w-1");
    await expect(planStep(target, id, { node: "w-1" })).rejects.toMatchObject({
      message: reports("no pod", "w-1", "volume claim"),
    });
    const taints = [
      { key: "node.kubernetes.io/out-of-service", value: "nodeshutdown", effect: "NoExecute" },
    ];
    kube.put("nodes", {
      ...kube.all("nodes").find(({ metadata }) => metadata.name === "w-2"),
      spec: { taints },
    } as never);
    await expect(planStep(target, id, { node: "w-2" })).rejects.toMatchObject({
      message: reports("w-2", "already tainted"),
    });
  });

  test("is not proved without the out-of-service taint", async () => {
    const proof = await proveStep(machines(), id, { node: "w-1" }, () => [power("w-1", "stop")]);
    expect(withValues(proof)).toMatchObject(unproved(["w-1"], "not tainted"));
  });
});

test.each(["node-offline", "cold-start"])(
  "%s is abrupt only with how: unplug, and has the same undo",
  async (drill) => {
    const polite = await planStep(machines(), drill, { how: "poweroff" });
    const abrupt = await planStep(machines(), drill, { how: "unplug" });
    expect(polite.breaks[0]).toEqual({ op: "node.power", node: expect.any(String), how: "stop" });
    expect(abrupt).toEqual({
      ...polite,
      breaks: polite.breaks.map((op) => ({ ...op, abrupt: true })),
    });
  },
);

test("a member that follows the leader across a cut shows a leak", async () => {
  const view = await machines().readState(new AbortController().signal);
  expect(
    findRaftLeak(view, (name, leader) => name === "cp-2" && leader === view.leader),
  ).not.toBeNull();
  expect(findRaftLeak(view, (name, leader) => name === "cp-2" && leader === "cp-3")).toBeNull();
});
