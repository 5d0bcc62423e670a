// Checks on a shared cluster before its first fault: clock skew, active rollouts, and controllers
// that would intervene.

import { findHealers } from "../../../clients/kube/healers.ts";
import { errorText, FiredrillError } from "../../../core/errors.ts";
import type { RawKube } from "../../../core/kube/api-signs.ts";
import type { KubeClient } from "../../../core/kube/client.ts";
import { confineKube } from "../../../core/kube/confine.ts";
import { CONTROL_PLANE_LABEL } from "../../../core/kube/node-roles.ts";
import type {
  DaemonSet,
  KubeObject,
  KubeResource,
  Node,
  Workload,
} from "../../../core/kube/objects.ts";
import type { Permission } from "../../../core/kube/permission.ts";
import { rawOrThrow } from "../../../core/patient-kube.ts";
import { joinClauses } from "../../../core/records/recorded.ts";
import type {
  Circumstances,
  Claim,
  Claimant,
  ClockOffset,
  Precautions,
  Unread,
} from "../../../core/target/precautions.ts";
import { enteredMachines } from "../../../nodes/access/node-access.ts";
import { say, type Text } from "../../../text/say.ts";
import { sleep } from "../../../util/clock.ts";
import type { ClusterContext } from "../context.ts";
import { claimCluster } from "./claim.ts";
import { claimByKey } from "./claim-key.ts";
import { measureClockOffset } from "./clocks.ts";
import { findRollouts } from "./rollouts.ts";

const MAX_TRIES = 3;
const RETRY_PAUSE_MS = 2000;

/** Permissions needed to detect rollouts. */
export const ROLLOUT_PERMISSIONS: readonly Permission[] = (
  ["deployments", "daemonsets", "statefulsets", "nodes"] as const
).map((on) => ({
  verbs: ["list"],
  on,
  purpose: say`check for rollouts in progress`,
}));

export function clusterPrecautions(
  context: Pick<ClusterContext, "machines" | "kube" | "clients" | "workers">,
): Precautions {
  return {
    claim: (claimant, signal) =>
      context.kube === null && context.machines.length === 0
        ? claimByKey(context.clients, claimant, signal)
        : claimWithPods(context, claimant, signal),
    findings: (signal, namespaces) =>
      readCircumstances(
        { ...context, kube: context.kube && confineKube(context.kube, namespaces) },
        signal,
      ),
  };
}

/** Node pods are removed with the claim, because the suite's next run may need other nodes. */
async function claimWithPods(
  context: Pick<ClusterContext, "machines" | "kube" | "workers">,
  claimant: Claimant,
  signal: AbortSignal,
): Promise<Claim> {
  const claim = await claimCluster(context, claimant, signal);
  const release = async (): Promise<void> => {
    await using _claim = claim;
    await context.workers?.leave();
  };
  return { ...claim, [Symbol.asyncDispose]: release };
}

/** Runs all checks in one pass. A failed read is reported and doesn't block the others. */
export async function readCircumstances(
  { machines, kube }: Pick<ClusterContext, "machines" | "kube">,
  signal: AbortSignal,
  retryPauseMs = RETRY_PAUSE_MS,
): Promise<Circumstances> {
  const notAsked: Text[] = [];
  const readClock = async (machine: (typeof machines)[number]): Promise<ClockOffset | null> => {
    const { value, unread } = await tryToRead(
      () => measureClockOffset(machine, signal),
      1,
      0,
      signal,
    );
    if (unread !== undefined)
      notAsked.push(say`${say`the clock of ${machine.name}`}: ${unread.why}`);
    return value ?? null;
  };
  const [clocks, found] = await Promise.all([
    Promise.all(enteredMachines(machines).map(readClock)),
    kube === null ? { underWay: [], healers: [] } : readApi(kube, retryPauseMs, signal),
  ]);
  return {
    clocks: clocks.filter((clock) => clock !== null),
    ...found,
    notAsked,
    ...(kube?.namespaces && { isConfined: true }),
  };
}

type Read<T> = { readonly value?: T; readonly unread?: Unread };

async function tryToRead<T>(
  work: () => Promise<T>,
  tries: number,
  pauseMs: number,
  signal: AbortSignal,
): Promise<Read<T>> {
  for (let tried = 1; ; tried++) {
    try {
      return { value: await work() };
    } catch (error) {
      signal.throwIfAborted();
      if (!(error instanceof FiredrillError)) throw error;
      const isForbidden = error.code === "KUBE_FORBIDDEN";
      if (isForbidden || tried === tries) return { unread: { why: errorText(error), isForbidden } };
    }
    await sleep(pauseMs, signal);
  }
}

/** Reads each kind separately, so that a forbidden one doesn't hide another's rollout. */
async function readApi(
  kube: KubeClient,
  pauseMs: number,
  signal: AbortSignal,
): Promise<Pick<Circumstances, "underWay" | "stuck" | "healers" | "unread">> {
  const list = <T extends KubeObject>(resource: KubeResource): Promise<Read<readonly T[]>> =>
    tryToRead(
      async () => (await kube.list<T>(resource, { cached: true }, signal)).items,
      MAX_TRIES,
      pauseMs,
      signal,
    );
  const [deployments, daemonSets, statefulSets, nodes, healers] = await Promise.all([
    list<Workload>("deployments"),
    list<DaemonSet>("daemonsets"),
    list<Workload>("statefulsets"),
    list<Node>("nodes"),
    // A confined run takes no node down, so nothing would repair one.
    tryToRead(
      async () =>
        kube.namespaces === undefined ? await findHealers(failWhenOverloaded(kube), signal) : [],
      MAX_TRIES,
      pauseMs,
      signal,
    ),
  ]);
  const { moving, stuck } = await findRollouts(
    kube,
    {
      deployments: deployments.value,
      daemonSets: daemonSets.value,
      statefulSets: statefulSets.value,
    },
    signal,
  );
  const failures = [deployments, daemonSets, statefulSets, nodes].flatMap(
    ({ unread }) => unread ?? [],
  );
  const unreadChanges = failures.find(({ isForbidden }) => !isForbidden) ?? failures[0];
  // The healer search reads these three kinds too, and treats a forbidden one as empty.
  const unreadHealers =
    healers.unread ??
    [deployments, daemonSets, nodes].find(({ unread }) => unread?.isForbidden === true)?.unread;
  return {
    underWay: [...detectUpgrade(nodes.value ?? []), ...moving],
    stuck,
    healers: healers.value ?? [],
    unread: {
      ...(unreadChanges && { underWay: unreadChanges }),
      ...(unreadHealers && { healers: unreadHealers }),
    },
  };
}

/**
 * A raw call returns any status, and the healer search would treat a 429 or 504 as an empty list.
 */
function failWhenOverloaded(kube: KubeClient): RawKube {
  return { raw: (...call) => rawOrThrow(kube, ...call) };
}

/** Only the control plane counts, because workers may lag for months. */
function detectUpgrade(nodes: readonly Node[]): Circumstances["underWay"] {
  const versions = new Map<string, string[]>();
  for (const { metadata, status } of nodes) {
    if (metadata.labels?.[CONTROL_PLANE_LABEL] === undefined) continue;
    const version = status?.nodeInfo?.kubeletVersion ?? "unknown";
    versions.set(version, [...(versions.get(version) ?? []), metadata.name]);
  }
  const [first, ...others] = [...versions].map(
    ([version, on]) => say`${on.join(", ")} at ${version}{@version}`,
  );
  if (first === undefined || others.length === 0) return [];
  return [
    say`the control plane's kubelets have different versions, as during an upgrade: ${joinClauses(first, ...others)}`,
  ];
}
