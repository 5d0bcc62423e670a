// Starts a `service` probe's pods and tries each request before any fault, so that an existing
// failure is not mistaken for an outage.

import { openForwarder } from "../../clients/kube/port-forward.ts";
import { createError } from "../../core/errors.ts";
import type { KubeClient, KubeConnection } from "../../core/kube/client.ts";
import { isMeshed } from "../../core/kube/mesh.ts";
import { retryRead } from "../../core/patient-read.ts";
import { type ProbeSpec, SAMPLE } from "../../core/probe.ts";
import type { ProbePlaced } from "../../core/records/customers.ts";
import { type Message, say } from "../../text/say.ts";
import { bestEffort } from "../../util/attempt.ts";
import { sleep } from "../../util/clock.ts";
import { probeImage, serviceParams } from "../kinds/service.ts";
import type { ProbeSetup } from "../protocol.ts";
import { buildRequest, describeFailure } from "../request/build.ts";
import { describeRequest, type RequestSettings } from "../request/fields.ts";
import type { Answer, Request } from "../request/send.ts";
import { type AgentLink, openLink } from "./link.ts";
import { awaitPod, createPod, type Place } from "./pod.ts";
import { AGENT_PORT, type AgentPod } from "./protocol.ts";
import type { Destination } from "./requests.ts";

/** Network policies and meshes take some seconds to learn of a new pod. */
const MAX_TRIES = 12;
const RETRY_MS = 500;
/** A single success may have reached the only working pod. */
const SUCCESSES_IN_A_ROW = 5;
const HTTP_OK = 200;
/** A page that needs more of its deadline than this would time out on a healthy day. */
const MAX_DEADLINE_SHARE = 0.25;

export interface Placing {
  readonly probe: ProbeSpec;
  readonly destinations: readonly Destination[];
  readonly places: readonly Place[];
  readonly kube: KubeClient;
  readonly connection: KubeConnection;
  readonly shell: ProbeSetup["shell"];
  readonly runId: string;
  readonly silenceMs: number;
}

export interface Placement {
  readonly working: readonly { readonly spec: ProbeSpec; readonly placed: ProbePlaced }[];
  readonly failing: readonly { readonly subject: string; readonly why: Message }[];
}

interface Trial {
  readonly failure: Message | null;
  /**
   * The status that all successes returned. It is required from then on, so that a redirect to a
   * login page fails.
   */
  readonly status?: number;
}

export async function placeProbe(placing: Placing, signal: AbortSignal): Promise<Placement> {
  const { probe, destinations, places, kube, shell, runId, silenceMs } = placing;
  const params = serviceParams.parse(probe.params);
  const requests = await Promise.all(
    destinations.map(async ({ subject, settings, frontPage, fallbacks = [], isGuess = false }) => {
      const build = async (each: RequestSettings): Promise<Candidate> => ({
        settings: each,
        request: await buildRequest(each, { kube, shell }, signal),
      });
      return {
        subject,
        first: { ...(await build(settings)), isGuess },
        frontPage: frontPage && (await build(frontPage)),
        others: await Promise.all(fallbacks.map(build)),
      };
    }),
  );
  using forwarder = openForwarder(placing.connection, kube);
  const linkTo = (pod: AgentPod): AgentLink =>
    openLink((within) => forwarder.dialPod(pod.namespace, pod.name, AGENT_PORT, within), pod.token);
  const pods: (readonly [AgentPod, Place])[] = [];
  const working: Placement["working"][number][] = [];
  const failing: Placement["failing"][number][] = [];
  try {
    for (const place of places)
      pods.push([await createPod(kube, { runId, params, place, silenceMs }, signal), place]);
    for (const [pod, { zone }] of pods) {
      using first = linkTo(pod);
      const running = await awaitPod(
        kube,
        pod,
        probeImage(params),
        (within) => first.ask({ op: "clock" }, within),
        signal,
      );
      const tried = await Promise.all(
        requests.map(
          async ({
            subject,
            first: preferred,
            frontPage,
            others,
          }): Promise<Candidate & Trial & { subject: string }> => {
            using link = linkTo(pod);
            const each = {
              subject,
              ...(await chooseRequest(link, preferred, others, probe.deadlineMs, signal)),
            };
            if (isMeshed(running) && each.request.url.startsWith("tcp:"))
              return {
                ...each,
                failure: say`a TCP check of "${each.subject}" would always pass, because the probing pod's own sidecar accepts every connection; set "url" to an HTTP endpoint`,
              };
            const trial = await tryRequest(link, each.request, probe.deadlineMs, signal);
            const hasFrontPage =
              trial.failure === null &&
              frontPage !== undefined &&
              (await servesQuickly(link, frontPage.request, probe.deadlineMs, signal));
            return { ...each, ...trial, ...(hasFrontPage && { ...frontPage, status: HTTP_OK }) };
          },
        ),
      );
      for (const { subject, settings, request, failure, status } of tried) {
        const id = [
          probe.id,
          ...(requests.length > 1 ? [subject] : []),
          ...(zone === null ? [] : [zone]),
        ].join("@");
        const placed = {
          probe: id,
          subject,
          request: describeRequest(request),
          connection: request.connection,
          node: running.spec?.nodeName ?? "",
        };
        if (failure === null)
          working.push({
            spec: {
              ...probe,
              id,
              params: { ...settings, ...(status !== undefined && { status }), pod, job: id },
            },
            placed,
          });
        else failing.push({ subject, why: failure });
      }
    }
    return { working, failing };
  } finally {
    // The run's clean-up removes those that this misses.
    for (const [pod] of pods.filter(
      ([each]) => !working.some(({ spec }) => spec.params["pod"] === each),
    ))
      await bestEffort(
        kube.remove("pods", pod.name, { namespace: pod.namespace, gracePeriodSeconds: 0 }, signal),
      );
  }
}

interface Candidate {
  readonly settings: RequestSettings;
  readonly request: Request;
  readonly isGuess?: boolean;
}

/** No answer at all is no reason to ask for another page, so `tryRequest` has to report it. */
const UNANSWERED: ReadonlySet<number> = new Set([SAMPLE.refused, SAMPLE.deadline, SAMPLE.dns]);

/** A server that speaks another protocol may wait for more, and never answer. */
const MAX_SILENT_GUESSES = 2;

/**
 * The first request that the Service doesn't reject, or else the last. A server error is a broken
 * application, which a health page must not hide.
 */
export async function chooseRequest(
  link: Pick<AgentLink, "ask">,
  first: Candidate,
  [next, ...others]: readonly Candidate[],
  deadlineMs: number,
  signal: AbortSignal,
): Promise<Candidate> {
  if (next === undefined) return first;
  for (let tries = 0; tries < MAX_TRIES; tries++) {
    const { answer } = await retryRead(
      () => link.ask({ op: "try", request: first.request, deadlineMs }, signal),
      signal,
    );
    if (answer === undefined || answer.code === SAMPLE.ok) break;
    if (/^5\d\d$/.test(answer.detail)) break;
    const isWrongGuess =
      first.isGuess === true && answer.code === SAMPLE.deadline && tries + 1 >= MAX_SILENT_GUESSES;
    if (isWrongGuess || !UNANSWERED.has(answer.code))
      return chooseRequest(link, next, others, deadlineMs, signal);
    await sleep(RETRY_MS, signal);
  }
  return first;
}

export async function tryRequest(
  link: Pick<AgentLink, "ask">,
  request: Request,
  deadlineMs: number,
  signal: AbortSignal,
): Promise<Trial> {
  let successes: readonly string[] = [];
  for (let failures = 0; successes.length < SUCCESSES_IN_A_ROW; ) {
    const { answer } = await retryRead(
      () => link.ask({ op: "try", request, deadlineMs }, signal),
      signal,
    );
    if (answer === undefined)
      throw createError("CANARY_REFUSED", say`the connection to the pod ended early`);
    successes = answer.code === SAMPLE.ok ? [...successes, answer.detail] : [];
    if (successes.length > 0) continue;
    if (++failures === MAX_TRIES) return { failure: explainFailure(request, answer, deadlineMs) };
    await sleep(RETRY_MS, signal);
  }
  const [status = "", ...others] = new Set(successes);
  return status === "" || others.length > 0
    ? { failure: null }
    : { failure: null, status: Number(status) };
}

/** A redirect doesn't count, because it says less than a readiness page. */
export async function servesQuickly(
  link: Pick<AgentLink, "ask">,
  request: Request,
  probeDeadlineMs: number,
  signal: AbortSignal,
): Promise<boolean> {
  const deadlineMs = probeDeadlineMs * MAX_DEADLINE_SHARE;
  for (let tries = 0; tries <= SUCCESSES_IN_A_ROW; tries++) {
    const { answer } = await retryRead(
      () => link.ask({ op: "try", request, deadlineMs }, signal),
      signal,
    );
    const isWarmingUp = tries === 0 && answer?.code === SAMPLE.deadline;
    if (!isWarmingUp && (answer?.code !== SAMPLE.ok || answer.detail !== String(HTTP_OK)))
      return false;
  }
  return true;
}

function explainFailure(request: Request, answer: Answer, deadlineMs: number): Message {
  const why = describeFailure(request, answer, deadlineMs);
  if (answer.code === SAMPLE.deadline)
    return say`${why}; if a network policy blocks the probe, give the probe the same labels and namespace as an allowed client`;
  if (answer.code === SAMPLE.reset)
    return say`${why}; if a service mesh requires mTLS, give the probe the labels that enable sidecar injection`;
  return say`${why}; fix the probe's settings or the endpoint it checks`;
}
