// Explains why a workload is not ready after an install or upgrade, with its pod's events and last
// log lines.

import type { KubeClient } from "../../../core/kube/client.ts";
import {
  type KubeEvent,
  type KubeObject,
  objectName,
  type Pod,
} from "../../../core/kube/objects.ts";
import { listContainerStatuses } from "../../../core/kube/pod-status.ts";
import { concat } from "../../../text/layout.ts";
import { counted, type Message, say, type Text } from "../../../text/say.ts";
import { orUnknown } from "../../../util/attempt.ts";
import { compareText } from "../../../util/compare.ts";
import { countFailedPods, isJob, keepsFailing } from "./failures/count-failures.ts";
import { type ErrorLine, findErrorLine } from "./failures/error-line.ts";
import { MAX_SAVED_LINES } from "./failures/failed-logs.ts";
import { findCure } from "./find-cure.ts";
import { isLog } from "./is-log.ts";
import type { SetUpProblem } from "./problems.ts";
import { lastLines } from "./programs.ts";
import type { Waiting } from "./readiness.ts";
import type { Mask } from "./secrets.ts";

const MAX_EVENTS = 5;
const MAX_LOG_LINES = 10;
/** A secret of several lines is masked line by line, so a cut through it reveals nothing. */
const LOG_QUERY = `tailLines=${MAX_LOG_LINES}&limitBytes=1048576`;

const NOTHING: Excerpt = { lines: [] };

export interface DiagnosisContext {
  readonly kube: KubeClient;
  readonly mask: Mask;
}

export interface Diagnosis extends SetUpProblem {
  /** The cluster's own words among the details: events, and then log lines. */
  readonly output: readonly string[];
  /** The line of a failed container's log that says why. Masked. */
  readonly error?: ErrorLine | undefined;
  /** The pod whose log is shown, if that was saved when it failed. */
  readonly failedPod?: string;
}

/** Lines of the cluster under a title, or a title that says why there are none. */
interface Excerpt {
  readonly title?: Message;
  readonly lines: readonly string[];
}

export async function diagnose(
  waiting: Waiting,
  context: DiagnosisContext,
  signal: AbortSignal,
): Promise<Diagnosis> {
  const { pod, trouble } = waiting;
  const saved = readSavedLog(waiting, context);
  const excerpts = await Promise.all([
    readEvents(pod ?? waiting.object, context, signal),
    ...(pod?.spec?.nodeName === undefined ? listClaims(pod) : []).map((claim) =>
      readEvents(claim, context, signal),
    ),
    saved ?? (pod === undefined ? NOTHING : readLog(pod, trouble?.container, context, signal)),
  ]);
  const [message = ""] = lastLines(context.mask(trouble?.message ?? "").replaceAll("\n", " "), 1);
  const cure = await findCure(waiting, excerpts.at(-1)?.lines ?? [], context.kube, signal);
  return {
    ...describeTrouble(waiting, message),
    ...(cure !== null && { advice: cure }),
    details: excerpts.flatMap(layOut),
    output: excerpts.flatMap(({ lines }) => lines),
    ...(saved && { error: saved.error, failedPod: saved.failedPod }),
  };
}

/** Undefined unless failures are the object's trouble. A pod may crash once, and then stay unready. */
function readSavedLog(
  waiting: Waiting,
  { mask }: DiagnosisContext,
): (Excerpt & Required<Pick<Diagnosis, "error" | "failedPod">>) | undefined {
  const { failedLog, trouble } = waiting;
  const isFailing =
    trouble === null
      ? isJob(waiting) || keepsFailing(waiting)
      : trouble.type === "crash" || trouble.type === "failed";
  const lines = lastLines(mask(failedLog?.text ?? ""), MAX_SAVED_LINES);
  if (failedLog === undefined || lines.length === 0 || !isFailing) return undefined;
  return {
    title: say`last log lines of container "${failedLog.container}":`,
    lines: lines.slice(-MAX_LOG_LINES),
    error: findErrorLine(lines),
    failedPod: failedLog.pod,
  };
}

function describeTrouble(waiting: Waiting, message: string): SetUpProblem {
  const { name, object, pod, trouble } = waiting;
  const failedPods = countFailedPods(waiting);
  const container = trouble?.container ?? "";
  switch (trouble?.type) {
    case "image":
      return {
        what: say`${name} can't get the image "${findImage(pod, container)}"`,
        advice: say`check its name and pull secret; if the job built it, add --load-image`,
      };
    case "config":
      return {
        what: say`${name} can't start container "${container}": ${message}`,
        advice: say`deploy the Secret or ConfigMap that it needs with test values, never a real login, or correct its settings`,
      };
    case "crash":
      return {
        what: say`container "${container}" of ${name} keeps crashing`,
        advice: say`fix the error in its log, or deploy the services that it depends on`,
      };
    case "placement":
      return {
        what: say`no node can run a pod of ${name}: ${message}`,
        advice: say`lower its requests or relax its placement rules for this cluster, or add workers with --config`,
      };
    case "creation":
      return {
        what: say`Kubernetes can't create the pods of ${name}: ${message}`,
        advice: say`fix the object that the message names`,
      };
    case "failed":
      return {
        what: pod === object ? say`pod ${name} failed` : say`Job ${name} failed: ${message}`,
        advice: say`fix the error in its log, or deploy the services that it depends on`,
      };
    case "degraded":
      return {
        what: say`the operator of ${name} reports a failure: ${message}`,
        advice: say`read the status of ${name}, and its operator's log`,
      };
    case undefined:
      return failedPods > 0
        ? {
            what: say`${counted(failedPods, "pod")} of Job ${name} failed`,
            advice: say`fix the error in its log, or deploy the services that it depends on`,
          }
        : {
            what: say`${name} did not become ready`,
            advice: say`fix the cause in its events or log; raise --deploy-timeout if it is only slow, or lower it to give up sooner`,
          };
  }
}

function findImage(pod: Pod | undefined, container: string): string {
  const { initContainers = [], containers = [] } = pod?.spec ?? {};
  return [...initContainers, ...containers].find(({ name }) => name === container)?.image ?? "";
}

/** Lists a pod's volume claims. A provisioner reports its refusal there, and not on the pod. */
function listClaims(pod: Pod | undefined): readonly KubeObject[] {
  return (pod?.spec?.volumes ?? []).flatMap(({ persistentVolumeClaim: claim }) =>
    claim === undefined ? [] : { metadata: { ...pod?.metadata, name: claim.claimName } },
  );
}

async function readEvents(
  subject: KubeObject,
  { kube, mask }: DiagnosisContext,
  signal: AbortSignal,
): Promise<Excerpt> {
  const { name, namespace = "" } = subject.metadata;
  const query = { namespace, fieldSelector: `involvedObject.name=${name}` };
  const listed = await orUnknown(kube.list<KubeEvent>("events", query, signal));
  if (listed === null) return { title: say`its events could not be read`, lines: [] };
  const time = (event: KubeEvent): string => event.lastTimestamp ?? event.eventTime ?? "";
  const lines = listed.items
    .toSorted((a, b) => compareText(time(a), time(b)))
    .map(({ reason = "", message = "" }) => `${reason}: ${mask(message).replaceAll("\n", " ")}`);
  return section(say`events of ${objectName(subject)}:`, lastLines(lines.join("\n"), MAX_EVENTS));
}

async function readLog(
  pod: Pod,
  troubled: string | undefined,
  { kube, mask }: DiagnosisContext,
  signal: AbortSignal,
): Promise<Excerpt> {
  const status = listContainerStatuses(pod).find(({ name, ready }) =>
    troubled === undefined ? !ready : name === troubled,
  );
  const hasRun = status?.state?.waiting === undefined || status.restartCount > 0;
  if (status === undefined || !hasRun) return NOTHING;
  const { name, namespace = "" } = pod.metadata;
  const path = `/api/v1/namespaces/${namespace}/pods/${name}/log?container=${status.name}&${LOG_QUERY}`;
  const answer = await orUnknown(kube.raw(path, {}, signal));
  if (answer === null || !isLog(answer))
    return { title: say`its log could not be read`, lines: [] };
  const lines = lastLines(mask(answer.body), MAX_LOG_LINES);
  return lines.length === 0
    ? { title: say`container "${status.name}" has logged nothing`, lines: [] }
    : section(say`last log lines of container "${status.name}":`, lines);
}

function section(title: Message, lines: readonly string[]): Excerpt {
  return lines.length === 0 ? NOTHING : { title, lines };
}

function layOut({ title, lines }: Excerpt): readonly Text[] {
  return title === undefined ? [] : [title, ...lines.map((line) => concat`  ${line}`)];
}
