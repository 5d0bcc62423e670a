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
import { stripTemplateHash } from "./pod-owner.ts";
import { isPodHealthy, listContainerStatuses } from "./pod-status.ts";
import { findUnreachableWebhook } from "./webhook-errors.ts";

const MAX_QUOTE_LENGTH = 400;
const DEFAULT_SCHEDULER = "default-scheduler";
/** Every pod passes through these. */
const STARTING = new Set(["ContainerCreating", "PodInitializing"]);
const BLOCKS_START = /^Failed(Mount|AttachVolume|MapVolume|CreatePodSandBox)$|^NetworkNotReady$/;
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
  /** Its pods that were created during the run, and have failed. */
  readonly failed?: readonly Pod[] | undefined;
  /** Warnings in its namespace since the run began, newest first. */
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
  const [text] = [
    ...unready.flatMap((pod) => explainPod(pod, clues.events) ?? []),
    ...(clues.failed ?? []).flatMap((pod) => explainRejection(pod) ?? []),
  ];
  return text === undefined ? null : { text };
}

/** A kubelet fails a pod that its node can't run, and the controller at once creates another. */
function explainRejection({ metadata, spec, status }: Pod): Text | null {
  if (status?.reason === undefined || spec?.nodeName === undefined) return null;
  return say`the kubelet of ${spec.nodeName} ended pod ${metadata.name}: ${quote(`${status.reason}: ${status.message ?? ""}`)}`;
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

export function explainPod(pod: Pod, events: readonly KubeEvent[]): Text | null {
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
  const isRunning = pod.status?.phase === "Running";
  const why = findEvent(isRunning ? /^Unhealthy$/ : BLOCKS_START);
  const gate = explainReadinessGate(pod);
  if (gate !== null || why === undefined) return gate ?? explainInit(pod);
  return isRunning
    ? say`pod ${name} fails its health check: ${quote(why)}`
    : say`pod ${name} can't start: ${quote(why.replace(SANDBOX_PREAMBLE, ""))}`;
}

/** A scheduler that isn't running leaves no condition and no event. */
function explainScheduler({ metadata, spec }: Pod): Text | null {
  const { schedulerName = DEFAULT_SCHEDULER } = spec ?? {};
  return schedulerName === DEFAULT_SCHEDULER
    ? null
    : say`pod ${metadata.name} waits for scheduler "${schedulerName}", which has not looked at it`;
}

/** The termination message is left out, because it can be the end of the container's log. */
function explainExit(pod: string, { name, ready, state, lastState }: ContainerStatus): Text | null {
  const end = isBackingOff(state?.waiting?.reason) ? lastState?.terminated : state?.terminated;
  if (ready || end?.exitCode === undefined) return null;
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

/** Init containers start in order, and sidecars among them keep running. So the last one blocks. */
function explainInit({ metadata, status }: Pod): Text | null {
  const last = status?.initContainerStatuses?.findLast(({ state }) => state?.running !== undefined);
  return status?.phase === "Pending" && last?.ready === false
    ? say`pod ${metadata.name} waits for its init container "${last.name}"`
    : null;
}

/** Redacts before it cuts, since half a secret would not be recognised. */
export function quote(message: string): string {
  const line = redact(message).replace(/\s+/g, " ").trim().replace(/\.$/, "");
  return cutAtWord(line, MAX_QUOTE_LENGTH);
}
