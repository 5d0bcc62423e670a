// Static pods: stopped by taking their manifest away, so that the kubelet does not start them again, and started by putting the same file back.
// Whether that worked is read off the processes on the node, never off the API, whose mirror pods say what was and not what is.

import { FiredrillError } from "../../core/errors.ts";
import { errorOf, waiting } from "../../core/recorded.ts";
import { type Message, say } from "../../text/say.ts";
import { deadline, monoMs } from "../../util/clock.ts";
import type { Json } from "../../util/json.ts";
import { poll } from "../../util/poll.ts";
import { MANIFESTS, ORIGINAL } from "../layouts/kubeadm/paths.ts";
import { commandOf } from "../layouts/kubeadm/static-pod-args.ts";
import { MANIFEST_FUNCTIONS } from "../layouts/kubeadm/static-pod-scripts.ts";
import type { ClusterContext, NodeProcess, NodeScan } from "./context.ts";
import type { StaticPodOn, UnitOn } from "./node-process.ts";
import { identityOf, lastLine, signalOnNode } from "./node-signal.ts";
import { ANEW_MS, BUSY_MS, endOrphan, isRuntimeBusy, KUBELET_ANEW, nudge, nudgesAfterMs } from "./stuck-kubelet.ts";

type Scan = Pick<ClusterContext, "scan">;

/** A static pod has 30 s to end (kubeadm writes no other grace period, the default is 30 s), and the kubelet looks at its folder at least every 20 s. */
const STOP_BUDGET_MS = 75_000;
/** The kubelet's rescan of its folder (20 s), a restart of it, and the container. */
const START_BUDGET_MS = 120_000;
/** A kubelet may be between two starts of it (systemd waits up to 10 s), or its node may be booting. */
const KUBELET_AWAY_MS = 15_000;
const LOOK_EVERY_MS = 150;
/** A kubelet that is stuck ends nothing: after this long its SIGTERM is ours to send. */
const TERM_AFTER_MS = 5_000;
/** A process must stay away, or be there, this long: the kubelet may start it once more while it is being told that its manifest is gone. */
const SETTLE_MS = 700;
/** The same after SIGKILL: seen 1.5 s after its end on a busy machine, and whoever kills etcd is about to change its data. */
const SETTLE_KILLED_MS = 2_000;

/** The processes of a role on a node, by one scan. */
export async function processesOf(pod: StaticPodOn | UnitOn, context: Scan, signal: AbortSignal): Promise<readonly NodeProcess[]> {
  return ofRole(pod, await context.scan(pod.machine, signal));
}

/** Those of its role in a scan, oldest first. */
export function ofRole({ role }: StaticPodOn | UnitOn, scan: NodeScan): readonly NodeProcess[] {
  return scan.processes.filter((process) => process.role === role);
}

/** Takes the manifest away and waits until the process is gone: by the kubelet's SIGTERM, or by SIGKILL. */
export async function stopPod(pod: StaticPodOn, how: "term" | "kill", context: Scan, signal: AbortSignal): Promise<Json> {
  const from = monoMs();
  const before = await context.scan(pod.machine, signal);
  const manifest = await moveManifest("hold_manifest", pod, signal);
  const was = ofRole(pod, before);
  const kubelet = before.processes.some(({ role, stopped }) => role === "kubelet" && !stopped);
  for (const process of was) {
    if (how === "kill") await signalOnNode(pod.machine, process, "KILL", signal);
    else {
      // One that is held by SIGSTOP does not hear the kubelet; and where no kubelet runs, nobody else asks it to end.
      if (!kubelet) await signalOnNode(pod.machine, process, "TERM", signal);
      if (process.stopped) await signalOnNode(pod.machine, process, "CONT", signal);
    }
  }
  const goneMs = was.length === 0 && manifest === "already held" ? 0 : await untilGone(pod, how, context, signal);
  return { ...named(pod), manifest, how, was: was.map(identityOf), goneMs: Math.round(goneMs), tookMs: Math.round(monoMs() - from) };
}

async function untilGone(pod: StaticPodOn, how: "term" | "kill", context: Scan, signal: AbortSignal): Promise<number> {
  const from = monoMs();
  let goneAt: number | null = null;
  const told = new Set<string>();
  using budget = deadline(waiting(say`the end of ${say`${pod.role} on ${pod.machine.name}`}`), STOP_BUDGET_MS, signal);
  try {
    return await poll(
      async (within) => {
        const left = await processesOf(pod, context, within);
        if (left.length === 0) {
          goneAt ??= monoMs();
          return monoMs() - goneAt >= (how === "kill" ? SETTLE_KILLED_MS : SETTLE_MS) ? goneAt - from : undefined;
        }
        goneAt = null;
        // One that the kubelet started before it knew, or has not got round to ending.
        const late = monoMs() - from > TERM_AFTER_MS;
        for (const process of left) {
          if (how === "kill") await signalOnNode(pod.machine, process, "KILL", within);
          else if (late && !told.has(identityOf(process))) {
            told.add(identityOf(process));
            await signalOnNode(pod.machine, process, "TERM", within);
          }
        }
        return undefined;
      },
      { everyMs: LOOK_EVERY_MS, signal: budget.signal },
    );
  } catch (error) {
    if (!budget.expired()) throw error;
    throw errorOf(
      "TIMED_OUT",
      say`${pod.role} on ${pod.machine.name} still runs ${`${STOP_BUDGET_MS / 1000} s`} after its manifest was taken away`,
      seeKubeletLog(pod),
      error,
    );
  }
}

/**
 * Puts the manifest back as it was and waits until a process is there. One that runs by an edited manifest is stopped first: a kubelet that is to
 * replace a pod may start the new one beside the old, which then holds the port.
 */
export async function startPod(pod: StaticPodOn, context: Scan, signal: AbortSignal): Promise<Json> {
  const from = monoMs();
  const scan = await context.scan(pod.machine, signal);
  let before = ofRole(pod, scan);
  const edited = before.length > 0 && (await isEdited(pod, signal));
  if (edited) {
    // Its log is synced, so nothing is lost; asked politely, etcd waits 7 s for watches that do not end by themselves (its request timeout).
    await stopPod(pod, "kill", context, signal);
    before = [];
  }
  const anew = before.length === 0 && (await endOrphan(pod, scan, signal));
  const manifest = await moveManifest("release_manifest", pod, signal, anew);
  if (manifest === "in place" && before.length > 0) {
    return { ...named(pod), manifest, did: "nothing: it runs", process: before.map(identityOf).at(-1) ?? null };
  }
  const command = edited ? await commandInPlace(pod, signal) : null;
  const process = await untilThere(pod, { mayEnd: before.length > 0, command, anew }, context, signal);
  return {
    ...named(pod),
    manifest,
    edited,
    process: process.identity,
    kubeletRestarted: process.nudged,
    tookMs: Math.round(monoMs() - from),
  };
}

async function isEdited(pod: StaticPodOn, signal: AbortSignal): Promise<boolean> {
  return (await pod.machine.access.script('[ -e "$1/$2" ]', [ORIGINAL, pod.manifest], {}, signal)).exitCode === 0;
}

async function commandInPlace({ machine, manifest }: StaticPodOn, signal: AbortSignal): Promise<readonly string[]> {
  return commandOf((await machine.access.readFile(`${MANIFESTS}/${manifest}`, signal)).toString("utf8"));
}

/** What a process has to be to count as the one that was started. */
export interface Awaited {
  /** One that ran before may be on its way out, and counts when it has stayed a while. */
  readonly mayEnd: boolean;
  /**
   * What it must have been started with, where the manifest is another one than before. A kubelet that has not yet noticed starts the container of the old
   * one once more, up to a second or two after its end, and would then have that run for minutes beside its etcd that is away: it is killed.
   */
  readonly command: readonly string[] | null;
  /** The kubelet was started anew for it. */
  readonly anew: boolean;
}

/** Waits until a process of this static pod runs. */
export async function untilThere(
  pod: StaticPodOn,
  { mayEnd, command, anew }: Awaited,
  context: Scan,
  signal: AbortSignal,
): Promise<{ readonly identity: string; readonly nudged: boolean }> {
  const from = monoMs();
  let nudged = anew;
  let kubeletUp = from;
  const nudgeAfter = [...nudgesAfterMs(pod, anew)];
  let since: { readonly identity: string; readonly at: number } | null = null;
  using budget = deadline(waiting(say`starting ${say`${pod.role} on ${pod.machine.name}`}{@wait}`), START_BUDGET_MS, signal);
  try {
    return await poll(
      async (within) => {
        const scan = await context.scan(pod.machine, within);
        const process = ofRole(pod, scan).at(-1);
        if (process === undefined) {
          since = null;
          kubeletUp = scan.processes.some(({ role, stopped }) => role === "kubelet" && !stopped) ? monoMs() : kubeletUp;
          if (monoMs() - kubeletUp > KUBELET_AWAY_MS) throw noKubelet(pod, scan);
          const overdueMs = monoMs() - from - (nudgeAfter[0] ?? Number.POSITIVE_INFINITY);
          if (overdueMs > BUSY_MS || (overdueMs > 0 && !(await isRuntimeBusy(pod, within)))) {
            nudgeAfter.shift();
            nudged = true;
            await nudge(pod, scan, within);
          }
          return undefined;
        }
        if (command !== null && !(await runs(pod, process, command, within))) {
          await signalOnNode(pod.machine, process, "KILL", within);
          return undefined;
        }
        const found = identityOf(process);
        if (since?.identity !== found) since = { identity: found, at: monoMs() };
        return !mayEnd || monoMs() - since.at >= SETTLE_MS ? { identity: found, nudged } : undefined;
      },
      { everyMs: LOOK_EVERY_MS, signal: budget.signal },
    );
  } catch (error) {
    if (!budget.expired()) throw error;
    throw errorOf(
      "TIMED_OUT",
      say`${pod.role} on ${pod.machine.name} has no process ${`${START_BUDGET_MS / 1000} s`} after its manifest was put back`,
      seeKubeletLog(pod),
      error,
    );
  }
}

/** Whether a process was started with just this command; one that has gone was not. */
async function runs({ machine }: StaticPodOn, { pid }: NodeProcess, command: readonly string[], signal: AbortSignal): Promise<boolean> {
  const { exitCode, stdout } = await machine.access.script('tr "\\0" "\\n" < "/proc/$1/cmdline"', [`${pid}`], {}, signal);
  return exitCode === 0 && stdout.trimEnd() === command.join("\n");
}

/** Holds a static pod's process where it is (SIGSTOP). The kubelet kills it when its liveness probe has failed often enough (about 80 s). */
export async function pausePod(pod: StaticPodOn | UnitOn, context: Scan, signal: AbortSignal): Promise<Json> {
  const found = await processesOf(pod, context, signal);
  const process = found.at(-1);
  if (process === undefined)
    throw errorOf("TARGET_UNREACHABLE", say`${pod.role} on ${pod.machine.name} is not running and cannot be paused`, say`start it first`);
  if (process.stopped) return { ...named(pod), did: "nothing: it is paused", process: identityOf(process) };
  await signalOnNode(pod.machine, process, "STOP", signal);
  await untilStopped(pod, process, true, context, signal);
  return { ...named(pod), did: "SIGSTOP", process: identityOf(process) };
}

/** Lets every paused process of the role go on (SIGCONT). */
export async function resumePod(pod: StaticPodOn | UnitOn, context: Scan, signal: AbortSignal): Promise<Json> {
  const paused = (await processesOf(pod, context, signal)).filter(({ stopped }) => stopped);
  for (const process of paused) {
    await signalOnNode(pod.machine, process, "CONT", signal);
    await untilStopped(pod, process, false, context, signal);
  }
  const did = paused.length === 0 ? "nothing: it is not paused" : "SIGCONT";
  return { ...named(pod), did, processes: paused.map(identityOf) };
}

const SIGNAL_BUDGET_MS = 10_000;

async function untilStopped(
  pod: StaticPodOn | UnitOn,
  process: NodeProcess,
  wanted: boolean,
  context: Scan,
  signal: AbortSignal,
): Promise<void> {
  using budget = deadline(
    waiting(say`${wanted ? "SIGSTOP" : "SIGCONT"} of ${say`${pod.role} on ${pod.machine.name}`}{@signal}`),
    SIGNAL_BUDGET_MS,
    signal,
  );
  await poll(
    async (within) => {
      const now = (await processesOf(pod, context, within)).find((each) => identityOf(each) === identityOf(process));
      return now === undefined || now.stopped === wanted ? true : undefined;
    },
    { everyMs: 50, signal: budget.signal },
  );
}

function noKubelet(pod: StaticPodOn, scan: NodeScan): FiredrillError {
  const { via } = pod.machine.access;
  const [what, cure]: readonly [Message, Message] = scan.processes.some(({ role }) => role === "kubelet")
    ? [
        say`the manifest of ${pod.role} on ${pod.machine.name} is in place, but the kubelet there is paused, so nothing starts it`,
        say`resume the kubelet: ${`${via} pkill -CONT kubelet`}`,
      ]
    : [
        say`the manifest of ${pod.role} on ${pod.machine.name} is in place, but the kubelet there is down, so nothing starts it`,
        say`start the kubelet: ${`${via} systemctl start kubelet`}`,
      ];
  return errorOf("TARGET_FAILED_TO_START", what, cure);
}

function seeKubeletLog({ machine }: StaticPodOn): Message {
  return say`look at the kubelet's log: ${`${machine.access.via} journalctl -u kubelet`}`;
}

async function moveManifest(
  what: "hold_manifest" | "release_manifest",
  pod: StaticPodOn,
  signal: AbortSignal,
  anew = false,
): Promise<string> {
  const text = `${MANIFEST_FUNCTIONS}\n${anew ? KUBELET_ANEW : ""}${what} "$1"`;
  const result = await pod.machine.access.script(text, [pod.manifest], anew ? { timeoutMs: ANEW_MS } : {}, signal);
  if (result.exitCode === 0) return result.stdout.trim();
  const said = result.exitCode === 3 ? result.stdout : result.stderr;
  throw errorOf(
    "TOOL_FAILED",
    say`the manifest of ${pod.role} on ${pod.machine.name} could not be moved: ${lastLine(said)}`,
    say`look at /etc/kubernetes on that node: ${`${pod.machine.access.via} ls -la /etc/kubernetes/manifests`}`,
  );
}

function named({ machine, role }: StaticPodOn | UnitOn): { readonly node: string; readonly role: string } {
  return { node: machine.name, role };
}
