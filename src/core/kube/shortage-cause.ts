// Picks the cluster's own explanation of why a workload lacks pods.

import { cutAtWord } from "../../text/cut-at-word.ts";
import { say, type Text } from "../../text/say.ts";
import { redact } from "../../util/redact.ts";
import { isBackingOff } from "./containers/crash-loop.ts";
import { isImageFailure } from "./containers/image-failure.ts";
import {
  type ContainerStatus,
  findCondition,
  type KubeEvent,
  type Pod,
  type Workload,
} from "./objects.ts";
import { isNamedAfter, stripTemplateHash } from "./pod-owner.ts";
import { isPodHealthy, listContainerStatuses } from "./pod-status.ts";
import { findUnreachableWebhook } from "./webhook-errors.ts";

const MAX_QUOTE_LENGTH = 400;
const DEFAULT_SCHEDULER = "default-scheduler";
/** Every pod passes through these. */
const STARTING = new Set(["ContainerCreating", "PodInitializing"]);
const BLOCKS_START = /^Failed(Mount|AttachVolume|MapVolume|CreatePodSandBox)$|^NetworkNotReady$/;
/** The reasons with which a kubelet refuses to admit a pod, or evicts it. */
const REJECTIONS =
  /^(OutOf.+|Node(Affinity|Name|Ports|Shutdown)|TaintToleration|SysctlForbidden|AppArmor|PodOS.+|(UnexpectedAdmission|TopologyAffinity|SMTAlignment)Error|Evicted)$/;
/** The runtime lost the container, as in a reboot, so the exit code is not the program's. */
const LOST = new Set(["Unknown", "ContainerStatusUnknown"]);
/** Kubernetes puts this before the reason, which a headline then has no room for. */
const REFUSAL_PREAMBLE =
  /^(\(combined from similar events\): )?(Error creating: )?pods "[^"]*" is forbidden: /;

/** The same for a pod's network, where the plugin's own words come last. */
const SANDBOX_PREAMBLE = /^.*Failed to create pod sandbox: .* for sandbox "\w+": /;

export interface Clues {
  readonly workload: Workload;
  /** The pods that it should have. */
  readonly wanted: number;
  /** Its pods that have not ended; null if they could not be read. */
  readonly pods: readonly Pod[] | null;
  /** Warnings in its namespace, newest first. */
  readonly events: readonly KubeEvent[];
}

export interface Cause {
  readonly text: Text;
  /** The webhook that must admit its pods, and can't be reached. */
  readonly webhook?: string | undefined;
}

/**
 * Picks the cause. Events outlive their problem, so each counts only while the pods' state still
 * fits it.
 */
export function findCause(clues: Clues): Cause | null {
  const refusal = findRefusal(clues);
  if (refusal !== undefined)
    return {
      text: say`Kubernetes can't create its pods: ${quote(refusal.replace(REFUSAL_PREAMBLE, ""))}`,
      webhook: findUnreachableWebhook(refusal),
    };
  const unready = (clues.pods ?? []).filter((pod) => !isPodHealthy(pod));
  const [first] = unready.flatMap((pod) => explainPod(pod, clues.events) ?? []);
  const text = first ?? explainRejection(clues);
  return text === null ? null : { text };
}

/**
 * A kubelet fails a pod that its node can't run. A StatefulSet deletes that pod at once, so only
 * the event is left.
 */
function explainRejection({ workload, wanted, pods, events }: Clues): Text | null {
  const admitted = (pods ?? []).filter((pod) => listContainerStatuses(pod).length > 0);
  if (pods === null || admitted.length >= wanted) return null;
  const event = events.find(
    ({ reason = "", involvedObject: { kind, name = "" } = {} }) =>
      kind === "Pod" && REJECTIONS.test(reason) && isNamedAfter(name, workload.metadata.name),
  );
  if (event === undefined) return null;
  const why = quote(`${event.reason}: ${event.message ?? ""}`);
  return say`a kubelet turned pod ${event.involvedObject?.name ?? ""} away: ${why}`;
}

function findRefusal({ workload, wanted, pods, events }: Clues): string | undefined {
  if (pods !== null && pods.length >= wanted) return undefined;
  const event = events.find(({ reason, involvedObject: { kind, name = "" } = {} }) => {
    const owner = kind === "ReplicaSet" ? stripTemplateHash(name) : name;
    return reason === "FailedCreate" && kind !== "Job" && owner === workload.metadata.name;
  });
  const condition = findCondition(workload, "ReplicaFailure");
  return event?.message ?? (condition?.status === "True" ? condition.message : undefined);
}

function explainPod(pod: Pod, events: readonly KubeEvent[]): Text | null {
  const { name, uid } = pod.metadata;
  const findEvent = (reasons: RegExp): string | undefined =>
    events.find(
      ({ reason = "", involvedObject }) => involvedObject?.uid === uid && reasons.test(reason),
    )?.message;
  if (pod.spec?.nodeName === undefined) {
    const why = findCondition(pod, "PodScheduled")?.message ?? findEvent(/^FailedScheduling$/);
    return why === undefined
      ? explainScheduler(pod)
      : say`pod ${name} can't be scheduled: ${quote(why)}`;
  }
  const [stopped] = listContainerStatuses(pod).flatMap(
    (container) => explainExit(name, container) ?? explainWaiting(name, container) ?? [],
  );
  if (stopped !== undefined) return stopped;
  if (awaitsSandbox(pod)) {
    const why = findEvent(BLOCKS_START)?.replace(SANDBOX_PREAMBLE, "");
    return why === undefined ? null : say`pod ${name} can't start: ${quote(why)}`;
  }
  const waitsFor = explainInit(pod) ?? explainReadinessGate(pod);
  const why = findEvent(/^Unhealthy$/);
  if (waitsFor !== null || why === undefined) return waitsFor;
  return say`pod ${name} fails its health check: ${quote(why)}`;
}

/** Volumes and the network come before any container, and again after a node's reboot. */
function awaitsSandbox(pod: Pod): boolean {
  const containers = listContainerStatuses(pod);
  if (containers.some(({ state }) => state?.running !== undefined)) return false;
  return (
    pod.status?.phase !== "Running" ||
    containers.some(({ state }) => LOST.has(state?.terminated?.reason ?? ""))
  );
}

/** A scheduler that isn't running leaves no condition and no event. */
function explainScheduler({ metadata, spec }: Pod): Text | null {
  const { schedulerName = DEFAULT_SCHEDULER } = spec ?? {};
  return schedulerName === DEFAULT_SCHEDULER
    ? null
    : say`pod ${metadata.name} waits for scheduler "${schedulerName}", which has not placed it`;
}

/** The termination message is left out, because it can be the end of the container's log. */
function explainExit(pod: string, { name, ready, state, lastState }: ContainerStatus): Text | null {
  const end = isBackingOff(state?.waiting?.reason) ? lastState?.terminated : state?.terminated;
  if (ready || end?.exitCode === undefined || LOST.has(end.reason ?? "")) return null;
  const code = end.reason === undefined ? `${end.exitCode}` : `${end.exitCode} (${end.reason})`;
  return say`container "${name}" of pod ${pod} ended with exit code ${code}`;
}

function explainWaiting(pod: string, { state }: ContainerStatus): Text | null {
  const { reason, message = "" } = state?.waiting ?? {};
  if (reason === undefined || STARTING.has(reason)) return null;
  return isImageFailure(reason)
    ? say`pod ${pod} can't get its image: ${quote(message || reason)}`
    : say`pod ${pod} can't start: ${quote(`${reason} ${message}`)}`;
}

function explainReadinessGate(pod: Pod): Text | null {
  const { reason, message = "" } = findCondition(pod, "Ready") ?? {};
  return reason === "ReadinessGatesNotReady"
    ? say`pod ${pod.metadata.name} waits for a readiness gate: ${quote(message)}`
    : null;
}

/** A sidecar keeps running too, so only the condition tells which init container is not done. */
function explainInit(pod: Pod): Text | null {
  const { status, message = "" } = findCondition(pod, "Initialized") ?? {};
  const incomplete = /\[(.*)\]/.exec(message)?.[1]?.split(" ") ?? [];
  const blocking = pod.status?.initContainerStatuses?.find(
    ({ name, state }) => state?.running !== undefined && incomplete.includes(name),
  );
  return status === "False" && blocking !== undefined
    ? say`pod ${pod.metadata.name} waits for its init container "${blocking.name}"`
    : null;
}

/** Redacts before it cuts, since half a secret would not be recognised. */
export function quote(message: string): string {
  const line = redact(message).replace(/\s+/g, " ").trim().replace(/\.$/, "");
  return cutAtWord(line, MAX_QUOTE_LENGTH);
}
