// Arms, lists and disarms a cluster's auto-undo timers, which undo a fault if the runner dies. They
// run on the nodes where possible. Otherwise a "guardian" holds the undo: a separate process on the
// runner's machine, or in a pod.

import { createError, FiredrillError, isTransient } from "../../../core/errors.ts";
import { type Op, rewindsEtcd } from "../../../core/operations/index.ts";
import type { AutoUndo } from "../../../core/plan.ts";
import type { RunnerWatch } from "../../../core/target/heartbeat.ts";
import type { Target, UndoTimer, UndoTimerState } from "../../../core/target/target.ts";
import { enteredMachines, type NodeMachine } from "../../../nodes/access/node-access.ts";
import { say } from "../../../text/say.ts";
import { orUnknown } from "../../../util/attempt.ts";
import type { ClusterContext, Places } from "../context.ts";
import { nodeSetup } from "../inspect/scan.ts";
import type { NodeCall } from "../operations/family.ts";
import type { ClusterOperations } from "../operations/index.ts";
import { etcdClientShell } from "./etcd-functions.ts";
import {
  armGuardian,
  disarmGuardian,
  type GuardianLaunch,
  listGuardians,
  tieGuardian,
} from "./guardian.ts";
import type { UndoPods } from "./in-pod.ts";
import { beatOnNode, stopWatcher } from "./node-heartbeat.ts";
import {
  armOnNode,
  disarmOnNode,
  holdOnNode,
  listOnNode,
  prepareOnNode,
  resumeOnNode,
} from "./on-node.ts";
import { compileFinish, type NodeScript } from "./script.ts";
import { type Shares, shareUndo, summarizeShares } from "./shares.ts";

export interface UndoTimers {
  readonly who: (ops: readonly Op[], signal: AbortSignal) => Promise<AutoUndo>;
  /** The timer is armed when this returns. Replaces one with the same id. */
  readonly arm: (undoTimer: UndoTimer, signal: AbortSignal) => Promise<void>;
  readonly turn: NonNullable<Target["turnUndoTimer"]>;
  readonly watch: RunnerWatch;
  /** Disarms the timer, waiting if it is firing. Returns false if it had fired. */
  readonly disarm: (id: string, signal: AbortSignal) => Promise<boolean>;
  readonly list: (signal: AbortSignal) => Promise<readonly UndoTimerState[]>;
}

/**
 * A cluster's undo timers. Without a `guardian`, only undos that nodes can run alone can be armed.
 */
export function clusterUndoTimers(
  context: Pick<ClusterContext, "machines" | "members" | "dir" | keyof Places>,
  operations: Pick<ClusterOperations, "undoTimer" | "shell">,
  guardian: GuardianLaunch | null,
  pods?: UndoPods,
): UndoTimers {
  const { layout, machines, members, dir, machineOf } = context;

  const byPod = machines.some(({ access }) => access.onDemand !== undefined);
  /** The nodes on which this process has armed each timer. */
  const holders = new Map<string, readonly NodeMachine[]>();
  const scriptFor = (machine: NodeMachine, calls: readonly NodeCall[]): NodeScript => ({
    calls,
    shell: `${operations.shell}\n${etcdClientShell(machine.name, members, layout)}`,
    setup: nodeSetup(machine, layout, members),
  });
  const onNodes = async (
    undoTimer: UndoTimer,
    { scripts, anyNode }: Shares,
    signal: AbortSignal,
  ): Promise<boolean> => {
    const nodes = [...scripts.keys()].map(machineOf);
    const results = await Promise.allSettled(
      nodes.map((machine) =>
        armOnNode(machine, undoTimer, scriptFor(machine, scripts.get(machine.name) ?? []), signal),
      ),
    );
    const failure = results.find((result) => result.status === "rejected");
    const armed = nodes.filter((_machine, index) => results[index]?.status === "fulfilled");
    if (failure === undefined || anyNode) holders.set(undoTimer.id, armed);
    if (failure === undefined) return true;
    const failed = nodes.filter((_machine, index) => results[index]?.status === "rejected");
    // Arm all nodes or none, unless one is enough: a partial timer would undo half a fault.
    await Promise.allSettled(
      (anyNode ? failed : nodes).map((machine) => disarmOnNode(machine, undoTimer.id, signal)),
    );
    if (anyNode && failed.length < nodes.length) return true;
    // A guardian can wait for unreachable nodes, but not for deleted ones.
    if (
      guardian === null ||
      byPod ||
      !isUnreachable(failure.reason) ||
      (await isAnyGone(nodes, signal))
    )
      throw failure.reason;
    return false;
  };
  const listOnNodes = async (signal: AbortSignal): Promise<readonly UndoTimerState[]> =>
    (
      await Promise.all(
        enteredMachines(machines).map((machine) =>
          ifReachable(machine, (each) => listOnNode(each, signal), [], signal),
        ),
      )
    ).flat();
  const disarm = (id: string, signal: AbortSignal): Promise<readonly (boolean | null)[]> =>
    Promise.all([
      disarmGuardian(dir, id, signal),
      ...enteredMachines(machines).map((machine) =>
        ifReachable(machine, (each) => disarmOnNode(each, id, signal), null, signal),
      ),
    ]);
  return {
    who: async (ops, signal) => {
      const shares = await shareUndo(ops, context, operations, { tryApi: true }, signal);
      if (shares.inPod !== undefined) await pods?.tryOut(signal);
      const who = summarizeShares(shares, pods?.namespace);
      return byPod && who.nodes.length > 0 ? { ...who, throughApi: true } : who;
    },
    arm: async (undoTimer, signal) => {
      // Rearming leaves a gap in which the API may go down. On a worker it is harmless if the timer
      // fires during the undo.
      if (
        byPod &&
        (await listOnNodes(signal)).some(
          ({ id, state, detail }) => id === undoTimer.id && state === "armed" && detail === "",
        )
      ) {
        await Promise.allSettled(
          enteredMachines(machines).map((machine) => stopWatcher(machine, undoTimer.id, signal)),
        );
        return;
      }
      holders.delete(undoTimer.id);
      await disarm(undoTimer.id, signal);
      const shares = await shareUndo(undoTimer.ops, context, operations, { tryApi: false }, signal);
      const ops = (await onNodes({ ...undoTimer, ops: shares.onNodes }, shares, signal))
        ? shares.guardian
        : undoTimer.ops;
      if (ops.length === 0) return;
      if (guardian === null) {
        throw createError(
          "TARGET_LACKS_CAPABILITY",
          say`the auto-undo timer for "${undoTimer.id}" cannot run on the nodes or on this machine`,
          say`no fault was injected, because the target does not support this auto-undo timer`,
        );
      }
      await armGuardian(dir, guardian, { ...undoTimer, ops }, signal);
      if (shares.inPod !== undefined) await pods?.arm({ ...undoTimer, ops: shares.inPod }, signal);
    },
    turn: async (undoTimer, between, signal) => {
      const nodes = holders.get(undoTimer.id) ?? [];
      if (nodes.length === 0 || rewindsEtcd(undoTimer.ops)) return false;
      // All have ended before anything continues, including the undo.
      const onEach = async (act: (machine: NodeMachine) => Promise<void>): Promise<void> => {
        for (const result of await Promise.allSettled(nodes.map(act)))
          if (result.status === "rejected") throw result.reason;
      };
      const callsOf = compileFinish(undoTimer.ops, operations);
      await onEach((each) =>
        prepareOnNode(each, undoTimer, scriptFor(each, callsOf(each.name)), signal),
      );
      await onEach((each) => holdOnNode(each, undoTimer, signal));
      await between();
      await onEach((each) => resumeOnNode(each, undoTimer, signal));
      return true;
    },
    watch: {
      throughApi: byPod,
      // An auto-undo pod keeps its deadline, but the guardian holds the same operations.
      covers: async (who, signal) =>
        typeof who !== "string" &&
        (await Promise.all(who.nodes.map((node) => hearsHeartbeat(machineOf(node), signal)))).every(
          Boolean,
        ),
      start: async (id) => {
        tieGuardian(dir, id);
        return (holders.get(id) ?? []).map(
          (machine) => (signal) => beatOnNode(machine, id, signal),
        );
      },
    },
    disarm: async (id, signal) =>
      ![
        ...(await disarm(id, signal)),
        await pods?.disarm(id, signal).catch(unlessApiIsDown),
      ].includes(false),
    list: async (signal) => {
      const inPods = (await pods?.list(signal).catch(unlessApiIsDown)) ?? [];
      return withGuardians(
        mergeTimerStates([...(await listOnNodes(signal)), ...inPods]),
        listGuardians(dir),
      );
    },
  };
}

/** Without systemd the undo could run twice at once. */
async function hearsHeartbeat({ access }: NodeMachine, signal: AbortSignal): Promise<boolean> {
  return (await orUnknown(access.tools(signal)))?.systemd === true;
}

function unlessApiIsDown(error: unknown): null {
  if (isTransient(error)) return null;
  throw error;
}

/**
 * Merges in the guardians. A guardian that died or couldn't connect isn't a failure if the nodes
 * hold all its operations.
 */
export function withGuardians(
  onNodes: readonly UndoTimerState[],
  guardians: readonly UndoTimerState[],
): readonly UndoTimerState[] {
  const isCovered = ({ id, ops }: UndoTimerState): boolean =>
    onNodes.some((each) => each.id === id && each.ops.length >= ops.length);
  const named = guardians.map((each) => ({
    ...each,
    detail: each.detail && `guardian on the runner's machine: ${each.detail}`,
  }));
  // The first entry for an id supplies the operations, so the one that holds more goes first.
  return mergeTimerStates([
    ...named.filter((each) => !isCovered(each)),
    ...onNodes,
    ...named.filter((each) => isCovered(each) && each.state !== "failed"),
  ]);
}

/**
 * Merges a timer's entries from several nodes. State precedence is firing, failed, armed, fired.
 * While one node still holds the undo of a restore, no restored member has started.
 */
export function mergeTimerStates(found: readonly UndoTimerState[]): readonly UndoTimerState[] {
  const byId = new Map<string, UndoTimerState>();
  for (const each of found) {
    const other = byId.get(each.id);
    if (other === undefined) byId.set(each.id, each);
    else {
      const states = new Set([other.state, each.state]);
      const state =
        (["firing", "failed", "armed"] as const).find((one) => states.has(one)) ?? "fired";
      byId.set(each.id, {
        ...other,
        ops: rewindsEtcd(each.ops) && !rewindsEtcd(other.ops) ? each.ops : other.ops,
        state,
        detail: [other.detail, each.detail].filter((part) => part !== "").join("; "),
      });
    }
  }
  return [...byId.values()];
}

/** Returns `otherwise` for a node that is off or gone, so that the others are still queried. */
async function ifReachable<T>(
  machine: NodeMachine,
  ask: (machine: NodeMachine) => Promise<T>,
  otherwise: T,
  signal: AbortSignal,
): Promise<T> {
  try {
    return await ask(machine);
  } catch (error) {
    signal.throwIfAborted();
    if (isUnreachable(error)) return otherwise;
    throw error;
  }
}

/** Whether any of these machines was deleted. */
async function isAnyGone(machines: readonly NodeMachine[], signal: AbortSignal): Promise<boolean> {
  const powers = await Promise.all(machines.map(({ access }) => orUnknown(access.power(signal))));
  return powers.includes("gone");
}

function isUnreachable(error: unknown): boolean {
  return (
    error instanceof FiredrillError &&
    (error.code === "TARGET_UNREACHABLE" || error.code === "NODE_REPLACED")
  );
}
