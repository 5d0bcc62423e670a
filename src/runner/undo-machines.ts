import { isComponentUp } from "../core/kube.ts";
import type { Op } from "../core/op.ts";
import type { Residue } from "../core/target.ts";
import { type ClusterView, memberOf, POWER_TEXT } from "../core/view.ts";
import { type Message, say } from "../text/say.ts";

/** What of the nodes' machines does not (yet) look as these undo operations should leave it; empty when all does. */
export function machineProblems(ops: readonly Op[], view: ClusterView, residue: readonly Residue[]): readonly Message[] {
  const power = new Map<string, Extract<Op, { op: "node.power" }>["how"]>();
  for (const op of ops) if (op.op === "node.power") power.set(op.node, op.how);
  const left = (kind: string, tag: string, name: string): boolean =>
    residue.some((each) => each.kind === kind && each.fix.some((fix) => "tag" in fix && fix.tag === tag && names(fix).includes(name)));
  return [
    ...[...power].flatMap(([node, how]) => powerProblem(node, how, view)),
    ...ops.flatMap((op): readonly Message[] => {
      if (op.op === "network.heal")
        return op.nodes.filter((node) => cutOn(view, node, op.tag)).map((node) => say`rules of ${op.tag} are still on ${node}`);
      if (op.op === "upgrade.rollBack") return rollBackProblems(op, view, residue);
      if (op.op === "node.unfence" && left("node-fenced", op.tag, op.node))
        return [say`node ${op.node} is still tainted as out of service`];
      if (op.op === "routes.bringBack" && left("routes-kept", op.tag, op.node)) return [say`routes of ${op.node} have not been put back`];
      if (op.op === "pki.bringBack" && left("pki-aside", op.tag, op.node)) return [say`certificates of ${op.node} are still set aside`];
      return [];
    }),
  ];
}

/** A roll back is over when its copies are gone, and the control plane that it took apart runs again. */
function rollBackProblems(
  { tag, controlPlanes }: Extract<Op, { op: "upgrade.rollBack" }>,
  view: ClusterView,
  residue: readonly Residue[],
): readonly Message[] {
  const copies = residue.filter(({ kind, what }) => kind === "upgrade-aside" && what.includes(` ${tag}:`));
  const silent = controlPlanes.filter((member) => memberOf(view, member)?.answers !== true);
  const down = (view.kube?.components ?? []).filter(({ role }) => role !== "kubelet").filter((component) => !isComponentUp(component));
  return [
    ...copies.map(({ what }) => say`not rolled back: ${what}`),
    ...silent.map((member) => say`member ${member} does not answer`),
    ...down.map(({ name }) => say`${name} is not up`),
  ];
}

function names(op: Op): readonly string[] {
  return "node" in op ? [op.node] : [];
}

function powerProblem(node: string, how: Extract<Op, { op: "node.power" }>["how"], view: ClusterView): readonly Message[] {
  const machine = view.machines?.find(({ name }) => name === node);
  if (machine === undefined) return [say`the machine of ${node} is not to be seen`];
  const wanted = how === "pause" ? "paused" : how === "stop" ? "stopped" : "running";
  return machine.power === wanted ? [] : [say`the machine of ${node} is ${POWER_TEXT[machine.power]}`];
}

function cutOn(view: ClusterView, node: string, tag: string): boolean {
  return view.machines?.find(({ name }) => name === node)?.cuts.some((cut) => cut.tag === tag) === true;
}
