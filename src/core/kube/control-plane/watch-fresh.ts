// Checks that every API server's watch cache matches etcd and delivers new writes. Controllers,
// schedulers and kubelets depend on these caches, which can stay wrong forever after a restore to
// an older revision while /readyz returns ok.

import { abbreviateList, joinTexts } from "../../../text/lists.ts";
import { counted, type Message, messageText, say, type Text } from "../../../text/say.ts";
import { bestEffort } from "../../../util/attempt.ts";
import { deadline, monoMs, sleep } from "../../../util/clock.ts";
import { combineDisposables } from "../../../util/combine-disposables.ts";
import { formatDuration } from "../../../util/duration.ts";
import { holdsWithin } from "../../../util/poll.ts";
import { randomHex } from "../../../util/random.ts";
import { errorText, FiredrillError } from "../../errors.ts";
import { type FromMessage, recordField } from "../../records/recorded.ts";
import type { EtcdReader } from "../../target/target.ts";
import { canaryMeta } from "../canary/canaries.ts";
import type { KubeClient } from "../client.ts";
import { type KubeObject, type KubeResource, objectName } from "../objects.ts";
import { ensureNamespace } from "../run-namespace.ts";
import {
  compareCache,
  type Difference,
  readStoredFromApi,
  readStoredFromEtcd,
  versionNumber,
} from "./watch-cache.ts";

/**
 * Caches and store are read sequentially, so a difference counts only if it persists for this many
 * checks.
 */
const CHECKS = 3;
const POLL_EVERY_MS = 300;
/**
 * A working cache lags by a few milliseconds. The canary is written this many times before a watch
 * counts as stalled.
 */
const CANARY_WRITES = 3;
const CANARY_WAIT_MS = 1500;
const WATCH_OPEN_MS = 3000;
const REMOVE_BUDGET_MS = 3000;

export interface WatchFreshOptions {
  readonly resources: readonly KubeResource[];
  /** Also write a ConfigMap and wait until a new watch on every server sees it. */
  readonly canary: boolean;
  /** The run that owns the canary. */
  readonly runId: string;
  /** An existing namespace for the canary, instead of the run's own. */
  readonly namespace?: string | undefined;
  /** If set, caches are compared with etcd's keys instead of the API's responses. */
  readonly etcd?: EtcdReader | null;
}

interface Problem {
  /** Null for the API in general. */
  readonly server: string | null;
  readonly text: Message;
  /** The server could not be queried, so the state of its cache is unknown. */
  readonly unanswered?: true;
}

/** Checks all API servers. Both a stale cache and an unreachable server are findings. */
export async function checkWatchCaches(
  kube: KubeClient,
  options: WatchFreshOptions,
  signal: AbortSignal,
): Promise<
  { readonly ok: boolean; readonly observed: string; readonly unanswered?: true } & FromMessage
> {
  if (kube.servers.length === 0)
    return {
      ok: false,
      ...recordField("observed", say`found no individual API server to query`),
    };
  const compared = await compareAll(kube, options, signal);
  const canary = options.canary
    ? await checkDelivery(kube, options, compared.versions, signal)
    : { problems: [], tookMs: 0 };
  const problems = [...compared.problems, ...canary.problems];
  const isUnanswered = problems.every(({ unanswered }) => unanswered === true);
  if (problems.length > 0)
    return {
      ok: false,
      ...(isUnanswered ? { unanswered: true } : {}),
      ...recordField("observed", problemsText(problems)),
    };
  const [servers, resources] = [kube.servers.join(", "), options.resources.join(", ")];
  const seen: Message = say`the caches of ${servers} match the stored ${resources} (${compared.objects} objects)`;
  return {
    ok: true,
    ...recordField(
      "observed",
      options.canary
        ? say`${seen}, and a watch on each API server reported a new ConfigMap within ${formatDuration(canary.tookMs)}`
        : seen,
    ),
  };
}

/** Groups servers that have the same problems. */
function problemsText(problems: readonly Problem[]): Text {
  const byServer = [...Map.groupBy(problems, ({ server }) => server)].map(([server, of]) => ({
    server: server ?? say`the API`,
    items: joinTexts(of.map(({ text }) => text)),
  }));
  const alike = [...Map.groupBy(byServer, ({ items }) => messageText(items)).values()].map(
    (of) => say`${joinTexts(of.map(({ server }) => server))}: ${of[0]?.items ?? ""}`,
  );
  return joinTexts(alike, ";");
}

interface CacheComparison {
  readonly problems: readonly Problem[];
  readonly objects: number;
  /** Highest version of a list from each server's cache. */
  readonly versions: ReadonlyMap<string, number>;
}

async function compareAll(
  kube: KubeClient,
  options: WatchFreshOptions,
  signal: AbortSignal,
): Promise<CacheComparison> {
  const versions = new Map<string, number>();
  let last = new Map<string, ReadonlyMap<string, Difference>>();
  let silent: readonly Problem[] = [];
  let objects = 0;
  for (let round = 1; round <= CHECKS; round += 1) {
    if (round > 1) await sleep(POLL_EVERY_MS, signal);
    const now = new Map<string, Map<string, Difference>>();
    const problems: Problem[] = [];
    objects = 0;
    for (const resource of options.resources) {
      const caches = await Promise.all(
        kube.servers.map(async (server) => ({
          server,
          list: await attempt(kube.list(resource, { server, cached: true }, signal), signal),
        })),
      );
      const answered = caches.flatMap(({ server, list }) =>
        list.ok ? [{ server, ...list.value }] : [],
      );
      for (const { server, list } of caches)
        if (!list.ok)
          problems.push({
            server,
            unanswered: true,
            text: say`cannot list ${resource}: ${list.why}`,
          });
      for (const { server, resourceVersion } of answered)
        versions.set(server, Math.max(versions.get(server) ?? 0, versionNumber(resourceVersion)));
      const all = answered.map(({ items }) => items);
      const inEtcd =
        options.etcd === undefined || options.etcd === null
          ? null
          : await readStoredFromEtcd(options.etcd, resource, signal);
      const stored =
        inEtcd === null ? await readStoredFromApi(kube, resource, all, signal) : [inEtcd];
      const names = new Set(
        all.flatMap((items: readonly KubeObject[]) => items.map((object) => objectName(object))),
      );
      objects += names.size;
      for (const { server, items } of answered) {
        const found = now.get(server) ?? new Map<string, Difference>();
        for (const truth of stored)
          for (const each of compareCache(resource, items, truth)) found.set(each.key, each);
        now.set(server, found);
      }
    }
    silent = problems;
    last =
      round === 1
        ? now
        : new Map(
            [...now].map(([server, found]) => [server, commonDifferences(found, last.get(server))]),
          );
    if ([...last.values()].every(({ size }) => size === 0)) break;
  }
  const differing = [...last].flatMap(([server, found]) =>
    differencesText(server, [...found.values()]),
  );
  return { problems: [...silent, ...differing], objects, versions };
}

function commonDifferences(
  found: ReadonlyMap<string, Difference>,
  before: ReadonlyMap<string, Difference> | undefined,
): Map<string, Difference> {
  return new Map([...found].filter(([key]) => before?.has(key) === true));
}

function differencesText(server: string, differences: readonly Difference[]): readonly Problem[] {
  return (["phantom", "missing", "outdated"] as const).flatMap((kind) => {
    const names = differences.filter((each) => each.kind === kind).map(({ what }) => what);
    const listed = abbreviateList(names.toSorted());
    const text = {
      phantom: say`${counted(names.length, "object is", "objects are")} in the watch cache but not in etcd: ${listed}`,
      missing: say`${counted(names.length, "object is", "objects are")} in etcd but not in the watch cache: ${listed}`,
      outdated: say`${counted(names.length, "object is", "objects are")} outdated in the watch cache: ${listed}`,
    }[kind];
    return names.length === 0 ? [] : [{ server, text }];
  });
}

/**
 * Writes a canary and waits until a watch on every server delivers it as an event. Appearing in a
 * list doesn't count.
 */
async function checkDelivery(
  kube: KubeClient,
  { runId, namespace: existing }: WatchFreshOptions,
  versions: ReadonlyMap<string, number>,
  signal: AbortSignal,
): Promise<{ readonly problems: readonly Problem[]; readonly tookMs: number }> {
  const name = `watch-fresh-${randomHex(4)}`;
  const opened = new Set<string>();
  const delivered = new Map<string, number>();
  const ready = await attempt(
    existing === undefined ? ensureNamespace(kube, runId, signal) : Promise.resolve(existing),
    signal,
  );
  if (!ready.ok)
    return {
      problems: [
        {
          server: null,
          unanswered: true,
          text: say`the namespace for the canary ConfigMap is not available: ${ready.why}`,
        },
      ],
      tookMs: 0,
    };
  const namespace = ready.value;
  using _watches = combineDisposables(
    kube.servers.map((server) =>
      kube.watch(
        "configmaps",
        { server, namespace, fieldSelector: `metadata.name=${name}` },
        {
          onSync: () => void opened.add(server),
          onEvent: () => void (delivered.has(server) || delivered.set(server, monoMs())),
        },
      ),
    ),
  );
  await holdsWithin(WATCH_OPEN_MS, () => opened.size === kube.servers.length, signal);
  const startedMs = monoMs();
  const created = await attempt(
    kube.create<KubeObject>(
      "configmaps",
      { metadata: canaryMeta(kube, name, runId) },
      { namespace },
      signal,
    ),
    signal,
  );
  if (!created.ok)
    return {
      problems: [
        { server: null, unanswered: true, text: say`cannot write a ConfigMap: ${created.why}` },
      ],
      tookMs: 0,
    };
  try {
    for (let written = 1; written <= CANARY_WRITES; written += 1) {
      if (
        await holdsWithin(
          CANARY_WAIT_MS,
          () => [...opened].every((server) => delivered.has(server)),
          signal,
        )
      )
        break;
      if (written < CANARY_WRITES) {
        await attempt(
          kube.patch(
            "configmaps",
            name,
            { data: { written: String(written + 1) } },
            { namespace },
            signal,
          ),
          signal,
        );
      }
    }
  } finally {
    using budget = deadline(say`removing the canary`, REMOVE_BUDGET_MS);
    // The run's clean-up removes it otherwise.
    await bestEffort(kube.remove("configmaps", name, { namespace }, budget.signal));
  }
  const storedAt = versionNumber(created.value.metadata.resourceVersion);
  const problems = kube.servers.flatMap((server): readonly Problem[] => {
    const version = versions.get(server) ?? 0;
    const ahead: readonly Problem[] =
      storedAt > 0 && version > storedAt
        ? [
            {
              server,
              text: say`the API server's watch cache is at version ${version}, ahead of etcd at ${storedAt}`,
            },
          ]
        : [];
    if (!opened.has(server))
      return [
        ...ahead,
        {
          server,
          unanswered: true,
          text: say`no watch opened within ${formatDuration(WATCH_OPEN_MS)}`,
        },
      ];
    if (delivered.has(server)) return ahead;
    return [
      ...ahead,
      {
        server,
        text: say`the watch still hasn't reported a ConfigMap that was written ${formatDuration(CANARY_WRITES * CANARY_WAIT_MS)} ago`,
      },
    ];
  });
  return {
    problems,
    tookMs: Math.max(0, ...[...delivered.values()].map((atMs) => atMs - startedMs)),
  };
}

type Attempt<T> =
  { readonly ok: true; readonly value: T } | { readonly ok: false; readonly why: Text };

/** Returns the value or the reason for an expected failure. Aborts and bugs are rethrown. */
async function attempt<T>(work: Promise<T>, signal: AbortSignal): Promise<Attempt<T>> {
  try {
    return { ok: true, value: await work };
  } catch (error) {
    signal.throwIfAborted();
    if (!(error instanceof FiredrillError)) throw error;
    return { ok: false, why: errorText(error) };
  }
}
