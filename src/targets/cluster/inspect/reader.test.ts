import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { type FakeKube, fakeKube } from "../../../../test/support/fake-kube.ts";
import { type FakeNode, fakeNode } from "../../../../test/support/fake-node.ts";
import type { EtcdClients, MemberStatus } from "../../../clients/etcd/client.ts";
import { createError } from "../../../core/errors.ts";
import { findComponent } from "../../../core/kube/client.ts";
import { findMember } from "../../../core/target/view.ts";
import { kubeadm } from "../../../nodes/layouts/kubeadm/index.ts";
import { say } from "../../../text/say.ts";
import { defaultMember } from "../places.ts";
import { type ClusterReader, createClusterReader, leaseHolder } from "./reader.ts";

const never = new AbortController().signal;
const NODES = ["cp-1", "cp-2", "cp-3"];
const BOOT = "b boot 1";
const CONTROL_PLANE = [
  BOOT,
  "p etcd 10 100 S",
  "p apiserver 11 101 S",
  "p controller-manager 12 102 S",
  "p scheduler 13 103 S",
  "p kubelet 14 104 S",
];
let nodes: FakeNode[];
let kube: FakeKube;
let asked: string[];
let looking: ClusterReader;

/** Every queried member responds and follows cp-1. */
const clients = {
  names: NODES,
  of: (name: string) => {
    asked.push(name);
    const id = (node: string): string => `a${NODES.indexOf(node) + 1}`;
    const status: MemberStatus = {
      memberId: id(name),
      clusterId: "c",
      version: "3.6.16",
      dbSizeBytes: 1,
      dbSizeInUseBytes: 1,
      leaderId: "a1",
      raftIndex: 5,
      raftAppliedIndex: 5,
      raftTerm: 2,
      revision: 3,
      learner: false,
      errors: [],
    };
    const members = nodes
      .filter(({ controlPlane }) => controlPlane)
      .map((node) => ({
        id: id(node.name),
        name: node.name,
        peerUrls: [defaultMember(node, kubeadm).peerUrl],
        clientUrls: [],
        learner: false,
      }));
    return { status: async () => status, memberList: async () => ({ clusterId: "c", members }) };
  },
} as unknown as EtcdClients;

beforeEach(() => {
  asked = [];
  nodes = [
    ...NODES.map((name, index) => fakeNode(name, { address: `10.0.0.${index + 1}` })),
    fakeNode("w-1", { controlPlane: false, address: "10.0.0.9" }),
  ];
  for (const node of nodes)
    says(node.name, node.controlPlane ? CONTROL_PLANE : [BOOT, "p kubelet 5 50 S"]);
  kube = fakeKube(NODES.map((name) => `apiserver-${name}`));
  const members = nodes
    .filter(({ controlPlane }) => controlPlane)
    .map((node) => defaultMember(node, kubeadm));
  looking = createClusterReader({ layout: kubeadm, machines: nodes, members, clients, kube });
});
afterEach(() => looking[Symbol.dispose]());

const nodeOf = (name: string): FakeNode =>
  nodes.find((node) => node.name === name) ?? fakeNode("none");
const says = (name: string, lines: readonly string[]): void => {
  nodeOf(name).onScript = () => lines.join("\n");
};
const without = (role: string): readonly string[] =>
  CONTROL_PLANE.filter((line) => !line.startsWith(`p ${role} `));
const look = () => looking.readState(never);

test("a healthy cluster names members and components after their nodes", async () => {
  const view = await look();
  expect(view).toMatchObject({ leader: "cp-1", clusterId: "c" });
  expect(
    view.members.map(({ name, pid, answers, clientUrl }) => [name, pid, answers, clientUrl]),
  ).toEqual([
    ["cp-1", 10, true, "https://10.0.0.1:2379"],
    ["cp-2", 10, true, "https://10.0.0.2:2379"],
    ["cp-3", 10, true, "https://10.0.0.3:2379"],
  ]);
  expect(findComponent(view.kube, "apiserver-cp-2")).toMatchObject({
    ready: true,
    url: "https://10.0.0.2:6443",
    etcd: ["cp-2"],
    startTime: "101",
  });
  expect(
    view.kube?.components.map(({ name }) => name).filter((name) => name.endsWith("w-1")),
  ).toEqual(["kubelet-w-1"]);
  expect(findComponent(view.kube, "kubelet-w-1")).toMatchObject({ nodes: ["w-1"], ready: null });
  expect(view.machines?.map(({ name, power, boot }) => [name, power, boot])).toEqual(
    [...NODES, "w-1"].map((name) => [name, "running", "boot:1"]),
  );
  expect(view.links).toHaveLength(6);
  expect(view.links.filter(({ cut }) => cut)).toEqual([]);
  // These aren't counted on a cluster, so they must be null.
  expect(new Set(view.links.map(({ carriedBytes }) => carriedBytes))).toEqual(new Set([null]));
  expect(new Set(view.kube?.components.map(({ restarts }) => restarts))).toEqual(new Set([null]));
});

test("a dead or paused process is reported as such, even if its server just responded", async () => {
  says("cp-2", without("etcd"));
  says(
    "cp-3",
    CONTROL_PLANE.map((line) => line.replace("p apiserver 11 101 S", "p apiserver 11 101 T")),
  );
  const view = await look();
  expect(findMember(view, "cp-2")).toMatchObject({
    running: false,
    pid: null,
    answers: false,
    id: "a2",
  });
  expect(findComponent(view.kube, "apiserver-cp-3")).toMatchObject({
    running: true,
    paused: true,
    ready: false,
  });
  expect(view.leader).toBe("cp-1");
});

test("a member that was up is queried at once, and a down one only after its process reappears", async () => {
  await look();
  says("cp-2", without("etcd"));
  await look();
  asked = [];
  await look();
  expect(asked.toSorted()).toEqual(["cp-1", "cp-3"]);
  says("cp-2", CONTROL_PLANE);
  expect(findMember(await look(), "cp-2")?.answers).toBe(true);
});

describe("an unavailable machine", () => {
  test("a frozen machine's processes are reported as paused and not queried", async () => {
    await look();
    nodeOf("cp-3").power = "paused";
    await look();
    asked = [];
    const view = await look();
    expect(view.machines?.find(({ name }) => name === "cp-3")).toMatchObject({
      power: "paused",
      boot: null,
    });
    expect(findMember(view, "cp-3")).toMatchObject({
      running: true,
      paused: true,
      pid: 10,
      startTime: "100",
      answers: false,
    });
    expect(findComponent(view.kube, "kubelet-cp-3")).toMatchObject({ running: true, paused: true });
    expect(asked).not.toContain("cp-3");
  });

  test("a machine frozen before the first read is assumed to have paused processes", async () => {
    nodeOf("cp-3").power = "paused";
    expect(findMember(await look(), "cp-3")).toMatchObject({
      running: true,
      paused: true,
      pid: null,
    });
  });

  test("a stopped machine runs nothing, and its power state is cached until it is changed", async () => {
    await look();
    nodeOf("w-1").power = "stopped";
    expect(findComponent((await look()).kube, "kubelet-w-1")).toMatchObject({
      running: false,
      pid: null,
    });
    const before = nodeOf("w-1").calls.filter((call) => call === "power").length;
    nodeOf("w-1").power = "running";
    expect((await look()).machines?.at(-1)?.power).toBe("stopped");
    expect(nodeOf("w-1").calls.filter((call) => call === "power")).toHaveLength(before);
    looking.forget("w-1");
    expect((await look()).machines?.at(-1)).toMatchObject({ power: "running", boot: "boot:1" });
  });

  test("a silent machine keeps its last known state", async () => {
    await look();
    nodeOf("cp-2").silent = true;
    const view = await look();
    expect(view.machines?.find(({ name }) => name === "cp-2")?.power).toBe("silent");
    expect(findMember(view, "cp-2")).toMatchObject({
      running: true,
      paused: false,
      pid: 10,
      answers: true,
    });
    expect(findComponent(view.kube, "apiserver-cp-2")).toMatchObject({
      running: true,
      ready: true,
    });
  });

  test("a silent machine reports why its power state is unknown", async () => {
    await look();
    nodeOf("cp-2").power = "stopped";
    nodeOf("cp-2").onPower = async () => {
      throw createError("TARGET_UNREACHABLE", say`the docker daemon does not answer`);
    };
    await expect
      .poll(async () => (await look()).machines?.[1])
      .toMatchObject({ power: "silent", why: "the docker daemon does not answer" });
    nodeOf("cp-2").power = "running";
    nodeOf("cp-2").onPower = async () => "running";
    expect((await look()).machines?.[1]).not.toHaveProperty("why");
  });

  test("a slow power query is reported by the next read", async () => {
    await look();
    nodeOf("cp-2").silent = true;
    const told = Promise.withResolvers<"paused">();
    nodeOf("cp-2").onPower = async () => told.promise;
    expect((await look()).machines?.[1]?.power).toBe("silent");
    told.resolve("paused");
    expect((await look()).machines?.[1]?.power).toBe("paused");
  });

  test("a deleted machine runs nothing", async () => {
    await look();
    nodeOf("cp-1").power = "gone";
    const view = await look();
    expect(view.machines?.[0]).toMatchObject({ power: "gone", boot: null });
    expect(findMember(view, "cp-1")?.running).toBe(false);
  });
});

test("reports cut links and tagged cuts with their dropped packets", async () => {
  says("cp-1", [
    ...CONTROL_PLANE,
    'r [3:180] -A INPUT -s 10.0.0.2/32 -p tcp --dport 2380 -m comment --comment "firedrill:link:cp-2" -j DROP',
    'r [2:120] -A INPUT -s 10.0.0.9/32 -m comment --comment "firedrill:fd-x-1" -j DROP',
  ]);
  const view = await look();
  expect(
    view.links.filter(({ cut }) => cut).map(({ from, to, blocked }) => [from, to, blocked]),
  ).toEqual([["cp-2", "cp-1", 3]]);
  expect(view.machines?.[0]?.cuts).toEqual([{ tag: "fd-x-1", packets: 2 }]);
});

test("reports slow links with their measurements", async () => {
  says("cp-1", [
    ...CONTROL_PLANE,
    "l cp-2 100 20 4096 S 101.25 52000",
    "l cp-3 20 0 0 gone 20.1 4",
  ]);
  const view = await look();
  const slow = {
    from: "cp-2",
    to: "cp-1",
    cut: false,
    delayMs: 100,
    jitterMs: 20,
    rateBytes: 4096,
    blocked: 0,
    heldMs: 101.25,
    carriedBytes: 52000,
  };
  const dead = {
    ...slow,
    from: "cp-3",
    delayMs: 20,
    jitterMs: 0,
    rateBytes: 0,
    heldMs: null,
    carriedBytes: 4,
  };
  expect(view.links.filter(({ to }) => to === "cp-1")).toEqual([slow, dead]);
  expect(view.links.find(({ to }) => to === "cp-2")).toMatchObject({
    delayMs: 0,
    heldMs: null,
    carriedBytes: null,
  });
});

describe("leases", () => {
  const lease = (identity: string): void => {
    const spec = {
      holderIdentity: identity,
      leaseTransitions: 1,
      leaseDurationSeconds: 15,
      renewTime: null,
    };
    kube.put("leases", {
      metadata: { name: "kube-scheduler", namespace: "kube-system" },
      spec,
    } as never);
  };

  test("the holder is the instance on the node that the identity names", async () => {
    lease("cp-2_6d1f");
    expect((await look()).kube?.leases).toMatchObject([
      { name: "kube-scheduler", holder: "scheduler-cp-2", durationMs: 15_000 },
    ]);
  });

  test("a dead process is not the holder, although the lease still has its identity", async () => {
    lease("cp-2_6d1f");
    says("cp-2", without("scheduler"));
    expect((await look()).kube?.leases[0]).toMatchObject({
      holder: null,
      holderIdentity: "cp-2_6d1f",
    });
  });

  test("matches the holder's host name in other forms", () => {
    expect(leaseHolder("scheduler", "CP-1.example.com_6d1f", nodes)).toBe("scheduler-cp-1");
    expect(leaseHolder("scheduler", "w-1_6d1f", nodes)).toBeNull();
    expect(leaseHolder("scheduler", "_6d1f", nodes)).toBeNull();
  });
});

test("host names and each API server's etcd come from the node's settings", async () => {
  const used = [
    ["https://127.0.0.1:2379"],
    ["https://10.0.0.1:2379", "https://cp-2:2379"],
    ["https://balancer:2379"],
  ];
  const machines = used.map((etcdServers, at) => ({
    ...nodeOf(`cp-${at + 1}`),
    settings: { hostName: `vm${at}`, apiPort: null, etcdServers },
  }));
  using own = createClusterReader({
    layout: kubeadm,
    machines,
    members: machines.map((node) => defaultMember(node, kubeadm)),
    clients,
    kube,
  });
  expect((await own.readState(never)).kube?.components.slice(0, 3).map(({ etcd }) => etcd)).toEqual(
    [["cp-1"], ["cp-1", "cp-2"], NODES],
  );
  expect(leaseHolder("scheduler", "VM1_6d1f", machines)).toBe("scheduler-cp-2");
});
