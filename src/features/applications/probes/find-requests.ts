// Decides which requests test a whole application, and which workloads get a verdict. This is the
// entry point of a `service` probe with `others: true`. That probe also asks "onlookers": workloads
// that the drill does not name, and whose failed requests have no limit.

import { findFragility } from "../../../core/application/fragile.ts";
import { findRole, isSpared, type Role } from "../../../core/application/roles.ts";
import { isStandIn, STAND_IN_LABEL } from "../../../core/application/stand-in.ts";
import { runsKnownStore } from "../../../core/application/state-sign.ts";
import type { TeamRequests } from "../../../core/application/team-requests.ts";
import { type Autoscaler, readTraits } from "../../../core/application/traits.ts";
import type { ByWorkload } from "../../../core/application/workload-settings.ts";
import {
  type AppWorkload,
  listDeployedWorkloads,
  readApplication,
} from "../../../core/application/workloads.ts";
import type { KubeClient } from "../../../core/kube/client.ts";
import type { PodDisruptionBudget } from "../../../core/kube/objects.ts";
import type { ServiceParams } from "../../../probes/kinds/service.ts";
import {
  type ApplicationRequests,
  chooseRequest,
  MAX_SERVICES,
  nothingToAsk,
  refuseTooMany,
  refuseUnknownPaths,
  type WatchedWorkload,
} from "../../../probes/service/application.ts";
import { say } from "../../../text/say.ts";
import { readBackends } from "./backends.ts";
import { type Choice, listChoices } from "./choices.ts";
import { mayUseOthers } from "./may-use-others.ts";
import { readRules } from "./routes/read-rules.ts";
import { listTeamChoices, matchWorkloads } from "./team-choices.ts";
import { withoutNodePreference } from "./without-node-preference.ts";

const KINDS: readonly Choice["kind"][] = ["main", "route", "extra"];

/**
 * Reads the cluster, and returns the requests to send and the workloads to watch. Throws if a
 * selected workload can't be asked, and nothing else can either.
 */
export async function findRequests(
  kube: Pick<KubeClient, "list">,
  selected: string,
  params: ServiceParams,
  signal: AbortSignal,
  listed: ByWorkload<TeamRequests> = {},
): Promise<ApplicationRequests> {
  const { bystanders = "" } = params;
  const [workloads, { rules, forbidden }, budgets, autoscalers, standIns] = await Promise.all([
    readWorkloads(kube, [selected, bystanders], signal),
    readRules(kube, signal),
    kube.list<PodDisruptionBudget>("poddisruptionbudgets", {}, signal),
    kube.list<Autoscaler>("horizontalpodautoscalers", {}, signal),
    kube.list("pods", { labelSelector: STAND_IN_LABEL }, signal),
    refuseUnknownPaths(kube, params, signal),
  ]);
  const fragile = new Map(
    params.spareFragile === true
      ? workloads.map((each) => [each.name, findFragility(each, selected)])
      : [],
  );
  const roleOf = (name: string): Role =>
    fragile.get(name) === undefined
      ? findRole({ workloads: selected, bystanders }, name)
      : "onlooker";
  const found = await readBackends(kube, workloads, signal);
  const reachable = await withoutNodePreference(kube, found, params, signal);
  const backends = reachable.filter((backend) =>
    backend.workloads.some((name) => roleOf(name) !== "left-out"),
  );
  const isOnlooker = ({ backend }: Choice): boolean =>
    backend.workloads.map(roleOf).every(isSpared);
  const names = workloads.map(({ name }) => name);
  const choices = [
    ...applyLimit(listChoices(backends, rules, params), isOnlooker, params),
    ...listTeamChoices(
      matchWorkloads(listed, names).filter(({ workload }) => roleOf(workload) !== "left-out"),
      reachable,
      rules,
      params,
    ),
  ];
  const asked = choices.flatMap((choice) =>
    "subject" in choice.request
      ? [{ ...choice.request, ...(isOnlooker(choice) && { isOnlooker: true }) }]
      : [],
  );
  const controllers = new Set(
    rules.flatMap(({ controllerPorts }) =>
      controllerPorts.map(({ controller }) => controller.workload),
    ),
  );
  const usable = found.filter(
    (backend) => !backend.workloads.some((name) => controllers.has(name)),
  );
  const watched = workloads.map((workload) => {
    const [role, sparedFor] = [roleOf(workload.name), fragile.get(workload.name)];
    const own = choices.filter(
      ({ backend }) => role !== "left-out" && backend.workloads.includes(workload.name),
    );
    return {
      traits: readTraits(workload, budgets.items, autoscalers.items),
      role,
      ...(sparedFor && { sparedFor }),
      isBystander: role === "bystander",
      needsPage:
        !controllers.has(workload.name) &&
        !own.some(({ isNamed }) => isNamed) &&
        (mayServeData(workload) ||
          mayUseOthers(workload, workloads, usable) ||
          standIns.items.some(isStandIn)),
      ...describeChoices(own, forbidden),
    };
  });
  const unaskable = watched.filter(
    ({ role, objection }) => role === "target" && objection !== null,
  );
  if (asked.length === 0 && unaskable.length > 0) throw nothingToAsk(unaskable);
  return { asked, watched };
}

/**
 * Whether a workload may be a store. A store's health page or console answers while its reads and
 * writes fail.
 */
function mayServeData(workload: AppWorkload): boolean {
  return (
    runsKnownStore(workload) ||
    (workload.controller?.kind === "statefulsets" && workload.pods.length > 1)
  );
}

/** Reads all workloads, the selected ones first. Those may be in a system namespace. */
async function readWorkloads(
  kube: Pick<KubeClient, "list">,
  selections: readonly string[],
  signal: AbortSignal,
): Promise<readonly AppWorkload[]> {
  const lists = await Promise.all([
    ...selections
      .filter((each) => each !== "")
      .map((each) => readApplication(kube, each, signal, { includeWorkers: true })),
    listDeployedWorkloads(kube, signal),
  ]);
  return [...new Map(lists.flat().map((workload) => [workload.name, workload])).values()];
}

/**
 * Drops the requests beyond `MAX_SERVICES`. Only the Services that a probe without `others` asks
 * too can refuse a run, so they come first.
 */
function applyLimit(
  choices: readonly Choice[],
  isOnlooker: (choice: Choice) => boolean,
  params: ServiceParams,
): readonly Choice[] {
  const askable = choices.filter(({ request }) => "subject" in request);
  const basic = askable
    .filter((choice) => choice.kind === "main" && !isOnlooker(choice))
    .filter(({ backend }) => "subject" in chooseRequest(backend.service, backend.pods, params));
  refuseTooMany(basic.length);
  const beyond = new Set(
    askable
      .filter((choice) => !basic.includes(choice))
      .toSorted(
        (a, b) =>
          Number(isOnlooker(a)) - Number(isOnlooker(b)) ||
          KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind),
      )
      .slice(MAX_SERVICES - basic.length),
  );
  const request = say`one run asks at most ${MAX_SERVICES} Services and routes`;
  return choices.map((choice) => (beyond.has(choice) ? { ...choice, request } : choice));
}

function describeChoices(
  choices: readonly Choice[],
  forbidden: readonly string[],
): Omit<WatchedWorkload, "traits" | "isBystander"> {
  const main = choices.filter(({ kind }) => kind === "main");
  const listSubjects = (some: readonly Choice[]) =>
    some.flatMap(({ request }) => ("subject" in request ? [request.subject] : []));
  const listReasons = (some: readonly Choice[]) =>
    some.flatMap(({ subject, request }) => ("say" in request ? [{ subject, why: request }] : []));
  const unread = forbidden.toSorted().map((subject) => ({
    subject,
    why: say`the kubeconfig's user may not list this resource; run "firedrill rbac" and apply the roles that it prints`,
  }));
  const canStandIn = ({ kind, backend }: Choice): boolean =>
    kind === "route" && main.every((each) => each.backend === backend && each.isNamed !== true);
  return {
    subjects: listSubjects(main),
    objection: listReasons(main)[0]?.why ?? null,
    optionalSubjects: listSubjects(choices.filter(({ kind }) => kind !== "main")),
    standIns: listSubjects(choices.filter(canStandIn)),
    untested: [...listReasons(choices), ...(main.length > 0 ? unread : [])],
  };
}
