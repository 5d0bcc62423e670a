// Runs one run's probes inside the worker: rows, samples in flight, the sentinel writer and
// outgoing batches. A row is the series of samples that one probe takes from one endpoint.

import { classifyEtcdError } from "../clients/etcd/client.ts";
import { errorText, FiredrillError } from "../core/errors.ts";
import { SAMPLE, type SampleCode } from "../core/probe.ts";
import { isEtcdProbe } from "../core/probe-traits.ts";
import type { ProbeRow, Sample, SentinelWrite } from "../core/records/event.ts";
import { SENTINEL_WRITES, type ServerError } from "../core/records/probe-error.ts";
import { counted, say, type Text } from "../text/say.ts";
import { deadline, every, monoMs } from "../util/clock.ts";
import { readEtcdError } from "./errors/read.ts";
import { tallyErrors } from "./errors/tally.ts";
import { createFence } from "./fence.ts";
import { probes } from "./index.ts";
import { runLoop } from "./loop.ts";
import { prepareKube } from "./prepare-kube.ts";
import { feeds, probers } from "./probers/index.ts";
import type { Feed, Prober, SampleContext } from "./probers/prober.ts";
import { type FromWorker, type ProbeSetup, tenths } from "./protocol.ts";
import { type PlannedRow, planRows } from "./rows.ts";
import { type Due, openLoop } from "./sampler.ts";
import type { Put } from "./sentinel.ts";
import { openSentinel } from "./sentinel-open.ts";
import { takeTurns } from "./turns.ts";

/** Delay between the last warm-up sample and sample 0. */
const LEAD_MS = 50;
/** Extra wait when stopping, on top of a sample's deadline. */
const SETTLE_MS = 1000;

/**
 * Samples until stopped, then waits for samples in flight and sends all results. A
 * "sampleAtFullRate" event on `faultEvents` signals that a fault is being injected or undone.
 */
export async function runSession(
  setup: ProbeSetup,
  send: (message: FromWorker) => void,
  stop: AbortSignal,
  faultEvents: EventTarget = new EventTarget(),
): Promise<void> {
  const nowMs = (): number => monoMs() - setup.monoAnchorMs;
  const changed = (): void => send({ type: "changed" });
  const draft = planRows(setup.probes, probes, setup.connection, 0);
  await prepareKube(draft, setup, stop);
  let isBaseline = true;
  const explain = (row: number, why: Text): void => {
    if (isBaseline) send({ type: "failure", probe: draft[row]?.probe ?? "", why });
  };
  const tell = (row: number, answer: string): void => {
    if (setup.tellsAnswers === true)
      send({ type: "answer", probe: draft[row]?.probe ?? "", answer, atMs: tenths(nowMs()) });
  };
  const errors = tallyErrors(
    (error) => send({ type: "serverError", error }),
    setup.shell?.env ?? {},
  );
  const keepError = (probe: string, error: ServerError | null, count = 1): void => {
    if (error !== null) errors.add(probe, error, nowMs(), count);
  };
  const classifyFailure = (row: number, error: unknown): SampleCode => {
    explain(row, errorText(error));
    keepError(draft[row]?.probe ?? "", readEtcdError(error));
    return classifyEtcdError(error).sample;
  };
  const onTerm = onTermIncrease(changed);
  await using fence = createFence(setup.connection, setup.runId);
  using opened = openProbers(draft, setup, (row) => ({
    fence,
    onTerm,
    onHandover: changed,
    onFailure: (why) => explain(row, why),
    onServerError: (error, count) => keepError(draft[row]?.probe ?? "", error, count),
    onAnswer: (answer) => tell(row, answer),
  }));
  const rowProbers = opened.probers;
  await using _ending = { [Symbol.asyncDispose]: () => endProbers(draft, opened, send) };
  for (const prober of rowProbers) await prober?.begin?.(stop);
  await Promise.all([...opened.feeds.values()].map((feed) => feed.begin(stop)));
  if (setup.sentinel !== null || draft.some(({ type }) => writesToEtcd(type))) await fence.open();
  const takeSample = (row: number, n: number): Promise<SampleCode> =>
    (rowProbers[row]?.sample(n) ?? Promise.resolve(SAMPLE.other)).catch((error: unknown) =>
      classifyFailure(row, error),
    );

  // Warm up the connections, or the first sample's latency would include a TLS handshake.
  await Promise.all(
    draft.filter(({ row }) => !opened.feeds.has(row)).map(({ row }) => takeSample(row, -1)),
  );
  const rows = planRows(
    setup.probes,
    probes,
    setup.connection,
    tenths(nowMs() + LEAD_MS),
    setup.sentinel?.everyMs,
  );
  using sentinel = openSentinel(setup, fence, nowMs, (write) => writes.push(write));
  const sentinelRow = rows.length;
  const firstT0Ms = rows[0]?.t0Ms ?? tenths(nowMs() + LEAD_MS);
  const schedules = [
    ...rows,
    ...(sentinel?.ownMs == null ? [] : [{ t0Ms: firstT0Ms, everyMs: sentinel.ownMs }]),
  ];
  send({ type: "ready", rows: rows.map((row) => describeRow(row, opened.feeds.get(row.row))) });

  const unsent = new Map<number, Sample[]>();
  const writes: SentinelWrite[] = [];
  const inFlight = new Set<Promise<unknown>>();
  const record = (row: number, sample: Sample): void => {
    const known = unsent.get(row);
    if (known === undefined) unsent.set(row, [sample]);
    else known.push(sample);
  };
  const track = (settling: Promise<unknown>): void => {
    inFlight.add(settling);
    void settling.finally(() => inFlight.delete(settling));
  };
  const flush = (): void => {
    if (unsent.size === 0 && writes.length === 0) return;
    const samples = [...unsent].map(([row, list]) => ({
      row,
      // "shots" is the stored key for a row's samples.
      shots: list.toSorted((a, b) => a[0] - b[0]),
    }));
    send({ type: "batch", samples, writes: writes.splice(0) });
    unsent.clear();
  };

  for (const { row, probe, t0Ms, everyMs } of rows)
    opened.feeds.get(row)?.start(
      { t0Ms, everyMs, nowMs },
      {
        sample: (sample) => record(row, sample),
        clock: (errorMs) => send({ type: "clock", probe, errorMs }),
        lost: (why) => send({ type: "lost", probe, why }),
        warn: (line) => send({ type: "error", line }),
      },
    );

  const turns = takeTurns(rows, changed);
  const sampler = openLoop(schedules, nowMs(), turns.isIdle);
  faultEvents.addEventListener("faultAhead", () => turns.sampleAtFullRate(nowMs()));
  faultEvents.addEventListener("sampleAtFullRate", () => {
    isBaseline = false;
    turns.sampleAtFullRate(nowMs());
  });
  const carrySentinel = async (row: number, put: Put): Promise<SampleCode> => {
    const failed = await sentinel?.writer.write(put);
    return failed == null ? SAMPLE.ok : classifyFailure(row, failed.error);
  };
  const writeSentinel = async (): Promise<void> => {
    const failed = await sentinel?.writer.write();
    keepError(SENTINEL_WRITES, readEtcdError(failed?.error));
  };
  const sendSample = async (due: Due): Promise<void> => {
    turns.fired(due.row, due.n, nowMs());
    const put =
      turns.hasTurn(due.row, due.n) && sentinel?.carriesSentinel(rows[due.row], due.n) === true
        ? rowProbers[due.row]?.put
        : undefined;
    const code =
      put === undefined ? await takeSample(due.row, due.n) : await carrySentinel(due.row, put);
    // A stall that ended just now must be known before this completion is judged.
    loop.observe();
    const doneMs = nowMs();
    const stalled = code !== SAMPLE.ok && sampler.overlapsStall(due.row, due.dueMs, doneMs);
    turns.settled(due.row, due.n, code === SAMPLE.ok, doneMs);
    record(due.row, [due.n, stalled ? SAMPLE.notSampled : code, tenths(doneMs - due.dueMs)]);
  };
  const loop = runLoop(sampler, setup.monoAnchorMs, {
    onDue: (due) => {
      if (due.row === sentinelRow) track(writeSentinel());
      else if (!opened.feeds.has(due.row) && !turns.isIdle(due.row, due.n, nowMs()))
        track(sendSample(due));
    },
    onNotSampled: (due) => {
      if (due.row !== sentinelRow && !opened.feeds.has(due.row))
        record(due.row, [due.n, SAMPLE.notSampled, 0]);
    },
    onStall: (stall) =>
      send({ type: "stall", fromMs: tenths(stall.fromMs), toMs: tenths(stall.toMs) }),
  });
  using _batches = every(setup.batchEveryMs, flush);

  await new Promise<void>((resolve) => {
    if (stop.aborted) resolve();
    stop.addEventListener("abort", () => resolve(), { once: true });
  });
  loop.stopSending();
  const longestMs = Math.max(setup.sentinel?.deadlineMs ?? 0, ...rows.map((row) => row.deadlineMs));
  using settling = deadline(say`waiting for the last samples`, longestMs + SETTLE_MS);
  const givenUp = new Promise<void>((resolve) => {
    settling.signal.addEventListener("abort", () => resolve(), { once: true });
  });
  const feedsEnded = Promise.all([...opened.feeds.values()].map((feed) => feed.end()));
  await Promise.race([Promise.allSettled(inFlight), givenUp]);
  loop[Symbol.dispose]();
  const isLate = settling.expired();
  await feedsEnded;
  flush();
  errors.finish();
  if (await fence.close()) send({ type: "fenced" });
  if (isLate)
    send({
      type: "error",
      line: say`${counted(inFlight.size, "sample")} did not finish after the probes were stopped`,
    });
}

function describeRow({ params: _params, pace: _pace, ...row }: PlannedRow, feed?: Feed): ProbeRow {
  return feed?.podNode === undefined ? row : { ...row, podNode: feed.podNode() };
}

async function endProbers(
  rows: readonly PlannedRow[],
  opened: ReturnType<typeof openProbers>,
  send: (message: FromWorker) => void,
): Promise<void> {
  const ending = rows.map(async ({ row, probe, everyMs }) => {
    const end = opened.probers[row]?.end ?? opened.feeds.get(row)?.check;
    const check = await end?.(probe, everyMs, (line) => send({ type: "error", line }));
    if (check != null) send({ type: "ledger", check });
  });
  await Promise.all(ending);
}

/** Calls `onNew` when a reply has a higher raft term than any before, which means an election. */
function onTermIncrease(onNew: () => void): (term: number) => void {
  let highest = 0;
  return (term) => {
    if (term <= highest) return;
    if (highest > 0) onNew();
    highest = term;
  };
}

type RowHooks = Pick<
  SampleContext,
  "fence" | "onTerm" | "onHandover" | "onFailure" | "onServerError" | "onAnswer"
>;

function openProbers(
  rows: readonly PlannedRow[],
  setup: ProbeSetup,
  createHooks: (row: number) => RowHooks,
): Disposable & {
  readonly probers: readonly (Prober | undefined)[];
  readonly feeds: ReadonlyMap<number, Feed>;
} {
  const fed = new Map<number, Feed>();
  const opened = rows.map((row) => {
    const context = sampleContext(row, setup, createHooks(row.row));
    const feed = (feeds[row.type] ?? probers[row.type]?.feed)?.(context);
    if (feed !== undefined) fed.set(row.row, feed);
    else if (probers[row.type] === undefined)
      throw new Error(`no prober for a probe of type "${row.type}"`);
    return feed === undefined ? probers[row.type]?.open(context) : undefined;
  });
  return {
    probers: opened,
    feeds: fed,
    [Symbol.dispose]: () => {
      for (const each of [...opened, ...fed.values()]) each?.[Symbol.dispose]();
    },
  };
}

function sampleContext(row: PlannedRow, setup: ProbeSetup, hooks: RowHooks): SampleContext {
  return {
    connection: setup.connection,
    endpoint: row.endpoint,
    everyMs: row.everyMs,
    deadlineMs: row.deadlineMs,
    expectedVoters: setup.expectedVoters,
    leaving: setup.leaving,
    alreadyDown: setup.alreadyDown,
    runId: setup.runId,
    key: `/firedrill/${setup.runId}/probe/${row.row}`,
    // Samples patch the object with this name, even in a user's namespace.
    name: `firedrill-probe-${row.row}`,
    params: row.params,
    shell: setup.shell,
    ...hooks,
  };
}

/** Formats an error that belongs to no sample as one line for the run's notes. */
export function sessionError(error: unknown): FromWorker {
  return {
    type: "error",
    line: errorText(error),
    advice: error instanceof FiredrillError ? error.advice : undefined,
  };
}

function writesToEtcd(type: string): boolean {
  return isEtcdProbe(type) && probes.some(({ id, writes }) => id === type && writes !== undefined);
}
