// What the shots of all Kubernetes probes share: a client for each row, and a deadline that holds whatever the client does.
import { setMaxListeners } from "node:events";
import { errorOf, errorText } from "../../core/errors.ts";
import type { KubeClient, KubeConnection } from "../../core/kube/client.ts";
import { SAMPLE, type SampleCode } from "../../core/probe.ts";
import { say } from "../../text/say.ts";
import { deadline, monoMs } from "../../util/clock.ts";
import { FRONT, NO_ENDPOINT } from "../rows.ts";
import { classifyKubeError } from "./kube-code.ts";
import type { SampleContext } from "./prober.ts";

/** Opens a client with sockets of its own. Tests give another. */
export type OpenKube = (connection: KubeConnection) => KubeClient & Disposable;

/** The target's Kubernetes, which the probe's kind asked for. */
export function kubeOf(context: Pick<SampleContext, "connection">): KubeConnection {
  const { kube } = context.connection;
  if (kube === null)
    throw errorOf(
      "TARGET_LACKS_CAPABILITY",
      say`the target has no Kubernetes to probe`,
      say`take a target with Kubernetes, or leave the probe out`,
    );
  return kube;
}

/** Where the calls of an endpoint go: to that API server, or through the front. */
export function serverOf(endpoint: string): { readonly server?: string } {
  return endpoint === FRONT || endpoint === NO_ENDPOINT ? {} : { server: endpoint };
}

/** What a shot has left. */
export interface SampleTime {
  /** For its calls, as their deadline; at least 1. */
  readonly leftMs: () => number;
  /** For its calls. It never aborts: a client that sees its own deadline pass also gives up the connections to a server gone silent. */
  readonly signal: AbortSignal;
  /** Aborts at the deadline. */
  readonly over: AbortSignal;
}

const NEVER = new AbortController().signal;
// Every shot under way listens to it, and a slow API has many of them.
setMaxListeners(0, NEVER);

/** One shot under its deadline: it settles then, whether or not its calls do. Errors become codes. */
export async function sampleWithin(
  what: string,
  { deadlineMs: ms, onFailure }: Pick<SampleContext, "deadlineMs" | "onFailure">,
  sample: (time: SampleTime) => Promise<SampleCode>,
): Promise<SampleCode> {
  const untilMs = monoMs() + ms;
  using limit = deadline(what, ms);
  const late = new Promise<SampleCode>((resolve) => {
    limit.signal.addEventListener("abort", () => resolve(SAMPLE.deadline), { once: true });
  });
  const fired = sample({ signal: NEVER, over: limit.signal, leftMs: () => Math.max(1, untilMs - monoMs()) }).catch((error: unknown) => {
    if (limit.expired()) return SAMPLE.deadline;
    onFailure?.(errorText(error));
    return classifyKubeError(error);
  });
  return await Promise.race([fired, late]);
}
