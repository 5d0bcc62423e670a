// Reads the settings of a pod's containers that advice may name: probes, hooks and limits.

import type { Container, ContainerProbe, Pod } from "../kube/objects.ts";
import { portNumber } from "./ports.ts";

export type ProbeName = "startupProbe" | "livenessProbe" | "readinessProbe";

/** A probe, with Kubernetes' defaults filled in. */
export interface ProbeSettings {
  readonly check: "httpGet" | "tcpSocket" | "grpc" | "exec";
  readonly port?: number;
  /** Without its query, which may hold a secret. */
  readonly pagePath?: string;
  /** Its request has a query, headers, a host or TLS, so port and path don't describe it in full. */
  readonly hasOptions?: true;
  readonly initialDelayS: number;
  readonly periodS: number;
  readonly timeoutS: number;
  readonly failureThreshold: number;
}

/** It holds no variable or command. */
export interface ContainerSettings extends Readonly<Partial<Record<ProbeName, ProbeSettings>>> {
  readonly name: string;
  readonly isInit?: true;
  /** The action of its preStop hook. */
  readonly hook?: "sleep" | "exec" | "other";
  /** Such as "256Mi". */
  readonly memoryLimit?: string;
  readonly requests?: { readonly cpu?: string; readonly memory?: string };
  readonly hasReadOnlyRoot?: true;
  /** Its own, or else its pod's. */
  readonly runAsUser?: number;
}

const PROBES = ["startupProbe", "livenessProbe", "readinessProbe"] as const;
const CHECKS = ["httpGet", "tcpSocket", "grpc"] as const;
const MAX_CONTAINERS = 10;

/** Reads the settings of each container of a pod or a template, init containers last. */
export function readContainerSettings(spec: Pod["spec"]): readonly ContainerSettings[] {
  const { containers = [], initContainers = [], securityContext } = spec ?? {};
  return [...containers, ...initContainers].slice(0, MAX_CONTAINERS).map((container) => {
    const { name = "", resources: { limits, requests } = {}, securityContext: own } = container;
    const runAsUser = own?.runAsUser ?? securityContext?.runAsUser;
    const probes = PROBES.flatMap((key) =>
      container[key] === undefined ? [] : [[key, readProbe(container[key], container)] as const],
    );
    return {
      name,
      ...(initContainers.includes(container) && { isInit: true }),
      ...Object.fromEntries(probes),
      ...readHook(container),
      ...(limits?.memory !== undefined && { memoryLimit: limits.memory }),
      ...(requests && { requests: pickCpuAndMemory(requests) }),
      ...(own?.readOnlyRootFilesystem === true && { hasReadOnlyRoot: true }),
      ...(runAsUser !== undefined && { runAsUser }),
    };
  });
}

function pickCpuAndMemory({ cpu, memory }: NonNullable<ContainerSettings["requests"]>) {
  return { ...(cpu !== undefined && { cpu }), ...(memory !== undefined && { memory }) };
}

function readHook({ lifecycle }: Container): Pick<ContainerSettings, "hook"> {
  const preStop = lifecycle?.preStop;
  if (preStop === undefined) return {};
  return { hook: (["sleep", "exec"] as const).find((action) => action in preStop) ?? "other" };
}

function readProbe(probe: ContainerProbe, container: Container): ProbeSettings {
  const { httpGet, tcpSocket, grpc } = probe;
  const owner = { metadata: { name: "" }, spec: { containers: [container] } };
  const port = portNumber((httpGet ?? tcpSocket ?? grpc)?.port ?? Number.NaN, owner);
  return {
    check: CHECKS.find((check) => probe[check] !== undefined) ?? "exec",
    ...(Number.isFinite(port) && { port }),
    ...(httpGet && readRequest(httpGet)),
    initialDelayS: probe.initialDelaySeconds ?? 0,
    periodS: probe.periodSeconds ?? 10,
    timeoutS: probe.timeoutSeconds ?? 1,
    failureThreshold: probe.failureThreshold ?? 3,
  };
}

function readRequest({
  path = "/",
  host,
  scheme,
  httpHeaders = [],
}: NonNullable<ContainerProbe["httpGet"]>): Pick<ProbeSettings, "pagePath" | "hasOptions"> {
  const hasOptions =
    path.includes("?") || host !== undefined || scheme === "HTTPS" || httpHeaders.length > 0;
  return {
    pagePath: path.replace(/\?.*/s, "").replace(/^\/?/, "/"),
    ...(hasOptions && { hasOptions }),
  };
}
