// Scrapes component metrics twice, some seconds apart.

import { errorLine } from "../../core/errors.ts";
import type { KubeClient } from "../../core/kube/client.ts";
import {
  BALANCED_SERVER,
  isComparable,
  readSeveral,
} from "../../core/kube/control-plane/balanced-metrics.ts";
import type { Node } from "../../core/kube/objects.ts";
import type { MetricComponent, MetricsPage } from "../../core/target/metrics.ts";
import type { Target } from "../../core/target/target.ts";
import { monoMs, sleep, wallNow } from "../../util/clock.ts";
import { otherNames } from "../../util/metrics/names.ts";
import {
  MetricsTextError,
  metricValue,
  PROCESS_START,
  parseMetrics,
  type Scrape,
} from "../../util/metrics/text.ts";
import type { Read } from "../predictions/read/missing.ts";
import { missing } from "../predictions/read/read-list.ts";
import type { Component } from "./scrape-pair.ts";

/** The metrics that rules use. The rest is skipped, since an API server's page can be 10 MB. */
const WANTED: ReadonlySet<string> = new Set(
  [
    PROCESS_START,
    "etcd_disk_wal_fsync_duration_seconds",
    "etcd_disk_backend_commit_duration_seconds",
    "apiserver_request_sli_duration_seconds",
    "apiserver_request_total",
    "apiserver_requested_deprecated_apis",
    "apiserver_client_certificate_expiration_seconds",
    "workqueue_depth",
    "scheduler_pod_scheduling_sli_duration_seconds",
    "kubelet_pleg_relist_duration_seconds",
  ].flatMap((name) => otherNames(name).flatMap((each) => [each, `${each}_bucket`])),
);

type NoPage = Extract<MetricsPage, { text: null }>;
type Pages = ReadonlyMap<string, Scrape | NoPage>;

/** A sample in progress, holding its first scrape. */
export interface Sampling {
  /** Waits for the sample period to end, then scrapes again. */
  readonly finish: (
    signal: AbortSignal,
  ) => Promise<Readonly<Record<MetricComponent, Read<Component>>>>;
}

/**
 * Takes the first scrape. `kubelets` limits the nodes to scrape, since all of a large cluster would
 * take minutes. A `sampleMs` of 0 skips sampling.
 */
export async function startSampling(
  target: Target,
  kubelets: readonly Node[],
  sampleMs: number,
  signal: AbortSignal,
): Promise<Sampling> {
  const startedMs = monoMs();
  const scrapeAll = async (
    within: AbortSignal,
  ): Promise<Readonly<Record<MetricComponent, Pages>>> => {
    const read = async (component: MetricComponent): Promise<Pages> =>
      parsePages(await target.metrics(component, null, within));
    const [etcd, apiserver, manager, scheduler, kubelet] = await Promise.all([
      read("etcd"),
      read("apiserver"),
      read("controller-manager"),
      read("scheduler"),
      kubeletPages(target.kube, kubelets, within),
    ]);
    return { etcd, apiserver, "controller-manager": manager, scheduler, kubelet };
  };
  const none = {
    etcd: skipped,
    apiserver: skipped,
    "controller-manager": skipped,
    scheduler: skipped,
    kubelet: skipped,
  };
  if (sampleMs === 0) return { finish: async () => none };
  const readAt = wallNow().getTime() / 1000;
  const before = await scrapeAll(signal);
  return {
    finish: async (within) => {
      await sleep(Math.max(0, startedMs + sampleMs - monoMs()), within);
      const after = await scrapeAll(within);
      const pair = (component: MetricComponent): Read<Component> =>
        pairScrapes(before[component], after[component]);
      return {
        etcd: pair("etcd"),
        apiserver: await pairApiServerScrapes(
          target,
          { before: before.apiserver, after: after.apiserver, readAt },
          within,
        ),
        "controller-manager": pair("controller-manager"),
        scheduler: pair("scheduler"),
        kubelet: pair("kubelet"),
      };
    },
  };
}

async function pairApiServerScrapes(
  target: Target,
  {
    before,
    after,
    readAt,
  }: { readonly before: Pages; readonly after: Pages; readonly readAt: number },
  signal: AbortSignal,
): Promise<Read<Component>> {
  const first = before.get(BALANCED_SERVER);
  if (!isScrape(first) || !isScrape(after.get(BALANCED_SERVER))) return pairScrapes(before, after);
  const isSameServer = (pages: Pages): boolean => {
    const page = pages.get(BALANCED_SERVER);
    return (
      isScrape(page) &&
      isComparable(
        { startedAt: metricValue(first, PROCESS_START), readAt },
        metricValue(page, PROCESS_START),
      )
    );
  };
  const same = isSameServer(after)
    ? after
    : (
        await readSeveral(async () => parsePages(await target.metrics("apiserver", null, signal)))
      ).find(isSameServer);
  return same === undefined ? missing("otherServer") : pairScrapes(before, same);
}

const skipped = missing("notSampled");

function parsePages(pages: readonly MetricsPage[]): Pages {
  return new Map(
    pages.map((page): readonly [string, Scrape | NoPage] => {
      if (page.text === null) return [page.process, page];
      try {
        return [page.process, parseMetrics(page.text, (name) => WANTED.has(name))];
      } catch (error) {
        if (error instanceof MetricsTextError)
          return [page.process, { ...page, text: null, why: error.message }];
        throw error;
      }
    }),
  );
}

/**
 * Scrapes each kubelet by node name through the API, because going through the target would list
 * all nodes.
 */
async function kubeletPages(
  kube: KubeClient | null,
  nodes: readonly Node[],
  signal: AbortSignal,
): Promise<Pages> {
  if (kube === null) return new Map();
  const pages = nodes.map(async ({ metadata: { name } }): Promise<MetricsPage> => {
    try {
      const { status, body } = await kube.raw(
        `/api/v1/nodes/${encodeURIComponent(name)}/proxy/metrics`,
        {},
        signal,
      );
      return status === 200
        ? { process: name, text: body, why: null }
        : {
            process: name,
            text: null,
            why: `HTTP ${status}`,
            ...(status === 404 && { isUnsupported: true }),
          };
    } catch (error) {
      signal.throwIfAborted();
      return { process: name, text: null, why: errorLine(error) };
    }
  });
  return parsePages(await Promise.all(pages));
}

function isScrape(page: Scrape | NoPage | undefined): page is Scrape {
  return page !== undefined && !("why" in page);
}

function pairScrapes(before: Pages, after: Pages): Read<Component> {
  const processes = [...after].flatMap(([process, now]) => {
    const was = before.get(process);
    return isScrape(was) && isScrape(now) ? [{ process, before: was, after: now }] : [];
  });
  const failed = [...before.values(), ...after.values()].filter((page) => "why" in page);
  const unread = [...new Map(failed.map((page) => [page.process, page])).values()].map(
    ({ process, why, isUnsupported }) => ({
      unchecked: `${process}: ${why}`,
      isUnread: isUnsupported !== true,
    }),
  );
  if (processes.length > 0) return { value: { processes, unread } };
  const first = unread.find(({ isUnread }) => isUnread) ?? unread[0];
  if (first === undefined) return missing("notServed", "metrics");
  return missing(first.isUnread ? "failed" : "unsupported", first.unchecked);
}
