// Probes that send requests to the team's own application, and what a journal records about them.
import { RUN_LABEL } from "../kube/client.ts";
import type { KubeObject } from "../kube/objects.ts";
import type { FromMessage } from "./recorded.ts";

/** The probe that runs in a pod, on a schedule of its own. */
export const SERVICE_PROBE = "service";
/** The probe that counts ready pods, and asks none of them. */
export const REPLICAS_PROBE = "workload-ready";

const APPLICATION_TYPES: ReadonlySet<string> = new Set([SERVICE_PROBE, "http", "tcp", "command"]);

export function asksApplication(type: string): boolean {
  return APPLICATION_TYPES.has(type);
}

/** Another process keeps the schedule of these, so a stall of the runner loses none of their samples. */
export function samplesElsewhere(type: string): boolean {
  return type === SERVICE_PROBE || type === "command";
}

/** It starts after the plan, never gets ready, and may carry a workload's labels, so drills and checks neither pick nor count it. */
export function isProbingPod({ metadata }: KubeObject): boolean {
  return metadata.name.startsWith("firedrill-client-") && metadata.labels?.[RUN_LABEL] !== undefined;
}

/** A `service` probe with several Services or zones runs as several probes: "customers@shop/web", "customers@shop/web@zone-a". */
export function declaredProbe(probe: string): string {
  return probe.split("@")[0] ?? probe;
}

/** One of the probes that a `service` probe became. Written before the first sample. */
export interface ProbePlaced {
  readonly probe: string;
  /** "shop/web", or the host of a URL. */
  readonly subject: string;
  /** "GET http://web.shop.svc:80/healthz" or "TCP web.shop.svc:80"; without credentials or query. */
  readonly request: string;
  readonly connection: "new" | "kept";
  /** Samples don't count from the first fault that hits this node. */
  readonly node: string;
}

/** The most by which the times of a probe's samples may be off against the runner's clock. The largest of a run counts. */
export interface ProbeClock {
  readonly probe: string;
  readonly errorMs: number;
}

/** A probe that looks for Services by itself found nothing that it could ask. `probe` is the id in the playbook. */
export interface ProbeSkipped extends FromMessage {
  readonly probe: string;
  readonly why: string;
}
