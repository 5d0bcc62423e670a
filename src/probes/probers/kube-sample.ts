// Helpers for all probes of the Kubernetes API: they pick the connection and server for a sample,
// and enforce its deadline independently of the client.

import { createError, errorText } from "../../core/errors.ts";
import type { KubeConnection } from "../../core/kube/client.ts";
import { FRONT, SAMPLE, type SampleCode } from "../../core/probe.ts";
import { say } from "../../text/say.ts";
import { deadline, monoMs } from "../../util/clock.ts";
import { readKubeError } from "../errors/read.ts";
import { NO_ENDPOINT } from "../rows.ts";
import type { SampleTime } from "./canary.ts";
import { classifyKubeError } from "./kube-code.ts";
import type { SampleContext } from "./prober.ts";

/** The target's Kubernetes connection. Throws if it has none. */
export function requireKubeConnection(context: Pick<SampleContext, "connection">): KubeConnection {
  const { kube } = context.connection;
  if (kube === null)
    throw createError(
      "TARGET_LACKS_CAPABILITY",
      say`the target has no Kubernetes API to probe`,
      say`use a target that runs Kubernetes, or remove the probe`,
    );
  return kube;
}

/**
 * Applies the parameter `connection`. The client stays, so a credential plugin doesn't run again.
 */
export function sampledConnection(context: SampleContext): KubeConnection {
  const kube = requireKubeConnection(context);
  if (context.params["connection"] !== "new") return kube;
  return { ...kube, redial: { timeoutMs: context.deadlineMs } };
}

/** Routes an endpoint's calls to that API server, or through the front. */
export function serverOption(endpoint: string): { readonly server?: string } {
  return endpoint === FRONT || endpoint === NO_ENDPOINT ? {} : { server: endpoint };
}

const NEVER = new AbortController().signal;

/**
 * Runs one sample and settles by its deadline, even if its calls don't. Errors become sample codes.
 */
export async function sampleWithin(
  what: string,
  {
    deadlineMs: ms,
    onFailure,
    onServerError,
  }: Pick<SampleContext, "deadlineMs" | "onFailure" | "onServerError">,
  sample: (time: SampleTime) => Promise<SampleCode>,
): Promise<SampleCode> {
  const untilMs = monoMs() + ms;
  using limit = deadline(what, ms);
  const late = new Promise<SampleCode>((resolve) => {
    limit.signal.addEventListener("abort", () => resolve(SAMPLE.deadline), { once: true });
  });
  const fired = sample({
    signal: NEVER,
    over: limit.signal,
    leftMs: () => Math.max(1, untilMs - monoMs()),
  }).catch((error: unknown) => {
    if (limit.expired()) return SAMPLE.deadline;
    onFailure?.(errorText(error));
    onServerError?.(readKubeError(error));
    return classifyKubeError(error);
  });
  return await Promise.race([fired, late]);
}
