// Keeps the passwords, cookies and tokens of a team's own requests out of the pod logs that a run
// quotes. An application may log what it was sent, and the cluster's Secrets don't list these values.

import { listTeamSources } from "../../../core/application/team-requests.ts";
import type { KubeClient } from "../../../core/kube/client.ts";
import type { Playbook } from "../../../core/playbook.ts";
import type { ProbeSpec } from "../../../core/probe.ts";
import type { DeployedReleases } from "../../../core/target/releases.ts";
import {
  listEncodings,
  readSentSecrets,
  readSessionSecrets,
} from "../../../probes/service/team-secrets.ts";
import type { ObserveRun } from "../../../runner/run/observer.ts";
import { resolveSurroundings } from "../../../runner/surroundings.ts";
import { say } from "../../../text/say.ts";
import { orUnknown } from "../../../util/attempt.ts";
import { deadline } from "../../../util/clock.ts";
import { createMask } from "../deploy/secrets.ts";

const READ_WITHIN_MS = 8000;
const NO_LOG = { status: 503, body: "" } as const;

/** Gives an observer a client whose pod logs are masked. */
export function maskTeamSecrets(observe: ObserveRun): ObserveRun {
  return (options, runId) => {
    const { target, playbook } = options;
    const { kube } = target;
    const hasRequests = Object.values(playbook.workloads ?? {}).some(({ requests }) => requests);
    if (kube === null || !hasRequests) return observe(options, runId);
    const probes: ProbeSpec[] = [];
    const read = async (signal: AbortSignal): Promise<readonly string[]> => {
      const env = { ...options.shell?.env };
      const shell = { surroundings: resolveSurroundings(options, runId).own, env };
      const connection = target.connection().kube;
      return [
        ...(await readSentSecrets(probes, { kube, shell }, signal)),
        ...(connection === null ? [] : await readSessionSecrets(probes, kube, connection, signal)),
      ];
    };
    let final: readonly string[] | null = null;
    const masked = maskLogs(kube, async (signal) => final ?? (await read(signal)));
    const observer = observe({ ...options, target: { ...target, kube: masked } }, runId);
    return (
      observer && {
        ...observer,
        start: (run, resources) => {
          const hooks = observer.start(run, resources);
          return {
            ...hooks,
            onPlaced: (destinations, placement) => {
              const specs = placement.working.map(({ spec }) => spec);
              probes.push(...specs.filter(({ params }) => params["team"] !== undefined));
              hooks.onPlaced?.(destinations, placement);
            },
            // The clean-up may remove the probing pod before the last logs are read.
            afterRecovery: async () => {
              using limit = deadline(say`querying the probing pod`, READ_WITHIN_MS);
              final = await orUnknown(read(limit.signal));
              await hooks.afterRecovery?.();
            },
          };
        },
      }
    );
  };
}

/** Masks the team's variables in the logs that a failed upgrade or rollback quotes. */
export function maskReleaseLogs(
  releases: DeployedReleases,
  playbooks: readonly Playbook[],
  env: Readonly<Record<string, string | undefined>>,
): DeployedReleases {
  const secrets = playbooks
    .flatMap(({ workloads }) => listTeamSources(workloads))
    .flatMap((source) => ("env" in source ? (env[source.env]?.trim() ?? []) : []))
    .flatMap(listEncodings);
  if (secrets.length === 0) return releases;
  return {
    ...releases,
    change: (op, access, signal) =>
      releases.change(op, { ...access, kube: maskLogs(access.kube, async () => secrets) }, signal),
  };
}

/** Returns a client that masks these secrets in pod logs. It has no log if they can't be read. */
export function maskLogs(
  kube: KubeClient,
  readSecrets: (signal: AbortSignal) => Promise<readonly string[]>,
): KubeClient {
  return {
    ...kube,
    raw: async (path, query, signal) => {
      const reply = await kube.raw(path, query, signal);
      if (!/\/log(?:\?|$)/.test(path)) return reply;
      // Read after the log, so that they include the newest session in it.
      const secrets = await orUnknown(readSecrets(signal));
      if (secrets === null) return NO_LOG;
      const { body } = reply;
      // The limit may have cut a secret in two, which no mask would match.
      const limit = Number(/limitBytes=(\d+)/.exec(path)?.[1]);
      const isCut = Buffer.byteLength(body) >= limit;
      const masked = createMask(secrets)(isCut ? body.slice(0, body.lastIndexOf("\n") + 1) : body);
      // Readers tell a cut log by its length, and drop its unfinished line.
      return { ...reply, body: isCut ? masked.padEnd(limit) : masked };
    },
  };
}
