// Finds values for a playbook's `find` parameters. The choice doesn't depend on what is ready, so
// that a run finds what its plan found.

import { listSturdyDeployments } from "../../core/application/sturdy-deployments.ts";
import type { Findable, Lookup } from "../../core/findable.ts";
import type { KubeClient } from "../../core/kube/client.ts";
import { type Conventions, readConventions } from "../../core/kube/distributions.ts";
import { type Node, objectName, type Workload } from "../../core/kube/objects.ts";
import {
  type FoundWorkload,
  isSystemNamespace,
  type Labels,
  listWorkloads,
  WORKLOAD_KINDS,
} from "../../core/kube/workload-status.ts";
import { patientKube } from "../../core/patient-kube.ts";
import type { Playbook } from "../../core/playbook.ts";

type Values = Readonly<Partial<Record<Findable, string | undefined>>>;

/** The default of shipped playbooks, which their copies keep until the team edits it. */
const EXAMPLE_SELECTOR = "app=web";
const ZONE_LABEL = "topology.kubernetes.io/zone";

/**
 * Values that differ from the playbook's, by parameter. If nothing fits, the default stays and the
 * guards report it.
 */
export async function lookUp(
  lookups: readonly Lookup[],
  kube: KubeClient,
  signal: AbortSignal,
): Promise<Readonly<Record<string, string>>> {
  if (lookups.every(({ isSet, find }) => isSet || /^(?:rto|application)\./.test(find))) return {};
  const listed = await listWorkloads(kube, { kinds: WORKLOAD_KINDS }, signal);
  const workloads = listed
    .filter(({ object }) => object.spec?.replicas !== 0)
    .toSorted((a, b) => (objectName(a.object) < objectName(b.object) ? -1 : 1));
  const toValues = (some: readonly Lookup[]): Values =>
    Object.fromEntries(some.map(({ find, value }) => [find, value]));
  const [current, given] = [toValues(lookups), toValues(lookups.filter(({ isSet }) => isSet))];
  const dns = lookups.some(({ find }) => find.startsWith("dns."))
    ? (await readConventions(kube, signal)).dns
    : null;
  const found: Values = {
    ...(await findApp(kube, workloads, { current, given }, signal)),
    "workloads.namespace": findNamespace(workloads, current["workloads.namespace"]),
    "zone.selector": await findZone(kube, current["zone.selector"], signal),
    ...(dns === null ? {} : findDns(workloads, dns, current, given)),
  };
  return Object.fromEntries(
    lookups.flatMap(({ parameter, find, value, isSet }) => {
      const better = found[find] ?? value;
      return isSet || better === value ? [] : [[parameter, better]];
    }),
  );
}

/** The selector is a guess if it was looked up, or is still the example. */
export function findGuessedPods(
  { lookups = [] }: Playbook,
  found: Readonly<Record<string, string>>,
): Pick<Playbook, "guessedPods"> {
  const [namespace, selector] = ["app.namespace", "app.selector"].map((wanted) =>
    lookups.find(({ find }) => find === wanted),
  );
  if (namespace === undefined || selector === undefined || selector.isSet) return {};
  if (!(selector.parameter in found) && selector.value !== EXAMPLE_SELECTOR) return {};
  const read = ({ parameter, value }: Lookup): string => found[parameter] ?? value;
  return { guessedPods: { namespace: read(namespace), selector: read(selector) } };
}

function matchWorkloads(
  workloads: readonly FoundWorkload[],
  group: "app" | "dns",
  values: Values,
): readonly FoundWorkload[] {
  const [namespace, name, selector] = [
    values[`${group}.namespace`],
    values[`${group}.name`],
    values[`${group}.selector`],
  ];
  return workloads.filter(({ object: { metadata, spec } }) => {
    const labels = labelPairs(spec?.template?.metadata?.labels);
    const hasLabels = selector?.split(",").every((pair) => labels.includes(pair.trim())) ?? true;
    return (
      hasLabels &&
      (namespace ?? metadata.namespace) === metadata.namespace &&
      (name ?? metadata.name) === metadata.name
    );
  });
}

function labelPairs(labels: Labels = {}): readonly string[] {
  return Object.entries(labels).map(([key, value]) => `${key}=${value}`);
}

function isSystem({ object }: FoundWorkload): boolean {
  return isSystemNamespace(object.metadata.namespace);
}

/** A drill may kill the pods of a selector, so one is only guessed for a sturdy Deployment. */
async function findApp(
  kube: KubeClient,
  workloads: readonly FoundWorkload[],
  { current, given }: { readonly current: Values; readonly given: Values },
  signal: AbortSignal,
): Promise<Values> {
  if (matchWorkloads(workloads, "app", current).length > 0) return {};
  const apps = matchWorkloads(workloads, "app", given)
    .filter((each) => each.kind === "deployments")
    .filter((each) => given["app.namespace"] !== undefined || !isSystem(each))
    .map(({ object }) => object);
  const describe = (app: Workload | undefined): Values => ({
    "app.namespace": app?.metadata.namespace,
    "app.name": app?.metadata.name,
  });
  if (current["app.selector"] === given["app.selector"])
    return describe(apps.find(({ spec }) => (spec?.replicas ?? 1) > 1) ?? apps[0]);
  const sturdy = await listSturdyDeployments(kube, workloads, signal);
  const app = sturdy.find(({ object }) => apps.includes(object));
  return { ...describe(app?.object), "app.selector": app?.selector };
}

/** The namespace is only watched, so system workloads are acceptable if there are no others. */
function findNamespace(
  workloads: readonly FoundWorkload[],
  current: string | undefined,
): string | undefined {
  if (workloads.some(({ object }) => object.metadata.namespace === current)) return current;
  const movable = workloads.filter(({ kind }) => kind !== "daemonsets");
  return (movable.find((each) => !isSystem(each)) ?? movable[0])?.object.metadata.namespace;
}

function findDns(
  workloads: readonly FoundWorkload[],
  usual: Conventions["dns"],
  current: Values,
  given: Values,
): Values {
  if (matchWorkloads(workloads, "dns", current).length > 0) return {};
  const wanted = {
    "dns.namespace": usual.namespace,
    "dns.selector": usual.selector,
    "dns.service": usual.service,
    ...given,
  };
  return {
    ...wanted,
    "dns.name": matchWorkloads(workloads, "dns", wanted).find(({ kind }) => kind === usual.workload)
      ?.object.metadata.name,
  };
}

/**
 * The first zone by name. A cluster's only zone is never picked: that would be the whole cluster.
 */
async function findZone(
  kube: KubeClient,
  current: string | undefined,
  signal: AbortSignal,
): Promise<string | undefined> {
  if (current === undefined) return undefined;
  if (
    (await patientKube(kube).list<Node>("nodes", { labelSelector: current }, signal)).items.length >
    0
  )
    return current;
  const { items } = await patientKube(kube).list<Node>("nodes", { cached: true }, signal);
  const [first, second] = [
    ...new Set(items.flatMap(({ metadata }) => metadata.labels?.[ZONE_LABEL] ?? [])),
  ].toSorted();
  return second === undefined ? undefined : `${ZONE_LABEL}=${first}`;
}
