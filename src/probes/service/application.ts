// Chooses a request for each Service of an application, so that every workload is judged.
import type { Fragility } from "../../core/application/fragile.ts";
import { choosePort, clientPorts, findScheme } from "../../core/application/ports.ts";
import type { Role } from "../../core/application/roles.ts";
import { matchesEntry } from "../../core/application/selection.ts";
import type { TeamRequests } from "../../core/application/team-requests.ts";
import { type Autoscaler, readTraits } from "../../core/application/traits.ts";
import type { ByWorkload } from "../../core/application/workload-settings.ts";
import type { WorkloadTraits } from "../../core/application/workload-traits.ts";
import {
  type AppWorkload,
  isHeadless,
  listServedWorkloads,
  readApplication,
  routesTo,
} from "../../core/application/workloads.ts";
import { createError, type FiredrillError } from "../../core/errors.ts";
import type { KubeClient } from "../../core/kube/client.ts";
import {
  objectName,
  type Pod,
  type PodDisruptionBudget,
  type Service,
} from "../../core/kube/objects.ts";
import { abbreviateList } from "../../text/lists.ts";
import { type Message, say } from "../../text/say.ts";
import type { ServiceParams } from "../kinds/service.ts";
import type { RequestSettings } from "../request/fields.ts";
import { type Destination, findObjection, harmlessRequest, listPageRequests } from "./requests.ts";

/** One pod sends all requests, and more would make it late on a small machine. */
export const MAX_SERVICES = 20;

export interface WatchedWorkload {
  readonly traits: WorkloadTraits;
  /** The subjects of its Services. */
  readonly subjects: readonly string[];
  /** The reason that none of them can be asked. */
  readonly objection: Message | null;
  readonly isBystander: boolean;
  /** This and the following are set only for a probe with `others`. */
  readonly role?: Role;
  readonly sparedFor?: Fragility;
  /** It is a store or may use other workloads, and the team named no page that tests that. */
  readonly needsPage?: boolean;
  /** Routes and further ports. The workload is judged without those that fail beforehand. */
  readonly optionalSubjects?: readonly string[];
  /** Routes that suffice without the Service, as when a network policy admits only the controller. */
  readonly standIns?: readonly string[];
  readonly untested?: readonly { readonly subject: string; readonly why: Message }[];
}

export interface ApplicationRequests {
  readonly asked: readonly Destination[];
  readonly watched: readonly WatchedWorkload[];
}

/** A feature's choice of requests for a probe with `others`. */
export type RequestFinder = (
  kube: Pick<KubeClient, "list">,
  selected: string,
  params: ServiceParams,
  signal: AbortSignal,
  listed?: ByWorkload<TeamRequests>,
) => Promise<ApplicationRequests>;

export async function findApplicationRequests(
  kube: Pick<KubeClient, "list">,
  selected: string,
  params: ServiceParams,
  signal: AbortSignal,
): Promise<ApplicationRequests> {
  const { bystanders = "" } = params;
  const [targets, others, budgets, autoscalers] = await Promise.all([
    readApplication(kube, selected, signal),
    bystanders === "" ? [] : readApplication(kube, bystanders, signal),
    kube.list<PodDisruptionBudget>("poddisruptionbudgets", {}, signal),
    kube.list<Autoscaler>("horizontalpodautoscalers", {}, signal),
  ]);
  const workloads = [
    ...targets,
    ...others.filter((other) => !targets.some(({ name }) => name === other.name)),
  ];
  const services = [...new Set(workloads.flatMap((workload) => workload.services))];
  const paths = parsePaths(params.paths ?? "");
  await refuseUnknownPaths(kube, params, signal);
  const chosen = new Map(
    services.map((service) => {
      const pods = workloads.flatMap((each) => each.pods).filter((pod) => routesTo(service, pod));
      const path = findPath(paths, service, workloads);
      return [service, chooseRequest(service, pods, { ...params, ...(path && { path }) })] as const;
    }),
  );
  const asked = [...chosen.values()].filter((choice) => "subject" in choice);
  refuseTooMany(asked.length);
  const watched = workloads.map((workload) => ({
    traits: readTraits(workload, budgets.items, autoscalers.items),
    subjects: workload.services.map(objectName),
    isBystander: !targets.includes(workload),
    objection:
      workload.services.flatMap((each) => chosen.get(each) ?? []).find((each) => "say" in each) ??
      null,
  }));
  if (asked.length > 0) return { asked, watched };
  throw nothingToAsk(watched);
}

export function nothingToAsk(watched: readonly WatchedWorkload[]): FiredrillError {
  return createError(
    "NOTHING_PICKED",
    say`no Service of ${abbreviateList(watched.map(({ traits }) => traits.name))} can be asked: ${watched[0]?.objection ?? ""}`,
  );
}

export function refuseTooMany(services: number): void {
  if (services <= MAX_SERVICES) return;
  throw createError(
    "GUARD_REFUSED",
    say`the workloads have ${services} Services, but one run asks at most ${MAX_SERVICES}`,
    say`drill them in parts, for example with --set workloads=NAMESPACE/*`,
  );
}

export function parsePaths(text: string): readonly (readonly [name: string, path: string])[] {
  return (text === "" ? [] : text.split(/,\s*(?=[\w./*-]+=\/)/)).map((pair) => {
    const at = pair.indexOf("=");
    return [pair.slice(0, at).trim(), pair.slice(at + 1).trim()];
  });
}

/**
 * Refuses a name in `paths` that matches nothing. A misspelt name would leave the front page in
 * place of the page that matters.
 */
export async function refuseUnknownPaths(
  kube: Pick<KubeClient, "list">,
  params: ServiceParams,
  signal: AbortSignal,
): Promise<void> {
  const paths = parsePaths(params.paths ?? "");
  if (paths.length === 0) return;
  // A run may drill only some of the workloads that have a path.
  const all = await listServedWorkloads(kube, signal);
  const names = all.flatMap(({ name, services }) => [name, ...services.map(objectName)]);
  const unknown = paths.find(([entry]) => !names.some((name) => matchesEntry(entry, name)));
  if (unknown === undefined) return;
  throw createError(
    "NOTHING_PICKED",
    say`"paths" names "${unknown[0]}", which is neither a Service nor a workload behind one`,
    say`choose from: ${abbreviateList([...new Set(names)], 20)}`,
  );
}

/** A path is given by the name of the Service, or of a workload behind it. */
function findPath(
  paths: ReturnType<typeof parsePaths>,
  service: Service,
  workloads: readonly AppWorkload[],
): string | undefined {
  const behind = workloads.filter(({ services }) => services.includes(service));
  const names = [objectName(service), ...behind.map(({ name }) => name)];
  return paths.find(([entry]) => names.some((name) => matchesEntry(entry, name)))?.[1];
}

/** Returns the reason if the Service can't be asked. */
export function chooseRequest(
  service: Service,
  pods: readonly Pod[],
  params: ServiceParams,
): Destination | Message {
  const subject = objectName(service);
  if (isHeadless(service))
    return say`Service "${subject}" is headless, so its clients choose a pod themselves`;
  const ports = clientPorts(service);
  const port = choosePort(ports, pods[0]);
  const harmless = port && harmlessRequest(service, [port], pods, params);
  if (!port || !harmless) return say`Service "${subject}" has no TCP port for clients`;
  const pages = listPageRequests(service, port, pods, params);
  const [settings = harmless.settings, ...fallbacks] =
    params.path === undefined ? [...pages, harmless.settings] : pages;
  const object = (each: RequestSettings): FiredrillError | null =>
    findObjection(service, ports, pods, { subject, settings: each });
  return (
    object(settings)?.said ?? {
      ...harmless,
      settings,
      fallbacks: fallbacks.filter((each) => object(each) === null),
      isGuess: findScheme(port, pods[0]) === null,
    }
  );
}
