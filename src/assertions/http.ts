import { z } from "zod";
import { defineAssertion } from "../core/assertion.ts";
import { duration } from "../core/fields.ts";
import { recordField } from "../core/records/recorded.ts";
import { type Message, say } from "../text/say.ts";
import { DeadlineError, deadline, monoMs } from "../util/clock.ts";
import { formatDuration } from "../util/duration.ts";

/** Asserts that a URL returns the expected status. */
export const http = defineAssertion({
  id: "http",
  title: "A URL answers",
  summary:
    "GETs a URL from the runner's machine, without following redirects, and compares the status.",
  needs: [],
  params: z.strictObject({
    url: z
      .url({ protocol: /^https?$/ })
      .meta({ examples: ["https://shop.example.org/healthz"] })
      .describe("What to GET."),
    throughApi: z
      .boolean()
      .default(false)
      .describe(
        "Treat the URL's host as SERVICE.NAMESPACE, and reach it through the API server. Use this for a restored copy, which has no ingress.",
      ),
    status: z.int().min(100).max(599).default(200).describe("The expected HTTP status."),
    timeout: duration().prefault("5s").describe("Time limit for the response."),
  }),
  permissions: ({ url, throughApi }) =>
    throughApi
      ? [
          {
            verbs: ["get"],
            on: "services/proxy",
            namespace: parseServiceUrl(url).namespace,
            purpose: say`reach a Service through the API`,
          },
        ]
      : [],
  takesMs: ({ timeout }) => timeout,
  check: async ({ target, signal }, { url, throughApi, status, timeout }) => {
    const startedMs = monoMs();
    using limit = deadline(say`GET ${url}`, timeout, signal);
    try {
      const response = throughApi
        ? await target.kube?.raw(parseServiceUrl(url).path, { deadlineMs: timeout }, limit.signal)
        : await get(url, limit.signal);
      if (response === undefined)
        return {
          ok: false,
          ...recordField("observed", say`the target "${target.name}" has no Kubernetes API`),
        };
      const seen: Message = say`status ${String(response.status)} after ${formatDuration(monoMs() - startedMs)}`;
      const ok = response.status === status;
      return {
        ok,
        ...recordField("observed", ok ? seen : say`${seen}, ${String(status)} expected`),
      };
    } catch (error) {
      signal.throwIfAborted();
      return {
        ok: false,
        ...recordField(
          "observed",
          error instanceof DeadlineError ? error.message : say`no answer: ${reason(error)}`,
        ),
      };
    }
  },
});

async function get(url: string, signal: AbortSignal): Promise<{ readonly status: number }> {
  const response = await fetch(url, { signal, redirect: "manual" });
  await response.body?.cancel();
  return response;
}

function parseServiceUrl(url: string): { readonly namespace: string; readonly path: string } {
  const { protocol, hostname, port, pathname, search } = new URL(url);
  const [name, namespace = "default"] = hostname.split(".");
  const service = `${protocol}${name}:${port || (protocol === "https:" ? 443 : 80)}`;
  return {
    namespace,
    path: `/api/v1/namespaces/${namespace}/services/${service}/proxy${pathname}${search}`,
  };
}

/** fetch only reports "fetch failed" and puts the real reason in `cause`. */
function reason(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  return error.cause instanceof Error ? error.cause.message : error.message;
}
