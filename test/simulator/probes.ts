// Stands in for the probe worker: the product's rows and sentinel, with samples from the model.

import { VOLUME_LEDGER } from "../../src/core/data/data-ledger.ts";
import { createError } from "../../src/core/errors.ts";
import { ensureNamespace } from "../../src/core/kube/run-namespace.ts";
import { SAMPLE, WRITE } from "../../src/core/probe.ts";
import type { Sample, SentinelWrite } from "../../src/core/records/event.ts";
import {
  compareDataLedger,
  type DataLedgerWrite,
} from "../../src/features/databases/probes/ledger/compare.ts";
import type { ProbeEvents, ProbeRun } from "../../src/probes/client.ts";
import { type ErrorTally, tallyErrors } from "../../src/probes/errors/tally.ts";
import { probes as kinds } from "../../src/probes/index.ts";
import {
  type ProbeSetup,
  sentinelKey,
  sentinelPrefix,
  sentinelValue,
  tenths,
} from "../../src/probes/protocol.ts";
import { type PlannedRow, planRows } from "../../src/probes/rows.ts";
import type { Placement, Placing } from "../../src/probes/service/place.ts";
import { describeWorkingProbe } from "../../src/probes/service/working-probe.ts";
import { say } from "../../src/text/say.ts";
import { sleep } from "../../src/util/clock.ts";
import type { Cluster } from "./model/cluster.ts";
import { askMember, commit, commitMs } from "./model/etcd.ts";
import { workload } from "./model/objects.ts";
import { SAMPLERS } from "./model/samples.ts";
import type { World } from "./model/world.ts";

const LEAD_MS = 50;
const MAX_BATCH_MS = 1000;
const ANSWER_MS = 2;
const NO_SPACE = {
  kind: "etcd-space",
  text: "etcdserver: mvcc: database space exceeded",
} as const;

interface Session {
  readonly world: World;
  readonly cluster: Cluster;
  readonly setup: ProbeSetup;
  readonly events: ProbeEvents;
  readonly errors: ErrorTally;
  readonly nowMs: () => number;
  /** Calls `tick` at t0Ms + n × everyMs, until the probes stop. */
  readonly repeat: (t0Ms: number, everyMs: number, tick: (n: number) => void) => void;
}

interface Source {
  /** Hands over the results that are known by now. */
  readonly flush: () => void;
  readonly end?: () => void;
}

export async function startModelProbes(
  world: World,
  setup: ProbeSetup,
  events: ProbeEvents,
  signal: AbortSignal,
): Promise<ProbeRun> {
  const { clock } = world;
  const cluster = world.cluster(setup.connection.kube?.front ?? world.clusters[0]?.name);
  if (setup.probes.some(({ type }) => type === VOLUME_LEDGER)) {
    const namespace = await ensureNamespace(cluster.kube, setup.runId, signal);
    cluster.kube.put("statefulsets", workload(namespace, VOLUME_LEDGER, { app: VOLUME_LEDGER }, 1));
    await sleep(2 * world.traits.podStartMs, signal);
  }
  let isStopped = false;
  const nowMs = () => clock.monoMs() - setup.monoAnchorMs;
  const repeat: Session["repeat"] = (t0Ms, everyMs, tick) => {
    const schedule = (n: number) =>
      clock.after(t0Ms + n * everyMs - nowMs(), () => {
        if (isStopped) return;
        tick(n);
        schedule(n + 1);
      });
    schedule(0);
  };
  const errors = tallyErrors((error) => events.onServerError?.(error), {});
  const session = { world, cluster, setup, events, errors, nowMs, repeat };
  const rows = planRows(setup.probes, kinds, setup.connection, tenths(nowMs() + LEAD_MS));
  const sources = rows.map((row) => sampleRow(session, row));
  if (setup.sentinel !== null) sources.push(writeSentinel(session, setup.sentinel));
  // Longer batches than the worker's make a shorter journal of the same samples.
  const batchMs = Math.min(
    MAX_BATCH_MS,
    ...setup.probes.map(({ everyMs }) => Math.max(setup.batchEveryMs, 5 * everyMs)),
  );
  const flushing = clock.every(batchMs, () => sources.forEach(({ flush }) => flush()));
  return {
    // No row takes turns here.
    rows: rows.map(({ params: _params, pace: _pace, oneIn: _oneIn, ...row }) => row),
    sentinelPrefix: setup.sentinel && sentinelPrefix(setup.runId),
    sampleAtFullRate: () => undefined,
    stop: async (within) => {
      isStopped = true;
      await sleep(Math.max(0, ...rows.map(({ deadlineMs }) => deadlineMs)) + batchMs, within);
      flushing[Symbol.dispose]();
      for (const { end } of sources) end?.();
      errors.finish();
      events.onFenced?.();
    },
  };
}

function sampleRow(
  { world, cluster, setup, events, errors, nowMs, repeat }: Session,
  row: PlannedRow,
): Source {
  const { probe, type, endpoint, params, t0Ms, everyMs, deadlineMs } = row;
  const sampler = SAMPLERS[type];
  if (sampler === undefined) throw new Error(`the model has no probe of type "${type}"`);
  const onAnswer = (site: string) =>
    setup.tellsAnswers === true && events.onAnswer?.(probe, site, tenths(nowMs()));
  const ledger: DataLedgerWrite[] = [];
  let pending: Sample[] = [];
  let wasOk = true;
  repeat(t0Ms, everyMs, (n) => {
    const code = sampler({
      world,
      cluster,
      endpoint,
      params,
      n,
      onAnswer,
      alreadyDown: setup.alreadyDown,
    });
    const isOk = code === SAMPLE.ok;
    const tookMs = isOk && type.endsWith("-write") ? commitMs(cluster) : ANSWER_MS;
    pending.push(
      code === SAMPLE.deadline || tookMs >= deadlineMs
        ? [n, SAMPLE.deadline, deadlineMs]
        : [n, code, tookMs],
    );
    if (type.endsWith("-write") && code === SAMPLE.other && isOverQuota(cluster))
      errors.add(
        probe,
        { ...NO_SPACE, code: type === "api-write" ? "HTTP 500" : "gRPC 8" },
        nowMs(),
      );
    if (type === "postgres-ledger")
      ledger.push({
        n,
        code: isOk ? WRITE.acked : WRITE.failed,
        sentMs: nowMs(),
        doneMs: nowMs(),
        wasUnseen: false,
      });
    if (isOk !== wasOk) events.onChange?.();
    wasOk = isOk;
  });
  const hasSettled = ([n, , tookMs]: Sample) => t0Ms + n * everyMs + tookMs <= nowMs();
  return {
    flush: () => {
      const settled = pending.filter(hasSettled);
      pending = pending.filter((sample) => !hasSettled(sample));
      if (settled.length > 0) events.onSamples(row.row, settled);
    },
    end: () => {
      if (ledger.length === 0) return;
      const found = cluster.state.database.rows.map(({ n }) => n);
      events.onDataLedger?.({
        probe,
        everyMs,
        replication: "asynchronous",
        complete: true,
        problem: null,
        ...compareDataLedger(ledger, found, false, everyMs),
      });
    },
  };
}

function isOverQuota({ etcd }: Cluster): boolean {
  return [...etcd.alarms.values()].some((names) => names.has("NOSPACE"));
}

function writeSentinel(
  { cluster, setup, events, nowMs, repeat }: Session,
  { everyMs }: { everyMs: number },
): Source {
  const writes: SentinelWrite[] = [];
  repeat(nowMs() + LEAD_MS, everyMs, (n) => {
    const [seq, sentMs] = [n + 1, tenths(nowMs())];
    const isServed = setup.connection.members.some(
      ({ name }) => askMember(cluster, name, "write") === SAMPLE.ok,
    );
    const revision = isServed
      ? commit(cluster, sentinelKey(sentinelPrefix(setup.runId), seq), sentinelValue(seq, sentMs))
      : 0;
    writes.push([seq, isServed ? WRITE.acked : WRITE.failed, revision, sentMs, sentMs]);
  });
  return { flush: () => writes.length > 0 && events.onSentinel(writes.splice(0)) };
}

/** The product has chosen the Service, and the nodes that the drill spares. */
export async function placeModelProbe(
  { traits }: Cluster,
  { probe, destinations, places }: Placing,
): Promise<Placement> {
  const pods = places.map(({ nodes: [node = ""] }) => node);
  if (pods.some((node) => traits.nodesWithoutImage.includes(node)))
    throw createError("CANARY_REFUSED", say`the model's node has no image`);
  const tries = pods.flatMap((node) => destinations.map((destination) => ({ node, destination })));
  const isCutOff = ({ node }: { node: string }) => traits.nodesWithoutForwarding.includes(node);
  return {
    working: tries
      .filter((each) => !isCutOff(each))
      .map(({ node, destination }) => {
        const { spec, placed } = describeWorkingProbe(
          { probe, destinations },
          { destination, settings: destination.settings },
          { node, zone: null },
        );
        return { spec: { ...spec, params: { ...spec.params, node } }, placed };
      }),
    failing: tries
      .filter(isCutOff)
      .map(({ node, destination: { subject } }) => ({ node, subject, why: say`timed out` })),
  };
}
