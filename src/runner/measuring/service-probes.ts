// Prepares `service` probes: their destinations and placement. A probe that discovers its own
// Services is left out if it has nothing to ask. One that can't work refuses the run.

import { createError, errorAndAdvice, errorReason, FiredrillError } from "../../core/errors.ts";
import type { KubeClient } from "../../core/kube/client.ts";
import { KubeError } from "../../core/kube/status.ts";
import { isServiceRto } from "../../core/objective.ts";
import { retryRead } from "../../core/patient-read.ts";
import type { Plan } from "../../core/plan.ts";
import type { Playbook, Registry } from "../../core/playbook.ts";
import type { ProbeSpec } from "../../core/probe.ts";
import { declaredProbe, SERVICE_PROBE } from "../../core/records/customers.ts";
import { joinClauses, recordField, recordReason } from "../../core/records/recorded.ts";
import { atSite, siteTarget } from "../../core/sites/sites.ts";
import { isOptionalProbe } from "../../core/target/playbook-needs.ts";
import type { Target } from "../../core/target/target.ts";
import type { Journal } from "../../journal/journal.ts";
import {
  NO_SERVICE,
  probeImage,
  type ServiceParams,
  serviceParams,
} from "../../probes/kinds/service.ts";
import type { ProbeSetup } from "../../probes/protocol.ts";
import { describeRequest } from "../../probes/request/fields.ts";
import { type Destinations, findDestinations } from "../../probes/service/find.ts";
import { type Placement, placeProbe } from "../../probes/service/place.ts";
import {
  createPod,
  findPlaces,
  type Place,
  refuseTraffic,
  STARTS_WITHIN_MS,
} from "../../probes/service/pod.ts";
import type { Destination } from "../../probes/service/requests.ts";
import { nameRepeats, type WorkingProbe } from "../../probes/service/working-probe.ts";
import { abbreviateList, distinctTexts, joinTexts } from "../../text/lists.ts";
import { counted, type Message, say, type Text } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
import type { Adapters } from "../adapters.ts";
import type { GuardFinding } from "../guards/finding.ts";
import { refuse } from "../guards/guards.ts";
import { refusePods, type Switchable } from "./refuse-pods.ts";
import { describeTeamRequests, limitRoutedRequests, refuseWrites } from "./team-requests.ts";

/** Added to the longest fault, during which the API may be down. */
const SILENCE_MS = 120_000;
/** A broken node can hide an outage from its own pods, or be the only one that has it. */
const MAX_ASKING_NODES = 3;

export interface ServiceContext {
  readonly adapters?: Adapters | undefined;
  readonly playbook: Playbook;
  readonly registry: Registry;
  readonly target: Target;
  readonly plan: Plan;
}

interface Planned extends Destinations {
  readonly places: readonly Place[];
  readonly isBesideVictim?: true;
  readonly kube: KubeClient;
}

/** A probe that promises nothing here. */
interface LeftOut {
  readonly leftOut: Text;
  /** Set if only simulated nodes could take its pod. */
  readonly simulated?: Place;
}

/** For the plan: the requests that the application will get. Only reads. */
export async function previewServiceProbes(
  context: ServiceContext,
  signal: AbortSignal,
): Promise<readonly GuardFinding[]> {
  const findings: GuardFinding[] = [];
  for (const probe of context.playbook.probes.filter(({ type }) => type === SERVICE_PROBE)) {
    if (lacksKubernetes(context, probe)) continue;
    try {
      const planned = await planProbe(atSite(context, probe.site), probe, signal);
      if ("leftOut" in planned) {
        const detail = say`probe "${probe.id}" will send no request: ${planned.leftOut}`;
        findings.push({ guard: "requests", ok: true, ...recordReason("detail", detail) });
        continue;
      }
      const { asked, isBesideVictim } = planned;
      for (const text of describeTeamRequests(probe, asked))
        findings.push({ guard: "requests", ok: true, ...recordReason("detail", text) });
      const requests = asked
        .filter(({ settings }) => settings.team === undefined)
        .map(({ settings }) => describeRequest(settings));
      // Workloads without a Service are judged by their replicas.
      if (requests.length === 0) continue;
      const image = probeImage(serviceParams.parse(probe.params));
      const interval = formatDuration(probe.everyMs);
      const sends = isBesideVictim
        ? say`probe "${probe.id}" sends ${requests.join(", ")} every ${interval}, from a pod (${image}) on a control plane node, whose pods keep running`
        : say`probe "${probe.id}" sends ${requests.join(", ")} every ${interval}, from ${counted(planned.places.length, "pod")} (${image}) on nodes that the drill doesn't touch`;
      const detail = asked.some(({ frontPage }) => frontPage !== undefined)
        ? joinClauses(sends, say`it asks a Service's front page instead if that answers quickly`)
        : sends;
      findings.push({ guard: "requests", ok: true, ...recordReason("detail", detail) });
    } catch (error) {
      findings.push(refuseProbe(context.playbook, probe, error, signal));
    }
  }
  return findings;
}

interface PlacingContext extends ServiceContext {
  readonly runId: string;
  readonly journal: Journal;
  readonly shell: ProbeSetup["shell"];
  readonly onPlaced?: (destinations: Destinations, placement: Placement) => void;
}

/**
 * Returns the playbook with each `service` probe replaced by its working instances, and the
 * objectives updated to match.
 */
export async function placeServiceProbes(
  context: PlacingContext,
  signal: AbortSignal,
): Promise<Playbook> {
  const { playbook, journal } = context;
  const probes: ProbeSpec[] = [];
  for (const probe of playbook.probes) {
    if (probe.type !== SERVICE_PROBE) {
      probes.push(probe);
      continue;
    }
    try {
      const planned = await planProbe(atSite(context, probe.site), probe, signal);
      if ("leftOut" in planned) await leaveOut(context, probe, planned, signal);
      else probes.push(...(await place(context, probe, planned, signal)));
    } catch (error) {
      const finding = refuseProbe(playbook, probe, error, signal);
      journal.append({ type: "guard.checked", data: finding });
      refuse([finding]);
    }
  }
  return playbook.probes.some(({ type }) => type === SERVICE_PROBE)
    ? { ...playbook, probes, objectives: rebindObjectives(playbook, probes) }
    : playbook;
}

async function leaveOut(
  context: PlacingContext,
  probe: ProbeSpec,
  { leftOut, simulated }: LeftOut,
  signal: AbortSignal,
): Promise<void> {
  const { target, runId, journal } = context;
  const { kube } = siteTarget(target, probe.site);
  // Simulated nodes come with real policies, and a trial there should meet the same refusal.
  if (simulated !== undefined && kube !== null) {
    const params = serviceParams.parse(probe.params);
    await createPod(kube, { runId, params, place: simulated, silenceMs: 0, dryRun: true }, signal);
  }
  journal.append({
    type: "probe.skipped",
    data: {
      probe: probe.id,
      ...recordField("why", leftOut),
      ...(lacksKubernetes(context, probe) && { lacksKubernetes: true }),
    },
  });
}

async function place(
  context: PlacingContext,
  probe: ProbeSpec,
  planned: Planned,
  signal: AbortSignal,
): Promise<readonly ProbeSpec[]> {
  const { playbook, registry, target, plan, runId, journal, shell } = context;
  const { asked, unasked, objections, watched, places, kube } = planned;
  const note = (kind: "evidence" | "deviation", text: Message): void =>
    void journal.append({ type: "note", data: { kind, ...recordField("text", text) } });
  const connection = siteTarget(target, probe.site).connection().kube;
  if (connection === null) throw noPods();
  const image = probeImage(serviceParams.parse(probe.params));
  note(
    "evidence",
    say`waiting up to ${formatDuration(STARTS_WITHIN_MS)} for each probing pod of probe "${probe.id}" to start and answer (image ${image})`,
  );
  const timesRecovery = playbook.objectives.some(
    (each) => isServiceRto(each) && (each.probes.length === 0 || each.probes.includes(probe.id)),
  );
  const silenceMs = podSilenceMs(plan);
  const placement = await (context.adapters?.placeProbe ?? placeProbe)(
    {
      probe,
      destinations: asked,
      places,
      kube,
      connection,
      shell,
      runId,
      silenceMs,
      timesRecovery,
    },
    signal,
  );
  const working = nameRepeats(placement.working);
  // Where another pod of the same zone gets answers, the failure is that of one node.
  const isOfNode = ({ subject }: Placement["failing"][number]): boolean =>
    places.every(({ zone }) => zone === null) &&
    working.some(({ placed }) => placed.subject === subject);
  const failing = placement.failing.filter((each) => !isOfNode(each));
  // A workload that can't be asked makes the run inconclusive, but the others are still judged.
  const mustAllWork = watched === undefined && !isOptionalProbe(probe, registry);
  refuseFailing(asked, { working, failing }, mustAllWork);
  if (!working.some(isLimited)) {
    const why = say`no selected workload can be sent requests, so the limits of probe "${probe.id}" don't apply`;
    journal.append({
      type: "probe.skipped",
      data: { probe: probe.id, isUnneeded: true, ...recordField("why", why) },
    });
  }
  for (const { subject, node, why } of placement.failing)
    if (watched !== undefined)
      note(
        "deviation",
        say`probe "${probe.id}" skips a Service that is already failing before the drill: ${why}`,
      );
    else {
      const what = say`requests to ${subject} from ${node}, which already failed before the drill: ${why}`;
      journal.append({ type: "paths.skipped", data: recordField("what", what) });
    }
  for (const objection of objections)
    note("deviation", say`probe "${probe.id}" skips a Service: ${errorAndAdvice(objection)}`);
  if (unasked.length > 0)
    note(
      "deviation",
      say`probe "${probe.id}" sends no requests to ${abbreviateList(unasked)}; name a Service explicitly to include it`,
    );
  const beside = planned.isBesideVictim && { isBesideVictim: true as const };
  for (const { placed } of working)
    journal.append({ type: "probe.placed", data: { ...placed, ...beside } });
  context.onPlaced?.(planned, { working, failing });
  return working.map(({ spec }) => ({ ...spec, site: probe.site }));
}

/** Whether an optional probe meets etcd alone, as in a playbook that runs with or without Kubernetes. */
function lacksKubernetes({ target, registry }: ServiceContext, probe: ProbeSpec): boolean {
  return isOptionalProbe(probe, registry) && siteTarget(target, probe.site).kube === null;
}

/** How long a probing pod goes on without hearing from the runner. */
export function podSilenceMs({ steps }: Plan): number {
  return SILENCE_MS + Math.max(0, ...steps.map(({ deadlineMs }) => deadlineMs));
}

function isLimited({ placed }: WorkingProbe): boolean {
  return placed.isOnlooker !== true;
}

/**
 * Routes and onlookers are extras, so their failures refuse no run. A request that the team listed
 * always does, and so does a Service whose pods the drill takes: a pass would claim too much.
 */
function refuseFailing(
  asked: readonly Destination[],
  { working, failing }: Placement,
  mustAllWork: boolean,
): void {
  const needed = asked.filter(
    ({ route, isOnlooker }) => route === undefined && isOnlooker !== true,
  );
  const listReasons = (some: readonly Destination[]): readonly Message[] =>
    failing
      .filter(({ subject }) => some.some((each) => each.subject === subject))
      .map(({ why }) => why);
  const relied = listReasons(
    asked.filter(
      ({ settings, route, isHit }) =>
        isHit === true || (settings.team !== undefined && route === undefined),
    ),
  );
  const reasons = distinctTexts(relied.length > 0 ? relied : listReasons(needed));
  if (reasons.length > 0 && (relied.length > 0 || mustAllWork || !working.some(isLimited)))
    throw createError(
      "GUARD_REFUSED",
      say`requests already fail before any fault is injected: ${joinTexts(reasons.slice(0, 3), ";")}`,
      asked.some(({ isHit }) => isHit !== undefined)
        ? say`to ask another Service, name it as NAMESPACE/NAME in "service"`
        : undefined,
    );
}

function rebindObjectives(
  playbook: Playbook,
  probes: readonly ProbeSpec[],
): Playbook["objectives"] {
  return playbook.objectives.flatMap((objective) => {
    const named = probes
      .map(({ id }) => id)
      .filter((id) => objective.probes.includes(declaredProbe(id)));
    const others = objective.probes.filter(
      (id) => !playbook.probes.some((probe) => probe.id === id),
    );
    return objective.probes.length > 0 && named.length + others.length === 0
      ? []
      : [{ ...objective, probes: [...named, ...others] }];
  });
}

/** Asks again after a lost connection, which says nothing about the cluster's Services. */
async function planProbe(
  context: ServiceContext,
  probe: ProbeSpec,
  signal: AbortSignal,
): Promise<Planned | LeftOut> {
  return await retryRead(() => readProbePlan(context, probe, signal), signal);
}

/** The API was unreachable or overloaded. */
function isUnanswered(error: unknown): boolean {
  if (error instanceof KubeError && [429, 502, 503, 504].includes(error.status.code)) return true;
  return error instanceof FiredrillError && error.code === "KUBE_UNREACHABLE";
}

async function readProbePlan(
  { playbook, registry, target, plan }: ServiceContext,
  probe: ProbeSpec,
  signal: AbortSignal,
): Promise<Planned | LeftOut> {
  const params = serviceParams.parse(probe.params);
  const { kube } = target;
  const isOptional = isOptionalProbe(probe, registry);
  if (params.url === "" && params.service === NO_SERVICE)
    return { leftOut: say`the probe is turned off (service: none)` };
  if (kube === null || !runsRealPods(target)) {
    if (isOptional) return { leftOut: noPods().said };
    throw noPods();
  }
  const hit = new Set(
    plan.steps.flatMap(({ victims, workloadsHit = [] }) => [...victims, ...workloadsHit]),
  );
  const destinations = await findDestinations(kube, params, hit, signal, playbook.workloads).catch(
    (error: unknown): LeftOut => {
      if (isOptional && error instanceof FiredrillError && error.code === "NOTHING_PICKED")
        return { leftOut: errorAndAdvice(error) };
      throw error;
    },
  );
  if ("leftOut" in destinations) return destinations;
  refuseWrites(destinations.asked, target);
  await refuseTraffic(kube, params, signal);
  const zones = destinations.asked.some(({ isZonal }) => isZonal) ? "each" : params.zones;
  const { places, ...beside } = await choosePlaces(kube, { ...params, zones }, plan, signal);
  const simulated = places.find(({ isSimulated }) => isSimulated);
  if (isOptional && simulated !== undefined) return { leftOut: noPods().said, simulated };
  return {
    ...destinations,
    // A front page may be costly, so on production the team has to name it.
    asked: limitRoutedRequests(destinations.asked, target).map((each) =>
      target.environment === "production" ? { ...each, frontPage: undefined } : each,
    ),
    // A workload's own verdict counts the requests of one pod.
    places: params.workloads === undefined ? places.flatMap(spreadPlace) : places,
    ...beside,
    kube,
  };
}

/** Shares the nodes out among several pods. With `zones: each`, the zones do that already. */
function spreadPlace({ zone, nodes }: Place): readonly Place[] {
  const shares = Map.groupBy(nodes, (_, index) => (zone === null ? index % MAX_ASKING_NODES : 0));
  return [...shares.values()].map((own) => ({ zone, nodes: own }));
}

/**
 * A restore of three servers leaves no other node. It stops only their processes though, and their
 * pods keep running.
 */
async function choosePlaces(
  kube: KubeClient,
  params: ServiceParams,
  { steps, target }: Plan,
  signal: AbortSignal,
): Promise<Pick<Planned, "places" | "isBesideVictim">> {
  const hit = new Set(steps.flatMap(({ victims }) => victims));
  try {
    return { places: await findPlaces(kube, params, hit, signal) };
  } catch (error) {
    const isCrowded = error instanceof FiredrillError && error.code === "NOTHING_PICKED";
    if (!isCrowded || steps.some(({ nodesDown }) => nodesDown !== undefined)) throw error;
    for (const { name } of target.members) hit.delete(name);
    return { places: await findPlaces(kube, params, hit, signal), isBesideVictim: true };
  }
}

/**
 * Whether the target runs pods. A real cluster does even if Firedrill can't reach its nodes. The
 * local target only simulates them.
 */
export function runsRealPods({ type, capabilities }: Target): boolean {
  return type === "cluster" || capabilities.has("container");
}

export function noPods(): FiredrillError {
  return createError("TARGET_LACKS_CAPABILITY", say`this target runs no real pods`);
}

/** The finding for a probe whose pod could not be planned or started. */
export function refuseProbe(
  playbook: Switchable,
  { id }: ProbeSpec,
  error: unknown,
  signal: AbortSignal,
): GuardFinding {
  if (!(error instanceof FiredrillError && isUnanswered(error)))
    return refusePods(playbook, say`probe "${id}"`, error, signal);
  signal.throwIfAborted();
  const what = say`could not check whether probe "${id}" can send requests: ${error.said}`;
  return { guard: "requests", ok: false, ...recordReason("detail", errorReason(error, what)) };
}
