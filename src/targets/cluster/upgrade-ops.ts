// Upgrading nodes with kubeadm, and what a roll back needs to have before.

import { FiredrillError } from "../../core/errors.ts";
import type { Op } from "../../core/op.ts";
import { errorAs, errorOf } from "../../core/recorded.ts";
import { type Message, say, type Text } from "../../text/say.ts";
import type { Json } from "../../util/json.ts";
import type { NodeMachine } from "../access/node-access.ts";
import { runScript } from "../access/run-script.ts";
import { upgradeAside } from "../layouts/kubeadm/paths.ts";
import {
  UPGRADE_BEGIN,
  UPGRADE_BINARIES,
  UPGRADE_COPY_ASIDE,
  UPGRADE_DISCARD,
  UPGRADE_INSTALL,
} from "../layouts/kubeadm/upgrade-scripts.ts";
import { printArgv } from "../tools/exec.ts";
import type { ClusterContext, MachineOf } from "./context.ts";
import { passGate } from "./operations/upgrade/gate.ts";
import { rollBack } from "./operations/upgrade/rollback.ts";
import { requireDrained } from "./upgrade-drained.ts";
import { lastLines, restartKubelet, runOn, SYSTEMCTL_MS } from "./upgrade-run.ts";

export type UpgradeOp = Extract<Op, { op: `upgrade.${string}` }>;
type UpgradePlanOp = Extract<UpgradeOp, { op: "upgrade.plan" }>;
type UpgradeNodeOp = Extract<UpgradeOp, { op: "upgrade.node" }>;

/** kubeadm asks every component, and looks for images. */
const PLAN_MS = 180_000;
/** Programs of a hundred megabytes each, onto a slow disk. */
const COPY_MS = 120_000;
const SHOWN_CHARS = 2000;
/** By this a kubeadm of ours is known when its runner is gone. */
const MARK = ["env", "FIREDRILL_UPGRADE=1"];

/** Carries out one operation of an upgrade; gives what was done. `perform` does what is no upgrade's own, for the roll back. */
export async function performUpgradeOp(
  op: UpgradeOp,
  context: ClusterContext,
  machineOf: MachineOf,
  signal: AbortSignal,
  perform: (op: Op, signal: AbortSignal) => Promise<Json>,
): Promise<Json> {
  signal.throwIfAborted();
  if (op.op === "upgrade.rollBack") return rollBack(op, context, signal, perform);
  const machine = machineOf(op.node);
  switch (op.op) {
    case "upgrade.plan":
      return plan(machine, op, signal);
    case "upgrade.copyAside": {
      const what = say`copying aside what an upgrade changes`;
      const did = await runScript(machine, UPGRADE_COPY_ASIDE, [upgradeAside(op.tag), ""], { timeoutMs: COPY_MS, what }, signal);
      return { node: op.node, path: upgradeAside(op.tag), did };
    }
    case "upgrade.node":
      await requireDrained(op.node, context, signal);
      return upgrade(op, machine, signal);
    case "upgrade.gate":
      return passGate(op, machine, context, signal);
    case "upgrade.discardAside": {
      const what = say`removing the copy of an upgrade`;
      return {
        node: op.node,
        did: await runScript(machine, UPGRADE_DISCARD, [upgradeAside(op.tag)], { timeoutMs: COPY_MS, what }, signal),
      };
    }
  }
}

/** What `performUpgradeOp` does, in command lines where there are any. */
export function describeUpgradeOp(op: UpgradeOp, machineOf: MachineOf): string {
  if (op.op === "upgrade.rollBack") {
    const nodes = [...op.controlPlanes, ...op.workers].join(", ");
    return `where the upgrade was begun (${nodes}): stop the control plane, put back ${upgradeAside(op.tag)}, restore etcd from ${printArgv([op.snapshot])} on ${op.controlPlanes.join(", ")}, start what was stopped`;
  }
  const { via } = machineOf(op.node).access;
  const on = via === "" ? "" : `${via} `;
  switch (op.op) {
    case "upgrade.plan":
      return `${on}${printArgv(machineOf(op.node).controlPlane ? planArgv(op) : [`${op.binaries}/kubeadm`, "version"])}`;
    case "upgrade.copyAside":
      return `${on}tar manifests, pki, kubeconfigs, the kubelet's settings and the programs into ${upgradeAside(op.tag)}`;
    case "upgrade.node":
      return `${on}${printArgv(kubeadmArgv(op))} && ${on}cp ${op.binaries}/{kubeadm,kubelet,kubectl} over the node's && ${on}systemctl restart kubelet`;
    case "upgrade.gate":
      return [
        `wait until ${op.node} is ready with kubelet ${op.version}`,
        machineOf(op.node).controlPlane ? ", its API server too, and every etcd member is healthy" : "",
        op.command === undefined ? "" : `, and ${printArgv([...op.command, op.node])} ends with exit code 0`,
      ].join("");
    case "upgrade.discardAside":
      return `${on}rm -rf ${printArgv([upgradeAside(op.tag)])}`;
  }
}

function planArgv({ binaries, version, ignorePreflight }: UpgradePlanOp): readonly string[] {
  return [`${binaries}/kubeadm`, "upgrade", "plan", version, ...ignoring(ignorePreflight)];
}

function kubeadmArgv({ binaries, version, first, ignorePreflight }: UpgradeNodeOp): readonly string[] {
  const own = first ? ["apply", version, "--yes"] : ["node"];
  return [`${binaries}/kubeadm`, "upgrade", ...own, ...ignoring(ignorePreflight)];
}

function ignoring(checks: readonly string[]): readonly string[] {
  return checks.length === 0 ? [] : [`--ignore-preflight-errors=${checks.join(",")}`];
}

/** Why the new programs are not there in that version; null when they are. */
export async function lacksPrograms(
  machine: NodeMachine,
  { version, binaries }: Pick<UpgradePlanOp, "version" | "binaries">,
  signal: AbortSignal,
): Promise<Text | null> {
  const asked = await machine.access.script(UPGRADE_BINARIES, [binaries], { timeoutMs: SYSTEMCTL_MS }, signal);
  if (asked.exitCode !== 0) return lastLines(asked);
  const found = asked.stdout.trim();
  return found === version ? null : say`kubeadm in ${binaries} is ${found}`;
}

export function programsCure({ version, binaries }: Pick<UpgradePlanOp, "version" | "binaries">): Message {
  return say`put kubeadm, kubelet and kubectl ${version} into ${binaries} on every node, or say where they are: with: { binaries: /FOLDER }`;
}

/** Are the programs there, and does kubeadm see a way? */
async function plan(machine: NodeMachine, op: UpgradePlanOp, signal: AbortSignal): Promise<Json> {
  const { version, binaries } = op;
  const why = await lacksPrograms(machine, op, signal);
  if (why !== null) throw errorOf("TOOL_MISSING", say`"${machine.name}" cannot be upgraded to ${version}: ${why}`, programsCure(op));
  if (!machine.controlPlane) return { node: machine.name, binaries, version };
  const argv = planArgv(op);
  const planned = await runOn(machine, argv, PLAN_MS, signal);
  return { node: machine.name, binaries, version, argv, tookMs: Math.round(planned.tookMs), output: planned.stdout.slice(-SHOWN_CHARS) };
}

/** kubeadm ended with an error, or not at all: that is what a rehearsal is there to find. */
const FOUND: ReadonlySet<string> = new Set(["TOOL_FAILED", "TIMED_OUT"]);

async function upgrade(op: UpgradeNodeOp, machine: NodeMachine, signal: AbortSignal): Promise<Json> {
  // Before kubeadm: a roll back has to know that something may have changed, whatever happens next.
  await runScript(machine, UPGRADE_BEGIN, [upgradeAside(op.tag)], { timeoutMs: SYSTEMCTL_MS, what: say`beginning an upgrade` }, signal);
  const argv = kubeadmArgv(op);
  const kubeadm = await runOn(machine, [...MARK, ...argv], op.timeoutMs, signal).catch((error: unknown) => {
    throw error instanceof FiredrillError && FOUND.has(error.code) ? errorAs("NOT_ACCOMPLISHED", error) : error;
  });
  await runScript(machine, UPGRADE_INSTALL, [op.binaries], { timeoutMs: COPY_MS, what: say`putting the new programs in place` }, signal);
  await restartKubelet(machine, signal);
  const { stdout, tookMs } = kubeadm;
  return { node: op.node, version: op.version, argv, kubeadmMs: Math.round(tookMs), output: stdout.trim().slice(-SHOWN_CHARS) };
}
