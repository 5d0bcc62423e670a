// Discovers a fleet's clusters from the management cluster's Secrets.

import type { KubeClient } from "../../core/kube/client.ts";
import { ENVIRONMENTS, type Environment } from "../../core/target/environment.ts";
import { clusterType } from "../../targets/profile/type.ts";
import { say, type Text } from "../../text/say.ts";
import { CALL, retryDuringOutage } from "./management.ts";
import {
  type Endpoint,
  isSameCluster,
  isSameServer,
  readEndpoint,
  type Secret,
  secretText,
} from "./secrets.ts";
import { type ClusterSource, type Fleet, resolveSettings } from "./settings.ts";

/** Points to the credentials but doesn't contain them. */
export interface FleetCluster {
  readonly name: string;
  readonly environment: Environment;
  readonly type: ClusterSource["type"];
  readonly namespace: string;
  readonly secret: string;
}

export interface ClusterListing {
  readonly clusters: readonly FleetCluster[];
  /** Clusters named by a Secret or the values that can't be drilled, with the reason. */
  readonly dropped: ReadonlyMap<string, Text>;
  readonly notes: readonly Text[];
}

const NAME_LABEL = "firedrill.dev/cluster";
const ENVIRONMENT_LABEL = "firedrill.dev/environment";
const CLUSTER_API_LABEL = "cluster.x-k8s.io/cluster-name";
const SELECTORS = {
  kubeconfig: NAME_LABEL,
  clusterApi: CLUSTER_API_LABEL,
  argocd: "argocd.argoproj.io/secret-type=cluster",
};

interface Found {
  readonly cluster: FleetCluster;
  readonly endpoint: Endpoint | null;
  /** The name comes from a label or the values, so the user means a distinct cluster. */
  readonly isNamed: boolean;
}

export async function listClusters(
  kube: KubeClient,
  fleet: Fleet,
  signal: AbortSignal,
): Promise<ClusterListing> {
  const { sources, settings, retired } = fleet.clusters;
  const found: Found[] = [];
  for (const { type, namespace = fleet.namespace, selector } of sources) {
    const labelSelector =
      type === "kubeconfig"
        ? (selector ?? NAME_LABEL)
        : [SELECTORS[type], selector ?? []].flat().join(",");
    const { items } = await retryDuringOutage(
      () => kube.list<Secret>("secrets", { ...CALL, namespace, labelSelector }, signal),
      signal,
    );
    for (const secret of items) {
      const name = clusterName(type, secret);
      if (
        name === null ||
        retired.includes(name) ||
        (type === "clusterApi" && (await isUserCopy(secret, items)))
      )
        continue;
      const cluster = {
        name,
        environment: resolveEnvironment(fleet, name, secret),
        type,
        namespace,
        secret: secret.metadata.name,
      };
      const endpoint = await readEndpoint(type, secret, resolveSettings(fleet, name).context);
      found.push({
        cluster,
        endpoint,
        isNamed: Boolean(secret.metadata.labels?.[NAME_LABEL]) || Object.hasOwn(settings, name),
      });
    }
  }
  const listed = dedupeClusters(found);
  const known = new Set([...found.map(({ cluster }) => cluster.name), ...retired]);
  const absent = Object.keys(settings)
    .filter((name) => !known.has(name))
    .map(
      (name) =>
        [
          name,
          say`the cluster is in "clusters.settings", but has no Secret; create the Secret, or list the cluster under "retired"`,
        ] as const,
    );
  return { ...listed, dropped: new Map([...listed.dropped, ...absent]) };
}

/** A cluster that is listed twice is drilled once, with the stricter environment. */
function dedupeClusters(found: readonly Found[]): ClusterListing {
  const place = ({ cluster }: Found): string => `${cluster.namespace}/${cluster.secret}`;
  const dropped = new Map<string, Text>();
  for (const [name, same] of Map.groupBy(found, ({ cluster }) => cluster.name))
    if (same.slice(1).some(({ endpoint }) => !isSameServer(endpoint, same[0]?.endpoint ?? null)))
      dropped.set(
        name,
        say`the Secrets ${same.map(place).join(", ")} use the same name for different clusters; give each Secret a unique ${NAME_LABEL} label`,
      );
  const notes: Text[] = [];
  const clusters: FleetCluster[] = [];
  for (const atServer of Map.groupBy(
    found,
    ({ endpoint, cluster }) => endpoint?.server ?? cluster.name,
  ).values()) {
    // Two routes may still lead to one cluster.
    const environment = strictestEnvironment(atServer.map(({ cluster }) => cluster.environment));
    const kept: Found[] = [];
    for (const each of atServer.filter(({ cluster }) => !dropped.has(cluster.name))) {
      const first = kept.find(
        ({ endpoint, cluster }) =>
          cluster.name === each.cluster.name || isSameCluster(endpoint, each.endpoint),
      );
      if (first === undefined) kept.push(each);
      else if (first.isNamed && each.isNamed && first.cluster.name !== each.cluster.name)
        dropped.set(
          each.cluster.name,
          say`the Secret ${place(each)} points to the same cluster as ${first.cluster.name}; set a separate context for this entry in "clusters.settings", or list the entry under "retired"`,
        );
      else
        notes.push(
          say`the Secrets ${place(first)} and ${place(each)} point to the same cluster, so it is drilled only once, as ${first.cluster.name}`,
        );
    }
    clusters.push(...kept.map(({ cluster }) => ({ ...cluster, environment })));
  }
  return { clusters: clusters.toSorted((a, b) => (a.name < b.name ? -1 : 1)), dropped, notes };
}

/**
 * Name of the Secret that Cluster API's EKS and GKE providers write beside NAME-kubeconfig, with a
 * credential plugin instead of a short-lived token.
 */
export function userSecretName(secret: string): string {
  return secret.replace(/-kubeconfig$/, "-user-kubeconfig");
}

/**
 * Compares endpoints, because the copy is labelled NAME-user, which could also be another cluster's
 * name.
 */
async function isUserCopy(secret: Secret, all: readonly Secret[]): Promise<boolean> {
  if (!secret.metadata.name.endsWith("-user-kubeconfig")) return false;
  const main = all.find(
    (other) => other !== secret && userSecretName(other.metadata.name) === secret.metadata.name,
  );
  if (main === undefined) return false;
  return isSameCluster(
    await readEndpoint("clusterApi", main, undefined),
    await readEndpoint("clusterApi", secret, undefined),
  );
}

function clusterName(type: ClusterSource["type"], secret: Secret): string | null {
  const { name, labels = {} } = secret.metadata;
  // Cluster API also labels the cluster's CA and key Secrets.
  if (type === "clusterApi" && name !== `${labels[CLUSTER_API_LABEL]}-kubeconfig`) return null;
  const given = {
    kubeconfig: name,
    clusterApi: labels[CLUSTER_API_LABEL],
    argocd: secretText(secret, "name"),
  }[type];
  return clusterType.nameByContext?.(labels[NAME_LABEL] || given || name) ?? null;
}

/**
 * Returns a cluster's environment: production, unless a label or the values override it. A misspelt
 * label also means production.
 */
export function resolveEnvironment(
  { clusters }: Fleet,
  name: string,
  ...secrets: readonly Secret[]
): Environment {
  const labels = secrets.flatMap(({ metadata }) => metadata.labels?.[ENVIRONMENT_LABEL] ?? []);
  const labelled = labels.map(
    (label) => ENVIRONMENTS.find((each) => each === label) ?? "production",
  );
  const declared = [...labelled, clusters.settings[name]?.environment].filter(
    (each) => each !== undefined,
  );
  return declared.length > 0
    ? strictestEnvironment(declared)
    : (clusters.defaults.environment ?? "production");
}

export function strictestEnvironment(environments: readonly Environment[]): Environment {
  return ENVIRONMENTS.findLast((each) => environments.includes(each)) ?? "production";
}
