// Starts a `service` probe's pods and tries each request before any fault, so that an existing
// failure is not mistaken for an outage.

import { openForwarder } from "../../clients/kube/port-forward.ts";
import type { KubeClient, KubeConnection } from "../../core/kube/client.ts";
import { isMeshed } from "../../core/kube/mesh.ts";
import type { ProbeSpec } from "../../core/probe.ts";
import { bestEffort } from "../../util/attempt.ts";
import { probeImage, serviceParams } from "../kinds/service.ts";
import type { ProbeSetup } from "../protocol.ts";
import { type AgentLink, openLink } from "./link.ts";
import { awaitPod, createPod, type Place, type PodRequest, requireStarted } from "./pod.ts";
import { AGENT_PORT, type AgentPod } from "./protocol.ts";
import type { Destination } from "./requests.ts";
import { buildCandidates, type Failing, tryDestination } from "./try-destination.ts";
import { buildTeamCandidates, tryTeamRequests } from "./try-team-requests.ts";
import { describeWorkingProbe, type WorkingProbe } from "./working-probe.ts";

/** Starts a pod, or returns one that already runs and has no jobs. */
export type PodProvider = (
  kube: KubeClient,
  request: PodRequest,
  signal: AbortSignal,
  linkTo: (pod: AgentPod) => AgentLink,
) => Promise<AgentPod>;

export interface Placing {
  readonly providePod?: PodProvider;
  readonly probe: ProbeSpec;
  readonly destinations: readonly Destination[];
  readonly places: readonly Place[];
  readonly kube: KubeClient;
  readonly connection: KubeConnection;
  readonly shell: ProbeSetup["shell"];
  readonly runId: string;
  readonly silenceMs: number;
  /** An RTO binds the probe, and a slow page would blur its time. */
  readonly timesRecovery: boolean;
}

export interface Placement {
  readonly working: readonly WorkingProbe[];
  readonly failing: readonly (Failing & { readonly node: string })[];
}

export async function placeProbe(placing: Placing, signal: AbortSignal): Promise<Placement> {
  const { probe, destinations, places, kube, shell, runId, silenceMs } = placing;
  const params = serviceParams.parse(probe.params);
  const candidates = await Promise.all(
    destinations
      .filter(({ settings }) => settings.team === undefined)
      .map((each) => buildCandidates(each, { kube, shell }, signal)),
  );
  const byWorkload = await buildTeamCandidates(destinations, { kube, shell }, signal);
  using forwarder = openForwarder(placing.connection, kube);
  const linkTo = (pod: AgentPod): AgentLink =>
    openLink((within) => forwarder.dialPod(pod.namespace, pod.name, AGENT_PORT, within), pod.token);
  const providePod: PodProvider = placing.providePod ?? createPod;
  const pods: AgentPod[] = [];
  const placeOne = async (place: Place): Promise<Placement> => {
    const pod = await providePod(kube, { runId, params, place, silenceMs }, signal, linkTo);
    pods.push(pod);
    using first = linkTo(pod);
    const running = await awaitPod(
      kube,
      pod,
      probeImage(params),
      (within) => first.ask({ op: "clock" }, within),
      signal,
    );
    const trying = { ...placing, openLink: () => linkTo(pod), isMeshed: isMeshed(running) };
    const tried = await Promise.all([
      ...candidates.map((each) => tryDestination(each, trying, signal)),
      ...byWorkload.map((own) => tryTeamRequests(own, trying, signal)),
    ]);
    const node = running.spec?.nodeName ?? "";
    return {
      failing: tried.flat().flatMap((each) => ("why" in each ? { ...each, node } : [])),
      working: tried.flat().flatMap((chosen) => {
        if ("why" in chosen) return [];
        const { spec, placed } = describeWorkingProbe(placing, chosen, { node, zone: place.zone });
        return { spec: { ...spec, params: { ...spec.params, pod, job: spec.id } }, placed };
      }),
    };
  };
  let working: readonly WorkingProbe[] = [];
  try {
    const results = await Promise.allSettled(places.map(placeOne));
    // No pod can stand in for that of another zone.
    const byZone = Map.groupBy(results, (_, index) => places[index]?.zone);
    const placements = [...byZone.values()].flatMap(requireStarted);
    working = placements.flatMap((each) => each.working);
    return { working, failing: placements.flatMap((each) => each.failing) };
  } finally {
    // The run's clean-up removes those that this misses.
    for (const pod of pods.filter(
      (each) => !working.some(({ spec }) => spec.params["pod"] === each),
    ))
      await bestEffort(
        kube.remove("pods", pod.name, { namespace: pod.namespace, gracePeriodSeconds: 0 }, signal),
      );
  }
}
