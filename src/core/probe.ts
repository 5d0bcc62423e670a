import type { z } from "zod";
import type { Permission } from "./kube/permission.ts";
import type { FindObstacle } from "./target/obstacles.ts";
import type { Capability } from "./target/target.ts";

/**
 * A kind of probe, as the playbook knows it: description and parameters. How a shot is fired lives in src/probes/probers, which only the
 * probe worker loads, so that `firedrill explain` need not load gRPC.
 */
export interface ProbeKind {
  readonly id: string;
  readonly title: string;
  readonly summary: string;
  readonly needs: readonly Capability[];
  /**
   * One row for each etcd member, or one row in all. "per-server": what the parameter `through` says, "front" one row through the load
   * balancer, "servers" one for each API server; a kind without that parameter has one for each API server.
   */
  readonly rows: "per-member" | "per-server" | "single";
  /** How many writes one shot makes; absent: it only reads. */
  readonly writes?: number;
  /** What its shots ask of the Kubernetes API, with its own parameters as parsed. Absent: nothing. */
  readonly permissions?: (params: Readonly<Record<string, unknown>>) => readonly Permission[];
  readonly obstacle?: FindObstacle;
  /** With these parameters, a run goes on without the probe where it can't work. */
  readonly isOptional?: (params: Readonly<Record<string, unknown>>) => boolean;
  /** Own parameters, besides `every` and `deadline`. */
  readonly params: z.ZodObject;
}

export function defineProbe(kind: ProbeKind): ProbeKind {
  return kind;
}

/** One probe of a playbook, parsed. Milliseconds. */
export interface ProbeSpec {
  readonly id: string;
  readonly type: string;
  readonly everyMs: number;
  readonly deadlineMs: number;
  /** The kind's own parameters, parsed. */
  readonly params: Readonly<Record<string, unknown>>;
}

const LIFELINE = "lifeline:";

/** The type of a row that people need for a repair: it says nothing about service to clients. */
export function lifelineType(type: string): string {
  return `${LIFELINE}${type}`;
}

export function isLifeline(type: string): boolean {
  return type.startsWith(LIFELINE);
}

/**
 * How one shot ended, as the journal writes it. Codes are part of the journal's format.
 * `notSampled`: our own process stalled; says nothing about the target.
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

/** The code for an HTTP status that was not the expected one. */
export function statusCode(status: number): SampleCode {
  return STATUS_CODES[status] ?? (status >= 500 ? SAMPLE.status5xx : status >= 400 ? SAMPLE.status4xx : SAMPLE.otherStatus);
}

/** How a sentinel write ended. Indeterminate: it may have landed. */
export const WRITE = { acked: 0, failed: 1, indeterminate: 2 } as const;
export type WriteCode = (typeof WRITE)[keyof typeof WRITE];
