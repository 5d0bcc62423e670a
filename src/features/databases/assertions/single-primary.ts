import { z } from "zod";
import { withKube } from "../../../assertions/kube-read.ts";
import { defineAssertion } from "../../../core/assertion.ts";
import { execPermissions } from "../../../core/kube/pod-output.ts";
import { recordField } from "../../../core/records/recorded.ts";
import { abbreviateList } from "../../../text/lists.ts";
import { counted, say } from "../../../text/say.ts";
import { orUnknown } from "../../../util/attempt.ts";
import { monoMs, sleep } from "../../../util/clock.ts";
import { formatDuration } from "../../../util/duration.ts";
import {
  databasePods,
  listDatabasePods,
  primaryNames,
  queryServers,
} from "../core/postgres-pods.ts";

const EVERY_MS = 1000;

type Watched = {
  /** Polls that a pod answered. */
  looks: number;
  /** Polls that none did. */
  missed: number;
  /** The pods could not be listed twice in a row, which is long enough to hide a split brain. */
  wasBlind: boolean;
  together: string[];
  togetherMs: number;
  /** Pods that gave no answer while another one was primary. */
  unasked: string[];
};

const UNWATCHED: Watched = {
  looks: 0,
  missed: 0,
  wasBlind: false,
  together: [],
  togetherMs: 0,
  unasked: [],
};

/**
 * Pure. Pods answer at slightly different moments, so they only count as simultaneous primaries if
 * two consecutive polls agree.
 */
function together(before: readonly string[], now: readonly string[]): readonly string[] {
  const both = now.filter((name) => before.includes(name));
  return both.length > 1 ? both : [];
}

export const singlePrimary = defineAssertion({
  id: "single-primary",
  title: "The database never had two primaries",
  summary:
    "Asks each PostgreSQL pod for its role once a second for the whole run. Two primaries at once are a split brain, and fail the run. Pods on an unreachable kubelet can't be queried. If listing the pods fails twice in a row, the run is inconclusive. Use it in after.expect.",
  needs: ["kube"],
  params: z.strictObject(databasePods),
  permissions: ({ namespace }) => execPermissions(namespace),
  follow: async ({ target: { kube } }, params) => {
    const watched: Watched = { ...UNWATCHED };
    const ending = new AbortController();
    const { signal } = ending;
    const loop = async (): Promise<void> => {
      let before = { primaries: [] as readonly string[], atMs: 0 };
      let failedListings = 0;
      if (kube === null) return;
      for (; !signal.aborted; await sleep(EVERY_MS, signal)) {
        const pods = await orUnknown(listDatabasePods(kube, params, signal));
        failedListings = pods === null ? failedListings + 1 : 0;
        watched.wasBlind ||= failedListings > 1;
        const servers = await queryServers(kube, pods ?? [], params.container, signal);
        if (servers.every(({ role }) => role === "silent")) {
          watched.missed += 1;
          continue;
        }
        const now = { primaries: primaryNames(servers), atMs: monoMs() };
        const split = together(before.primaries, now.primaries);
        const silent =
          now.primaries.length === 0
            ? []
            : servers.filter(({ role }) => role === "silent").map(({ name }) => name);
        watched.looks += 1;
        watched.together = [...new Set([...watched.together, ...split])];
        watched.togetherMs += split.length === 0 ? 0 : Math.round(now.atMs - before.atMs);
        watched.unasked = [...new Set([...watched.unasked, ...silent])];
        before = now;
      }
    };
    const following = loop().catch(() => {
      if (signal.aborted) return;
      // The rest of the run is not watched.
      watched.missed += 1;
      watched.wasBlind = true;
    });
    return {
      seen: () => ({ ...watched }),
      [Symbol.asyncDispose]: async () => {
        ending.abort();
        await following;
      },
    };
  },
  check: (context, params) =>
    withKube(context, async (kube) => {
      const watched = (context.followed ?? UNWATCHED) as Watched;
      if (watched.together.length > 0) {
        const time = formatDuration(watched.togetherMs);
        const split = say`split brain: ${abbreviateList(watched.together)} were both primary for at least ${time}`;
        return { ok: false, certain: true, evidence: watched, ...recordField("observed", split) };
      }
      const servers = await queryServers(
        kube,
        await listDatabasePods(kube, params, context.signal),
        params.container,
        context.signal,
      );
      const primaries = primaryNames(servers);
      if (primaries.length !== 1) {
        const why = servers.find((server) => server.role === "silent")?.why;
        const count = say`${primaries.length} of ${counted(servers.length, "pod")} report being the primary`;
        return {
          ok: false,
          ...recordField("observed", why === undefined ? count : say`${count}: ${why}`),
        };
      }
      const one = say`${abbreviateList(primaries)} is the only primary`;
      if (watched.wasBlind || (watched.looks === 0 && watched.missed > 0)) {
        const polls = watched.looks + watched.missed;
        const blind = say`${one}, but a split brain may have been missed because ${watched.missed} of ${polls} earlier checks could not reach any pod`;
        return {
          ok: false,
          unclear: true,
          certain: true,
          evidence: watched,
          ...recordField("observed", blind),
        };
      }
      const never =
        watched.looks === 0
          ? one
          : say`${one}, and none of ${watched.looks} earlier checks found a second primary`;
      const seen =
        watched.unasked.length === 0
          ? never
          : say`${never}; at times there was no answer from ${abbreviateList(watched.unasked)}`;
      return { ok: true, evidence: watched, ...recordField("observed", seen) };
    }),
});
