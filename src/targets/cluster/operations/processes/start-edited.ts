// Starting an etcd member with settings that are not its own. Manifest and unit are kept, and are what the next plain start goes by.

import { FiredrillError } from "../../../../core/errors.ts";
import type { Op } from "../../../../core/op.ts";
import { errorOf, waiting } from "../../../../core/recorded.ts";
import { say, type Text } from "../../../../text/say.ts";
import { deadline, monoMs } from "../../../../util/clock.ts";
import type { Json } from "../../../../util/json.ts";
import { poll } from "../../../../util/poll.ts";
import { runScript } from "../../../access/run-script.ts";
import { initialClusterFor } from "../../../etcd/initial-cluster.ts";
import { HELD, MANIFESTS, ORIGINAL } from "../../../layouts/kubeadm/paths.ts";
import { commandOf, withArguments } from "../../../layouts/kubeadm/static-pod-args.ts";
import { EDIT_FUNCTION } from "../../../layouts/kubeadm/static-pod-scripts.ts";
import { editedUnit } from "../../../layouts/systemd/edited.ts";
import { additionsOf, EDITED_ENVIRONMENT, EDITED_FILE } from "../../../layouts/systemd/unit-scripts.ts";
import type { ClusterContext, ClusterMember, NodeScan } from "../../context.ts";
import type { StaticPodOn, UnitOn } from "../../node-process.ts";
import { identityOf, lastLine } from "../../node-signal.ts";
import { ofRole, processesOf, startPod, untilThere } from "../../static-pods.ts";
import { ANEW_MS, endOrphan, KUBELET_ANEW } from "../../stuck-kubelet.ts";
import { service, startUnit, until } from "../../units.ts";

const ASK_MS = 30_000;
/** A member that joins writes its log before it answers; on a busy machine that is seconds. */
const JOINED_BUDGET_MS = 90_000;
const STATUS_DEADLINE_MS = 800;
/** The leader's snapshot is followed by a record in the log and by the data itself: all of it within a quarter of a second, measured. */
const SAVED_MS = 1_000;

/**
 * `member.start` with more arguments, or as one that joins. One that joins takes its part in the cluster from its own log from then on, so the
 * original settings are put back at once, which starts it once more: nothing of ours stays behind.
 */
export async function startEdited(
  op: Extract<Op, { op: "member.start" }>,
  on: StaticPodOn | UnitOn,
  context: ClusterContext,
  signal: AbortSignal,
): Promise<Json> {
  const from = monoMs();
  const scan = await context.scan(on.machine, signal);
  const running = ofRole(on, scan).map(identityOf).at(-1);
  if (running !== undefined) return { node: on.machine.name, role: on.role, did: "nothing: it runs", process: running };
  const args = [...(op.extraArgs ?? [])];
  if (op.joining === true) {
    args.push(
      `--initial-cluster=${await initialClusterFor(op.member, context.members, context.clients, signal)}`,
      "--initial-cluster-state=existing",
    );
  }
  const process =
    on.kind === "unit" ? await startEditedUnit(on, args, context, signal) : await startEditedPod(on, args, scan, context, signal);
  const edited = { node: on.machine.name, role: on.role, settings: "edited", args, process };
  if (op.joining !== true || op.extraArgs !== undefined) return { ...edited, tookMs: Math.round(monoMs() - from) };
  await untilJoined(context.memberOf(op.member), context, signal);
  const joinedMs = Math.round(monoMs() - from);
  const original = await (on.kind === "unit" ? startUnit(on, context, signal) : startPod(on, context, signal));
  return { ...edited, joinedMs, original, tookMs: Math.round(monoMs() - from) };
}

async function startEditedPod(
  pod: StaticPodOn,
  args: readonly string[],
  scan: NodeScan,
  context: ClusterContext,
  signal: AbortSignal,
): Promise<string> {
  const anew = await endOrphan(pod, scan, signal);
  const command = await putEdited(pod, args, anew, signal);
  return (await untilThere(pod, { mayEnd: false, command, anew }, context, signal)).identity;
}

async function startEditedUnit(on: UnitOn, args: readonly string[], context: ClusterContext, signal: AbortSignal): Promise<string> {
  const { machine, unit } = on;
  const ask = { timeoutMs: ASK_MS, what: say`reading how ${unit} starts` } as const;
  // `{ path=/usr/bin/etcd ; argv[]=/usr/bin/etcd --name a ; ignore_errors=no ; … }`
  const shown = await runScript(machine, 'systemctl show -p ExecStart --value "$1"', [unit], ask, signal);
  const { conf, environment } = editedUnit(unit, /argv\[\]=(.*?) ; ignore_errors=/s.exec(shown)?.[1] ?? "", args);
  const folder = additionsOf(unit);
  await runScript(machine, 'mkdir -p "$1"', [folder], { timeoutMs: ASK_MS, what: say`editing ${unit}` }, signal);
  await machine.access.writeFile(`${folder}/${EDITED_ENVIRONMENT}`, environment, 0o600, signal);
  await machine.access.writeFile(`${folder}/${EDITED_FILE}`, conf, 0o644, signal);
  await service(on, "edit_unit", [], signal);
  await until(on, true, context, signal);
  return (await processesOf(on, context, signal)).map(identityOf).at(-1) ?? "";
}

/** Gives the command that the process will have. */
async function putEdited(pod: StaticPodOn, args: readonly string[], anew: boolean, signal: AbortSignal): Promise<readonly string[]> {
  const { access } = pod.machine;
  const text = withArguments((await manifestOf(pod, signal)).toString("utf8"), args);
  // Beside the manifests, not among them: the kubelet runs whatever lies there.
  const file = `${ORIGINAL}/edited-${pod.manifest}`;
  const made = await access.script('mkdir -p -m 0700 "$1"', [ORIGINAL], {}, signal);
  if (made.exitCode !== 0) throw notEdited(pod, lastLine(made.stderr));
  await access.writeFile(file, text, 0o600, signal);
  const result = await access.script(
    `${EDIT_FUNCTION}\n${anew ? KUBELET_ANEW : ""}edit_manifest "$1" "$2"`,
    [pod.manifest, file],
    anew ? { timeoutMs: ANEW_MS } : {},
    signal,
  );
  if (result.exitCode !== 0) throw notEdited(pod, lastLine(result.stderr));
  return commandOf(text);
}

async function manifestOf(pod: StaticPodOn, signal: AbortSignal): Promise<Buffer> {
  for (const folder of [ORIGINAL, HELD, MANIFESTS]) {
    const found = await pod.machine.access.script('[ -f "$1" ]', [`${folder}/${pod.manifest}`], {}, signal);
    if (found.exitCode === 0) return pod.machine.access.readFile(`${folder}/${pod.manifest}`, signal);
  }
  throw notEdited(pod, say`there is none in ${[MANIFESTS, HELD, ORIGINAL].join(", ")}`);
}

/**
 * Until it knows the cluster from its own data. That is so before it answers: what it first proposes, its name and addresses, is often lost with the
 * connections that the leader's snapshot replaces, and then it serves nobody until its request time-out is over, 7 s with a kubeadm cluster's settings.
 */
async function untilJoined(member: ClusterMember, context: ClusterContext, signal: AbortSignal): Promise<void> {
  using budget = deadline(waiting(say`"${member.name}" joining`), JOINED_BUDGET_MS, signal);
  let savedAt: number | null = null;
  try {
    await poll(
      async (within) => {
        const status = await context.clients
          .of(member.name)
          .status(STATUS_DEADLINE_MS)
          .catch(() => null);
        if (status !== null && status.leaderId !== null && status.raftIndex > 0) return true;
        if (savedAt === null && (await hasSnapshot(member, within))) savedAt = monoMs();
        return savedAt !== null && monoMs() - savedAt >= SAVED_MS ? true : undefined;
      },
      { everyMs: 200, signal: budget.signal },
    );
  } catch (error) {
    if (!budget.expired()) throw error;
    throw errorOf(
      "TIMED_OUT",
      say`etcd on ${member.machine.name} was started to join and does not answer after ${`${JOINED_BUDGET_MS / 1000} s`}`,
      say`look at its log (${member.service.kind === "unit" ? `journalctl -u ${member.service.unit}` : "/var/log/pods"}) on the node, and at its data folder`,
      error,
    );
  }
}

/** Whether raft has saved a snapshot: a member that began with an empty folder has it from the leader. */
async function hasSnapshot({ machine, dataDir }: ClusterMember, signal: AbortSignal): Promise<boolean> {
  return (await machine.access.script('set -- "$1"/member/snap/*.snap && [ -e "$1" ]', [dataDir], {}, signal)).exitCode === 0;
}

function notEdited({ role, machine }: StaticPodOn, said: Text): FiredrillError {
  return errorOf(
    "TOOL_FAILED",
    say`the manifest of ${role} on ${machine.name} could not be edited: ${said}`,
    say`look at /etc/kubernetes on that node: ${`${machine.access.via} ls -laR /etc/kubernetes/firedrill`}`,
  );
}
