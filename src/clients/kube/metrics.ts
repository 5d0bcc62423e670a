// Fetches metrics pages through the Kubernetes API, from API servers, kubelets and pods.
import { errorLine } from "../../core/errors.ts";
import type { KubeClient } from "../../core/kube/client.ts";
import type { KubeObject } from "../../core/kube/objects.ts";
import type { MetricsPage } from "../../core/target/metrics.ts";
import { unlessAborted } from "../../util/unless-aborted.ts";

/** Timeout per page. An API server in a large cluster takes seconds to render its own. */
export const METRICS_MS = 15_000;
/** Pages fetched in parallel, and the maximum number of kubelets read when none is named. */
const CONCURRENCY = 10;
const MAX_KUBELETS = 100;

/** Thrown for a process that has no metrics within reach, as opposed to a read that failed. */
export class NoMetricsError extends Error {}

/** Fetches a page, or returns the reason it failed. */
export async function fetchMetricsPage(
  process: string,
  read: () => Promise<string>,
  signal: AbortSignal,
): Promise<MetricsPage> {
  try {
    return { process, text: await unlessAborted(read(), signal), why: null };
  } catch (error) {
    signal.throwIfAborted();
    const why = errorLine(error);
    return {
      process,
      text: null,
      why,
      ...(error instanceof NoMetricsError && { isUnsupported: true }),
    };
  }
}

/** Fetches metrics from each API server directly. */
export async function apiServerPages(
  kube: KubeClient,
  process: string | null,
  signal: AbortSignal,
): Promise<readonly MetricsPage[]> {
  const servers = kube.servers.filter((name) => process === null || name === process);
  return Promise.all(
    servers.map((server) =>
      fetchMetricsPage(server, () => getThroughApi(kube, "/metrics", server, signal), signal),
    ),
  );
}

/**
 * Fetches kubelet metrics through the API server, which uses its own credentials. `nameOf` maps a
 * node to its kubelet's name.
 */
export async function kubeletPages(
  kube: KubeClient,
  process: string | null,
  nameOf: (node: string) => string,
  signal: AbortSignal,
): Promise<readonly MetricsPage[]> {
  const { items } = await kube.list<KubeObject>("nodes", { cached: true }, signal);
  const nodes = items
    .map(({ metadata }) => metadata.name)
    .filter((node) => process === null || process === node || process === nameOf(node));
  if (nodes.length > MAX_KUBELETS) {
    return [
      {
        process: "kubelet",
        text: null,
        why: `there are ${nodes.length} kubelets, at most ${MAX_KUBELETS} are read: name one`,
      },
    ];
  }
  const pages: MetricsPage[] = [];
  for (let at = 0; at < nodes.length; at += CONCURRENCY) {
    const read = (node: string): Promise<MetricsPage> =>
      fetchMetricsPage(
        nameOf(node),
        () =>
          getThroughApi(
            kube,
            `/api/v1/nodes/${encodeURIComponent(node)}/proxy/metrics`,
            null,
            signal,
          ),
        signal,
      );
    pages.push(...(await Promise.all(nodes.slice(at, at + CONCURRENCY).map(read))));
  }
  return pages;
}

/** GETs a path from one API server, or from the front. */
export async function getThroughApi(
  kube: KubeClient,
  path: string,
  server: string | null,
  signal: AbortSignal,
): Promise<string> {
  const { status, body } = await kube.raw(
    path,
    { ...(server === null ? {} : { server }), deadlineMs: METRICS_MS },
    signal,
  );
  if (status === 200) return body;
  if (status === 401 || status === 403)
    throw new Error(`HTTP ${status}: these credentials may not read ${path}`);
  throw new Error(`HTTP ${status} for ${path}`);
}
