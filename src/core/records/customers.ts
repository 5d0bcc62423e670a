// Probes that send requests to the team's own application, and what a journal records about them.
import { isDataLedgerProbe } from "../data/data-ledger.ts";
import { RUN_LABEL } from "../kube/client.ts";
import type { KubeObject } from "../kube/objects.ts";
import { probeTraits } from "../probe-traits.ts";
import type { FromMessage } from "./recorded.ts";

/** The probe that runs in a pod, on a schedule of its own. */
export const SERVICE_PROBE = "service";
/** The probe that counts ready pods without sending them requests. */
export const REPLICAS_PROBE = "workload-ready";

export function isApplicationProbe(type: string): boolean {
  return probeTraits(type).measures === "application";
}

/** Whether it measures what customers get: an application's answers, or its data. */
export function isCustomerProbe(type: string): boolean {
  return isApplicationProbe(type) || isDataLedgerProbe(type);
}

/**
 * Whether another process schedules this row, so that a runner stall loses none of its
 * samples.
 */
export function isSampledElsewhere({
  type,
  podNode,
}: {
  readonly type: string;
  readonly podNode?: string;
}): boolean {
  return podNode !== undefined || probeTraits(type).sampledBy === "feed";
}

/**
 * Whether it is a probing pod. That starts after planning, never becomes ready and may carry a
 * workload's labels, so drills and checks ignore it.
 */
export function isProbingPod({ metadata }: KubeObject): boolean {
  return (
    metadata.name.startsWith("firedrill-client-") && metadata.labels?.[RUN_LABEL] !== undefined
  );
}

/**
 * A `service` probe with several Services, zones or nodes runs as several probes: "customers@shop/web",
 * "customers@shop/web@zone-a".
 */
export function declaredProbe(probe: string): string {
  return probe.split("@")[0] ?? probe;
}

/** A request's protocol, as its URL names it. "tcp" only opens a connection. */
export const PROTOCOLS = ["http", "https", "grpc", "grpcs", "postgres", "redis", "tcp"] as const;

/** Where a request goes, and what it speaks. */
export interface RequestTarget {
  readonly protocol: (typeof PROTOCOLS)[number];
  /** With its port, unless that is the protocol's default. */
  readonly host: string;
  /** The path of a GET request, without its query. Absent for any other or listed request. */
  readonly pagePath?: string;
}

/** One of the probes that a `service` probe expanded to. Recorded before the first sample. */
export interface ProbePlaced extends RequestTarget {
  readonly probe: string;
  /** "shop/web", or the host of a URL. */
  readonly subject: string;
  /**
   * A label for readers, without credentials or query: "GET http://web.shop.svc:80/healthz" or
   * "TCP web.shop.svc:80".
   */
  readonly request: string;
  /** An error such as 404 counts as its answer, because no page succeeded. */
  readonly expectsRefusal?: boolean;
  /** The team listed it under a workload's `requests`. */
  readonly isListed?: boolean;
  readonly connection: "new" | "kept" | "mixed";
  /** Samples are ignored from the first fault that hits this node. */
  readonly node: string;
  /** The probe whose request it sends from another node. */
  readonly repeats?: string;
  /** The faults stop only processes on `node`, so its samples count after all. */
  readonly isBesideVictim?: true;
  /** The workloads behind the Service. Absent for the team's own page, which may depend on any. */
  readonly workloads?: readonly string[];
  readonly route?: Route;
  /** No objective binds it, and it only has to recover. */
  readonly isOnlooker?: boolean;
  /** The usual time of an answer, for a page that is too slow for the probe's deadline. */
  readonly slowPageMs?: number;
}

/** The way that users take to a Service. */
export interface Route {
  /** "Ingress shop/web" or "HTTPRoute shop/web". */
  readonly name: string;
  /** The workload that proxies its requests, as "NAMESPACE/NAME". */
  readonly controller: string;
}

/**
 * Maximum offset of a probe's sample times from the runner's clock. The largest value in a run
 * applies.
 */
export interface ProbeClock {
  readonly probe: string;
  readonly errorMs: number;
}

/** A `service` probe that is turned off, or has nothing to ask. `probe` is its id in the playbook. */
export interface ProbeSkipped extends FromMessage {
  readonly probe: string;
  readonly why: string;
  /** No workload that its limits apply to takes requests, so its objectives are dropped. */
  readonly isUnneeded?: boolean;
  /** The target is etcd alone, so there is no application that went unasked. */
  readonly lacksKubernetes?: true;
}
