// Back to before an upgrade. Kubernetes has no downgrade, and a newer etcd's data is not an older one's: files and programs come from the copies,
// etcd from the snapshot that was taken first.

import type { Op, OpOf } from "../../../../core/operations/index.ts";
import type { NodeMachine } from "../../../../nodes/access/node-access.ts";
import type { UpgradeProcedures, UpgradeState } from "../../../../nodes/layouts/layout.ts";
import { componentName } from "../../../../nodes/layouts/processes.ts";
import type { Json } from "../../../../util/json.ts";
import type { ClusterContext } from "../../context.ts";
import type { Perform } from "../family.ts";

type RollBackOp = OpOf<"upgrade.rollBack">;

/** Rolls back what was begun. Done again after an interruption it begins anew; when it was done to its end there is nothing to do. */
export async function rollBack(
  op: RollBackOp,
  context: Pick<ClusterContext, "machineOf" | "members"> & { readonly upgrade: UpgradeProcedures },
  signal: AbortSignal,
  perform: Perform,
): Promise<Json> {
  const { upgrade } = context;
  const machines = [...op.controlPlanes, ...op.workers].map(context.machineOf);
  const states = new Map<string, UpgradeState>();
  for (const machine of machines) states.set(machine.name, await upgrade.stateOf(machine, op.tag, signal));
  const told = Object.fromEntries(states);
  const begun = machines.filter(({ name }) => states.get(name) === "begun");
  const done: string[] = [];
  for (const machine of begun) await upgrade.abort(machine, signal);
  // The control plane is upgraded from the first node on: without that one nothing of it was touched, or all of it is back already.
  const first = op.controlPlanes[0];
  if (first !== undefined && states.get(first) === "begun") {
    await rollControlPlaneBack(
      op,
      context.members.map((member) => member.name),
      begun,
      upgrade,
      signal,
      perform,
    );
    done.push(`control plane restored from ${op.snapshot}`);
  }
  for (const machine of begun.filter(({ controlPlane }) => !controlPlane)) {
    await upgrade.putBack(machine, op.tag, signal);
    done.push(machine.name);
  }
  // First that one: as soon as its copy is gone, nobody restores etcd a second time, which would lose what was written since.
  for (const machine of machines) {
    if (states.get(machine.name) === "none") continue;
    await upgrade.discard(machine, op.tag, signal);
  }
  await perform({ op: "snapshot.remove", file: op.snapshot }, signal);
  return { was: told, did: done.length === 0 ? "nothing: no upgrade was begun" : done };
}

/** What does not depend on each other is done at once on all nodes: meanwhile there is no API. */
async function rollControlPlaneBack(
  op: RollBackOp,
  members: readonly string[],
  begun: readonly NodeMachine[],
  upgrade: UpgradeProcedures,
  signal: AbortSignal,
  perform: Perform,
): Promise<void> {
  const { controlPlanes, tag, snapshot, bumpRevision } = op;
  const onAll = async (each: (node: string) => Promise<unknown>): Promise<void> => void (await Promise.all(controlPlanes.map(each)));
  const onMembers = async (each: (member: string) => Promise<unknown>): Promise<void> => void (await Promise.all(members.map(each)));
  for (const role of ["controller-manager", "scheduler", "apiserver"] as const) {
    await onAll((node) => perform({ op: "component.stop", component: componentName(role, node), how: "kill" }, signal));
  }
  await onMembers((member) => perform({ op: "member.stop", member, how: "kill" }, signal));
  await Promise.all(begun.filter(({ controlPlane }) => controlPlane).map((machine) => upgrade.putBack(machine, tag, signal)));
  await onMembers(async (member) => {
    // What an interrupted roll back has put aside or restored is of no more use: the snapshot is where this goes.
    await perform({ op: "data.discardAside", member, tag }, signal);
    await perform({ op: "data.setAside", member, tag }, signal);
    const restore: Op = { op: "data.restore", member, members: [...members], snapshot, token: tag, bumpRevision, markCompacted: true };
    await perform(restore, signal);
  });
  await onMembers((member) => perform({ op: "member.start", member }, signal));
  await perform({ op: "wait.answers", members: [...members], withLeader: true }, signal);
  const servers = controlPlanes.map((node) => componentName("apiserver", node));
  await onAll((node) => perform({ op: "component.start", component: componentName("apiserver", node) }, signal));
  await perform({ op: "wait.apiReady", components: servers }, signal);
  for (const role of ["controller-manager", "scheduler"] as const) {
    await onAll((node) => perform({ op: "component.start", component: componentName(role, node) }, signal));
  }
  await onMembers((member) => perform({ op: "data.discardAside", member, tag }, signal));
}
