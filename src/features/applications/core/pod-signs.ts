// Turns a pod's status, events and error lines into fields, from which a cause can name the setting
// to change. The fields hold none of the cluster's own words, so any run may keep them.

import {
  type ContainerSettings,
  type ProbeName,
  readContainerSettings,
} from "../../../core/application/container-settings.ts";
import { isConfigFailure } from "../../../core/kube/containers/container-failure.ts";
import { eventTimeMs, type KubeEvent, type Pod } from "../../../core/kube/objects.ts";
import { listContainerStatuses } from "../../../core/kube/pod-status.ts";

/** The last way in which a probe failed. */
export interface ProbeFailure {
  readonly name: ProbeName;
  readonly container?: string;
  readonly how: "refused" | "timeout" | "status" | "other";
  /** The HTTP status, if `how` is "status". */
  readonly status?: number;
}

/** An error in a log that a setting of the container can cure. */
export type LogSign =
  | { readonly kind: "read-only" | "denied" }
  /** The container lacks this variable, or the variable names a host that doesn't exist. */
  | { readonly kind: "unset" | "unknown-host"; readonly variable: string };

/** A Secret or ConfigMap in the pod's namespace, for whose lack the pod can't start. */
export interface MissingObject {
  readonly kind: "Secret" | "ConfigMap";
  readonly name: string;
  /** The object exists, but lacks this key. */
  readonly key?: string;
}

export interface PodSigns {
  /** The pod's own, which differ from its workload's while a release changes. */
  readonly containers?: readonly ContainerSettings[];
  /** The probe whose failure made the kubelet restart a container. */
  readonly killedBy?: "liveness" | "startup";
  readonly killedContainer?: string;
  readonly probeFailures?: readonly ProbeFailure[];
  /** The last exit of the container that restarted most. */
  readonly stopped?: {
    readonly container: string;
    readonly reason?: string;
    readonly exitCode?: number;
  };
  /** The resource that no node had enough of. */
  readonly lacks?: "cpu" | "memory";
  readonly logSign?: LogSign;
  readonly missing?: MissingObject;
}

/** The kubelet reports this in a normal event, not in a warning. */
const PROBE_KILL = /^(?:Init c|C)ontainer (\S+) failed (liveness|startup) probe/;
const PROBE_NAMES: Readonly<Record<string, ProbeName>> = {
  Startup: "startupProbe",
  Liveness: "livenessProbe",
  Readiness: "readinessProbe",
};

export function isProbeKill({ message = "" }: KubeEvent): boolean {
  return PROBE_KILL.test(message);
}

/** Reads the signs in a pod and its events. `pod` is null if it has vanished. */
export function readPodSigns(pod: Pod | null, events: readonly KubeEvent[]): PodSigns {
  const ordered = events.toSorted((a, b) => eventTimeMs(a) - eventTimeMs(b));
  const [, killedContainer, killedBy] =
    PROBE_KILL.exec(ordered.findLast(isProbeKill)?.message ?? "") ?? [];
  const failures = new Map(
    ordered.flatMap(readProbeFailure).map((each) => [`${each.container} ${each.name}`, each]),
  );
  const refusal = ordered.findLast(({ reason }) => reason === "FailedScheduling")?.message;
  const lacks = /Insufficient (cpu|memory)/.exec(refusal ?? "")?.[1];
  const missing = pod && findMissingObject(pod, ordered);
  return {
    ...(missing && { missing }),
    ...(pod && { containers: readContainerSettings(pod.spec), ...readStop(pod) }),
    ...((killedBy === "liveness" || killedBy === "startup") && { killedBy }),
    ...(killedContainer !== undefined && { killedContainer }),
    ...(failures.size > 0 && { probeFailures: [...failures.values()] }),
    ...((lacks === "cpu" || lacks === "memory") && { lacks }),
  };
}

const NO_OBJECT = /\b(?<kind>secret|configmap) "(?<name>[a-z\d.-]+)" not found/;
const NO_KEY =
  /couldn't find key (?<key>[\w.-]+) in (?<kind>Secret|ConfigMap) [a-z\d-]+\/(?<name>[a-z\d.-]+)/;
const AWAITS_VOLUMES: ReadonlySet<string> = new Set(["ContainerCreating", "PodInitializing"]);

/** Finds the object that a pod still waits for. An event may be about one that has come since. */
function findMissingObject(pod: Pod, events: readonly KubeEvent[]): MissingObject | undefined {
  const waits = listContainerStatuses(pod).map(({ state }) => state?.waiting);
  const isUnmounted = waits.every((each) => AWAITS_VOLUMES.has(each?.reason ?? ""));
  const complaints = [
    ...waits.filter((each) => isConfigFailure(each?.reason ?? "")),
    ...events.filter(({ reason }) => isUnmounted && reason === "FailedMount"),
  ];
  const { kind, name, key } =
    complaints
      .map((each) => each?.message ?? "")
      .map((message) => (NO_OBJECT.exec(message) ?? NO_KEY.exec(message))?.groups)
      .findLast((groups) => groups !== undefined) ?? {};
  if (name === undefined) return undefined;
  return {
    kind: kind?.toLowerCase() === "secret" ? "Secret" : "ConfigMap",
    name,
    ...(key !== undefined && { key }),
  };
}

function readProbeFailure({ message = "", involvedObject }: KubeEvent): readonly ProbeFailure[] {
  const name = PROBE_NAMES[/^(Startup|Liveness|Readiness) probe failed/.exec(message)?.[1] ?? ""];
  if (name === undefined) return [];
  const container = /\{(.+)\}$/.exec(involvedObject?.fieldPath ?? "")?.[1];
  const probe = { name, ...(container !== undefined && { container }) };
  const status = /HTTP probe failed with statuscode: (\d+)/.exec(message)?.[1];
  if (status !== undefined) return [{ ...probe, how: "status", status: Number(status) }];
  if (message.includes("connection refused")) return [{ ...probe, how: "refused" }];
  const isLate = /deadline exceeded|timed out|i\/o timeout|Client\.Timeout/.test(message);
  return [{ ...probe, how: isLate ? "timeout" : "other" }];
}

function readStop(pod: Pod): Pick<PodSigns, "stopped"> {
  const [stopped] = listContainerStatuses(pod)
    .toSorted((a, b) => b.restartCount - a.restartCount)
    .flatMap(({ name, ready, state, lastState }) => {
      // An init container that has done its work is terminated too, but counts as ready.
      const exit = (ready ? undefined : state?.terminated) ?? lastState?.terminated;
      if (exit === undefined) return [];
      const { reason, exitCode } = exit;
      return {
        container: name,
        ...(reason !== undefined && { reason }),
        ...(exitCode !== undefined && { exitCode }),
      };
    });
  return stopped === undefined ? {} : { stopped };
}

const VARIABLE = /\b[A-Z][A-Z0-9]{0,20}(?:_[A-Z0-9]{1,20}){1,6}\b/g;
const UNSET =
  /not set|unset|is required|must be set|not defined|missing (?:required )?env|KeyError/i;
const UNKNOWN_HOST =
  /(?:ENOTFOUND |lookup (?=.*no such host)|translate host name "|UnknownHostException: )([\w.-]+)/;

/** Finds the first of a container's masked error lines that one of its settings explains. */
export function readLogSign(
  lines: readonly string[],
  pod: Pod,
  container: string,
): Pick<PodSigns, "logSign"> {
  const { containers = [], initContainers = [] } = pod.spec ?? {};
  const { env = [], envFrom = [] } =
    [...containers, ...initContainers].find(({ name }) => name === container) ?? {};
  // A variable from `envFrom` would not be listed here.
  const isUnset = (name: string): boolean =>
    envFrom.length === 0 && !env.some((each) => each.name === name);
  const [logSign] = lines.flatMap((line): readonly LogSign[] => {
    if (/EROFS|read-only file system/i.test(line)) return [{ kind: "read-only" }];
    if (/EACCES|Errno 13|(?:^|[\s'"])\/\S*: permission denied/i.test(line))
      return [{ kind: "denied" }];
    const host = UNKNOWN_HOST.exec(line)?.[1];
    const naming = env.find(({ value }) => value?.split(/[^\w.-]+/).some((word) => word === host));
    if (naming !== undefined) return [{ kind: "unknown-host", variable: naming.name }];
    const named = UNSET.test(line) ? line.match(VARIABLE) : null;
    const variable = named?.find((name) => !name.startsWith("ERR_"));
    return variable !== undefined && isUnset(variable) ? [{ kind: "unset", variable }] : [];
  });
  return logSign === undefined ? {} : { logSign };
}
