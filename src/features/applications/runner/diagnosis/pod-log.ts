// Reads a pod's logs, for the diagnosis of a failed workload.
import { stripVTControlCharacters } from "node:util";
import type { WorkloadTraits } from "../../../../core/application/workload-traits.ts";
import type { KubeClient } from "../../../../core/kube/client.ts";
import type { Pod } from "../../../../core/kube/objects.ts";
import { listContainerStatuses } from "../../../../core/kube/pod-status.ts";
import { retryRead } from "../../../../core/patient-read.ts";
import { orUnknown } from "../../../../util/attempt.ts";
import { isLog } from "../../deploy/is-log.ts";
import { type ErrorLine, readShape, weighLine } from "./error-lines.ts";

/** A pod's logs. They are not masked yet, so they must stay in memory. */
export interface PodLog {
  readonly pod: Pod;
  /** The container in trouble, or else the serving one. */
  readonly container: string;
  readonly isPrevious: boolean;
  /** The end of that container's log. */
  readonly text: string;
  /** Of all its containers, also from before their last restart. */
  readonly errors: readonly ErrorLine[];
}

export interface LogSource {
  readonly kube: KubeClient;
  readonly traits: WorkloadTraits;
  /** The first fault's start, in ms since 1970. Undefined until then. */
  readonly faultAtMs: number | undefined;
}

const MAX_BYTES = 512 * 1024;
const MAX_CONTAINERS = 4;
const END_LINES = 40;
/** Of a log that is too long to read in full. */
const TAIL_LINES = 300;
const KUBELET_TIME = /^(\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d)) /;

/** Null if the pod is gone, or the container in trouble has no log. */
export async function readPodLog(
  source: LogSource,
  name: string,
  signal: AbortSignal,
): Promise<PodLog | null> {
  const { kube, traits } = source;
  const [namespace = ""] = traits.name.split("/");
  const pod = await retryRead(() => kube.get<Pod>("pods", name, { namespace }, signal), signal);
  if (pod === null) return null;

  const statuses = listContainerStatuses(pod);
  const troubled = statuses.find(({ ready }) => !ready);
  const container = troubled?.name ?? traits.container;
  const read = async (each: string) => {
    const hasRestarted = statuses.some((status) => status.name === each && status.restartCount > 0);
    const [previous, current] = await Promise.all([
      hasRestarted ? orUnknown(readLines(source, name, each, true, signal)) : null,
      orUnknown(readLines(source, name, each, false, signal)),
    ]);
    // Both are the same log while a container waits for its restart.
    const errors = listErrors(each, [...new Set([...(previous ?? []), ...(current ?? [])])]);
    return { previous, current, errors };
  };
  const running = pod.status?.containerStatuses?.map((status) => status.name) ?? [];
  const logs = await Promise.all(
    [...new Set([container, ...running])].slice(0, MAX_CONTAINERS).map(read),
  );
  // Only the last attempt of a container that runs again shows how it ended.
  const isPrevious = troubled?.state?.running !== undefined && logs[0]?.previous != null;
  const lines = isPrevious ? logs[0]?.previous : logs[0]?.current;
  if (lines == null) return null;
  const end = lines.slice(-END_LINES).map((line) => line.replace(KUBELET_TIME, ""));
  const errors = logs.flatMap((log) => log.errors);
  return { pod, container, isPrevious, text: end.join("\n"), errors };
}

/** Reads the shapes of the errors that a pod has logged so far. Null if it has no log. */
export async function readErrorShapes(
  source: LogSource,
  pod: string,
  signal: AbortSignal,
): Promise<readonly string[] | null> {
  const { container, containers = [] } = source.traits;
  const names = [...new Set([container, ...containers.map(({ name }) => name)])];
  const logs = await Promise.all(
    names.map((name) => orUnknown(readLines(source, pod, name, false, signal))),
  );
  if (logs[0] == null) return null;
  const { faultAtMs = Infinity } = source;
  return listErrors(
    container,
    logs.flatMap((lines) => lines ?? []),
  )
    .filter(({ atMs }) => Number.isNaN(atMs) || atMs < faultAtMs)
    .map(({ shape }) => shape);
}

function listErrors(container: string, lines: readonly string[]): readonly ErrorLine[] {
  return lines.flatMap((line) => {
    const text = line.replace(KUBELET_TIME, "");
    const weight = weighLine(text);
    if (weight === 0) return [];
    const atMs = Date.parse(KUBELET_TIME.exec(line)?.[1] ?? "");
    return { container, atMs, text, shape: readShape(text), weight };
  });
}

/**
 * Reads a container's log, with the kubelet's time before each line. Of a long one it reads three
 * parts: the start, the lines from the fault on, and the end.
 */
async function readLines(
  { kube, traits, faultAtMs }: LogSource,
  pod: string,
  container: string,
  isPrevious: boolean,
  signal: AbortSignal,
): Promise<readonly string[] | null> {
  const [namespace = ""] = traits.name.split("/");
  const readPart = async (part: string) => {
    const path = `/api/v1/namespaces/${namespace}/pods/${pod}/log?container=${container}&previous=${isPrevious}&timestamps=true&limitBytes=${MAX_BYTES}${part}`;
    const { status, body } = await retryRead(() => kube.raw(path, {}, signal), signal);
    if (!isLog({ status, body })) return null;
    const isCut = Buffer.byteLength(body) >= MAX_BYTES;
    // The limit may cut a secret in two, which no mask would match.
    const whole = isCut ? body.slice(0, body.lastIndexOf("\n") + 1) : body;
    const lines = stripVTControlCharacters(whole).split("\n");
    return { isCut, lines: lines.filter((line) => line !== "") };
  };
  const start = await readPart("");
  if (start?.isCut !== true) return start?.lines ?? null;
  const since = faultAtMs === undefined ? [] : [`&sinceTime=${new Date(faultAtMs).toISOString()}`];
  const later = await Promise.all([...since, `&tailLines=${TAIL_LINES}`].map(readPart));
  return [...new Set([start, ...later].flatMap((part) => part?.lines ?? []))];
}
