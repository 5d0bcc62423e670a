// Checks that the original cluster's workloads run in the copy that was rebuilt from its backup. A
// workload runs once one of its pods has stayed ready on a new node, and none keeps crashing.

import { type AnyObject, getObjects, getString } from "../../../core/kube/api-signs.ts";
import { isBeingDeleted } from "../../../core/kube/deletion.ts";
import { findCondition } from "../../../core/kube/objects.ts";
import { abbreviateList } from "../../../text/lists.ts";
import { counted, say, type Text } from "../../../text/say.ts";
import { monoMs } from "../../../util/clock.ts";
import { findingText } from "../../backups/core/inspection.ts";
import { reading } from "../../backups/core/rebuild.ts";
import type { Original } from "../../backups/kit/original.ts";
import {
  isTrue,
  listTeamWorkloads,
  type Workload,
  workloadName,
} from "../../backups/kit/workload.ts";
import { findCause, findLostVolume, findOwnFault, type Situation } from "./causes.ts";
import { type CheckContext, type Checked, isIgnored, listNewNodes } from "./checks.ts";

/** A crashing pod without a readiness probe is ready for a while after each start. */
const STEADY_MS = 15_000;

export interface Workloads {
  readonly stopped: readonly (Checked & { readonly name: string })[];
  /** For each that runs, since when, on the monotonic clock. */
  readonly runningSinceMs: readonly number[];
  /** Those that run with fewer ready pods than they had. */
  readonly reduced: readonly Text[];
  /** Counts without the workloads of Kubernetes and its add-ons. */
  readonly team: { readonly running: number; readonly total: number };
}

export function followWorkloads(
  context: CheckContext,
  now: () => number = monoMs,
): () => Promise<Workloads> {
  const { copy, ignore } = context;
  const team = listTeamWorkloads(copy.original.workloads);
  const mayExcuse = !wasDying(copy.original, team);
  const spells = new Map<string, number>();
  const readySinceMs = (pod: AnyObject): number => {
    const spell = [
      getString(pod, "metadata", "uid"),
      getString(findCondition(pod, "Ready"), "lastTransitionTime"),
      countRestarts(pod),
    ].join();
    spells.set(spell, spells.get(spell) ?? now());
    return spells.get(spell) ?? 0;
  };
  return async () => {
    const { pods, ...situation } = await readSituation(context);
    const found = {
      stopped: [] as Workloads["stopped"][number][],
      runningSinceMs: [] as number[],
      reduced: [] as Text[],
    };
    for (const workload of copy.original.workloads.values()) {
      const { name, readyPods } = workload;
      const own = pods.get(name) ?? [];
      const steady = own.filter(
        (pod) => isTrue(pod, "Ready") && now() - readySinceMs(pod) >= steadyAfterMs(pod),
      );
      // Pods that found no room say nothing about the backup, but one that was placed has to work.
      const failing = own.filter(
        (pod) => !steady.includes(pod) && getString(pod, "spec", "nodeName") !== "",
      );
      const lost = findLostVolume(workload, copy.original);
      if (lost === null && hasEnoughPods(workload, steady.length, failing.length)) {
        found.runningSinceMs.push(Math.min(...steady.map(readySinceMs)));
        if (steady.length < readyPods && !name.startsWith("DaemonSet "))
          found.reduced.push(`${name} ${steady.length}/${readyPods}`);
        continue;
      }
      const suspects = failing.length > 0 ? failing : own;
      const isExcused = mayExcuse && failsAsBefore(workload, suspects);
      const cause =
        lost ?? noteIfDownBefore(workload, findCause(workload, suspects, situation), isExcused);
      const isFinal = cause.isFinal === true || !own.some((pod) => isTrue(pod, "Ready"));
      found.stopped.push({
        ...cause,
        name,
        ...((cause.answer === "warning" || isIgnored(name, ignore)) && {
          answer: "warning",
          isFinal,
        }),
      });
    }
    const order = ["no", "unknown", "warning"];
    const down = new Set(found.stopped.map(({ name }) => name));
    return {
      ...found,
      team: { running: team.filter(({ name }) => !down.has(name)).length, total: team.length },
      stopped: found.stopped.toSorted((a, b) => order.indexOf(a.answer) - order.indexOf(b.answer)),
    };
  };
}

async function readSituation({
  api,
  copy,
}: CheckContext): Promise<
  Situation & { readonly pods: ReadonlyMap<string, readonly AnyObject[]> }
> {
  const nodes = await listNewNodes(api, copy);
  const places = new Set(["", ...nodes.map((node) => getString(node, "metadata", "name"))]);
  const [firstNodeAt = ""] = nodes
    .map((node) => getString(node, "metadata", "creationTimestamp"))
    .toSorted();
  const events = (await api.list("/api/v1/events?fieldSelector=type=Warning"))
    .filter((event) => getString(event, "lastTimestamp") >= firstNodeAt)
    .toSorted((a, b) => getString(a, "lastTimestamp").localeCompare(getString(b, "lastTimestamp")));
  const warnings = new Map(
    events.map((event) => [getString(event, "involvedObject", "uid"), getString(event, "message")]),
  );
  const pods = (await api.list("/api/v1/pods")).filter(
    (pod) => places.has(getString(pod, "spec", "nodeName")) && !isBeingDeleted(pod),
  );
  return {
    original: copy.original,
    nodes,
    warnings,
    hasMirror: copy.mirror !== null,
    pods: Map.groupBy(pods, workloadName),
  };
}

function countRestarts(pod: AnyObject): number {
  return getObjects(pod, "status", "containerStatuses").reduce(
    (sum, each) => sum + Number(each["restartCount"]),
    0,
  );
}

/** A container that has crashed must outlive its last run. */
function steadyAfterMs(pod: AnyObject): number {
  const lastRunsMs = getObjects(pod, "status", "containerStatuses").map((each) => {
    const time = (field: string): number =>
      Date.parse(getString(each, "lastState", "terminated", field));
    // One that never started has the start time 1970.
    return time("startedAt") > 0 ? time("finishedAt") - time("startedAt") : 0;
  });
  return STEADY_MS + Math.max(0, ...lastRunsMs);
}

/** Pods may fail only beyond the number that the snapshot shows to be needed. */
function hasEnoughPods(
  { readyPods, unplacedPods }: Workload,
  steady: number,
  failing: number,
): boolean {
  return steady > 0 && (failing === 0 || (readyPods > 0 && steady >= readyPods + unplacedPods));
}

/** In such a cluster, a pod may have crashed only because of the outage. */
function wasDying({ nodes }: Original, team: readonly Workload[]): boolean {
  const down = team.filter(({ readyPods }) => readyPods === 0);
  return (
    nodes.some((node) => !isTrue(node, "Ready")) ||
    down.some(({ unplacedPods }) => unplacedPods > 0) ||
    down.length > team.length / 2
  );
}

function failsAsBefore({ pod }: Workload, pods: readonly AnyObject[]): boolean {
  const fault = findOwnFault(pod);
  return fault !== null && pods.length > 0 && pods.every((each) => findOwnFault(each) === fault);
}

function noteIfDownBefore(
  { name, readyPods }: Workload,
  cause: Checked,
  isExcused: boolean,
): Checked {
  if (readyPods > 0) return cause;
  const note = say`${findingText({ ...cause, cure: null })}; this workload already had no ready pod when the snapshot was taken`;
  if (isExcused) return reading("warning", note);
  const advice =
    cause.cureMessage ?? cause.cure ?? say`if you don't need it, pass --ignore "${name}"`;
  return { ...cause, ...reading(cause.answer, note, advice) };
}

export function judgeWorkloads({
  stopped,
  reduced,
  team,
  runningSinceMs: { length: running },
}: Workloads): Checked {
  const [worst] = stopped;
  const isFinal = stopped.every((each) => each.isFinal === true);
  if (team.running === 0 && (worst === undefined || worst.answer === "warning")) {
    if (team.total > 0)
      return reading(
        "unknown",
        say`none of your own workloads ran, and those of Kubernetes and its add-ons don't count`,
        say`get at least one of the ignored workloads running`,
      );
    const none = say`the snapshot has no workloads besides those of Kubernetes itself`;
    const advice = say`if that is expected, pass --ignore workloads`;
    return { ...reading("unknown", none, advice), isFinal };
  }
  const note =
    worst === undefined
      ? say`each workload has a pod that stayed ready (${running})`
      : say`${counted(stopped.length, "workload")} did not come back, such as ${worst.name}: ${findingText({ ...worst, cure: null })}`;
  return {
    ...reading(
      worst?.answer ?? "yes",
      reduced.length === 0
        ? note
        : say`${note}; these workloads have fewer ready pods than before: ${abbreviateList(reduced, 10)}`,
    ),
    isFinal,
  };
}
