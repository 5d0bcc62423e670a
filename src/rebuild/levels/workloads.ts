// Follows the original's workloads in the copy. One runs once a pod of it has stayed ready on a new node.
import { findingText } from "../../core/backup/inspection.ts";
import { reading } from "../../core/backup/rebuild.ts";
import { getObjects, getString } from "../../core/kube/api-signs.ts";
import { counted, say } from "../../text/say.ts";
import { monoMs } from "../../util/clock.ts";
import { groupBy } from "../../util/group-by.ts";
import { findCondition, isTrue, workloadName } from "../original.ts";
import { findCause, findLostVolume } from "./causes.ts";
import { type CheckContext, type Checked, listNewNodes } from "./checks.ts";

/** A crashing pod without a readiness probe is ready for a moment after each start. */
const STEADY_MS = 15_000;

export interface Workloads {
  readonly stopped: readonly (Checked & { readonly name: string })[];
  /** For each that runs, since when, on the monotonic clock. */
  readonly runningSinceMs: readonly number[];
}

export function followWorkloads({ api, copy, ignore }: CheckContext): () => Promise<Workloads> {
  const { original } = copy;
  const readySinceMs = new Map<string, number>();
  return async () => {
    const nodes = await listNewNodes(api, copy);
    const places = new Set(["", ...nodes.map((node) => getString(node, "metadata", "name"))]);
    const [firstNodeAt = ""] = nodes.map((node) => getString(node, "metadata", "creationTimestamp")).toSorted();
    const events = (await api.list("/api/v1/events?fieldSelector=type=Warning"))
      .filter((event) => getString(event, "lastTimestamp") >= firstNodeAt)
      .toSorted((a, b) => getString(a, "lastTimestamp").localeCompare(getString(b, "lastTimestamp")));
    const warnings = new Map(events.map((event) => [getString(event, "involvedObject", "uid"), getString(event, "message")]));
    const pods = (await api.list("/api/v1/pods")).filter(
      (pod) => places.has(getString(pod, "spec", "nodeName")) && getString(pod, "metadata", "deletionTimestamp") === "",
    );
    const byWorkload = groupBy(pods, workloadName);
    const nowMs = monoMs();
    const stopped: Workloads["stopped"][number][] = [];
    const runningSinceMs: number[] = [];
    for (const workload of original.workloads.values()) {
      const own = byWorkload.get(workload.name) ?? [];
      const spells = own
        .filter((pod) => isTrue(pod, "Ready"))
        .map((pod) => {
          const restarts = getObjects(pod, "status", "containerStatuses").map((each) => Number(each["restartCount"]));
          return `${getString(pod, "metadata", "uid")} ${getString(findCondition(pod, "Ready"), "lastTransitionTime")} ${restarts.join()}`;
        });
      for (const spell of spells) if (!readySinceMs.has(spell)) readySinceMs.set(spell, nowMs);
      const sinceMs = Math.min(...spells.map((spell) => readySinceMs.get(spell) ?? nowMs));
      const cause =
        findLostVolume(workload, original) ??
        (nowMs - sinceMs >= STEADY_MS ? null : findCause(workload, own, { original, nodes, warnings, hasMirror: copy.mirror !== null }));
      if (cause === null) runningSinceMs.push(sinceMs);
      else
        stopped.push({
          ...cause,
          name: workload.name,
          ...(isIgnored(workload.name, ignore) && { answer: "warning", isFinal: spells.length === 0 || cause.isFinal === true }),
        });
    }
    const order = ["no", "unknown", "warning"];
    return { runningSinceMs, stopped: stopped.toSorted((a, b) => order.indexOf(a.answer) - order.indexOf(b.answer)) };
  };
}

function isIgnored(name: string, ignore: readonly string[]): boolean {
  return ignore.includes(name) || ignore.includes(name.replace(/^\S+ (.*)\/.*/, "Namespace $1"));
}

export function judgeWorkloads({ stopped, runningSinceMs: { length: running } }: Workloads): Checked {
  const [worst] = stopped;
  const isFinal = stopped.every((each) => each.isFinal === true);
  if (running === 0 && (worst === undefined || worst.answer === "warning"))
    return reading("unknown", say`no workload of the snapshot was seen to run`);
  if (worst === undefined) return { ...reading("yes", say`each workload has a pod that stayed ready (${running})`), isFinal };
  const note = say`${counted(stopped.length, "workload")} did not run, such as ${worst.name}: ${findingText({ ...worst, cure: null })}`;
  return { ...reading(worst.answer, note), isFinal };
}
