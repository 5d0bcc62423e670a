// Decides during which faults a run watches the nodes' heartbeats (their leases), and which nodes
// each fault is expected to silence.

import { watchesWholeApplication } from "../../core/application/roles.ts";
import { isHandedOver } from "../../core/ending-step.ts";
import type { Permission } from "../../core/kube/permission.ts";
import { opFacts } from "../../core/operations/index.ts";
import type { Playbook, Registry } from "../../core/playbook.ts";
import type { StepIntent } from "../../core/records/event.ts";
import type { Target } from "../../core/target/target.ts";
import { type ClusterView, memberMachine } from "../../core/target/view.ts";
import { say } from "../../text/say.ts";

export const LEASE_NAMESPACE = "kube-node-lease";

/** The permission to list the nodes' leases, if a fault could silence a node. */
export function leasePermissions(playbook: Playbook, registry: Registry): readonly Permission[] {
  if (listRiskySteps(playbook, registry).size === 0) return [];
  const purpose = say`see whether nodes keep sending heartbeats`;
  return [{ verbs: ["list"], on: "leases", namespace: LEASE_NAMESPACE, purpose }];
}

export function watchesLeases(playbook: Playbook, registry: Registry, target: Target): boolean {
  return (
    target.kube !== null &&
    listRiskySteps(playbook, registry).size > 0 &&
    !testsOnlyApplication(playbook, target)
  );
}

/** The nodes of such a cluster are not the team's, and waiting for their leases takes seconds. */
function testsOnlyApplication({ probes }: Playbook, { environment }: Target): boolean {
  return environment === "disposable" && probes.length > 0 && probes.every(watchesWholeApplication);
}

/** "unknown": a team's own command or runbook, which may stop any node. */
type Reach = "known" | "unknown";

/** The steps that could silence a node, by name. Empty unless one has known victims. */
export function listRiskySteps(
  { method, sites }: Playbook,
  { drills }: Registry,
): ReadonlyMap<string, Reach> {
  const steps = method.flatMap((step, index): [string, Reach][] => {
    if (step.kind !== "drill" || sites !== undefined) return [];
    const drill = drills.find(({ id }) => id === step.drill);
    if (drill?.scenario == null || isHandedOver(method, index)) return [[step.name, "unknown"]];
    const lasts = drill.bind(step.with).goal !== undefined;
    return lasts || drill.blastRadius !== "none" ? [[step.name, "known"]] : [];
  });
  return new Map(steps.some(([, reach]) => reach === "known") ? steps : []);
}

/** The machines of the API servers among these components. */
export function listServerNodes(components: readonly string[]): readonly string[] {
  return components.flatMap((name) => /^apiserver-(.+)$/.exec(name)?.[1] ?? []);
}

/**
 * Lists the nodes that may fall silent with these victims. kubeadm and k3s point a control plane's
 * kubelet at its own API server, so both go together.
 */
export function listVictimNodes(
  victims: readonly string[],
  view: ClusterView | undefined,
): ReadonlySet<string> {
  const isVictim = ({ name }: { readonly name: string }): boolean => victims.includes(name);
  return new Set([
    ...victims,
    ...listServerNodes(victims),
    ...(view?.members ?? []).filter(isVictim).flatMap((member) => memberMachine(member) ?? []),
    ...(view?.kube?.components ?? []).filter(isVictim).flatMap(({ nodes }) => nodes),
  ]);
}

/**
 * Whether a fault closes its clients' connections. A process that ends closes its connections. An
 * API server without its etcd just hangs.
 */
export function closesConnections(fault: StepIntent): boolean {
  const hits = listHits(fault);
  return hits.length > 0 && hits.every((hit) => endsProcess(hit) && !hitsEtcd(hit));
}

/**
 * Whether the step's hold can show if clients survive these faults. A fixed hold promises that only
 * for as long as it lasts, and no automatic hold outlasts a connection that hangs.
 */
export function isHeldUntilDecided(
  { method }: Playbook,
  intent: StepIntent,
  faults: readonly StepIntent[],
): boolean {
  const step = method.find(({ name }) => name === intent.name);
  return step?.kind === "drill" && step.holdUntil !== undefined && faults.every(closesConnections);
}

type FaultHit = ReturnType<typeof listHits>[number];

export function listHits({ breaks }: StepIntent) {
  return breaks.flatMap((op) => opFacts(op).fault?.(op) ?? []);
}

export function endsProcess(hit: FaultHit): boolean {
  return "harm" in hit && ["killed", "stopped", "drained"].includes(hit.harm);
}

export function hitsEtcd(hit: FaultHit): boolean {
  return "harm" in hit && hit.etcd === true;
}
