// A flood of requests at the Kubernetes API: what its parts are called, and what is measured while it lasts.
import type { Json } from "../../util/json.ts";

/** Name of the ClusterRole, its binding and the FlowSchema of a step. */
export function floodName(tag: string): string {
  return `${tag}-flood`;
}

/** Who floods. A flow schema can single this group out. */
export function floodGroup(tag: string): string {
  return `firedrill:flood:${tag}`;
}

/** A client that asks as anybody would, beside the flood. */
export function bystanderGroup(tag: string): string {
  return `firedrill:bystander:${tag}`;
}

/** What one client beside the flood got. */
export type Served = {
  /** Of its requests; those without an answer count with the time they have waited. */
  readonly p99Ms: number;
  readonly requests: number;
  /** Told to come back later (429). */
  readonly rejected: number;
  /** No answer in time, or a failure. */
  readonly failed: number;
};

/** A few seconds of a flood. */
export type FloodWindow = {
  /** How many clients ask at once. */
  readonly clients: number;
  readonly requestsPerS: number;
  /** Of the flood's requests, percent. */
  readonly rejectedPercent: number;
  /** Lists pods, at the priority of any user. */
  readonly ordinary: Served;
  /** Reads the scheduler's lease, at the priority of leader elections. */
  readonly leader: Served;
};

/** What starting a flood gives: when it stopped rising. */
export type FloodEvidence = {
  readonly before: FloodWindow;
  readonly during: FloodWindow;
  /** Others feel it. */
  readonly felt: boolean;
};

export function floodEvidenceOf(evidence: readonly Json[]): FloodEvidence | undefined {
  // The only evidence of this shape is what the operation gave.
  return evidence.find((each) => each !== null && typeof each === "object" && "felt" in each) as FloodEvidence | undefined;
}
