// Refuses a way to lose a node that can't work on it, and advises only ways that can.

import { createError } from "../../core/errors.ts";
import type { Target } from "../../core/target/target.ts";
import { type ClusterView, membersOn } from "../../core/target/view.ts";
import { abbreviateList, joinTexts } from "../../text/lists.ts";
import { type Message, say, type Text } from "../../text/say.ts";
import { componentsWithRole } from "./component-view.ts";
import { canEnter, findNodeMachine } from "./nodes.ts";

/** The playbook kubernetes/server-crash requires as many API servers and etcd members. */
const MIN_SERVERS = 3;

/** The nodes that a drill has picked. */
interface Picked {
  readonly target: Pick<Target, "type" | "capabilities">;
  readonly view: ClusterView;
  readonly nodes: readonly string[];
}

/** Throws if the target can't freeze or power off machines, as `how` requires. */
export function requirePowerControl(picked: Picked, how: string): void {
  const { capabilities, type } = picked.target;
  const refuse = (what: Message): never => {
    throw createError("TARGET_LACKS_CAPABILITY", what, joinWays(listWays(picked, true)));
  };
  if (how === "freeze" && !capabilities.has("nodeFreeze"))
    refuse(say`only the nodes of a kind target can be frozen`);
  if (!capabilities.has("nodePower"))
    refuse(say`"how: ${how}" needs to power machines off, which the ${type} target can't do`);
}

/**
 * Throws if one service runs both the kubelet and the control plane, as on a server of k3s.
 * `hasHow`: the drill can also lose the whole machine.
 */
export function requireOwnKubelet(picked: Picked, hasHow: boolean): void {
  const shared = picked.nodes.filter((node) => sharesKubelet(picked.view, node));
  if (shared.length === 0) return;
  throw createError(
    "GUARD_REFUSED",
    say`the kubelet can't fail alone on ${abbreviateList(shared)}, where one service also runs the control plane`,
    joinWays(listWays(picked, hasHow)),
  );
}

/** Whether a node has a machine of its own, without an API server or an etcd member. */
export function isWorker(view: ClusterView, node: string): boolean {
  return findNodeMachine(view, node)?.controlPlane === false && membersOn(view, node).length === 0;
}

export function listWorkers(view: ClusterView): readonly string[] {
  return (view.machines ?? [])
    .filter(({ name, isNode }) => isNode !== false && isWorker(view, name) && canEnter(view, name))
    .map(({ name }) => name);
}

function sharesKubelet(view: ClusterView, node: string): boolean {
  return (
    view.stopsTogether?.includes("kubelet") === true &&
    findNodeMachine(view, node)?.controlPlane === true
  );
}

function listWays({ target: { capabilities }, view, nodes }: Picked, hasHow: boolean): Text[] {
  const isShared = nodes.some((node) => sharesKubelet(view, node));
  const [worker] = listWorkers(view);
  const servers = Math.min(componentsWithRole(view, "apiserver").length, view.members.length);
  const ways: readonly (readonly [works: boolean, way: Text])[] = [
    [hasHow && capabilities.has("nodePower"), say`set "how" to "poweroff"`],
    [hasHow && !isShared, say`set "how" to "kill" or "pause", which affect only the kubelet`],
    [
      isShared && worker !== undefined,
      say`choose an agent node such as "${worker ?? ""}", and stop only its kubelet`,
    ],
    [
      isShared && capabilities.has("server") && servers >= MIN_SERVERS,
      say`run the playbook kubernetes/server-crash, which needs no power switch`,
    ],
    [
      hasHow && !capabilities.has("nodePower") && view.machines !== undefined,
      say`add "power" commands to the cluster's profile, so that Firedrill can switch a machine off`,
    ],
  ];
  return ways.flatMap(([works, way]) => (works ? [way] : []));
}

function joinWays([first, ...others]: readonly Text[]): Message {
  if (first === undefined) return say`add an agent node to the cluster`;
  return say`${joinTexts([first, ...others.map((way) => say`or ${way}{@way}`)], ";")}`;
}
