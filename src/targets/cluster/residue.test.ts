import { expect, test } from "vitest";
import { operationsOn } from "../../../test/support/cluster-places.ts";
import { fakeNode } from "../../../test/support/fake-node.ts";
import { reports } from "../../../test/support/message-values.ts";
import { createError } from "../../core/errors.ts";
import type { Op } from "../../core/operations/index.ts";
import type { UndoTimerState } from "../../core/target/target.ts";
import type { ClusterView, MachineView } from "../../core/target/view.ts";
import { kubeadm } from "../../nodes/layouts/kubeadm/index.ts";
import { say } from "../../text/say.ts";
import type { NodeScan } from "./context.ts";
import type { NodeLeftovers } from "./operations/family.ts";
import { collectResidue, findLeftovers } from "./residue.ts";

const never = new AbortController().signal;
const { families } = operationsOn([]);
const scan = (change: Partial<NodeScan> = {}): NodeScan => ({
  boot: "b",
  processes: (["etcd", "apiserver", "kubelet"] as const).map((role, index) => ({
    role,
    pid: index + 2,
    startTime: "1",
    stopped: false,
  })),
  manifests: ["etcd", "apiserver"],
  held: [],
  dataAsides: [],
  pkiAsides: [],
  cuts: [],
  linkCuts: [],
  linkDelays: [],
  ...change,
});
const on = (
  node: string,
  change: Partial<NodeScan> = {},
  more: Partial<NodeLeftovers> = {},
): NodeLeftovers => ({
  node,
  via: `fake exec ${node}`,
  scan: scan(change),
  edited: [],
  kept: [],
  ...more,
});
const machine = (name: string, power: MachineView["power"]): MachineView => ({
  name,
  controlPlane: true,
  power,
  boot: null,
  address: null,
  cuts: [],
});
function residue(seen: {
  nodes?: readonly NodeLeftovers[];
  machines?: readonly MachineView[];
  ignoreTags?: readonly string[];
  undoTimers?: readonly UndoTimerState[];
  isTeamsCluster?: true;
}) {
  const { nodes = [on("cp-1")], machines = [], ignoreTags = [] } = seen;
  const view: ClusterView = {
    clusterId: "c",
    leader: "cp-1",
    members: [],
    links: [],
    kube: null,
    machines,
  };
  return collectResidue({
    families,
    view,
    nodes,
    undoTimers: [],
    keys: [],
    kube: [],
    ignoreTags,
    ...seen,
  });
}

test("a clean cluster has no residue, even if a responding machine looked silent", () => {
  expect(residue({ machines: [machine("cp-1", "silent")] })).toEqual([]);
});

test("stopped and paused machines are started first, and missing ones need manual repair", () => {
  const machines = [
    machine("a", "stopped"),
    machine("b", "paused"),
    machine("c", "gone"),
    machine("d", "silent"),
  ];
  expect(
    residue({ machines }).map(({ kind, fix }) => [
      kind,
      fix.map((op) => (op.op === "node.power" ? op.how : op.op)),
    ]),
  ).toEqual([
    ["node-off", ["start", "wait.nodesReady"]],
    ["node-paused", ["unpause", "wait.nodesReady"]],
    ["node-off", []],
    ["node-off", []],
  ]);
});

test("held or edited manifests, paused processes and a stopped kubelet each get a repair", () => {
  const processes = [{ role: "apiserver", pid: 2, startTime: "1", stopped: true }] as const;
  const found = residue({
    nodes: [on("cp-1", { processes, held: ["scheduler", "etcd"] }, { edited: ["etcd"] })],
  });
  expect(found.map(({ kind, fix }) => [kind, fix])).toEqual([
    ["component-down", [{ op: "component.start", component: "kubelet-cp-1" }]],
    ["component-paused", [{ op: "component.resume", component: "apiserver-cp-1" }]],
    ["manifest-edited", [{ op: "member.start", member: "cp-1" }]],
    ["component-down", [{ op: "component.start", component: "scheduler-cp-1" }]],
  ]);
});

test("a tag's rules on several nodes are healed together, and links separately", () => {
  const cut = { tag: "fd-abc-1", packets: 4 };
  const nodes = [
    on("cp-1", { cuts: [cut] }),
    on("cp-2", { cuts: [cut], linkCuts: [{ from: "cp-1", packets: 1 }] }),
  ];
  expect(residue({ nodes }).map(({ kind, fix }) => [kind, fix])).toMatchObject([
    ["network-cut", [{ op: "network.heal", tag: "fd-abc-1", nodes: ["cp-1", "cp-2"] }]],
    ["link-cut", [{ op: "links.set", links: [{ from: "cp-1", to: "cp-2", cut: false }] }]],
  ]);
  const delay = {
    from: "cp-1",
    delayMs: 100,
    jitterMs: 0,
    rateBytes: 0,
    heldMs: null,
    carriedBytes: 0,
  };
  expect(residue({ nodes: [on("cp-2", { linkDelays: [delay] })] })).toMatchObject([
    {
      kind: "link-slow",
      fix: [
        {
          op: "links.set",
          links: [{ from: "cp-1", to: "cp-2", cut: false, delayMs: 0, jitterMs: 0, rateBytes: 0 }],
        },
      ],
    },
  ]);
});

test("saved routes are restored, except those of an active run", () => {
  const nodes = [on("w-1", {}, { kept: ["/run/firedrill-routes/fd-abc-1"] })];
  const found = (ignoreTags: readonly string[]) =>
    residue({ nodes, ignoreTags }).filter(({ kind }) => kind === "routes-kept");
  expect(found([]).map(({ fix }) => fix)).toEqual([
    [{ op: "routes.bringBack", node: "w-1", tag: "fd-abc-1" }],
  ]);
  expect(found(["fd-abc-1"])).toEqual([]);
});

test("saved undos of commands run last step first, except those of an active run", () => {
  const kept = ["fd-abc-9", "fd-abc-10"].map((tag) => `/var/lib/firedrill/commands/${tag}`);
  const nodes = [on("w-1", {}, { kept }), on("w-2", {}, { kept: kept.slice(1) })];
  const found = (ignoreTags: readonly string[]) =>
    residue({ nodes, ignoreTags }).filter(({ kind }) => kind === "node-command");
  expect(found([]).flatMap(({ fix }) => fix)).toMatchObject([
    { op: "node.runUndo", nodes: ["w-1", "w-2"], tag: "fd-abc-10" },
    { op: "node.runUndo", nodes: ["w-1"], tag: "fd-abc-9" },
  ]);
  expect(found(["fd-abc"])).toEqual([]);
});

test("set-aside data is restored if etcd is down, discarded if it runs, and kept for an active run", () => {
  const asides = {
    dataAsides: [{ tag: "fd-abc-1", path: "/var/lib/etcd/.fd-abc-1" }],
    pkiAsides: ["fd-abc-2"],
  };
  const ops = (nodes: readonly NodeLeftovers[], ignoreTags: readonly string[] = []) =>
    residue({ nodes, ignoreTags }).map(({ fix }) => fix.map(({ op }) => op));
  const anew = [
    "component.stop",
    "member.stop",
    "member.start",
    "component.start",
    "wait.apiReady",
  ];
  expect(ops([on("cp-1", asides)])).toEqual([["pki.bringBack", ...anew], ["data.discardAside"]]);
  const kubelet = [{ role: "kubelet", pid: 2, startTime: "1", stopped: false }] as const;
  expect(ops([on("cp-1", { ...asides, processes: kubelet })])).toEqual([
    ["pki.bringBack"],
    ["data.bringBack", "member.start"],
  ]);
  const worker = { ...machine("w-1", "running"), controlPlane: false };
  expect(
    residue({
      nodes: [
        on("w-1", {
          dataAsides: [{ tag: "fd-abc-1", path: "/var/lib/etcd/.fd-abc-1" }],
          processes: kubelet,
        }),
      ],
      machines: [worker],
    }),
  ).toMatchObject([{ fix: [{ op: "data.discardAside", member: "w-1" }] }]);
  expect(
    ops(
      [on("cp-1", asides, { kept: ["/var/lib/firedrill/upgrade/fd-abc-3"] })],
      ["fd-abc-1", "fd-abc-2"],
    ),
  ).toEqual([[]]);
});

test("restoring certificates restarts running components, etcd first, and skips held ones", () => {
  const every = (["etcd", "apiserver", "controller-manager", "scheduler", "kubelet"] as const).map(
    (role, index) => ({
      role,
      pid: index + 2,
      startTime: "1",
      stopped: role === "scheduler",
    }),
  );
  const fixOf = (change: Partial<NodeScan>) =>
    residue({ nodes: [on("cp-1", { pkiAsides: ["fd-abc-2"], ...change })] }).at(-1)?.fix;
  const names = (change: Partial<NodeScan>) =>
    fixOf(change)?.map((op) => {
      if ("component" in op) return `${op.op} ${op.component}`;
      if ("member" in op) return `${op.op} ${op.member}`;
      return `${op.op} ${"tag" in op ? op.tag : ""}`;
    });
  expect(names({ processes: every })).toEqual([
    "pki.bringBack fd-abc-2",
    "component.stop scheduler-cp-1",
    "component.stop controller-manager-cp-1",
    "component.stop apiserver-cp-1",
    "member.stop cp-1",
    "member.start cp-1",
    "component.start apiserver-cp-1",
    "component.start controller-manager-cp-1",
    "component.start scheduler-cp-1",
    "wait.apiReady ",
  ]);
  const held = residue({
    nodes: [on("cp-1", { pkiAsides: ["fd-abc-2"], processes: every.slice(4), held: ["etcd"] })],
  });
  expect(held.map(({ kind, fix }) => [kind, fix.map(({ op }) => op)])).toEqual([
    ["pki-aside", ["pki.bringBack"]],
    ["member-down", ["member.start"]],
  ]);
});

test("upgrade copies need a manual decision, and both commands are shown", () => {
  expect(
    residue({ nodes: [on("cp-1", {}, { kept: ["/var/lib/firedrill/upgrade/fd-ab12cd-3"] })] }),
  ).toMatchObject([
    {
      kind: "upgrade-aside",
      tag: "fd-ab12cd-3",
      what: reports(
        "fd-ab12cd-3",
        "pre-upgrade",
        "cp-1",
        "/var/lib/firedrill/upgrade/fd-ab12cd-3",
        "firedrill recover ab12cd",
        "fake exec cp-1 rm -rf /var/lib/firedrill/upgrade/fd-ab12cd-3",
      ),
      fix: [],
    },
  ]);
});

test("every reachable node is searched, even if another is off", async () => {
  const [up, off] = [fakeNode("cp-1"), fakeNode("cp-2")];
  up.onScript = () => "o etcd\no edited-etcd.yaml\nk /var/lib/firedrill/upgrade/fd-abc-1\n";
  off.power = "stopped";
  const looked = async (machineOf: { readonly name: string }) => {
    if (machineOf.name === "cp-2") await off.access.script("", [], {}, never);
    return scan();
  };
  expect(
    await findLeftovers(
      { machines: [up, off], scan: looked, layout: kubeadm },
      families,
      Promise.resolve({}),
      never,
    ),
  ).toEqual([on("cp-1", {}, { edited: ["etcd"], kept: ["/var/lib/firedrill/upgrade/fd-abc-1"] })]);
});

test("a dropped connection doesn't hide the leftovers of a node that is up", async () => {
  const node = fakeNode("cp-1");
  let scans = 0;
  const flaky = async () => {
    if (++scans === 1) throw createError("TARGET_UNREACHABLE", say`connection lost`);
    return scan();
  };
  const view = { machines: [{ name: "cp-1", power: "running" }] } as unknown as ClusterView;
  const context = { machines: [node], scan: flaky, layout: kubeadm };
  expect(await findLeftovers(context, families, Promise.resolve(view), never)).toHaveLength(1);
});

test.each([
  ["a team's learner is only listed", true, "cp-1", []],
  ["a learner whose data a drill set aside is promoted", true, "cp-2", ["etcd.memberPromote"]],
  ["any learner on kind is promoted", false, "cp-1", ["etcd.memberPromote"]],
  ["data that an earlier restore kept doesn't make a learner ours", true, "cp-2", [], "-kept"],
])("%s", (_name, isTeamsCluster, asideOn, fixes, ending = "") => {
  const members = [{ name: "m2", machine: "cp-2", learner: true, running: true, alarms: [] }];
  const view = { members, links: [], kube: null } as unknown as ClusterView;
  const nodes = [on(asideOn, { dataAsides: [{ tag: `fd-ab-1${ending}`, path: "/aside" }] })];
  const none = { undoTimers: [], keys: [], kube: [], ignoreTags: [] };
  const found = collectResidue({ ...none, families, view, nodes, isTeamsCluster });
  expect(found.find(({ kind }) => kind === "learner")?.fix.map(({ op }) => op)).toEqual(fixes);
});

const paused = (role: string): Partial<NodeScan> => ({
  processes: scan().processes.map((each) => ({ ...each, stopped: each.role === role })),
});
const timer = (op: Op, state: UndoTimerState["state"]): UndoTimerState => ({
  id: "r/s1",
  afterMs: 1,
  ops: [op],
  state,
  detail: "",
});

test.each<[Op, Parameters<typeof residue>[0]]>([
  [{ op: "node.power", node: "a", how: "start" }, { machines: [machine("a", "stopped")] }],
  [{ op: "node.power", node: "a", how: "unpause" }, { machines: [machine("a", "paused")] }],
  [{ op: "component.start", component: "kubelet-a" }, { nodes: [on("a", { processes: [] })] }],
  [{ op: "component.resume", component: "kubelet-a" }, { nodes: [on("a", paused("kubelet"))] }],
  [{ op: "component.resume", component: "apiserver-a" }, { nodes: [on("a", paused("apiserver"))] }],
  [{ op: "member.resume", member: "a" }, { nodes: [on("a", paused("etcd"))] }],
])("on a team's cluster, %j needs a timer that still owes it", (op, seen) => {
  const find = (...undoTimers: UndoTimerState[]) =>
    residue({ ...seen, undoTimers, isTeamsCluster: true }).at(-1);
  const other = timer({ op: "node.power", node: "b", how: "start" }, "armed");
  for (const found of [find(), find(other), find(timer(op, "fired"))])
    expect(found).toMatchObject({ fix: [], harmless: true });
  for (const state of ["armed", "firing", "failed"] as const)
    expect(find(timer(op, state))?.fix[0]).toEqual(op);
});

test("a mark on another machine ties a machine that is off to a drill", () => {
  const nodes = [on("cp-1", {}, { kept: ["/var/lib/firedrill/switched-off/fd-a"] })];
  const machines = [
    machine("a", "stopped"),
    { ...machine("b", "stopped"), controlPlane: false },
    machine("c", "stopped"),
  ];
  expect(residue({ nodes, machines, isTeamsCluster: true })).toMatchObject([
    { fix: [{ node: "a", how: "start" }, {}] },
    { fix: [], untraced: "worker" },
    { fix: [], untraced: "control-plane" },
  ]);
  expect(residue({ nodes: [...nodes, on("a")], isTeamsCluster: true })).toMatchObject([
    { kind: "power-mark", fix: [{ node: "a", how: "start" }] },
  ]);
});

test("a kubelet is started where a drill holds a component down", () => {
  const nodes = [on("a", { processes: [], held: ["etcd"] })];
  expect(residue({ nodes, isTeamsCluster: true }).map(({ fix }) => fix.length)).toEqual([1, 1]);
});

test("a machine that can't be searched is neither a leftover nor an all-clear", () => {
  const [found] = residue({ machines: [machine("a", "silent")], isTeamsCluster: true });
  expect([found?.untraced, found?.harmless]).toEqual(["control-plane", undefined]);
});
