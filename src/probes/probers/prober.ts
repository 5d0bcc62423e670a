// The contract of a prober: the code that takes a probe's samples.
import type { DataLedgerCheck } from "../../core/data/data-ledger.ts";
import type { KubeClient, KubeConnection } from "../../core/kube/client.ts";
import type { KubeObject, KubeResource } from "../../core/kube/objects.ts";
import { SAMPLE, type SampleCode, statusCode } from "../../core/probe.ts";
import type { Sample } from "../../core/records/event.ts";
import type { ServerError } from "../../core/records/probe-error.ts";
import type { Connection } from "../../core/target/target.ts";
import { say, type Text } from "../../text/say.ts";
import { readApiStatus } from "../errors/read.ts";
import type { Fence } from "../fence.ts";
import type { ProbeSetup } from "../protocol.ts";
import type { CanaryOwner } from "./canary.ts";

export interface SampleContext {
  readonly connection: Connection;
  /**
   * The member or API server that this row probes. "front" is the load balancer, and "-" means
   * none.
   */
  readonly endpoint: string;
  readonly everyMs: number;
  readonly deadlineMs: number;
  readonly expectedVoters: number;
  readonly leaving?: readonly string[] | undefined;
  readonly alreadyDown?: ProbeSetup["alreadyDown"];
  readonly runId: string;
  /** An etcd key reserved for this row, also usable as a prefix followed by a slash. */
  readonly key: string;
  /** Every write to etcd goes through it. */
  readonly fence: Pick<Fence, "put">;
  /** A Kubernetes object name reserved for this row. */
  readonly name: string;
  readonly params: Readonly<Record<string, unknown>>;
  readonly shell?: ProbeSetup["shell"];
  /** Receives the raft term from a member's reply. A new term means an election. */
  readonly onTerm?: (term: number) => void;
  /** Receives the reason for a failed sample, where its code is not specific enough. */
  readonly onFailure?: (why: Text) => void;
  /** Receives what a server answered to failed samples, for the journal. Null is ignored. */
  readonly onServerError?: (error: ServerError | null, count?: number) => void;
  /** Receives the address or header that tells where an answer came from. */
  readonly onAnswer?: (answer: string) => void;
  /** Called when a leader lease has changed hands. */
  readonly onHandover?: () => void;
}

/** Takes the samples of one row, on its own connections. */
export interface Prober extends Disposable {
  /** Runs before the first sample. An error here refuses the run. */
  readonly begin?: (signal: AbortSignal) => Promise<void>;
  /**
   * Cleans up after the last sample. A data ledger that was started is read back first, and its
   * result returned.
   */
  readonly end?: (
    probe: string,
    everyMs: number,
    warn: (line: Text) => void,
  ) => Promise<DataLedgerCheck | null>;
  /**
   * Takes one sample and settles within the row's deadline. A rejection counts as a failed sample
   * and is classified as an etcd error.
   */
  readonly sample: (n: number) => Promise<SampleCode>;
  /**
   * A sample that writes the caller's key instead of the row's own, where that makes no difference
   * to the cluster.
   */
  readonly put?: (key: string, value: string) => Promise<{ readonly revision: number }>;
}

/** A row that another process schedules. Its samples may arrive late. */
export interface Feed extends Disposable {
  /** Runs before the schedule is fixed. An error here refuses the run. */
  readonly begin: (signal: AbortSignal) => Promise<void>;
  readonly start: (schedule: FeedSchedule, sink: FeedSink) => void;
  /** Delivers what is still buffered. Bounded in time, and never rejects. */
  readonly end: () => Promise<void>;
  /** For its `ProbeRow`. Known after `begin`. */
  readonly podNode?: () => string;
  /** Reads a data ledger back, after `end`. */
  readonly check?: Prober["end"];
}

export interface FeedSchedule {
  /** Sample n is due at t0Ms + n × everyMs. */
  readonly t0Ms: number;
  readonly everyMs: number;
  /** Ms since the run's start. */
  readonly nowMs: () => number;
}

export interface FeedSink {
  /** A later sample with the same number replaces the earlier one. */
  readonly sample: (sample: Sample) => void;
  readonly clock: (errorMs: number) => void;
  /**
   * No more samples will arrive. Before the first fault this refuses the run; after it, the rest
   * counts as not sampled.
   */
  readonly lost: (why: Text) => void;
  readonly warn: (line: Text) => void;
}

/** Opens a client with its own sockets. Overridden in tests. */
export type OpenKube = (connection: KubeConnection) => KubeClient & Disposable;

/** A probe kind's implementation and setup. */
export interface ProberKind {
  /** The id of its `ProbeKind`. */
  readonly id: string;
  /** Opens one row. Tests pass `openKube` to see which API calls it makes. */
  readonly open: (context: SampleContext, openKube?: OpenKube) => Prober;
  /** Replaces `open` for a row whose schedule another process keeps. */
  readonly feed?: (context: SampleContext) => Feed | undefined;
  /**
   * The object it creates in the run's namespace. One is created up front to check that admission
   * rules allow it.
   */
  readonly canary?: (kube: KubeClient, owner: CanaryOwner) => Trial;
  /** Creates the objects that last for the whole run, and waits until they work. */
  readonly setUp?: (
    kube: KubeClient,
    context: Pick<SampleContext, "runId" | "params">,
    signal: AbortSignal,
  ) => Promise<void>;
}

export interface Trial {
  readonly resource: KubeResource;
  readonly object: KubeObject;
}

/** Reports a sample that got the wrong response. */
export function failedSample(
  { onFailure }: Pick<SampleContext, "onFailure">,
  why: Text,
): SampleCode {
  onFailure?.(why);
  return SAMPLE.other;
}

/** Judges the status of a bare call to an API server, or through one. */
export function httpSample(
  { onFailure, onServerError }: Pick<SampleContext, "onFailure" | "onServerError">,
  url: string,
  status: number,
  read = readApiStatus,
): SampleCode {
  if (status === 200) return SAMPLE.ok;
  onFailure?.(say`GET ${url} returned ${status} instead of ${200}`);
  onServerError?.(read(status));
  return statusCode(status);
}
