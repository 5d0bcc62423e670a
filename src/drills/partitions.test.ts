// Network partitions between nodes and between etcd members. See also test/integration/drills/drills.contract.test.ts.

import { describe, expect, test } from "vitest";
import {
  bound,
  kill,
  kubernetes,
  perform,
  plane,
  planStep,
  proveStep,
  why,
} from "../../test/support/drill-steps.ts";
import { pod } from "../../test/support/fake-components.ts";
import { contextFor, type MemoryTarget } from "../../test/support/memory-target.ts";
import { mentions, reports } from "../../test/support/message-values.ts";
import type { Proof } from "../core/drill.ts";
import type { Op } from "../core/operations/index.ts";
import type { MachineReader } from "../core/target/target.ts";
import type { Json } from "../util/json.ts";

const machines = (): MemoryTarget => kubernetes("kubeadm");
const ops = (plan: readonly Op[]): readonly string[] =>
  plan.map((op) => ("how" in op ? `${op.op} ${op.how}` : op.op));

describe("a partition between nodes", () => {
  const planCut = async (target: MemoryTarget, params: Readonly<Record<string, unknown>>) => {
    const plan = await planStep(target, "network-partition", params);
    const [op] = plan.breaks;
    if (op?.op !== "network.cut") throw new Error("expected network.cut");
    return { plan, cuts: op.cuts };
  };

  test("selects nodes by role and installs rules only on the isolated side", async () => {
    const leader = await planCut(machines(), {});
    expect(leader.cuts).toEqual([{ node: "cp-1", peers: ["cp-2", "cp-3"], ports: [] }]);
    expect(leader.plan).toMatchObject({
      membersDown: ["cp-1"],
      componentsDown: ["apiserver-cp-1"],
      nodesDown: [],
    });
    const workers = await planCut(machines(), { isolate: "workers" });
    expect(workers.cuts.map(({ node, peers }) => [node, peers])).toEqual([
      ["w-1", ["cp-1", "cp-2", "cp-3"]],
      ["w-2", ["cp-1", "cp-2", "cp-3"]],
    ]);
    expect(workers.plan).toMatchObject({ membersDown: [], nodesDown: ["w-1", "w-2"] });
    const all = await planCut(machines(), { isolate: "cp-3", from: "all" });
    expect(all.cuts[0]?.peers).toEqual(["cp-1", "cp-2", "w-1", "w-2"]);
    const one = await planCut(machines(), { isolate: "w-1", from: "w-2", ports: [10_250] });
    expect(one.cuts).toEqual([{ node: "w-1", peers: ["w-2"], ports: [10_250] }]);
    for (const params of [
      { isolate: "nobody" },
      { isolate: "w-1", from: "w-1" },
      { isolate: "w-1", from: "nobody" },
    ])
      await expect(planStep(machines(), "network-partition", params)).rejects.toMatchObject({
        code: "NOTHING_PICKED",
      });
  });

  test("quorum loss accounts for members already down, and requires peer traffic to be cut", async () => {
    expect(
      (await planStep(machines(), "network-partition", { isolate: "cp-2" })).membersDown,
    ).toEqual(["cp-2"]);
    expect(
      (await planStep(machines(), "network-partition", { isolate: "cp-2", from: "cp-3" }))
        .membersDown,
    ).toEqual([]);
    expect(
      (await planStep(machines(), "network-partition", { isolate: "cp-2", ports: [6443] }))
        .membersDown,
    ).toEqual([]);
    const target = machines();
    await perform(target, [{ op: "member.stop", member: "cp-3", how: "kill" }]);
    expect((await planStep(target, "network-partition", { isolate: "cp-2" })).membersDown).toEqual([
      "cp-1",
      "cp-2",
    ]);
  });

  test("a cut between two control plane nodes counts the one that lost the leader, and a one-way cut leaves the other direction open", async () => {
    const apart = await planCut(machines(), { isolate: "etcd-leader", from: "one-control-plane" });
    const [other = ""] = apart.cuts[0]?.peers ?? [];
    expect(["cp-2", "cp-3"]).toContain(other);
    expect(apart.plan).toMatchObject({
      membersDown: [other],
      membersApart: [["cp-1", other]],
      componentsDown: [`apiserver-${other}`],
    });
    const followers = await planStep(machines(), "network-partition", {
      isolate: "cp-2",
      from: "cp-3",
    });
    expect(followers).toMatchObject({ membersDown: [], membersApart: [["cp-2", "cp-3"]] });

    const oneWay = { isolate: "w-1", ports: [10_250], direction: "incoming" };
    expect((await planStep(machines(), "network-partition", oneWay)).nodesDown).toEqual([]);
    const proof = await proveStep(machines(), "network-partition", oneWay);
    expect(proof).toMatchObject({
      proved: true,
      because: expect.stringMatching(
        /no longer reachable: cp-1>w-1:10250, cp-2>w-1:10250, cp-3>w-1:10250$/,
      ),
    });
    const both = await proveStep(machines(), "network-partition", oneWay, ({ breaks }) =>
      breaks.map((op) => (op.op === "network.cut" ? { ...op, opened: undefined } : op)),
    );
    expect(why(both)).toEqual(
      mentions("only one direction", "other direction now fail", "w-1>cp-1:10250"),
    );
    expect(() => bound("network-partition", { direction: "outgoing" })).toThrow(/needs ports/);
  });

  test("the undo removes the cut, then waits for what was healthy before", async () => {
    const { plan } = await planCut(machines(), { isolate: "cp-1" });
    expect(ops(plan.undo)).toEqual([
      "network.heal",
      "wait.answers",
      "wait.apiReady",
      "wait.nodesReady",
    ]);
    const target = machines();
    await perform(target, [kill("apiserver-cp-2"), kill("kubelet-cp-3")]);
    const undo = (await planCut(target, { isolate: "cp-1" })).plan.undo;
    expect(undo.find((op) => op.op === "wait.apiReady")).toMatchObject({
      components: ["apiserver-cp-1", "apiserver-cp-3"],
    });
    expect(undo.find((op) => op.op === "wait.nodesReady")).toMatchObject({
      nodes: ["cp-1", "cp-2"],
    });
  });

  test("is proved by dropped packets and by ports unreachable in both directions", async () => {
    const proof = await proveStep(machines(), "network-partition", { isolate: "cp-1" });
    expect(proof).toMatchObject({
      proved: true,
      because: expect.stringContaining("leadership moved from cp-1 to cp-2"),
    });
    // Another step's rules prove nothing, nor do rules that let the relevant traffic through.
    const other = await proveStep(
      machines(),
      "network-partition",
      { isolate: "w-1" },
      ({ breaks }) =>
        breaks.map((op) => (op.op === "network.cut" ? { ...op, tag: "fd-other-1" } : op)),
    );
    expect(why(other)).toBe("this step's firewall rules are missing on w-1");
    const beside = await proveStep(
      machines(),
      "network-partition",
      { isolate: "w-1" },
      ({ breaks }) =>
        breaks.map((op) =>
          op.op === "network.cut"
            ? { ...op, cuts: op.cuts.map((cut) => ({ ...cut, ports: [9] })) }
            : op,
        ),
    );
    expect(why(beside)).toEqual(reports("w-1", "no packets"));
    const half = await proveStep(
      machines(),
      "network-partition",
      { isolate: "w-1" },
      ({ breaks }) =>
        breaks.map((op) =>
          op.op === "network.cut"
            ? { ...op, cuts: op.cuts.map((cut) => ({ ...cut, ports: [6443] })) }
            : op,
        ),
    );
    expect(why(half)).toMatch(/^still reachable: cp-1>w-1:10250/);
    const deaf = machines();
    await perform(deaf, [{ op: "component.stop", component: "kubelet-w-1", how: "kill" }]);
    const blind = await proveStep(deaf, "network-partition", { isolate: "w-1" });
    expect(why(blind)).toEqual(mentions("w-1", "no two-way connection", "before"));
  });

  test("a cut from all nodes is not proved while pods are exempt from it or still answer", async () => {
    const target = machines();
    for (const node of ["w-1", "w-2"])
      plane(target).kube.put("pods", pod("shop", `cart-${node}`, {}, null, "", node));
    const drill = bound("network-partition", { isolate: "w-1", from: "all" });
    const state = await drill.prepare(contextFor(target));
    const before = await drill.fingerprint(contextFor(target), state);
    const evidence = await perform(target, drill.plan(state).breaks);
    const after = await drill.fingerprint(contextFor(target), state);
    expect(drill.prove(before, after, state, evidence).proved).toBe(true);
    expect(
      why(drill.prove(before, after, state, [{ nodes: [{ node: "w-1", podsUncut: "tooMany" }] }])),
    ).toContain("too many pods");
    const reachesPods: MachineReader["reachesPods"] = async (_from, pods) =>
      pods.map(({ address }) => address);
    const bypassed = contextFor({
      ...target,
      machines: target.machines && { ...target.machines, reachesPods },
    });
    expect(
      why(drill.prove(before, await drill.fingerprint(bypassed, state), state, evidence)),
    ).toContain("eBPF");
  });

  test("is not proved while an isolated member follows a leader or the majority has none", () => {
    const ways = [
      { from: "cp-1", to: "cp-2", port: 2380 },
      { from: "cp-2", to: "cp-1", port: 2380 },
    ];
    const state = { isolated: ["cp-1"], ways, losing: ["cp-1"], someKeep: true };
    const seen = (
      open: boolean,
      packets: number,
      leader: string | null,
      led: readonly string[] = [],
    ): Json => ({
      reached: { "cp-1>cp-2:2380": open, "cp-2>cp-1:2380": open },
      packets: { "cp-1": packets },
      leader,
      led,
      leaderless: ["cp-1"].filter((name) => !led.includes(name)),
    });
    const prove = (after: Json): Proof =>
      bound("network-partition").prove(seen(true, -1, "cp-1"), after, state, []);
    expect(why(prove(seen(false, 5, "cp-2", ["cp-1"])))).toBe("cp-1 still follows a leader");
    expect(why(prove(seen(false, 5, null)))).toEqual(reports("quorum", "no leader"));
    expect(why(prove(seen(false, 5, "cp-1")))).toEqual(reports("quorum", "no leader"));
    expect(prove(seen(false, 5, "cp-2")).proved).toBe(true);
  });
});

test("without byte counters, etcd-partition is proved by blocked packets", () => {
  const links = [{ from: "cp-1", to: "cp-2", cut: false, delayMs: 0, jitterMs: 0, rateBytes: 0 }];
  const state = { links, losing: ["cp-1"], someKeep: true };
  const seen = (blocked: number, movedBytes: number | null = null): Json => ({
    leader: "cp-2",
    cut: ["cp-1>cp-2"],
    blocked,
    movedBytes,
    losing: { "cp-1": { answers: true, believesLeader: null } },
  });
  const prove = (before: Json, after: Json): Proof =>
    bound("etcd-partition").prove(before, after, state, []);
  expect(why(prove(seen(3), seen(3)))).toContain("blocked no traffic");
  expect(prove(seen(3), seen(9))).toMatchObject({
    proved: true,
    because: mentions("1 link", "6 packets"),
  });
  expect(prove(seen(3, 500), seen(3, 0)).because).toEqual(
    mentions("no traffic passed", "350 ms", "500 bytes"),
  );
});
