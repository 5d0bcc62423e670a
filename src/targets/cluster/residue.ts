// What drills have left behind on a cluster, found by looking at every node: no journal is needed.
import { readdir } from "node:fs/promises";
import type { Op } from "../../core/op.ts";
import { recorded } from "../../core/recorded.ts";
import type { DeadManState, Residue } from "../../core/target.ts";
import { type ClusterView, type MachineView, membersOn } from "../../core/view.ts";
import { say } from "../../text/say.ts";
import {
  asidesResidue,
  deadMenResidue,
  ignoring,
  keysResidue,
  linkResidue,
  memberResidue,
  mendProcess,
  namespacesResidue,
} from "../etcd/residue.ts";
import { findRunKeys, type RunKeys } from "../etcd/run-keys.ts";
import { throughReadyServer } from "../kube/residue-server.ts";
import { pkiAside, type StaticRole, upgradeAside } from "../layouts/kubeadm/paths.ts";
import type { ClusterContext, NodeScan } from "./context.ts";
import type { DeadMen } from "./dead-men/dead-men.ts";
import { componentName } from "./own-paths.ts";
import { claimResidue } from "./precautions/claim.ts";
import { lookForLeftovers, type NodeLeftovers } from "./residue-scan.ts";

const CUT = { cut: true, delayMs: 0, jitterMs: 0, rateBytes: 0 } as const;

/** Everything of ours that is found by looking. What cannot be reached is not searched: that it is off is residue enough then. */
export async function residueOfCluster(
  context: ClusterContext,
  deadMen: Pick<DeadMen, "list">,
  ignoreTags: readonly string[],
  signal: AbortSignal,
): Promise<readonly Residue[]> {
  const [view, nodes, armed] = await Promise.all([context.look(signal), lookForLeftovers(context, signal), deadMen.list(signal)]);
  const answering = view.members.filter(({ answers, believesLeader }) => answers && believesLeader !== null).map(({ name }) => name);
  const kept = await readdir(context.snapshotDir).catch((): readonly string[] => []);
  const [keys, kube, claims] = await Promise.all([
    findRunKeys(context.clients, answering, signal),
    throughReadyServer(context.kube, view, ignoreTags, signal),
    context.type === "cluster" ? claimResidue(context, signal) : [],
  ]);
  return [
    ...claims,
    ...residueOf({ view, nodes, deadMen: armed, keys, kube, ignoreTags }),
    ...namespacesResidue(context.snapshotDir, kept, ignoreTags),
  ];
}

/**
 * Pure: what was seen that is not as it should be, each with the operations that would mend it, in the order in which they make sense: a node that
 * is off has to run, and its kubelet, before anything on it starts.
 */
export function residueOf(seen: {
  readonly view: ClusterView;
  readonly nodes: readonly NodeLeftovers[];
  readonly deadMen: readonly DeadManState[];
  readonly keys: readonly RunKeys[];
  readonly kube: readonly Residue[];
  readonly ignoreTags: readonly string[];
}): readonly Residue[] {
  const { view, nodes, deadMen, keys, kube, ignoreTags } = seen;
  const ignored = ignoring(ignoreTags);
  const lone = (view.machines ?? []).filter(({ controlPlane, name }) => !controlPlane && membersOn(view, name).length === 0);
  // No etcd will ever want data there back.
  const idle = new Set(lone.map(({ name }) => name));
  /** The member of a machine, or its name where none is known. */
  const memberAt = (node: string): string => membersOn(view, node)[0]?.name ?? node;
  const isNode = (node: string): boolean => !(view.machines ?? []).some(({ name, isNode: is }) => name === node && is === false);
  // Who said something is not off, whatever a look made of it that had less time.
  const asked = new Set(nodes.map(({ node }) => node));
  const dataAsides = nodes.flatMap(({ node, scan }) => scan.dataAsides.map((aside) => ({ ...aside, member: memberAt(node) })));
  return [
    ...deadMenResidue(deadMen, ignoreTags),
    ...(view.machines ?? []).filter(({ name }) => !asked.has(name)).flatMap(powerResidue),
    ...cutResidue(nodes, ignored),
    ...nodes.flatMap(({ node, keptRoutes }) => keptRoutes.filter((tag) => !ignored(tag)).map((tag) => routesResidue(node, tag))),
    ...linkResidue(nodes.flatMap(({ node, scan }) => scan.linkCuts.map(({ from }) => ({ from, to: memberAt(node), ...CUT })))),
    ...linkResidue(nodes.flatMap(({ node, scan }) => scan.linkDelays.map((delay) => ({ ...delay, to: memberAt(node), cut: false })))),
    ...nodes.filter(({ node }) => isNode(node)).flatMap(kubeletResidue),
    ...nodes.flatMap((each) => pausedResidue(each, memberAt)),
    ...nodes.flatMap((node) => node.scan.pkiAsides.filter((tag) => !ignored(tag)).map((tag) => pkiResidue(node, tag, memberAt))),
    ...asidesResidue(
      dataAsides,
      (name) => idle.has(name) || nodes.some(({ node, scan }) => memberAt(node) === name && runs(scan, "etcd")),
      ignoreTags,
    ),
    ...nodes.flatMap((each) => manifestResidue(each, memberAt)),
    ...nodes.flatMap((node) => node.upgradeAsides.filter((tag) => !ignored(tag)).map((tag) => upgradeResidue(node, tag))),
    ...memberResidue(view),
    ...keysResidue(keys, ignoreTags),
    ...kube,
  ];
}

function powerResidue({ name, power }: MachineView): readonly Residue[] {
  if (power !== "paused" && power !== "stopped") {
    const what = power === "gone" ? say`the machine of ${name} is gone` : say`the machine of ${name} does not answer`;
    return [{ kind: "node-off", ...recorded("what", what), fix: [] }];
  }
  const paused = power === "paused";
  const fix: readonly Op[] = [
    { op: "node.power", node: name, how: paused ? "unpause" : "start" },
    { op: "wait.nodesReady", nodes: [name] },
  ];
  const what = paused ? say`the machine of ${name} is paused` : say`the machine of ${name} is switched off`;
  return [{ kind: paused ? "node-paused" : "node-off", ...recorded("what", what), fix }];
}

function cutResidue(nodes: readonly NodeLeftovers[], ignored: (tag: string) => boolean): readonly Residue[] {
  const byTag = new Map<string, string[]>();
  for (const { node, scan } of nodes) {
    for (const { tag } of scan.cuts) if (!ignored(tag)) byTag.set(tag, [...(byTag.get(tag) ?? []), node]);
  }
  return [...byTag].map(([tag, on]) => ({
    kind: "network-cut",
    ...recorded("what", say`rules of the step ${tag} drop packets on ${on.join(", ")}`),
    fix: [{ op: "network.heal", tag, nodes: on }],
  }));
}

function routesResidue(node: string, tag: string): Residue {
  return {
    kind: "routes-kept",
    ...recorded("what", say`routes of ${node} were written down as ${tag} before a drill, and not compared since`),
    fix: [{ op: "routes.bringBack", node, tag }],
  };
}

function kubeletResidue({ node, scan }: NodeLeftovers): readonly Residue[] {
  if (runs(scan, "kubelet")) return [];
  const name = componentName("kubelet", node);
  return [{ kind: "component-down", ...recorded("what", say`${name} is down`), fix: mendProcess("component", name, "start") }];
}

function runs(scan: NodeScan, role: StaticRole | "kubelet"): boolean {
  return scan.processes.some((process) => process.role === role);
}

/** Gives the name of the member on a machine. */
type MemberAt = (node: string) => string;

function pausedResidue({ node, scan }: NodeLeftovers, memberAt: MemberAt): readonly Residue[] {
  return scan.processes
    .filter(({ stopped }) => stopped)
    .map(({ role }) => ({
      kind: `${kindOf(role)}-paused`,
      ...recorded("what", say`${nameOf(role, node, memberAt)} is paused{@leftover}`),
      fix: mend(role, node, "resume", memberAt),
    }));
}

function manifestResidue({ node, scan, edited }: NodeLeftovers, memberAt: MemberAt): readonly Residue[] {
  return [
    ...edited.map((role) => ({
      kind: "manifest-edited",
      ...recorded("what", say`${nameOf(role, node, memberAt)} was started with other settings than its own, which are kept`),
      fix: mend(role, node, "start", memberAt),
    })),
    ...scan.held
      .filter((role) => !edited.includes(role))
      .map((role) => ({
        kind: `${kindOf(role)}-down`,
        ...recorded("what", say`${nameOf(role, node, memberAt)} is stopped: it is held back on ${node}`),
        fix: mend(role, node, "start", memberAt),
      })),
  ];
}

function pkiResidue({ node, scan }: NodeLeftovers, tag: string, memberAt: MemberAt): Residue {
  return {
    kind: "pki-aside",
    ...recorded("what", say`certificates of ${node} copied aside as ${tag}: ${pkiAside(tag)}`),
    fix: [{ op: "pki.bringBack", node, tag }, ...startAnew(node, scan, memberAt(node))],
  };
}

/**
 * Whoever runs may have read the other certificates when it started, and keeps them. All of a node's down first, and started in the order in which
 * they need one another (why at once: see certificate-renewal). One whose manifest is held back is somebody else's to start.
 */
function startAnew(node: string, scan: NodeScan, name: string): readonly Op[] {
  const etcd = runs(scan, "etcd") && !scan.held.includes("etcd");
  const up = (["apiserver", "controller-manager", "scheduler"] as const).filter((role) => runs(scan, role) && !scan.held.includes(role));
  const names = up.map((role) => componentName(role, node));
  const member: readonly Op[] = [
    { op: "member.stop", member: name, how: "kill" },
    { op: "member.start", member: name },
  ];
  const ready: Op = { op: "wait.apiReady", components: [componentName("apiserver", node)] };
  return [
    ...names.toReversed().map((component): Op => ({ op: "component.stop", component, how: "kill" })),
    ...(etcd ? member : []),
    ...names.map((component): Op => ({ op: "component.start", component })),
    ...(up.includes("apiserver") ? [ready] : []),
  ];
}

/** Whether to go back or on is a person's to say, and both are said: the way back needs the snapshot, which the run's journal knows of. */
function upgradeResidue({ node, via }: NodeLeftovers, tag: string): Residue {
  const run = tag.split("-")[1] ?? "RUN";
  return {
    kind: "upgrade-aside",
    ...recorded(
      "what",
      say`${node} has copies from before an upgrade, set aside as ${tag}: ${upgradeAside(tag)}; back to before it: firedrill recover ${run}; to stay where it is: ${via} rm -rf ${upgradeAside(tag)}`,
    ),
    fix: [],
  };
}

function kindOf(role: StaticRole | "kubelet"): "member" | "component" {
  return role === "etcd" ? "member" : "component";
}

function nameOf(role: StaticRole | "kubelet", node: string, memberAt: MemberAt): string {
  return role === "etcd" ? memberAt(node) : componentName(role, node);
}

function mend(role: StaticRole | "kubelet", node: string, how: "start" | "resume", memberAt: MemberAt): readonly Op[] {
  return mendProcess(kindOf(role), nameOf(role, node, memberAt), how);
}
