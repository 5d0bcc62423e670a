// Collects a `service` probe's samples from its pod, and tracks the offset between the pod's clock
// and the runner's.

import { openKube } from "../../clients/kube/client.ts";
import { openForwarder } from "../../clients/kube/port-forward.ts";
import { errorSummary } from "../../core/errors.ts";
import type { KubeClient } from "../../core/kube/client.ts";
import type { Pod } from "../../core/kube/objects.ts";
import { hasPodFinished } from "../../core/kube/pod-status.ts";
import { say, type Text } from "../../text/say.ts";
import { bestEffort, orUnknown } from "../../util/attempt.ts";
import { deadline, monoMs, sleep } from "../../util/clock.ts";
import { parseDuration } from "../../util/duration.ts";
import { readAnswer } from "../errors/read.ts";
import { requireKubeConnection } from "../probers/kube-sample.ts";
import type { Feed, FeedSchedule, FeedSink, SampleContext } from "../probers/prober.ts";
import type { Request } from "../request/attempt.ts";
import { buildRequest, describeFailure } from "../request/build.ts";
import { requestSettings } from "../request/fields.ts";
import { type Dial, openLink } from "./link.ts";
import { AGENT_PORT, type AgentPod, type Question, type Reply } from "./protocol.ts";

const READ_EVERY_MS = 250;
/** The verdict waits for the last samples, which are usually only milliseconds away. */
const READ_LAST_EVERY_MS = 50;
const REDIAL_MS = 1000;
/** Extra time to collect the last samples, after their deadline. */
const DRAIN_MS = 15_000;
/** The quickest of this many round trips gives the clock's offset. */
const ROUND_TRIPS = 8;

/** The pod's clock minus the runner's, and the error bound. */
interface Offset {
  readonly ms: number;
  readonly errorMs: number;
}

export interface PodAccess extends Disposable {
  readonly kube: Pick<KubeClient, "get">;
  readonly dial: Dial;
}

function reachPod(context: SampleContext, pod: AgentPod): PodAccess {
  const kube = openKube(requireKubeConnection(context));
  const forwarder = openForwarder(requireKubeConnection(context), kube);
  return {
    kube,
    dial: (signal) => forwarder.dialPod(pod.namespace, pod.name, AGENT_PORT, signal),
    [Symbol.dispose]: () => {
      forwarder[Symbol.dispose]();
      kube[Symbol.dispose]();
    },
  };
}

export function serviceFeed(context: SampleContext, reach = reachPod): Feed {
  const { deadlineMs } = context;
  const id = context.params["job"] as string;
  const pod = context.params["pod"] as AgentPod;
  const maxDelayMs = parseDuration(String(context.params["maxDelay"]));
  const access = reach(context, pod);
  const link = openLink(access.dial, pod.token);
  const ending = new AbortController();
  const stopping = new AbortController();
  const offsets: Offset[] = [];
  let request: Request | null = null;
  let stoppedMs = Number.POSITIVE_INFINITY;
  let collecting = Promise.resolve();

  const ask = async (question: Question, signal: AbortSignal): Promise<Reply> => {
    const sentMs = monoMs();
    const reply = await link.ask(question, signal);
    const errorMs = (monoMs() - sentMs) / 2;
    if (offsets.push({ ms: reply.nowMs - sentMs - errorMs, errorMs }) > ROUND_TRIPS)
      offsets.shift();
    return reply;
  };
  const bestOffset = (): Offset =>
    offsets.reduce((best, each) => (each.errorMs < best.errorMs ? each : best));

  const collect = async (
    sent: Request,
    { t0Ms, everyMs, nowMs }: FeedSchedule,
    sink: FeedSink,
  ): Promise<void> => {
    const { signal } = ending;
    const first = bestOffset();
    const firstDueMs = t0Ms + monoMs() - nowMs();
    sink.clock(Math.ceil(first.errorMs));
    let from: number | null = null;
    let problem: Text = "";
    while (!signal.aborted) {
      try {
        if (from === null)
          await ask(
            {
              op: "start",
              id,
              request: sent,
              deadlineMs,
              everyMs,
              maxDelayMs,
              t0Ms: firstDueMs + first.ms,
            },
            signal,
          );
        from ??= 0;
        const reply = await ask({ op: "read", id, from, stop: Number.isFinite(stoppedMs) }, signal);
        from = reply.next ?? from;
        // Later samples would make the other rows look truncated.
        for (const sample of reply.shots ?? [])
          if (firstDueMs + sample[0] * everyMs <= stoppedMs) sink.sample(sample);
        reportFailures(context, sent, reply);
        if (reply.isExpired === true)
          return sink.lost(say`the probing pod gave up waiting for the runner`);
        if (reply.isDone === true) {
          const last = bestOffset();
          return sink.clock(
            Math.ceil(Math.max(first.errorMs, Math.abs(last.ms - first.ms) + last.errorMs)),
          );
        }
        if (stopping.signal.aborted) await sleep(READ_LAST_EVERY_MS, signal);
        else await bestEffort(sleep(READ_EVERY_MS, stopping.signal));
      } catch (error) {
        if (signal.aborted) break;
        problem = errorSummary(error);
        const gone = await podGoneReason(access.kube, pod, signal);
        if (gone !== null) return sink.lost(gone);
        await bestEffort(sleep(REDIAL_MS, signal));
      }
    }
    return sink.lost(say`the last samples could not be read from the probing pod: ${problem}`);
  };

  return {
    begin: async (signal) => {
      request = await buildRequest(
        requestSettings(context.params),
        { kube: access.kube, shell: context.shell },
        signal,
      );
      for (let trip = 0; trip < ROUND_TRIPS; trip++) await ask({ op: "clock" }, signal);
    },
    start: (schedule, sink) => {
      if (request !== null) collecting = collect(request, schedule, sink);
    },
    end: async () => {
      stoppedMs = monoMs();
      stopping.abort();
      using limit = deadline(say`reading the last samples`, deadlineMs + DRAIN_MS);
      limit.signal.addEventListener("abort", () => ending.abort(), { once: true });
      await collecting;
    },
    [Symbol.dispose]: () => {
      ending.abort();
      stopping.abort();
      link[Symbol.dispose]();
      access[Symbol.dispose]();
    },
  };
}

function reportFailures(
  { onFailure, onServerError, deadlineMs }: SampleContext,
  sent: Request,
  { lastFailure, failures = [] }: Reply,
): void {
  if (lastFailure !== undefined) onFailure?.(describeFailure(sent, lastFailure, deadlineMs));
  for (const [answer, count] of failures) onServerError?.(readAnswer(answer), count);
}

/** The reason the pod is gone. Null if it is running or the API is unavailable. */
export async function podGoneReason(
  kube: PodAccess["kube"],
  { namespace, name }: AgentPod,
  signal: AbortSignal,
): Promise<Text | null> {
  const reply = await orUnknown(
    kube.get<Pod>("pods", name, { namespace }, signal).then((pod) => ({ pod })),
  );
  if (reply === null) return null;
  const { pod } = reply;
  if (pod === null) return say`the probing pod was deleted or evicted`;
  if (!hasPodFinished(pod)) return null;
  const { phase = "", reason, containerStatuses } = pod.status ?? {};
  return say`the probing pod has exited (${reason ?? containerStatuses?.[0]?.state?.terminated?.reason ?? phase})`;
}
