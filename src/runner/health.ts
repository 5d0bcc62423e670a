// Verifies that a target is healthy, which the next drill and the readers of its report rely on.

import { errorText } from "../core/errors.ts";
import { isComponentUp } from "../core/kube/client.ts";
import { isNodeReady } from "../core/kube/node-status.ts";
import { findCondition, type Node } from "../core/kube/objects.ts";
import { pollReads, UnreadError } from "../core/patient-read.ts";
import { harmfulResidue, type Target } from "../core/target/target.ts";
import { POWER_TEXT } from "../core/target/view.ts";
import { joinTexts } from "../text/lists.ts";
import { counted, say, type Text } from "../text/say.ts";
import { deadline, monoMs } from "../util/clock.ts";
import { removeLateKeys } from "./undo/late-keys.ts";

/**
 * A restarted node is ready within seconds and its pods within 40 s; a lease takeover takes 15 s;
 * images are already pulled.
 */
const HEALTHY_WITHIN_MS = 240_000;
const POLL_EVERY_MS = 1_000;
const LIST_WITHIN_MS = 10_000;

export interface Health {
  readonly healthy: boolean;
  /** Summary of what is healthy, or the problems found. */
  readonly because: Text;
  /** Members, machines and nodes that are down. */
  readonly down: readonly string[];
  readonly tookMs: number;
}

/**
 * Waits until all members vote and respond, all components, machines and nodes are up, and no
 * residue is left. A node that has been down since before `sinceMs`, by the wall clock, may stay so.
 */
export async function waitUntilHealthy(
  target: Target,
  sinceMs: number,
  signal: AbortSignal,
  withinMs: number = HEALTHY_WITHIN_MS,
): Promise<Health> {
  const startMs = monoMs();
  let wrong: readonly Text[] = [];
  let down: readonly string[] = [];
  using budget = deadline(say`waiting for the target to become healthy`, withinMs, signal);
  try {
    const because = await pollReads(
      async () => {
        const found = await readHealth(target, sinceMs, budget.signal);
        ({ wrong, down } = found);
        return wrong.length === 0 ? found.well : undefined;
      },
      { everyMs: POLL_EVERY_MS, signal: budget.signal },
    );
    return { healthy: true, because, down, tookMs: monoMs() - startMs };
  } catch (error) {
    signal.throwIfAborted();
    return {
      healthy: false,
      because:
        wrong.length === 0 || error instanceof UnreadError
          ? errorText(error)
          : joinTexts(wrong, ";"),
      down,
      tookMs: monoMs() - startMs,
    };
  }
}

async function readHealth(
  target: Target,
  sinceMs: number,
  signal: AbortSignal,
): Promise<{
  readonly wrong: readonly Text[];
  readonly down: readonly string[];
  readonly well: Text;
}> {
  const [view, found, listed] = await Promise.all([
    target.readState(signal),
    target.residue([], signal),
    listNodes(target, signal),
  ]);
  const wasDown = (node: Node): boolean =>
    !isNodeReady(node) &&
    Date.parse(findCondition(node, "Ready")?.lastTransitionTime ?? "") < sinceMs;
  const nodes = listed && listed.filter((node) => !wasDown(node));
  const stopped = (view.machines ?? []).filter(
    ({ name, power }) =>
      power !== "running" && !listed?.some((node) => node.metadata.name === name && wasDown(node)),
  );
  // Deleting keys needs a quorum.
  const residue =
    view.leader === null ? found : await removeLateKeys(target, found, () => undefined, signal);
  const components = view.kube?.components ?? [];
  // Without access to the control plane nodes no holder can be matched to a process.
  const leases = (view.kube?.leases ?? []).filter(({ role }) =>
    components.some((each) => each.role === role),
  );
  const wrong: readonly Text[] = [
    ...(view.members.length > 0 && view.leader === null ? [say`etcd has no leader`] : []),
    ...view.members.flatMap(({ name, answers, learner, alarms }) => [
      ...(answers ? [] : [say`etcd member ${name} does not answer`]),
      ...(learner ? [say`etcd member ${name} is a learner`] : []),
      ...alarms.map((alarm) => say`${alarm} is raised for ${name}`),
    ]),
    ...components.filter((each) => !isComponentUp(each)).map(({ name }) => say`${name} is not up`),
    ...(leases.every(({ holder }) => holder !== null)
      ? []
      : [say`a Kubernetes leader-election Lease has no known holder`]),
    ...stopped.map(({ name, power }) => say`the machine of ${name} is ${POWER_TEXT[power]}`),
    ...(nodes ?? [])
      .filter((node) => !isNodeReady(node))
      .map(({ metadata }) => say`node ${metadata.name} is not ready`),
    ...(nodes === null ? [say`could not list the nodes`] : []),
    ...harmfulResidue(residue).map(({ message, what }) => message ?? what),
  ];
  const counts = [
    say`${counted(view.members.length, "member")}`,
    say`${counted(components.length, "component")}`,
    say`${counted(nodes?.length ?? 0, "node")}`,
  ] as const;
  const down = new Set([
    ...view.members.filter(({ answers }) => !answers).map(({ name }) => name),
    ...stopped.map(({ name }) => name),
    ...(nodes ?? []).filter((node) => !isNodeReady(node)).map(({ metadata }) => metadata.name),
  ]);
  return {
    wrong,
    down: [...down],
    well: say`${joinTexts(counts.filter((count) => count.with?.[0] !== 0))} healthy, nothing left behind`,
  };
}

/** Null if the API does not respond; empty if the target has none. */
async function listNodes(target: Target, signal: AbortSignal): Promise<readonly Node[] | null> {
  if (target.kube === null) return [];
  try {
    return (await target.kube.list<Node>("nodes", { deadlineMs: LIST_WITHIN_MS }, signal)).items;
  } catch {
    signal.throwIfAborted();
    return null;
  }
}
