// Compares a probe's requests through kind's relay with direct ones plus one probe interval.
import { openKube } from "../src/clients/kube/client.ts";
import type { Target } from "../src/core/target/target.ts";
import { openEtcdCalls } from "../src/probes/etcd-calls.ts";
import { openKind } from "../src/targets/kind/open.ts";
import { monoMs, sleep } from "../src/util/clock.ts";
import { startKindLab, whyNoKind } from "../test/kind/support/lab.ts";
import { compare, type Group, type Point, percentile, type Result } from "./compare.ts";

/** The shortest of the standard probes' intervals. */
const EVERY_MS = 20;
const REQUESTS = 200;
const DEADLINE_MS = 10_000;
const { signal } = new AbortController();

type Send = Disposable & { readonly send: () => Promise<unknown> };

const REQUEST_KINDS: Readonly<Record<string, (target: Target) => Send>> = {
  "etcd write": (target) => {
    const connection = target.connection();
    const calls = openEtcdCalls(connection, connection.members[0]?.name ?? "");
    return { ...calls, send: () => calls.put("/firedrill/bench/key", "value", DEADLINE_MS) };
  },
  "API read": (target) => apiRead(target, {}),
  "API read on a new connection": (target) =>
    apiRead(target, { redial: { timeoutMs: DEADLINE_MS } }),
};

function apiRead(target: Target, more: object): Send {
  const { kube } = target.connection();
  if (kube === null) throw new Error("the cluster has no API");
  const client = openKube({ ...kube, ...more });
  const call = { server: client.servers[0] ?? "", deadlineMs: DEADLINE_MS };
  return { ...client, send: () => client.get("namespaces", "default", call, signal) };
}

async function sample(open: () => Send, plusMs: number): Promise<Point> {
  using client = open();
  await client.send();
  const tookMs: number[] = [];
  while (tookMs.length < REQUESTS) {
    const startedMs = monoMs();
    await client.send();
    tookMs.push(monoMs() - startedMs);
    await sleep(startedMs + EVERY_MS - monoMs(), signal);
  }
  const also = { "median ms": percentile(tookMs, 0.5), "p99 ms": percentile(tookMs, 0.99) };
  return { ms: percentile(tookMs, 0.95) + plusMs, also };
}

export const relayGroup: Group = {
  name: "relay",
  unable: whyNoKind,
  run: async (progress) => {
    await using lab = await startKindLab("ci-small");
    await lab.whole();
    const open = (mode: string): Promise<Target> =>
      openKind({ home: lab.cli.home, name: lab.name, env: { FIREDRILL_KIND_RELAY: mode } }, signal);
    await using relayed = await open("on");
    await using direct = await open("off");
    const results: Result[] = [];
    for (const [name, start] of Object.entries(REQUEST_KINDS))
      results.push(
        await compare(
          {
            group: "relay",
            name: `${name} on kind`,
            ours: "through the relay",
            peer: `directly, plus one probe interval of ${EVERY_MS} ms`,
            notes: [`95th percentile of ${REQUESTS} requests a round, with a local Docker daemon.`],
          },
          { warmUp: 1, kept: 7 },
          () => sample(() => start(relayed), 0),
          () => sample(() => start(direct), EVERY_MS),
          progress,
        ),
      );
    return results;
  },
};
