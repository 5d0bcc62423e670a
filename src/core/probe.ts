// The contract of a probe: its parameters, and the traits that verdicts and reports ask for.
import type { z } from "zod";
import type { Text } from "../text/say.ts";
import type { Permission } from "./kube/permission.ts";
import type { SuppliedPart } from "./planning/supplied-part.ts";
import type { FindObstacle } from "./target/obstacles.ts";
import type { Capability } from "./target/target.ts";

/** Endpoint of a row that goes through the load balancer. */
export const FRONT = "front";

/**
 * Description and parameters of a probe type. The sampling code is in src/probes/probers, which
 * only the probe worker loads, so that `firedrill explain` need not load gRPC.
 */
export interface ProbeKind {
  readonly id: string;
  readonly title: string;
  readonly summary: string;
  readonly needs: readonly Capability[];
  /**
   * "per-member": one row per etcd member. "single": one row in total. "per-server": one row per
   * API server, or a single row through the load balancer if the parameter `through` is "front".
   */
  readonly rows: "per-member" | "per-server" | "single";
  readonly traits: ProbeTraits;
  /** Writes per sample; absent if it only reads. */
  readonly writes?: number;
  /** Kubernetes API permissions that its samples need, given its parsed parameters. */
  readonly permissions?: (params: Readonly<Record<string, unknown>>) => readonly Permission[];
  readonly obstacle?: FindObstacle;
  /** Whether, with these parameters, a run continues without the probe if it can't work. */
  readonly isOptional?: (params: Readonly<Record<string, unknown>>) => boolean;
  /** The pod that runs the team's programs, if these parameters ask for one. */
  readonly pod?: (params: Readonly<Record<string, unknown>>) => ProgramPod | undefined;
  /** Own parameters, besides `every` and `deadline`. */
  readonly params: z.ZodObject;
}

export interface ProgramPod {
  readonly image: string;
  /** Defaults to that of other probing pods. */
  readonly namespace: string | undefined;
  readonly labels: Readonly<Record<string, string>>;
  /** For the plan: the names of the Secrets that it gets. */
  readonly secrets: readonly string[];
}

/** The runner adds this to the parameters of a probe with a `ProgramPod`, as `place`. */
export interface ProgramPlace {
  /** Nodes that no step hits. */
  readonly nodes: readonly string[];
  /** The pod exits when it has not heard from the runner for this long. */
  readonly silenceMs: number;
}

/**
 * What other code needs to know about a probe type. Stored runs are judged by these too, so a
 * released type keeps its traits. After a change, run `npm run generate`.
 */
export interface ProbeTraits {
  /**
   * What a sample shows. All but "redundancy" and "internals" count as clients.
   * - "application": the team's application answers.
   * - "data": the team's store accepts a numbered row, which is read back for the RPO.
   * - "replicas": pods are ready.
   * - "api": the Kubernetes API answers a request.
   * - "other": anything else that a client needs works.
   * - "redundancy": no spare is missing. All such probes must succeed at once.
   * - "internals": a part of the cluster works, whether or not clients notice.
   */
  readonly measures:
    | "application"
    | "data"
    | "replicas"
    | "api"
    | "other"
    | "redundancy"
    | "internals";
  /** Set if etcd or the API answers it without a scheduler or controller manager. */
  readonly answeredBy?: "etcd" | "api";
  /** How its samples may pass through the API server, and so fail with it. */
  readonly apiDetour?: "proxy" | "port-forward";
  /** Who keeps its schedule, if the probe worker doesn't. A feed is another process. */
  readonly sampledBy?: "feed" | "runner";
  /** Its name inside a finding's sentence. Defaults to the probe's id. */
  readonly subject?: Text;
  /** Its name as a heading, for people on a call. Defaults to the probe's id. */
  readonly label?: Text;
}

export function defineProbe(kind: ProbeKind): ProbeKind {
  return kind;
}

/** A parsed playbook probe. Times are in milliseconds. */
export interface ProbeSpec {
  readonly id: string;
  readonly type: string;
  readonly site?: string | undefined;
  readonly everyMs: number;
  readonly deadlineMs: number;
  /** The kind's own parameters, parsed. */
  readonly params: Readonly<Record<string, unknown>>;
}

const LIFELINE = "lifeline:";

/**
 * Row type for a service that people need for a repair. Such rows don't measure client
 * availability.
 */
export function lifelineType(type: string): string {
  return `${LIFELINE}${type}`;
}

export function isLifeline(type: string): boolean {
  return type.startsWith(LIFELINE);
}

/**
 * Result codes of a sample, which are part of the journal format. `notSampled` means that Firedrill
 * itself stalled, and implies nothing about the target.
 */
export const SAMPLE = {
  ok: 0,
  refused: 1,
  deadline: 2,
  noLeader: 3,
  other: 4,
  dns: 5,
  tls: 6,
  wrongBody: 7,
  reset: 8,
  notSampled: 9,
  otherStatus: 30,
  status4xx: 40,
  status429: 41,
  /** A request with a session got the answer that it gets without one. */
  loggedOut: 42,
  status5xx: 50,
  status502: 52,
  status503: 53,
  status504: 54,
} as const;
export type SampleCode = (typeof SAMPLE)[keyof typeof SAMPLE];

const STATUS_CODES: Readonly<Record<number, SampleCode>> = {
  429: SAMPLE.status429,
  502: SAMPLE.status502,
  503: SAMPLE.status503,
  504: SAMPLE.status504,
};

/** The code for an unexpected HTTP status. */
export function statusCode(status: number): SampleCode {
  const exact = STATUS_CODES[status];
  if (exact !== undefined) return exact;
  if (status >= 500) return SAMPLE.status5xx;
  return status >= 400 ? SAMPLE.status4xx : SAMPLE.otherStatus;
}

/** Result codes of a sentinel write. An indeterminate write may have been applied. */
export const WRITE = { acked: 0, failed: 1, indeterminate: 2 } as const;
export type WriteCode = (typeof WRITE)[keyof typeof WRITE];

export function suppliedProbe({ id, type, everyMs, deadlineMs, params }: ProbeSpec): SuppliedPart {
  const hasNewConnections = params["connection"] === "new";
  return { kind: "probe", id, type, everyMs, deadlineMs, hasNewConnections };
}
