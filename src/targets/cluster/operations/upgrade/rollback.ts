// Back to before an upgrade. kubeadm has no downgrade, and a newer etcd's data is not an older one's: files and programs come from the copies,
// etcd from the snapshot that was taken first.
import type { Op } from "../../../../core/op.ts";
import { say } from "../../../../text/say.ts";
import type { Json } from "../../../../util/json.ts";
import type { NodeMachine } from "../../../access/node-access.ts";
import { runScript } from "../../../access/run-script.ts";
import { upgradeAside } from "../../../layouts/kubeadm/paths.ts";
import { UPGRADE_DISCARD, UPGRADE_END_KUBEADM, UPGRADE_RESTORE, UPGRADE_STATE } from "../../../layouts/kubeadm/upgrade-scripts.ts";
import type { ClusterContext } from "../../context.ts";
import { componentName } from "../../own-paths.ts";
import { restartKubelet } from "../../upgrade-run.ts";

type RollBackOp = Extract<Op, { op: "upgrade.rollBack" }>;
type Perform = (op: Op, signal: AbortSignal) => Promise<Json>;
type State = "none" | "copied" | "begun";

const SHORT_MS = 30_000;
const LONG_MS = 120_000;

/** Rolls back what was begun. Done again after an interruption it begins anew; when it was done to its end there is nothing to do. */
export async function rollBack(
  op: RollBackOp,
  context: Pick<ClusterContext, "machineOf" | "members">,
  signal: AbortSignal,
  perform: Perform,
): Promise<Json> {
  const machines = [...op.controlPlanes, ...op.workers].map(context.machineOf);
  const states = new Map<string, State>();
  for (const machine of machines) states.set(machine.name, await stateOf(machine, op.tag, signal));
  const told = Object.fromEntries(states);
  const begun = machines.filter(({ name }) => states.get(name) === "begun");
  const done: string[] = [];
  for (const machine of begun) {
    await runScript(machine, UPGRADE_END_KUBEADM, [], { timeoutMs: SHORT_MS, what: say`ending a kubeadm that was left behind` }, signal);
  }
  // The control plane is upgraded from the first node on: without that one nothing of it was touched, or all of it is back already.
  const first = op.controlPlanes[0];
  if (first !== undefined && states.get(first) === "begun") {
    await rollControlPlaneBack(
      op,
      context.members.map((member) => member.name),
      begun,
      signal,
      perform,
    );
    done.push(`control plane restored from ${op.snapshot}`);
  }
  for (const machine of begun.filter(({ controlPlane }) => !controlPlane)) {
    await putBack(machine, op.tag, signal);
    done.push(machine.name);
  }
  // First that one: as soon as its copy is gone, nobody restores etcd a second time, which would lose what was written since.
  for (const machine of machines) {
    if (states.get(machine.name) === "none") continue;
    await runScript(
      machine,
      UPGRADE_DISCARD,
      [upgradeAside(op.tag)],
      { timeoutMs: LONG_MS, what: say`removing the copy of an upgrade` },
      signal,
    );
  }
  await perform({ op: "snapshot.remove", file: op.snapshot }, signal);
  return { was: told, did: done.length === 0 ? "nothing: no upgrade was begun" : done };
}

/** What does not depend on each other is done at once on all nodes: meanwhile there is no API. */
async function rollControlPlaneBack(
  op: RollBackOp,
  members: readonly string[],
  begun: readonly NodeMachine[],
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
  await Promise.all(begun.filter(({ controlPlane }) => controlPlane).map((machine) => putBack(machine, tag, signal)));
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

async function putBack(machine: NodeMachine, tag: string, signal: AbortSignal): Promise<void> {
  await runScript(
    machine,
    UPGRADE_RESTORE,
    [upgradeAside(tag), ""],
    { timeoutMs: LONG_MS, what: say`putting back what an upgrade changed` },
    signal,
  );
  await restartKubelet(machine, signal);
}

async function stateOf(machine: NodeMachine, tag: string, signal: AbortSignal): Promise<State> {
  const told = await runScript(machine, UPGRADE_STATE, [upgradeAside(tag)], { timeoutMs: SHORT_MS, what: say`looking for a copy` }, signal);
  return told === "begun" || told === "copied" ? told : "none";
}
