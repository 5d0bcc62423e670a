import type { LedgerCheck } from "../../core/data/data-ledger.ts";
import type { KubeClient } from "../../core/kube/client.ts";
import type { KubeObject, KubeResource } from "../../core/kube/objects.ts";
import { SAMPLE, type SampleCode, statusCode } from "../../core/probe.ts";
import type { Sample } from "../../core/records/event.ts";
import type { Connection } from "../../core/target/target.ts";
import { say, type Text } from "../../text/say.ts";
import type { ProbeSetup } from "../protocol.ts";
import type { CanaryOwner } from "./canary.ts";

export interface SampleContext {
  readonly connection: Connection;
  /** The member or API server this row is about, "front" for the load balancer; "-" for a row without one. */
  readonly endpoint: string;
  readonly everyMs: number;
  readonly deadlineMs: number;
  readonly expectedVoters: number;
  readonly runId: string;
  /** A key of this row's own; more keys may follow under it after a slash. */
  readonly key: string;
  /** A name of this row's own, for Kubernetes objects. */
  readonly name: string;
  readonly params: Readonly<Record<string, unknown>>;
  readonly shell?: ProbeSetup["shell"];
  /** Told the raft term in an etcd member's answer: a new one means an election. */
  readonly onTerm?: (term: number) => void;
  /** Told why a shot failed, where its code says too little. */
  readonly onFailure?: (why: Text) => void;
  /** Called when a leader lease has changed hands. */
  readonly onHandover?: () => void;
}

/** Fires the shots of one row, on connections of its own. */
export interface Prober extends Disposable {
  /** Before the first shot; its error refuses the run. */
  readonly begin?: (signal: AbortSignal) => Promise<void>;
  /** After the last shot: removes what it made. A ledger that began reads it back first, and gives the result. */
  readonly end?: (probe: string, everyMs: number, warn: (line: Text) => void) => Promise<LedgerCheck | null>;
  /** One shot, settled within the row's deadline. A rejection is a failed shot, and is classified as an etcd error. */
  readonly fire: (n: number) => Promise<SampleCode>;
  /** A shot that writes a key of somebody else's instead of the row's own, where that makes no difference to the cluster. */
  readonly put?: (key: string, value: string) => Promise<{ readonly revision: number }>;
}

/** A row whose schedule another process keeps: it delivers its samples when it can. */
export interface Feed extends Disposable {
  /** Before the schedule is fixed; its error refuses the run. */
  readonly begin: (signal: AbortSignal) => Promise<void>;
  readonly start: (schedule: FeedSchedule, sink: FeedSink) => void;
  /** Delivers what is still buffered. Bounded in time, and never rejects. */
  readonly end: () => Promise<void>;
}

export interface FeedSchedule {
  /** Shot n is due at t0Ms + n × everyMs. */
  readonly t0Ms: number;
  readonly everyMs: number;
  /** Ms since the run's start. */
  readonly nowMs: () => number;
}

export interface FeedSink {
  /** A later shot of the same number replaces the earlier one. */
  readonly sample: (sample: Sample) => void;
  readonly clock: (errorMs: number) => void;
  /** No sample will come any more. Before the first fault that refuses the run; after it, the rest is not sampled. */
  readonly lost: (why: Text) => void;
  readonly warn: (line: Text) => void;
}

/** How one kind of probe fires, and what has to be there before. */
export interface ProberKind {
  readonly open: (context: SampleContext) => Prober;
  /** What it creates in the run's namespace, made once beforehand to see whether the cluster's rules let it in. */
  readonly canary?: (kube: KubeClient, owner: CanaryOwner) => Trial;
  /** Makes what stays for the whole run, and waits until it works. */
  readonly setUp?: (kube: KubeClient, context: Pick<SampleContext, "runId" | "params">, signal: AbortSignal) => Promise<void>;
}

export interface Trial {
  readonly resource: KubeResource;
  readonly object: KubeObject;
}

/** A shot that got an answer, but not the one it needs. */
export function failedSample({ onFailure }: Pick<SampleContext, "onFailure">, why: Text): SampleCode {
  onFailure?.(why);
  return SAMPLE.other;
}

export function httpSample({ onFailure }: Pick<SampleContext, "onFailure">, url: string, status: number): SampleCode {
  if (status === 200) return SAMPLE.ok;
  onFailure?.(say`GET ${url} returned ${status} instead of ${200}`);
  return statusCode(status);
}
