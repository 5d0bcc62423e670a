import { z } from "zod";
import { defineAssertion } from "../core/assertion.ts";
import { databasePods, listDatabasePods, primaryNames, queryServers } from "../core/data/postgres-pods.ts";
import { execPermissions } from "../core/kube/pod-output.ts";
import { recordField } from "../core/records/recorded.ts";
import { abbreviateList } from "../text/lists.ts";
import { counted, say } from "../text/say.ts";
import { monoMs, sleep } from "../util/clock.ts";
import { formatDuration } from "../util/duration.ts";
import { withKube } from "./kube-read.ts";

const EVERY_MS = 1000;

/** `unasked`: pods that gave no answer while another one was primary. */
type Watched = { looks: number; together: string[]; togetherMs: number; unasked: string[] };

/** Pure. Pods answer at slightly different moments, so they only count as simultaneous primaries if two consecutive polls agree. */
function together(before: readonly string[], now: readonly string[]): readonly string[] {
  const both = now.filter((name) => before.includes(name));
  return both.length > 1 ? both : [];
}

export const singlePrimary = defineAssertion({
  id: "single-primary",
  title: "The database never had two primaries",
  summary:
    "Asks each PostgreSQL pod for its role once a second, from the start of the run. Two primaries at once are a split brain, and fail the run. A pod whose kubelet is out of reach can't be asked. Belongs into after.expect.",
  needs: ["kube"],
  params: z.strictObject(databasePods),
  permissions: ({ namespace }) => execPermissions(namespace),
  follow: async ({ target: { kube } }, params) => {
    const watched: Watched = { looks: 0, together: [], togetherMs: 0, unasked: [] };
    const ending = new AbortController();
    const { signal } = ending;
    const loop = async (): Promise<void> => {
      let before = { primaries: [] as readonly string[], atMs: 0 };
      if (kube === null) return;
      for (; !signal.aborted; await sleep(EVERY_MS, signal)) {
        const servers = await queryServers(kube, await listDatabasePods(kube, params, signal).catch(() => []), params.container, signal);
        const now = { primaries: primaryNames(servers), atMs: monoMs() };
        const split = together(before.primaries, now.primaries);
        const silent = now.primaries.length === 0 ? [] : servers.filter(({ role }) => role === "silent").map(({ name }) => name);
        watched.looks += 1;
        watched.together = [...new Set([...watched.together, ...split])];
        watched.togetherMs += split.length === 0 ? 0 : Math.round(now.atMs - before.atMs);
        watched.unasked = [...new Set([...watched.unasked, ...silent])];
        before = now;
      }
    };
    const following = loop().catch(() => undefined);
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
      const watched = (context.followed ?? { looks: 0, together: [], togetherMs: 0, unasked: [] }) as Watched;
      if (watched.together.length > 0) {
        const split = say`split brain: ${abbreviateList(watched.together)} were both primary for at least ${formatDuration(watched.togetherMs)}`;
        return { ok: false, certain: true, evidence: watched, ...recordField("observed", split) };
      }
      const servers = await queryServers(kube, await listDatabasePods(kube, params, context.signal), params.container, context.signal);
      const primaries = primaryNames(servers);
      if (primaries.length !== 1) {
        const why = servers.find((server) => server.role === "silent")?.why;
        const count = say`${primaries.length} of ${counted(servers.length, "pod")} say that they are primary`;
        return { ok: false, ...recordField("observed", why === undefined ? count : say`${count}: ${why}`) };
      }
      const one = say`${abbreviateList(primaries)} is the only primary`;
      const never = watched.looks === 0 ? one : say`${one}, and none of ${watched.looks} earlier looks saw two`;
      const seen =
        watched.unasked.length === 0 ? never : say`${never}; at times there was no answer from ${abbreviateList(watched.unasked)}`;
      return { ok: true, evidence: watched, ...recordField("observed", seen) };
    }),
});
