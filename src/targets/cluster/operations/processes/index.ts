// Handles the operations that stop, start and freeze etcd members and Kubernetes components, and
// kill containers. Stops and starts go through the process's "keeper" (the kubelet or systemd),
// which would otherwise restart it.

import { createError } from "../../../../core/errors.ts";
import { componentName } from "../../../../core/kube/client.ts";
import type { Op, OpOf } from "../../../../core/operations/index.ts";
import type { processOperations } from "../../../../core/operations/processes.ts";
import type { EtcdKeeper, Keeper } from "../../../../nodes/layouts/keeper.ts";
import { type Component, signalOnNode } from "../../../../nodes/layouts/processes.ts";
import type { NeedCheck } from "../../../../operations/need-checks.ts";
import { needsNothing } from "../../../../operations/op-table.ts";
import { readScript } from "../../../../system/read-script.ts";
import { say } from "../../../../text/say.ts";
import type { Json } from "../../../../util/json.ts";
import type { ClusterContext, MachineLookup, Places } from "../../context.ts";
import { requireData } from "../data/index.ts";
import {
  byGuardian,
  type ClusterEntry,
  type Family,
  type NodeCall,
  type OperationNames,
} from "../family.ts";
import { etcdTurns, servesPeers } from "./etcd-turns.ts";
import { needsStartFiles } from "./needs-files.ts";
import { pauseProcess, resumeProcess } from "./pause.ts";
import { heldResidue, stalledResidue } from "./residue.ts";
import { startEdited } from "./start-edited.ts";

type ProcessOp = Extract<Op, { op: `member.${string}` | `component.${string}` }>;

const ROLES = ["apiserver", "controller-manager", "scheduler", "kubelet"] as const;

const RESUME_FUNCTION = readScript(import.meta.url, "resume.sh");

/**
 * Returns this folder's part of the cluster's operation table (../index.ts). Each entry performs an
 * operation, describes it for the plan, lists its prerequisites, and says how a node's auto-undo
 * timer runs it. `byGuardian` leaves that to a process on the runner's machine. `residue` finds the
 * processes that a drill left stopped or frozen.
 */
export function processFamily(
  context: ClusterContext,
): Family<OperationNames<typeof processOperations>> {
  const { machineOf, memberOf } = context;
  const inTurn = etcdTurns((member) => servesPeers(member, context.clients));
  const findKeeper = (op: ProcessOp): Keeper =>
    "member" in op ? memberKeeper(op.member, context) : componentKeeper(op.component, context);
  const needs = (op: ProcessOp): readonly NeedCheck[] => findKeeper(op).needs;
  const faultNeeds = (op: ProcessOp): readonly NeedCheck[] => [
    ...needs(op),
    ...(findKeeper(op).faultNeeds ?? []),
  ];
  const call = (op: ProcessOp, argv: readonly string[]): NodeCall => ({
    node: findKeeper(op).machine.name,
    what: `${op.op} ${"member" in op ? op.member : op.component}`,
    argv,
  });

  const stop: ClusterEntry<OpOf<"member.stop" | "component.stop">> = {
    perform: (op, signal) => findKeeper(op).stop(op.how, context, signal),
    describe: (op) => findKeeper(op).describeStop(op.how),
    // A kubelet may name a bootstrap kubeconfig that it no longer needs.
    needs: (op) => [
      ...faultNeeds(op),
      ...(findKeeper(op).restartNeeds ?? []),
      ...(findKeeper(op).role === "kubelet" ? [] : [needsStartFiles(findKeeper(op), context)]),
    ],
    undoTimer: (op) => {
      const argv = findKeeper(op).undoTimer.stop(op.how);
      return argv === null ? null : { calls: [call(op, argv)], ordered: true };
    },
  };
  const start: ClusterEntry<ProcessOp> = {
    perform: async (op, signal) => {
      const keeper = findKeeper(op);
      // Where one service runs everything, any start also starts the node's member.
      if (context.layout.etcd.reset !== undefined)
        for (const member of context.members)
          if (member.machine.name === keeper.machine.name)
            await requireData(member, context, signal);
      return keeper.start(context, signal);
    },
    describe: (op) => findKeeper(op).describeStart(),
    needs,
    undoTimer: (op) => {
      const { machine, role, undoTimer } = findKeeper(op);
      const waits =
        undoTimer.wait === null
          ? []
          : [{ node: machine.name, what: `${role} runs`, argv: undoTimer.wait }];
      return { calls: [call(op, undoTimer.start)], waits };
    },
  };
  const pause: ClusterEntry<ProcessOp> = {
    perform: (op, signal) => pauseProcess(findKeeper(op), context, signal),
    describe: (op) => describeSignal(findKeeper(op), "STOP"),
    needs: faultNeeds,
    undoTimer: byGuardian,
  };
  const resume: ClusterEntry<ProcessOp> = {
    perform: (op, signal) => resumeProcess(findKeeper(op), context, signal),
    describe: (op) => describeSignal(findKeeper(op), "CONT"),
    needs,
    undoTimer: (op) => ({ calls: [call(op, ["dm_resume", findKeeper(op).role])] }),
  };

  return {
    operations: {
      "member.stop": stop,
      "member.start": {
        perform: async (op, signal) => {
          const keeper = memberKeeper(op.member, context);
          if (op.joining !== true) await requireData(memberOf(op.member), context, signal);
          const begin = () =>
            isEdited(op) ? startEdited(op, keeper, context, signal) : keeper.start(context, signal);
          return inTurn(memberOf(op.member), begin, signal);
        },
        describe: (op) => {
          if (!isEdited(op)) return start.describe(op);
          const { member, extraArgs = [], joining = false } = op;
          const args = joining
            ? [...extraArgs, "--initial-cluster=MEMBERS", "--initial-cluster-state=existing"]
            : extraArgs;
          return memberKeeper(member, context).describeStartWith(args, joining);
        },
        needs: (op) => [
          ...needs(op),
          ...(isEdited(op) ? needsStartWith(memberKeeper(op.member, context)) : []),
        ],
        undoTimer: (op) => (isEdited(op) ? null : start.undoTimer(op)),
      },
      "member.pause": pause,
      "member.resume": resume,
      "component.stop": stop,
      "component.start": start,
      "component.pause": pause,
      "component.resume": resume,
      "container.kill": {
        perform: (op, signal) => killContainer(op, machineOf, signal),
        describe: ({ node, pid, container, namespace, pod }) =>
          `${machineOf(node).access.via} kill -KILL ${pid} (container ${container} of ${namespace}/${pod})`,
        needs: needsNothing,
        undoTimer: byGuardian,
      },
    },
    shell: RESUME_FUNCTION,
    residue: {
      processes: stalledResidue,
      starts: ({ nodes, memberOn }) => nodes.flatMap((node) => heldResidue(node, memberOn)),
    },
  };
}

function memberKeeper(member: string, { layout, memberOf }: Places): EtcdKeeper {
  return requireOnItsNode(layout.etcd.keeper(memberOf(member)));
}

/** Finds the keeper of a component named `<role>-<node>`. Throws USAGE for an unknown name. */
export function componentKeeper(name: string, { layout, machineOf }: Places): Keeper {
  const role = ROLES.find((each) => name.startsWith(`${each}-`));
  if (role === undefined) {
    const names = ROLES.map((each) => componentName(each, "NODE")).join(", ");
    throw createError(
      "USAGE",
      say`"${name}" is not a component name: it does not start with a known role`,
      say`components are named like ${names}`,
    );
  }
  return requireOnItsNode(layout.keeper(machineOf(name.slice(role.length + 1)), role));
}

function requireOnItsNode<K extends Keeper>(keeper: K): K {
  const { machine, role, controlPlaneOnly } = keeper;
  if (machine.controlPlane || !controlPlaneOnly) return keeper;
  throw createError(
    "USAGE",
    say`node "${machine.name}" has no ${role}: it is not a control plane node`,
    say`name a control plane node`,
  );
}

export function needsStartWith({
  machine,
  whyNoStartWith: found,
  startWithNeeds = [],
}: EtcdKeeper): readonly NeedCheck[] {
  if (found === undefined) return startWithNeeds;
  const answer = {
    ok: false,
    found,
    advice: say`remove the steps that restart a member with temporary settings`,
  };
  return [
    {
      on: machine.name,
      what: say`etcd's settings`,
      purpose: say`start etcd with temporary settings`,
      find: async () => answer,
    },
  ];
}

function isEdited({ extraArgs, joining }: OpOf<"member.start">): boolean {
  return extraArgs !== undefined || joining === true;
}

function describeSignal({ machine, role }: Component, name: "STOP" | "CONT"): string {
  return `${machine.access.via} kill -${name} PID-OF-${role}`;
}

/** Sends SIGKILL to a container's first process, never to one that reused its pid. */
async function killContainer(
  op: OpOf<"container.kill">,
  machineOf: MachineLookup,
  signal: AbortSignal,
): Promise<Json> {
  const { node, namespace, pod, container, id, pid, startTime } = op;
  const killed = await signalOnNode(machineOf(node), { pid, startTime }, "KILL", signal);
  return {
    node,
    pod: `${namespace}/${pod}`,
    container,
    id,
    pid,
    startTime,
    did: killed ? "SIGKILL" : "nothing: it had ended",
  };
}
