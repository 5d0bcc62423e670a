// A server that was up, and rejected most of a probe's failed requests for a reason that it named.

import { declaredProbe } from "../../core/records/customers.ts";
import {
  type ProbeError,
  quoteServerError,
  type ServerErrorKind,
} from "../../core/records/probe-error.ts";
import { counted, say, type Text } from "../../text/say.ts";
import { tallyRequests } from "../availability.ts";
import type { Draft } from "../findings/draft.ts";
import type { Collected } from "../fold/collect.ts";
import { listProbeErrors } from "../probe-errors.ts";
import type { FaultWindow } from "../recovery.ts";
import { type Cause, type FindCauses, followsStep, isAboutService, isGuardStop } from "./cause.ts";

const WORDS: Readonly<Record<Exclude<ServerErrorKind, "other">, { headline: Text; advice: Text }>> =
  {
    "etcd-login": {
      headline: say`etcd rejected requests because they had no valid user.`,
      advice: say`Give each of etcd's clients a user with a role before you enable authentication. For a client certificate, the user is its common name.`,
    },
    "etcd-permission": {
      headline: say`etcd rejected requests because their user lacks a permission.`,
      advice: say`Give each of etcd's clients a user whose role covers its keys before you enable authentication. For a client certificate, the user is its common name.`,
    },
    "etcd-space": {
      headline: say`etcd rejected writes because its database is over its quota.`,
      advice: say`Compact etcd's history, defragment each member, and disarm the NOSPACE alarm. If the data needs the space, raise --quota-backend-bytes.`,
    },
    "etcd-corrupt": {
      headline: say`etcd rejected requests because its corruption alarm is raised.`,
      advice: say`Find the corrupt member with "etcdctl alarm list", replace it, and disarm the alarm.`,
    },
    "etcd-overload": {
      headline: say`etcd rejected requests because it had too many to apply.`,
      advice: say`Find the client that sends most of etcd's requests, and look for slow applies in etcd's log.`,
    },
    "api-login": {
      headline: say`The Kubernetes API rejected the probe's credentials.`,
      advice: say`Check whether the credentials expired, or the API servers stopped trusting their issuer.`,
    },
    "api-permission": {
      headline: say`The Kubernetes API rejected requests because their user lacks a permission.`,
      advice: say`Check whether a role or its binding was changed or lost.`,
    },
    "api-policy": {
      headline: say`An admission webhook or policy rejected requests.`,
      advice: say`Check why that webhook or policy rejects what it allowed before the drill.`,
    },
    "api-overload": {
      headline: say`The Kubernetes API throttled requests.`,
      advice: say`Find the client that overloads the API, and give it a flow schema with a priority level of its own.`,
    },
    "database-login": {
      headline: say`The database rejected the probe's login.`,
      advice: say`Check that the server that now answers has the same users, passwords and access rules as before.`,
    },
    "database-permission": {
      headline: say`The database rejected writes because their user lacks a permission.`,
      advice: say`Check whether the user's grants were changed or lost.`,
    },
    "database-space": {
      headline: say`The database rejected writes because it has no space left.`,
      advice: say`Free space on the database's volume, or enlarge it.`,
    },
    "database-connections": {
      headline: say`The database had no connection left for the probe.`,
      advice: say`Find the clients that hold the database's connections, and limit their pools or raise max_connections.`,
    },
    "database-read-only": {
      headline: say`Writes reached a database server that is read-only.`,
      advice: say`Check how soon a replica is promoted, and how soon the database's address leads to the new primary.`,
    },
    "request-denied": {
      headline: say`The application answered, but denied access.`,
      advice: say`Check whether the probe's credentials expired, or the application lost what it checks them with.`,
    },
    certificate: {
      headline: say`Connections failed because a certificate was not accepted.`,
      advice: say`Check the dates, names and issuers of the server's and the client's certificates.`,
    },
  };

export const findRejections: FindCauses = (collected, evidence) => {
  const byKind = Map.groupBy(listProbeErrors(collected), ({ probe, kind }) => `${kind} ${probe}`);
  return evidence.windows
    .filter(({ isFault }) => isFault)
    .flatMap((window) =>
      [...byKind.values()].flatMap((errors): readonly Cause[] => {
        const [usual] = errors;
        // A newer version may have stored a kind that this one doesn't know.
        if (usual === undefined || usual.kind === "other" || !Object.hasOwn(WORDS, usual.kind))
          return [];
        if (isIntended(usual, window, collected) || !explainsFailures(errors, window, collected))
          return [];
        const { stepId } = window;
        const isSymptom = (draft: Draft): boolean =>
          (isGuardStop(draft, stepId, collected, evidence) && tripsGuard(usual, collected)) ||
          // A workload's own finding has read its logs, and knows more.
          (draft.kind !== "workload" &&
            draft.sufferer === usual.probe &&
            followsStep(draft, stepId));
        return [
          {
            kind: "rejected",
            isShownBy: isSymptom,
            precedes: (draft) =>
              draft.kind !== "workload" && isAboutService(draft) && followsStep(draft, stepId),
            words: {
              ...WORDS[usual.kind],
              why: say`Probe "${usual.probe}" got this error ${counted(usual.count, "time")}: ${quoteServerError(usual)}.`,
            },
          },
        ];
      }),
    );
};

/** Whether the error is the fault itself: the drill expects an outage, and its repair ended that. */
function isIntended({ lastMs }: ProbeError, window: FaultWindow, { steps }: Collected): boolean {
  const expectsOutage =
    window.goal === "come-back" ||
    window.interventions.some(({ by }) => by === "procedure" || by === "runbook");
  const undoneMs = steps.find(({ id }) => id === window.stepId)?.undone?.atMs ?? Infinity;
  return expectsOutage && lastMs <= undoneMs;
}

/** Whether one probe's errors began or ended after this fault, and are most of its failures. */
function explainsFailures(
  errors: readonly ProbeError[],
  { faultAtMs, buildUpAtMs = faultAtMs, untilMs }: FaultWindow,
  { series }: Collected,
): boolean {
  const times = errors.flatMap(({ firstMs, lastMs }) => [firstMs, lastMs]);
  if (!times.some((atMs) => atMs >= buildUpAtMs && atMs < untilMs)) return false;
  const [fromMs, toMs] = [Math.min(buildUpAtMs, ...times), Math.max(untilMs, ...times)];
  const failed = series
    .filter(({ probe }) => probe === errors[0]?.probe)
    .reduce((sum, row) => sum + tallyRequests(row, fromMs, toMs).failed, 0);
  return failed > 0 && errors.reduce((sum, { count }) => sum + count, 0) > failed / 2;
}

/** Whether the error lasted for most of the time after which a guard stops the run. */
function tripsGuard({ probe, firstMs, lastMs }: ProbeError, { run }: Collected): boolean {
  return (run.stops?.stopWhen ?? []).some(
    (stop) =>
      [probe, declaredProbe(probe)].includes(stop.probe) && lastMs - firstMs > stop.downForMs / 2,
  );
}
