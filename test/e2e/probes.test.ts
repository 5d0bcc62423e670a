import { spawn } from "node:child_process";
import { once } from "node:events";
import { createServer as createHttp } from "node:http";
import { createServer as createTcp } from "node:net";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { connectEtcd } from "../../src/clients/etcd/client.ts";
import { etcdReader } from "../../src/clients/etcd/reader.ts";
import { type ProbeSpec, SAMPLE, WRITE } from "../../src/core/probe.ts";
import type { Sample, SentinelWrite } from "../../src/core/records/event.ts";
import { type ProbeRun, startProbes } from "../../src/probes/client.ts";
import { checkSentinel } from "../../src/probes/sentinel-check.ts";
import { say, type Text } from "../../src/text/say.ts";
import { deadline, monoMs, sleep } from "../../src/util/clock.ts";
import { poll } from "../../src/util/poll.ts";
import { type PlainEtcd, startPlainEtcd } from "./support/plain-etcd.ts";

interface Recording {
  readonly run: ProbeRun;
  readonly shots: Map<number, Sample[]>;
  readonly writes: SentinelWrite[];
  readonly errors: Text[];
}

async function record(
  cluster: PlainEtcd,
  probes: readonly ProbeSpec[],
  runId: string,
  signal: AbortSignal,
): Promise<Recording> {
  const [samples, writes, errors] = [
    new Map<number, Sample[]>(),
    [] as SentinelWrite[],
    [] as Text[],
  ];
  const run = await startProbes(
    {
      connection: cluster.connection,
      expectedVoters: 3,
      probes,
      sentinel: { everyMs: 20, deadlineMs: 1000 },
      runId,
      monoAnchorMs: monoMs(),
      batchEveryMs: 100,
    },
    {
      onSamples: (row, more) => void samples.set(row, [...(samples.get(row) ?? []), ...more]),
      onSentinel: (more) => void writes.push(...more),
      onStall: () => undefined,
      onError: (line) => void errors.push(line),
    },
    signal,
  );
  return { run, shots: samples, writes, errors };
}

const probe = (
  id: string,
  type: string,
  everyMs: number,
  params: ProbeSpec["params"] = {},
): ProbeSpec => ({
  id,
  type,
  everyMs,
  deadlineMs: 1000,
  params,
});

/** Counts a row's samples by code, without skipped ones. */
function countCodes(recording: Recording, row: number): ReadonlyMap<number, number> {
  const codes = new Map<number, number>();
  for (const [, code] of recording.shots.get(row) ?? [])
    codes.set(code, (codes.get(code) ?? 0) + 1);
  codes.delete(SAMPLE.notSampled);
  return codes;
}

/** The largest gap between consecutive sample numbers, which must be unique. */
function longestStep(numbers: readonly number[]): number {
  const sorted = numbers.toSorted((a, b) => a - b);
  expect(new Set(sorted).size).toBe(sorted.length);
  return Math.max(...sorted.slice(1).map((n, i) => n - (sorted[i] ?? n)));
}

/** Longest time between two acknowledgements over all rows of a probe. */
function longestGap(recording: Recording, probeId: string): number {
  const acked: number[] = [];
  for (const row of recording.run.rows.filter((each) => each.probe === probeId)) {
    for (const [n, code, latencyMs] of recording.shots.get(row.row) ?? []) {
      if (code === SAMPLE.ok) acked.push(row.t0Ms + n * row.everyMs + latencyMs);
    }
  }
  const sorted = acked.toSorted((a, b) => a - b);
  return Math.max(...sorted.slice(1).map((at, i) => at - (sorted[i] ?? at)));
}

it("probes detect a leader crash, lose no acknowledged write and see redundancy return", async () => {
  await using cluster = await startPlainEtcd(3);
  using clients = connectEtcd(cluster.connection);
  using limit = deadline(say`leader crash`, 90_000);
  const recording = await record(
    cluster,
    [
      probe("write", "etcd-write", 20),
      probe("read", "etcd-read", 50),
      probe("stale", "etcd-read", 50, { serializable: true }),
      probe("status", "etcd-status", 50),
      probe("watch", "etcd-watch", 50),
      probe("redundancy", "etcd-redundancy", 100),
    ],
    "crash",
    limit.signal,
  );
  expect(recording.run.rows.map((row) => row.row)).toEqual(recording.run.rows.map((_, i) => i));
  expect(recording.run.sentinelPrefix).toBe("/firedrill/crash/s/");
  await sleep(1500, limit.signal);
  const statuses = await Promise.all(clients.names.map((name) => clients.of(name).status(1000)));
  const leader =
    clients.names[statuses.findIndex((status) => status.memberId === status.leaderId)] ?? "";
  const killedMs = monoMs();
  await cluster.kill(leader);
  await sleep(5000 - (monoMs() - killedMs), limit.signal);
  cluster.start(leader);
  await poll(
    async () =>
      (
        await clients
          .of(leader)
          .status(500)
          .catch(() => null)
      )?.leaderId ?? undefined,
    {
      everyMs: 100,
      signal: limit.signal,
    },
  );
  await sleep(1500, limit.signal);
  await recording.run.stop(limit.signal);
  await recording.run.stop(limit.signal);
  expect(recording.errors).toEqual([]);

  // etcd's default election time-out is 1 s: leaderless for about 1 to 2 s.
  const gapMs = longestGap(recording, "write");
  expect(gapMs).toBeGreaterThan(500);
  const row = (probeId: string, member: string): number =>
    recording.run.rows.find(
      (each) => each.probe === probeId && (each.endpoint === member || each.endpoint === "-"),
    )?.row ?? -1;
  const follower = clients.names.find((name) => name !== leader) ?? "";
  // Reads of a member's local copy need no other member; all other probes do.
  expect([...countCodes(recording, row("stale", follower)).keys()]).toEqual([SAMPLE.ok]);
  for (const [probeId, member] of [
    ["write", leader],
    ["read", leader],
    ["status", leader],
    ["watch", leader],
    ["redundancy", "-"],
  ] as const) {
    const codes = countCodes(recording, row(probeId, member));
    expect(
      [...codes.keys()].filter((code) => code !== SAMPLE.ok).length,
      `${probeId} at ${member} failed`,
    ).toBeGreaterThan(0);
    expect(
      recording.shots
        .get(row(probeId, member))
        ?.findLast((sample) => sample[1] !== SAMPLE.notSampled)?.[1],
      `${probeId} at ${member} came back`,
    ).toBe(SAMPLE.ok);
  }
  expect(countCodes(recording, row("write", leader)).get(SAMPLE.refused)).toBeGreaterThan(10);
  // Every sample is accounted for exactly once: sent, not sampled, or skipped in rotation.
  for (const { row: index, oneIn = 1 } of recording.run.rows) {
    const samples = recording.shots.get(index) ?? [];
    expect(longestStep(samples.map((sample) => sample[0]))).toBeLessThanOrEqual(oneIn);
  }

  const writes = recording.writes.toSorted((a, b) => a[0] - b[0]);
  expect(writes.map((write) => write[0])).toEqual(writes.map((_, i) => i + 1));
  const check = () =>
    checkSentinel(
      {
        etcd: etcdReader(clients),
        members: clients.names,
        prefix: recording.run.sentinelPrefix ?? "",
        writes,
        everyMs: 20,
      },
      limit.signal,
    );
  const whole = await check();
  expect(whole).toMatchObject({
    complete: true,
    problem: null,
    lost: 0,
    mismatched: 0,
    wentBackwards: false,
    hashesAgree: true,
  });
  expect(whole.acked).toBeGreaterThan(100);
  expect(Object.keys(whole.hashes).toSorted()).toEqual(["m1", "m2", "m3"]);

  // Show that the check can fail, by deleting one acknowledged write and changing another.
  const [first, second] = writes.filter((write) => write[1] === WRITE.acked);
  const key = (write: SentinelWrite | undefined): string =>
    `/firedrill/crash/s/${String(write?.[0]).padStart(10, "0")}`;
  await clients.of(follower).deletePrefix(key(first), 2000);
  await clients.of(follower).put(key(second), "else", 2000);
  expect(await check()).toMatchObject({ lost: 1, lostExamples: [first?.[0]], mismatched: 1 });
});

it("probes never mistake a stall of their own process for an outage", async () => {
  await using cluster = await startPlainEtcd(3);
  using limit = deadline(say`standstill`, 60_000);
  const child = spawn(
    process.execPath,
    [
      fileURLToPath(new URL("support/probe-child.ts", import.meta.url)),
      JSON.stringify(cluster.connection),
    ],
    { stdio: ["pipe", "pipe", "inherit"] },
  );
  try {
    const seen: {
      row?: number;
      shots?: Sample[];
      writes?: SentinelWrite[];
      stall?: number;
      error?: string;
      ready?: number;
    }[] = [];
    createInterface({ input: child.stdout }).on("line", (line) =>
      seen.push(JSON.parse(line) as (typeof seen)[number]),
    );
    const until = (what: () => boolean): Promise<true> =>
      poll(async () => (what() ? true : undefined), { everyMs: 20, signal: limit.signal });
    const sampleCount = (): number => seen.flatMap((each) => each.shots ?? []).length;
    await until(() => sampleCount() > 100);
    // Longer than the sample deadline, so that everything in flight has expired when the process
    // resumes.
    child.kill("SIGSTOP");
    await sleep(3500, limit.signal);
    child.kill("SIGCONT");
    const before = sampleCount();
    await until(() => sampleCount() > before + 700);
    const exited = once(child, "exit");
    child.stdin.write("stop\n");
    await exited;
    const codes = new Set(seen.flatMap((each) => each.shots ?? []).map((sample) => sample[1]));
    expect([...codes].toSorted((a, b) => a - b)).toEqual([SAMPLE.ok, SAMPLE.notSampled]);
    expect(Math.max(...seen.map((each) => each.stall ?? 0))).toBeGreaterThan(3400);
    const sampled = new Map<number, number[]>();
    for (const { row, shots: samples } of seen) {
      if (row !== undefined)
        sampled.set(row, [
          ...(sampled.get(row) ?? []),
          ...(samples ?? []).map((sample) => sample[0]),
        ]);
    }
    // Three members take turns, on every second sample.
    for (const numbers of sampled.values()) expect(longestStep(numbers)).toBeLessThanOrEqual(6);
    expect(
      seen.flatMap((each) => each.writes ?? []).filter((write) => write[1] === WRITE.acked).length,
    ).toBeGreaterThan(10);
  } finally {
    child.kill("SIGKILL");
  }
});

it("probes HTTP, TCP and DNS without etcd", async () => {
  using limit = deadline(say`network probes`, 30_000);
  let status = 200;
  const http = createHttp((_request, response) => response.writeHead(status).end("x")).listen(
    0,
    "127.0.0.1",
  );
  const tcp = createTcp((socket) => socket.destroy()).listen(0, "127.0.0.1");
  await Promise.all([once(http, "listening"), once(tcp, "listening")]);
  const portOf = (server: { address: () => unknown }): number =>
    (server.address() as { port: number }).port;
  const samples = new Map<number, Sample[]>();
  const errors: Text[] = [];
  const params = { host: "127.0.0.1", port: portOf(tcp) };
  const run = await startProbes(
    {
      connection: { members: [], tls: null, kube: null },
      expectedVoters: 0,
      probes: [
        probe("http", "http", 50, { url: `http://127.0.0.1:${portOf(http)}/`, status: 200 }),
        probe("tcp", "tcp", 50, params),
        // No DNS server listens there.
        {
          ...probe("dns", "dns", 100, {
            name: "firedrill.invalid",
            server: `127.0.0.1:${portOf(tcp)}`,
          }),
          deadlineMs: 300,
        },
      ],
      sentinel: null,
      runId: "net",
      monoAnchorMs: monoMs(),
      batchEveryMs: 50,
    },
    {
      onSamples: (row, more) => void samples.set(row, [...(samples.get(row) ?? []), ...more]),
      onSentinel: () => undefined,
      onStall: () => undefined,
      onError: (line) => void errors.push(line),
    },
    limit.signal,
  );
  const codes = (row: number): readonly number[] =>
    (samples.get(row) ?? []).map((sample) => sample[1]);
  const until = (what: () => boolean): Promise<true> =>
    poll(async () => (what() ? true : undefined), { everyMs: 20, signal: limit.signal });
  await until(() => codes(0).includes(SAMPLE.ok) && codes(1).includes(SAMPLE.ok));
  status = 503;
  tcp.close();
  await until(() => codes(0).includes(SAMPLE.status503) && codes(1).includes(SAMPLE.refused));
  expect(run.sentinelPrefix).toBeNull();
  await run.stop(limit.signal);
  http.closeAllConnections();
  http.close();
  expect(codes(2).length).toBeGreaterThan(0);
  expect(codes(2)).not.toContain(SAMPLE.ok);
  expect(errors).toEqual([]);
});
