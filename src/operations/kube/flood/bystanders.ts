// Two clients that run alongside the flood and measure its effect on others.

import { setTimeout as sleep } from "node:timers/promises";
import { openTransport } from "../../../clients/kube/transport.ts";
import { bystanderGroup, type FloodWindow } from "../../../core/kube/control-plane/flood.ts";
import { orUnknown } from "../../../util/attempt.ts";
import { monoMs } from "../../../util/clock.ts";
import { RENEWAL_MS, type Sample, summarizeRequests } from "./rise.ts";
import type { FloodSettings } from "./settings.ts";

const LEASE = "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/kube-scheduler";
const EVERY_MS = 100;
const GRANTED_MS = 15_000;

interface Bystander {
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly deadlineMs: number;
  readonly samples: Sample[];
}

export interface Bystanders {
  /** Waits until every API server serves them, since each picks up new permissions separately. */
  readonly waitUntilServed: () => Promise<void>;
  /** Measures their latency and errors for this long. */
  readonly watch: (forMs: number) => Promise<Pick<FloodWindow, "ordinary" | "leader">>;
}

/**
 * Opens both clients. `onRefused` is called when the flood's permissions are revoked, which its
 * undo can do from any machine.
 */
export function openBystanders(
  { connection, tag }: FloodSettings,
  onRefused: () => void,
): Bystanders {
  const transport = openTransport(connection);
  const servers = connection.servers.map(({ name }) => name);
  const ordinary: Bystander = {
    path: "/api/v1/namespaces/default/pods",
    headers: {
      "Impersonate-User": "firedrill:bystander",
      "Impersonate-Group": bystanderGroup(tag),
    },
    deadlineMs: 10_000,
    samples: [],
  };
  // Impersonates the leading scheduler, since only leaders are in this priority level.
  const leader: Bystander = {
    path: LEASE,
    headers: { "Impersonate-User": "system:kube-scheduler" },
    deadlineMs: RENEWAL_MS,
    samples: [],
  };
  const ask = async (
    { path, headers, deadlineMs }: Bystander,
    server: string | null,
  ): Promise<number> => {
    const permission = { verb: "get", resource: path, namespace: null };
    const request = {
      ask: { verb: "get", what: path, server, permission },
      method: "GET",
      path,
      headers,
    } as const;
    return (await transport.send(request, deadlineMs, new AbortController().signal)).status;
  };
  const send = async (who: Bystander, server: string | null): Promise<void> => {
    const sample: Sample = { startedMs: monoMs(), tookMs: null, outcome: null };
    who.samples.push(sample);
    const status = await orUnknown(ask(who, server));
    sample.tookMs = monoMs() - sample.startedMs;
    const failure = status === 429 ? "rejected" : "failed";
    sample.outcome = status === 200 ? "ok" : failure;
    if (status === 403 && who === ordinary) onRefused();
  };
  return {
    waitUntilServed: async () => {
      await transport.ready();
      const untilMs = monoMs() + GRANTED_MS;
      for (const server of servers) {
        for (let status: number | null = null; status !== 200;) {
          status = await orUnknown(ask(ordinary, server));
          if (status !== 200 && monoMs() > untilMs)
            throw new Error(`${server} answers an ordinary client with ${status ?? "nothing"}`);
          if (status !== 200) await sleep(EVERY_MS);
        }
      }
    },
    watch: async (forMs) => {
      const startedMs = monoMs();
      for (const who of [ordinary, leader])
        who.samples.splice(
          0,
          who.samples.length,
          ...who.samples.filter(({ tookMs }) => tookMs === null),
        );
      for (let sample = 0; monoMs() - startedMs < forMs; sample++) {
        const server = servers[sample % servers.length] ?? null;
        void send(ordinary, server);
        void send(leader, server);
        await sleep(Math.max(0, startedMs + (sample + 1) * EVERY_MS - monoMs()));
      }
      const nowMs = monoMs();
      return {
        ordinary: summarizeRequests(ordinary.samples, nowMs),
        leader: summarizeRequests(leader.samples, nowMs),
      };
    },
  };
}
