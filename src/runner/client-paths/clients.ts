// Starts the client pods, which try their token, the API, a Service and DNS as an application
// would. Also creates their Service, and polls the pods until all of that works.

import { createError } from "../../core/errors.ts";
import { canarySettings } from "../../core/kube/canary/canaries.ts";
import { type KubeClient, runLabel } from "../../core/kube/client.ts";
import type { PathsChecked } from "../../core/records/client-paths.ts";
import { type ClientPod, startClientPod } from "../../probes/client-paths/pod.ts";
import type { PathQuestion, PathState } from "../../probes/client-paths/protocol.ts";
import { requireStarted } from "../../probes/service/pod.ts";
import { say } from "../../text/say.ts";
import { orUnknown } from "../../util/attempt.ts";
import { monoMs, sleep } from "../../util/clock.ts";
import type { ResourceStack } from "../../util/resource-stack.ts";
import { noPods, type ServiceContext } from "../measuring/service-probes.ts";
import { type CanaryService, createCanaryService } from "./canary-service.ts";
import { noteReading, type PathCheck } from "./checks.ts";
import { requestTokens } from "./new-tokens.ts";
import { type ApiServer, CONTROL_PLANE_TOLERATIONS, type Survey } from "./survey.ts";

/** Added to the run's limit, for the checks that follow its undo. */
const SILENCE_MS = 900_000;
/** The time that a change has to reach the nodes before they are asked. */
const SETTLE_MS = { first: 1000, later: 2000 };
/** A longer pause between two readings says nothing about the time in between. */
const MAX_SPAN_MS = 10_000;

export interface Clients {
  readonly nodes: readonly string[];
  /**
   * Changes the Service, and updates the checks until each has worked with that change, or until
   * `goesOn` is false. Only the signal makes it throw.
   */
  readonly follow: (
    checks: readonly PathCheck[],
    phase: "baseline" | PathsChecked["phase"],
    goesOn: () => boolean,
    signal: AbortSignal,
  ) => Promise<void>;
}

export interface Starting extends ServiceContext {
  readonly runId: string;
  readonly kube: KubeClient;
  readonly survey: Survey;
  readonly instruments: ResourceStack;
}

/** Starts the pods and their Service. A node that is full gets no pod. */
export async function startClients(starting: Starting, signal: AbortSignal): Promise<Clients> {
  const { kube, runId, survey } = starting;
  const labels = { "firedrill.dev/client": runLabel(runId) };
  const pods = await startPods(starting, labels, signal);
  const [first, ...others] = pods;
  if (first === undefined) throw noPods();
  if ((await requestTokens(kube, first, signal)).length === 0)
    throw createError(
      "GUARD_REFUSED",
      say`no API server gave Firedrill's pod a new token`,
      say`let Firedrill request tokens for the service account "default" in namespace "${first.namespace}"`,
    );
  const service = await createCanaryService(kube, runId, [first, ...others], labels, signal);
  return {
    nodes: pods.map(({ node }) => node),
    follow: createFollower(service, pods, survey.servers, (within) =>
      requestTokens(kube, first, within),
    ),
  };
}

async function startPods(
  { playbook, target, adapters, runId, kube, survey, instruments }: Starting,
  labels: Readonly<Record<string, string>>,
  signal: AbortSignal,
): Promise<readonly ClientPod[]> {
  const connection = target.connection().kube;
  if (connection === null) return [];
  const settings = canarySettings(kube);
  const tolerations = [...CONTROL_PLANE_TOLERATIONS, ...(settings.tolerations ?? [])];
  const request = {
    kube: { ...kube, canaries: { ...settings, tolerations } },
    connection,
    runId,
    labels,
    image: playbook.clientPaths?.image ?? "",
    silenceMs: playbook.guards.maxDurationMs + SILENCE_MS,
  };
  const start = adapters?.startClientPod ?? startClientPod;
  const starts = survey.nodes.map(async (node) =>
    instruments.use(await start({ ...request, node }, signal)),
  );
  return requireStarted(await Promise.allSettled(starts));
}

function createFollower(
  service: CanaryService,
  pods: readonly ClientPod[],
  servers: readonly ApiServer[],
  readNewTokens: (signal: AbortSignal) => Promise<readonly string[]>,
): Clients["follow"] {
  const version = { route: 0, name: 0, endpoints: 0 };
  return async (checks, phase, goesOn, signal) => {
    version.route += 1;
    // New endpoints need a controller manager, whose takeover a fault may delay.
    if (phase !== "fault") version.endpoints += 1;
    const open = new Set(checks);
    const listOpen = (): readonly PathCheck[] => [...open];
    /** Time counts only while the API takes the change. */
    let countedUntilMs: number | null = null;
    while (listOpen().length > 0 && goesOn()) {
      // DNS caches the answer that a name doesn't exist, so each try needs a new one.
      if (listOpen().some(({ path }) => path === "dns")) version.name += 1;
      // The baseline shows whether the pods' own tokens work at all.
      const needsTokens = phase !== "baseline" && listOpen().some(({ path }) => path === "token");
      const [changed, tokens] = await Promise.all([
        orUnknown(service.change({ ...version }, signal)),
        needsTokens ? readNewTokens(signal) : undefined,
      ]);
      const fromMs: number = countedUntilMs ?? monoMs();
      await sleep(countedUntilMs === null ? SETTLE_MS.first : SETTLE_MS.later, signal);
      countedUntilMs = changed === null ? null : monoMs();
      if (changed === null) continue;
      const spanMs = Math.min(monoMs() - fromMs, MAX_SPAN_MS);
      await Promise.all(
        pods.map(async (pod) => {
          const own = listOpen().filter(
            ({ node, path }) => node === pod.node && (path !== "token" || tokens?.length !== 0),
          );
          const readings = await askPod(pod, own, servers, { ...changed, tokens }, signal);
          if (signal.aborted) return;
          for (const [check, state] of readings) {
            // After the undo every API server is due, so one that a pod can't reach is broken.
            const isDue = phase === "after" && check.path === "token";
            noteReading(check, isDue && state === "unknown" ? "broken" : state, spanMs);
            if (state === "ok") open.delete(check);
          }
        }),
      );
    }
  };
}

/** Returns no readings if the pod gives no answer. */
async function askPod(
  pod: ClientPod,
  checks: readonly PathCheck[],
  all: readonly ApiServer[],
  {
    route,
    name,
    tokens,
  }: Awaited<ReturnType<CanaryService["change"]>> & Pick<PathQuestion, "tokens">,
  signal: AbortSignal,
): Promise<readonly (readonly [PathCheck, PathState])[]> {
  if (checks.length === 0) return [];
  const servers = all.filter((server) =>
    checks.some(({ path, subject }) => path === "token" && subject === server.name),
  );
  const question = {
    servers: servers.map(({ host, port }) => ({ host, port })),
    tokens,
    ...(checks.some(({ path }) => path === "api") && { api: true as const }),
    ...(checks.some(({ path }) => path === "route") && { route }),
    ...(checks.some(({ path }) => path === "dns") && { name }),
  };
  const reply = await orUnknown(pod.ask(question, signal));
  if (reply === null) return [];
  return checks.map((check) => {
    const states = {
      token: reply.servers?.[servers.findIndex((server) => server.name === check.subject)],
      api: reply.api,
      route: reply.route,
      dns: reply.name,
    };
    return [check, states[check.path] ?? "unknown"];
  });
}
