// Journals the events and logs of the workloads that a run failed. No verdict depends on them.
import type { KubeClient } from "../../../../core/kube/client.ts";
import { SAMPLE } from "../../../../core/probe.ts";
import type { ProbeRow, RunEvent } from "../../../../core/records/event.ts";
import { type Journal, readJournal } from "../../../../journal/journal.ts";
import { foldRun } from "../../../../measure/fold/fold.ts";
import type { RunObserver } from "../../../../runner/run/observer.ts";
import type { RunOptions } from "../../../../runner/run-options.ts";
import { say } from "../../../../text/say.ts";
import { bestEffort, orUnknown } from "../../../../util/attempt.ts";
import { type Deadline, deadline, wallNow } from "../../../../util/clock.ts";
import type { PodChange, WorkloadDiagnosed, WorkloadWatched } from "../../core/records.ts";
import { diagnoseWorkload } from "./diagnose-workload.ts";
import { type PodLog, readErrorShapes, readPodLog } from "./pod-log.ts";

const READ_WITHIN_MS = 8000;
const MAX_WORKLOADS = 20;
const MAX_SAVED_LOGS = 2;
const MAX_EARLIER_LOGS = 2;

interface Followed extends WorkloadWatched {
  readonly pods: Map<string, PodChange>;
  /** The terminating pods whose logs were asked for. */
  readonly asked: Set<string>;
  readonly savedLogs: Map<string, PodLog>;
  /** The shapes of the errors that its pods logged before the fault. Null if no log was read. */
  earlierErrors: Promise<readonly string[] | null>;
  hasFailures: boolean;
}

export function observeFailures({
  playbook: { namespaces },
  target: { kube, environment },
}: RunOptions): RunObserver | undefined {
  if (kube === null) return undefined;
  // A confined run may share even a disposable cluster, and has no right to logs or Secrets.
  const collector = new EvidenceCollector(
    kube,
    environment === "disposable" && namespaces === undefined,
  );
  return {
    onEvent: (event) => collector.note(event),
    start: ({ journal }, resources) => {
      resources.use(collector);
      return { beforeVerdict: (signal) => bestEffort(collector.record(journal, signal)) };
    },
  };
}

function limitReading(signal: AbortSignal): Deadline {
  return deadline(say`reading the pods' events and logs`, READ_WITHIN_MS, signal);
}

class EvidenceCollector implements Disposable {
  readonly #kube: KubeClient;
  readonly #isDisposable: boolean;
  readonly #workloads = new Map<string, Followed>();
  readonly #ended = new AbortController();
  #rows: readonly ProbeRow[] = [];
  /** In ms since 1970, as the times of log lines are. */
  #faultAtMs: number | undefined;

  constructor(kube: KubeClient, isDisposable: boolean) {
    this.#kube = kube;
    this.#isDisposable = isDisposable;
  }

  [Symbol.dispose](): void {
    this.#ended.abort();
  }

  note({ type, data }: RunEvent): void {
    if (type === "workload.watched" && data.role !== undefined)
      this.#workloads.set(data.traits.name, {
        ...data,
        pods: new Map(),
        asked: new Set(),
        savedLogs: new Map(),
        earlierErrors: Promise.resolve(data.isAdded ? [] : null),
        hasFailures: false,
      });
    if (type === "step.intent") this.#noteFault();
    if (type === "probes.started") this.#rows = data.rows;
    if (type === "aborted" && (data.by === "stop" || data.by === "signal")) this.#ended.abort();
    if (type === "pods.changed")
      for (const change of data.changes)
        this.#workloads.get(change.workload)?.pods.set(change.pod, change);
    for (const workload of this.#workloads.values()) {
      if (type === "samples" && workload.probes.includes(this.#rows[data.row]?.probe ?? ""))
        workload.hasFailures ||= data.shots.some(
          ([, code]) => code !== SAMPLE.ok && code !== SAMPLE.notSampled,
        );
      if (this.#isDisposable) this.#saveLogs(workload);
    }
  }

  /** Reads what the pods have logged until the first fault, which may take them and their logs. */
  #noteFault(): void {
    if (this.#faultAtMs !== undefined) return;
    this.#faultAtMs = wallNow().getTime();
    if (!this.#isDisposable) return;
    const watched = [...this.#workloads.values()].filter(({ role }) => role !== "left-out");
    for (const workload of watched.slice(0, MAX_WORKLOADS))
      workload.earlierErrors = orUnknown(this.#readEarlierErrors(workload));
  }

  async #readEarlierErrors({ traits }: Followed): Promise<readonly string[] | null> {
    using limit = limitReading(this.#ended.signal);
    const source = { kube: this.#kube, traits, faultAtMs: this.#faultAtMs };
    const shapes = await Promise.all(
      traits.pods
        .slice(0, MAX_EARLIER_LOGS)
        .map(({ name }) => readErrorShapes(source, name, limit.signal)),
    );
    const read = shapes.filter((each) => each !== null);
    return read.length === 0 ? null : [...new Set(read.flat())];
  }

  /** Saves the logs of terminating pods, because a pod's log vanishes with it. */
  #saveLogs({ traits, pods, asked, savedLogs, hasFailures }: Followed): void {
    const save = async (pod: string): Promise<void> => {
      using limit = limitReading(this.#ended.signal);
      const source = { kube: this.#kube, traits, faultAtMs: this.#faultAtMs };
      const log = await readPodLog(source, pod, limit.signal);
      if (log !== null) savedLogs.set(pod, log);
    };
    for (const { pod, state, restarts } of pods.values()) {
      if (state !== "terminating" || asked.has(pod) || asked.size >= MAX_SAVED_LOGS) continue;
      if (!hasFailures && restarts === 0) continue;
      asked.add(pod);
      void bestEffort(save(pod));
    }
  }

  async record(journal: Journal, signal: AbortSignal): Promise<void> {
    if (this.#workloads.size === 0 || this.#ended.signal.aborted || signal.aborted) return;
    const { workloads = [] } = foldRun(readJournal(journal.file).events, {
      head: "",
      problem: null,
    });
    const failed = workloads
      .filter(({ verdict }) => verdict === "missed")
      .flatMap(({ name }) => this.#workloads.get(name) ?? [])
      .slice(0, MAX_WORKLOADS);
    using limit = limitReading(signal);
    const sinceMs = wallNow().getTime() - journal.nowMs();
    const diagnosed = await Promise.all(
      failed.map((each) => this.#diagnose(each, sinceMs, limit.signal)),
    );
    for (const data of diagnosed) journal.append({ type: "workload.diagnosed", data });
  }

  async #diagnose(
    { traits, pods, savedLogs, earlierErrors }: Followed,
    sinceMs: number,
    signal: AbortSignal,
  ): Promise<WorkloadDiagnosed> {
    const request = {
      kube: this.#kube,
      isDisposable: this.#isDisposable,
      sinceMs,
      faultAtMs: this.#faultAtMs,
      earlierErrors: await earlierErrors,
      traits,
      others: [...this.#workloads.values()]
        .map((each) => each.traits)
        .filter((each) => each !== traits),
      pods: [...pods.values()],
      savedLogs,
    };
    return { workload: traits.name, pods: await diagnoseWorkload(request, signal) };
  }
}
