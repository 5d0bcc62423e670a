// Reads the settings, events and logs of a failed workload's pods. What can't be read is left out.

import type { KubeClient } from "../../../../core/kube/client.ts";
import {
  eventTimeMs,
  type KubeEvent,
  type KubeObject,
  type KubeResource,
  type Pod,
  type Service,
} from "../../../../core/kube/objects.ts";
import { retryRead } from "../../../../core/patient-read.ts";
import { orUnknown } from "../../../../util/attempt.ts";
import { findErrorKind } from "../../core/error-kinds.ts";
import { isProbeKill, readLogSign, readPodSigns } from "../../core/pod-signs.ts";
import type { PodChange, PodDiagnosis } from "../../core/records.ts";
import { readOutputMask } from "../../deploy/output-mask.ts";
import { lastLines } from "../../deploy/programs.ts";
import type { Mask } from "../../deploy/secrets.ts";
import { listNewErrors } from "./error-lines.ts";
import {
  type DataObject,
  listMentions,
  listUses,
  type Neighbours,
  type Sources,
} from "./find-dependencies.ts";
import { type LogSource, type PodLog, readPodLog } from "./pod-log.ts";

export interface DiagnosisRequest extends Neighbours, LogSource {
  /**
   * Only then are logs and the messages of events kept. Elsewhere they may hold customers' data.
   */
  readonly isDisposable: boolean;
  /** The last change of each pod. */
  readonly pods: readonly PodChange[];
  /** By pod, from before it vanished. */
  readonly savedLogs: ReadonlyMap<string, PodLog>;
  /** The shapes of the errors that its pods logged before the fault. Null if no log was read. */
  readonly earlierErrors: readonly string[] | null;
  /** The run's start, in ms since 1970. */
  readonly sinceMs: number;
}

/** One pod. A StatefulSet's pods share their name over time, so only the uid tells them apart. */
interface Subject {
  readonly name: string;
  readonly uid: string | undefined;
  readonly pod: Pod | null;
  readonly log: PodLog | null;
  readonly isGone: boolean;
}

interface Surroundings {
  readonly mask: Mask | null;
  readonly services: readonly Service[];
  readonly sources: Sources;
  /** The shapes of all errors from before the fault. Null if those are unknown. */
  readonly known: ReadonlySet<string> | null;
}

const MAX_LIVE_PODS = 3;
const MAX_KILLED_PODS = 2;
const MAX_EVENTS = 5;
const MAX_LOG_LINES = 10;

/**
 * Diagnoses the least healthy live pods, those whose logs were saved before they vanished, and
 * those that a probe killed.
 */
export async function diagnoseWorkload(
  request: DiagnosisRequest,
  signal: AbortSignal,
): Promise<readonly PodDiagnosis[]> {
  const { kube, isDisposable, traits, savedLogs, sinceMs } = request;
  const [namespace = ""] = traits.name.split("/");
  const list = <T extends KubeObject>(resource: KubeResource) =>
    listReadable<T>(kube, resource, namespace, signal);
  const names = request.pods
    .filter(({ state }) => state !== "gone" && state !== "terminating")
    .toSorted(
      (a, b) =>
        Number(a.state === "ready") - Number(b.state === "ready") || b.restarts - a.restarts,
    )
    .slice(0, MAX_LIVE_PODS)
    .map(({ pod }) => pod);
  const vanished = [...savedLogs.values()].map(({ pod }) => pod);
  const [allEvents, pods, mask, logs, services, maps, secrets] = await Promise.all([
    list<KubeEvent>("events"),
    list<Pod>("pods"),
    isDisposable ? orUnknown(readOutputMask(kube, { namespace }, vanished, signal)) : null,
    isDisposable
      ? Promise.all(names.map((pod) => orUnknown(readPodLog(request, pod, signal))))
      : [],
    isDisposable ? list<Service>("services") : [],
    isDisposable ? list<DataObject>("configmaps") : [],
    isDisposable ? list<DataObject>("secrets") : [],
  ]);
  const events = allEvents
    .filter((event) => event.involvedObject?.kind === "Pod" && eventTimeMs(event) >= sinceMs)
    .filter((event) => event.type === "Warning" || isProbeKill(event))
    .toSorted((a, b) => eventTimeMs(a) - eventTimeMs(b));
  const live = names.map((name, index): Subject => {
    const log = logs[index] ?? null;
    const pod = log?.pod ?? pods.find(({ metadata }) => metadata.name === name) ?? null;
    return { name, uid: pod?.metadata.uid, pod, log, isGone: false };
  });
  const subjects = addFormerPods(live, events, pods, request);
  const known = listKnownShapes(subjects, request);
  const surroundings = { mask, services, sources: { ConfigMap: maps, Secret: secrets }, known };
  return subjects.map((subject) => {
    const own = events.filter(({ involvedObject }) => isAbout(subject, involvedObject));
    return {
      pod: subject.name,
      ...(subject.isGone && { isGone: true }),
      ...readPodSigns(subject.pod, own),
      ...summarizeEvents(own, mask, sinceMs),
      ...summarizeLog(subject, surroundings, request),
      ...(subject.pod && { uses: listUses(subject.pod, surroundings.sources, request) }),
    };
  });
}

/** Empty if they can't be read, which only costs a cause some of its evidence. */
async function listReadable<T extends KubeObject>(
  kube: KubeClient,
  resource: KubeResource,
  namespace: string,
  signal: AbortSignal,
): Promise<readonly T[]> {
  const reading = retryRead(() => kube.list<T>(resource, { namespace }, signal), signal);
  return (await orUnknown(reading))?.items ?? [];
}

function isAbout({ name, uid }: Subject, object: KubeEvent["involvedObject"]): boolean {
  return object?.name === name && (uid === undefined || (object.uid ?? uid) === uid);
}

/** Adds the pods whose logs were saved, and those of which only a probe's kill is left. */
function addFormerPods(
  live: readonly Subject[],
  events: readonly KubeEvent[],
  pods: readonly Pod[],
  request: DiagnosisRequest,
): readonly Subject[] {
  const saved = [...request.savedLogs].map(
    ([name, log]): Subject => ({
      name,
      uid: log.pod.metadata.uid,
      pod: log.pod,
      log,
      isGone: true,
    }),
  );
  const killed = events
    .filter(isProbeKill)
    .map(({ involvedObject: { name = "", uid } = {} }): Subject => {
      const pod = pods.find(({ metadata }) => metadata.name === name && metadata.uid === uid);
      return { name, uid, pod: pod ?? null, log: null, isGone: pod === undefined };
    })
    .filter(({ name }) => request.pods.some(({ pod }) => pod === name))
    .slice(0, MAX_KILLED_PODS);
  return [...live, ...saved, ...killed].filter(
    ({ name, uid }, index, all) =>
      !all.slice(0, index).some((each) => isAbout(each, { name, ...(uid && { uid }) })),
  );
}

function listKnownShapes(
  subjects: readonly Subject[],
  { earlierErrors, faultAtMs, traits }: DiagnosisRequest,
): ReadonlySet<string> | null {
  if (faultAtMs === undefined) return null;
  const logs = subjects.flatMap(({ log }) => log ?? []);
  const hasOldLog = logs.some(
    ({ pod: { metadata } }) =>
      traits.pods.some(({ name }) => name === metadata.name) &&
      Date.parse(metadata.creationTimestamp ?? "") < faultAtMs - 1000,
  );
  if (earlierErrors === null && !hasOldLog) return null;
  const earlier = logs.flatMap(({ errors }) => errors).filter(({ atMs }) => atMs < faultAtMs);
  return new Set([...(earlierErrors ?? []), ...earlier.map(({ shape }) => shape)]);
}

function summarizeEvents(
  events: readonly KubeEvent[],
  mask: Mask | null,
  sinceMs: number,
): Pick<PodDiagnosis, "podEvents" | "killedAtMs"> {
  // One event stands for all kills of its kind, which may have begun before the run.
  const killsMs = events
    .filter(isProbeKill)
    .flatMap((event) => [Date.parse(event.firstTimestamp ?? ""), eventTimeMs(event)])
    .filter((atMs) => atMs >= sinceMs);
  const lines = events.map(
    ({ reason = "", message = "" }) =>
      lastLines(mask?.(`${reason}: ${message}`) ?? "", Infinity)[0] ?? reason.replaceAll(/\W/g, ""),
  );
  return {
    podEvents: [...new Set(lines)].slice(-MAX_EVENTS),
    ...(killsMs.length > 0 && { killedAtMs: Math.round(Math.min(...killsMs) - sinceMs) }),
  };
}

function summarizeLog(
  { log }: Subject,
  { mask, services, known }: Surroundings,
  request: DiagnosisRequest,
): Omit<PodDiagnosis, "pod" | "podEvents"> {
  if (log === null) return { podLog: [], mentions: [] };
  const { pod, container, isPrevious, text, errors } = log;
  const { faultAtMs = Infinity } = request;
  const later = errors.filter(({ atMs }) => atMs >= faultAtMs);
  const podErrors = known && mask && listNewErrors(later, known, mask);
  const own = (podErrors ?? []).filter((error) => error.container === container);
  const errorKind = findErrorKind(own);
  const complaints = [text, ...later.map((error) => error.text)].join("\n");
  return {
    container,
    isPrevious,
    podLog: lastLines(mask?.(text) ?? "", MAX_LOG_LINES),
    ...(podErrors && { podErrors }),
    ...(errorKind !== undefined && { errorKind }),
    ...readLogSign(
      own.map(({ line }) => line),
      pod,
      container,
    ),
    mentions: listMentions(complaints, request, services),
  };
}
