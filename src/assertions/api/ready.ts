import { z } from "zod";
import { defineAssertion } from "../../core/assertion.ts";
import { errorText, FiredrillError } from "../../core/errors.ts";
import type { KubeClient } from "../../core/kube/client.ts";
import { joinClauses, recordField } from "../../core/records/recorded.ts";
import { type Message, say } from "../../text/say.ts";
import { withKube } from "../kube-read.ts";

/** Timeout for /readyz. Its etcd check gives up after 2 s (healthcheck-timeout). */
const READYZ_DEADLINE_MS = 2500;

/** Asserts that the API servers report ready. */
export const apiReady = defineAssertion({
  id: "api-ready",
  title: "API servers are ready",
  summary: "Calls /readyz on each API server directly, and lists any checks that fail.",
  needs: ["kube"],
  onlyReads: true,
  params: z.strictObject({
    servers: z
      .union([z.enum(["all", "all-but-one"]), z.int().min(1)])
      .default("all")
      .describe("Minimum number of ready API servers."),
  }),
  permissions: () => [
    { verbs: ["get"], on: "/readyz", purpose: say`see whether API servers are ready` },
  ],
  check: (context, { servers }) =>
    withKube(context, async (kube) => {
      const asked = await Promise.all(
        kube.servers.map(async (name) => ({
          name,
          problem: await readyProblem(kube, name, context.signal),
        })),
      );
      const ready = asked.filter(({ problem }) => problem === null).map(({ name }) => name);
      const needed =
        typeof servers === "number"
          ? servers
          : Math.max(1, asked.length - (servers === "all" ? 0 : 1));
      const problems = asked.flatMap(({ problem }) => problem ?? []);
      const seen: Message =
        ready.length === asked.length
          ? say`${ready.length} of ${ready.length} API servers are ready{@all}`
          : say`${ready.length} of ${asked.length} API servers are ready`;
      const isShort = ready.length < needed && servers !== "all";
      const counts: Message = isShort ? say`${seen}, ${needed} needed` : seen;
      return {
        ok: ready.length >= needed,
        ...recordField("observed", joinClauses(counts, ...problems)),
      };
    }),
});

async function readyProblem(
  kube: KubeClient,
  server: string,
  signal: AbortSignal,
): Promise<Message | null> {
  try {
    const { status, body } = await kube.raw(
      "/readyz?verbose",
      { server, deadlineMs: READYZ_DEADLINE_MS },
      signal,
    );
    if (status === 200) return null;
    // One line per check: "[-]etcd failed: reason withheld".
    const failed = [...body.matchAll(/^\[-\](\S+)/gm)].map((match) => match[1]);
    return failed.length === 0
      ? say`${server} answers /readyz with ${String(status)}`
      : say`${server} is not ready: ${failed.join(", ")} failed`;
  } catch (error) {
    signal.throwIfAborted();
    if (!(error instanceof FiredrillError)) throw error;
    return say`${server} does not answer: ${errorText(error)}`;
  }
}
