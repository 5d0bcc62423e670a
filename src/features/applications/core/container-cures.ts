// Finds the setting that would stop a container from crashing or staying unready. Each advice names
// that setting and its present value, as a clause that an error or a cause can take.

import type {
  ContainerSettings,
  ProbeName,
  ProbeSettings,
} from "../../../core/application/container-settings.ts";
import { isStartFailure } from "../../../core/kube/containers/container-failure.ts";
import { say, type Text } from "../../../text/say.ts";
import { parseQuantity } from "../../../util/parse-quantity.ts";
import type { PodSigns, ProbeFailure } from "./pod-signs.ts";

export interface Cure {
  readonly advice: Text;
  /** The container's part of a patch. Empty if only the team knows the right value. */
  readonly lines: readonly string[];
  /** Whether another version of the container has made this change. */
  readonly isIn: (other: ContainerSettings) => boolean;
}

/** A startup probe ends with its first success, so a generous one delays nothing. */
const START_WITHIN_S = 300;
const STARTUP_PERIOD_S = 2;
const MIN_TIMEOUT_S = 5;
/** Statuses that no waiting changes. */
const WRONG_PATH: ReadonlySet<number | undefined> = new Set([400, 401, 403, 404, 405]);
const NO_PROGRAM: ReadonlySet<number | undefined> = new Set([126, 127]);

/** The time for which a probe lets a container fail after its start. */
function allowedS({ initialDelayS, periodS, failureThreshold }: ProbeSettings): number {
  return initialDelayS + periodS * failureThreshold;
}

/** Says what a probe asks, such as "GET /health on port 8080". */
export function describeCheck({ check, pagePath, port }: ProbeSettings): Text {
  if (port === undefined) return check;
  return say`${pagePath === undefined ? check : `GET ${pagePath}`} on port ${String(port)}`;
}

function asksElsewhere(name: ProbeName, old: ProbeSettings): Cure["isIn"] {
  return ({ [name]: probe }) =>
    probe?.check !== old.check || probe.port !== old.port || probe.pagePath !== old.pagePath;
}

export function findProbeFailure(
  { probeFailures = [] }: PodSigns,
  container: string,
  name: ProbeName,
): ProbeFailure | undefined {
  return probeFailures.find(
    (each) => each.name === name && (each.container ?? container) === container,
  );
}

/** Cures a probe that asks a wrong path or port, or gives up on an answer too soon. */
export function cureProbe(
  container: ContainerSettings,
  { name, how, status }: ProbeFailure,
): Cure | null {
  const probe = container[name];
  if (probe === undefined) return null;
  const isIn = asksElsewhere(name, probe);
  if (WRONG_PATH.has(status))
    return {
      advice: say`correct ${name}.httpGet.path of container "${container.name}": ${describeCheck(probe)} answers ${String(status)}`,
      lines: [],
      isIn,
    };
  if (how === "refused" && probe.port !== undefined)
    return {
      advice: say`check ${name}.${probe.check}.port of container "${container.name}", and the address that it listens on: port ${String(probe.port)} refuses connections`,
      lines: [],
      isIn,
    };
  if (how !== "timeout") return null;
  const longerS = Math.max(MIN_TIMEOUT_S, 2 * probe.timeoutS);
  return {
    advice: say`raise ${name}.timeoutSeconds of container "${container.name}" from ${probe.timeoutS} to ${longerS}, or make its check faster`,
    lines: [`${name}: { timeoutSeconds: ${longerS} }`],
    isIn: (other) => isIn(other) || (other[name]?.timeoutS ?? 0) > probe.timeoutS,
  };
}

/** Cures a container that a probe kills before it has started. A wrong path is no slow start. */
export function cureStart(container: ContainerSettings, signs: PodSigns): Cure | null {
  const { name, startupProbe, livenessProbe } = container;
  const failure = findProbeFailure(signs, name, startupProbe ? "startupProbe" : "livenessProbe");
  if (failure !== undefined && WRONG_PATH.has(failure.status)) return cureProbe(container, failure);
  const probe = startupProbe ?? livenessProbe;
  if (probe === undefined) return null;
  const wantedS = Math.max(START_WITHIN_S, 2 * allowedS(probe));
  const isIn: Cure["isIn"] = (other) => {
    const later = other.startupProbe ?? other.livenessProbe;
    if (later === undefined || allowedS(later) > allowedS(probe)) return true;
    return startupProbe === undefined && other.startupProbe !== undefined;
  };
  if (startupProbe !== undefined) {
    const threshold = Math.ceil(wantedS / probe.periodS);
    return {
      advice: say`if container "${name}" is only slow, raise startupProbe.failureThreshold from ${probe.failureThreshold} to ${threshold}: it now has ${allowedS(probe)} s to pass ${describeCheck(probe)}`,
      lines: [`startupProbe: { failureThreshold: ${threshold} }`],
      isIn,
    };
  }
  const check = copyCheck(probe);
  const timing = `periodSeconds: ${STARTUP_PERIOD_S}, failureThreshold: ${Math.ceil(wantedS / STARTUP_PERIOD_S)}`;
  return {
    advice: say`add a startupProbe to container "${name}": its livenessProbe gives it only ${allowedS(probe)} s to pass ${describeCheck(probe)} (initialDelaySeconds: ${probe.initialDelayS}, periodSeconds: ${probe.periodS}, failureThreshold: ${probe.failureThreshold})`,
    lines:
      check === null
        ? []
        : [`startupProbe: { ${check}, timeoutSeconds: ${probe.timeoutS}, ${timing} }`],
    isIn,
  };
}

/** Null if the settings don't hold all of the check. */
function copyCheck({ check, port, pagePath, hasOptions }: ProbeSettings): string | null {
  if (port === undefined || hasOptions === true || check === "grpc") return null;
  const path = pagePath === undefined ? "" : `path: ${JSON.stringify(pagePath)}, `;
  return `${check}: { ${path}port: ${port} }`;
}

/** Cures a liveness probe that fails with the container's `dependency`. */
export function cureDependentLiveness(container: ContainerSettings, dependency: Text): Cure | null {
  const { name, livenessProbe: probe } = container;
  if (probe === undefined) return null;
  // No check asks for less than an open port.
  if (probe.check === "tcpSocket")
    return {
      advice: say`keep container "${name}" listening while ${dependency} is down, or raise livenessProbe.failureThreshold (now ${probe.failureThreshold}, with periodSeconds: ${probe.periodS})`,
      lines: [],
      isIn: ({ livenessProbe: later }) => later === undefined || allowedS(later) > allowedS(probe),
    };
  return {
    advice: say`give the livenessProbe of container "${name}" a check that doesn't need ${dependency}, instead of ${describeCheck(probe)}`,
    lines:
      probe.port === undefined
        ? []
        : [`livenessProbe: { ${probe.check}: null, tcpSocket: { port: ${probe.port} } }`],
    isIn: asksElsewhere("livenessProbe", probe),
  };
}

/** Cures a liveness probe that kills a container after its start, for a reason of its own. */
export function cureLiveness(container: ContainerSettings, signs: PodSigns): Cure | null {
  const { name, livenessProbe: probe } = container;
  if (probe === undefined) return null;
  const failure = findProbeFailure(signs, name, "livenessProbe");
  return (
    (failure && cureProbe(container, failure)) ?? {
      advice: say`find out why container "${name}" fails ${describeCheck(probe)}; if that passes by itself, raise livenessProbe.failureThreshold (now ${probe.failureThreshold}, with periodSeconds: ${probe.periodS})`,
      lines: [],
      isIn: (other) =>
        asksElsewhere("livenessProbe", probe)(other) ||
        (other.livenessProbe?.failureThreshold ?? 0) > probe.failureThreshold,
    }
  );
}

/** Cures a container that was OOMKilled. `earlier` is its version from before the fault. */
export function cureMemory(
  { name, memoryLimit }: ContainerSettings,
  earlier?: ContainerSettings,
): Cure {
  if (memoryLimit === undefined)
    return {
      advice: say`make container "${name}" use less memory, or give its node more: it has no resources.limits.memory to raise`,
      lines: [],
      isIn: () => false,
    };
  const before = earlier?.memoryLimit;
  const bytes = parseQuantity(memoryLimit) ?? 0;
  const isGreater = (limit: string): boolean => (parseQuantity(limit) ?? 0) > bytes;
  const isIn: Cure["isIn"] = ({ memoryLimit: limit }) =>
    // A limit that no manifest has is the namespace's default.
    limit === undefined ? before !== undefined : isGreater(limit);
  return before !== undefined && isGreater(before)
    ? {
        advice: say`raise resources.limits.memory of container "${name}" from ${memoryLimit} back to ${before}, or make it use less`,
        lines: [`resources: { limits: { memory: ${JSON.stringify(before)} } }`],
        isIn,
      }
    : {
        advice: say`raise resources.limits.memory of container "${name}" (now ${memoryLimit}), or make it use less`,
        lines: [],
        isIn,
      };
}

/** Cures a container that keeps exiting. Null if no setting is known to help. */
export function cureExit(
  container: ContainerSettings,
  { stopped, logSign }: PodSigns,
): Cure | null {
  const { name, hasReadOnlyRoot, runAsUser } = container;
  const cure = (advice: Text, isIn: Cure["isIn"] = () => false): Cure => ({
    advice,
    lines: [],
    isIn,
  });
  if (logSign?.kind === "read-only" && hasReadOnlyRoot === true)
    return cure(
      say`mount an emptyDir where container "${name}" writes, because it has readOnlyRootFilesystem: true`,
      (other) => other.hasReadOnlyRoot !== true,
    );
  if (logSign?.kind === "denied" && runAsUser !== undefined && runAsUser !== 0)
    return cure(
      say`check securityContext.runAsUser of container "${name}" (now ${String(runAsUser)}), because that user is denied a file or port`,
      (other) => other.runAsUser !== runAsUser,
    );
  if (logSign?.kind === "unset")
    return cure(
      say`add ${logSign.variable} to the env of container "${name}", whose log asks for it`,
    );
  if (logSign?.kind === "unknown-host")
    return cure(
      say`correct the host in variable ${logSign.variable} of container "${name}", or deploy a Service of that name`,
    );
  if (isStartFailure(stopped?.reason ?? "") || NO_PROGRAM.has(stopped?.exitCode))
    return cure(
      say`correct the command and args of container "${name}", because its image can't run a program that they name`,
    );
  return null;
}

/** The settings of the container that a probe killed, or else of the one that stopped. */
export function findTroubled(signs: PodSigns): ContainerSettings | undefined {
  const name = signs.killedContainer ?? signs.stopped?.container;
  return signs.containers?.find((each) => each.name === name);
}

/** Cures a pod that has never been ready, if its signs leave no doubt about the setting. */
export function cureNewPod(signs: PodSigns): Cure | null {
  const troubled = findTroubled(signs);
  if (troubled === undefined) {
    const failure = signs.probeFailures?.find(({ status }) => WRONG_PATH.has(status));
    const probed = signs.containers?.find(({ name }) => name === failure?.container);
    return failure && probed ? cureProbe(probed, failure) : null;
  }
  if (signs.killedBy === "liveness" && troubled.startupProbe) return cureLiveness(troubled, signs);
  if (signs.killedBy !== undefined) return cureStart(troubled, signs);
  return signs.stopped?.reason === "OOMKilled" ? cureMemory(troubled) : cureExit(troubled, signs);
}
