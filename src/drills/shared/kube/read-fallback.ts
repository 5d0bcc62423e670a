// Reads the Kubernetes API during a fault, when the load balancer may still route to a server that
// is frozen or has lost etcd.

import { FiredrillError } from "../../../core/errors.ts";
import type { KubeClient } from "../../../core/kube/client.ts";
import { bestEffort } from "../../../util/attempt.ts";
import { sleep } from "../../../util/clock.ts";

/**
 * After this long without an answer, also ask each server directly. A healthy server lists 20,000
 * pods in less.
 */
const FALLBACK_AFTER_MS = 10_000;

/**
 * Wraps a client so that unanswered reads are retried on every API server. The first answer wins.
 */
export function withReadFallback(
  kube: KubeClient,
  patienceMs: number = FALLBACK_AFTER_MS,
): KubeClient {
  return {
    ...kube,
    list: async (resource, query, signal) =>
      askWithFallback(kube, query.server, patienceMs, signal, async (server, inner) =>
        kube.list(resource, { ...query, ...serverOption(server) }, inner),
      ),
    get: async (resource, name, query, signal) =>
      askWithFallback(kube, query.server, patienceMs, signal, async (server, inner) =>
        kube.get(resource, name, { ...query, ...serverOption(server) }, inner),
      ),
  };
}

function serverOption(server: string | undefined): { readonly server?: string } {
  return server === undefined ? {} : { server };
}

async function askWithFallback<T>(
  { servers }: KubeClient,
  wanted: string | undefined,
  patienceMs: number,
  signal: AbortSignal,
  ask: (server: string | undefined, signal: AbortSignal) => Promise<T>,
): Promise<T> {
  if (wanted !== undefined || servers.length < 2) return ask(wanted, signal);
  const over = new AbortController();
  const inner = AbortSignal.any([signal, over.signal]);
  const first = ask(undefined, inner);
  try {
    const late = await Promise.race([
      first.then(
        () => false,
        (error: unknown) => isNoResponse(error),
      ),
      sleep(patienceMs, inner).then(() => true),
    ]);
    // Any response is final, even a refusal.
    if (!late) return await first;
    signal.throwIfAborted();
    return await Promise.any([first, ...servers.map(async (server) => ask(server, inner))]).catch(
      async () => first,
    );
  } finally {
    over.abort(new Error("another server has answered"));
    void bestEffort(first);
  }
}

function isNoResponse(error: unknown): boolean {
  return (
    error instanceof FiredrillError &&
    (error.code === "KUBE_UNREACHABLE" || error.code === "TIMED_OUT")
  );
}
