// Deploys a team's application to a kind cluster, and keeps the record of it for reports. A
// "source" is one `--deploy` argument: a chart, a Kustomize folder or manifests.

import { openKube } from "../../../../clients/kube/client.ts";
import type { DeployedSource, DeploySpec } from "../../../../core/application/deploy.ts";
import { createError } from "../../../../core/errors.ts";
import type { KubeClient } from "../../../../core/kube/client.ts";
import { CONTROL_PLANE_LABEL } from "../../../../core/kube/node-roles.ts";
import type { Pod } from "../../../../core/kube/objects.ts";
import { PROBES_NAMESPACE } from "../../../../core/kube/permission.ts";
import { listWorkloads, WORKLOAD_KINDS } from "../../../../core/kube/workload-status.ts";
import { retryRead } from "../../../../core/patient-read.ts";
import type { DeployedReleases } from "../../../../core/target/releases.ts";
import type { TargetHost } from "../../../../core/target/target-type.ts";
import { createObject, untilNodesReady } from "../../../../operations/kube/fill.ts";
import type { Manifest } from "../../../../operations/kube/sample-workloads.ts";
import { requirePrograms } from "../../../../system/requirements.ts";
import { kindContainers, unknownCluster } from "../../../../targets/kind/cluster.ts";
import { configText } from "../../../../targets/kind/config.ts";
import {
  bringsOwnNetwork,
  type CreateKindOptions,
  checkKind,
  createKind,
  removeUnfinished,
} from "../../../../targets/kind/create.ts";
import {
  readDeployed,
  readSeal,
  writeDeployed,
  writeSeal,
} from "../../../../targets/kind/deployed.ts";
import { type RelayMode, reachKindApi, relayMode } from "../../../../targets/kind/reach.ts";
import { isOwnCluster, readRecord } from "../../../../targets/kind/record.ts";
import { abbreviateList } from "../../../../text/lists.ts";
import { say, type Text } from "../../../../text/say.ts";
import { bestEffort, orUnknown } from "../../../../util/attempt.ts";
import { deadline } from "../../../../util/clock.ts";
import { whileAdmitting } from "../../deploy/admit-probes.ts";
import { deploySources } from "../../deploy/deploy.ts";
import { hasApplication, listNeededPrograms, mayTolerateTaints } from "../../deploy/prepare.ts";
import type { SetUpProblem } from "../../deploy/problems.ts";
import { listRedirects } from "../../deploy/stand-ins.ts";
import { loadImages, markUnused } from "./images.ts";
import { mergeRecords, sourceKey } from "./merge-records.ts";
import { type Deployment, prepare } from "./prepare.ts";
import { openReleases } from "./releases.ts";
import { chooseKeptSeal, chooseSeal } from "./seal/choose.ts";
import { awaitSealedDns, listBlocked, prepareNodes, sealCluster } from "./seal/seal.ts";

const NODES_READY_MS = 600_000;
const POLL_MS = 250;
const PROBES: Manifest = {
  resource: "namespaces",
  object: { apiVersion: "v1", kind: "Namespace", metadata: { name: PROBES_NAMESPACE } },
};

interface Destination {
  readonly home: string;
  readonly name: string;
  readonly relay?: RelayMode;
  /** False if the sources have to bring a network plugin first. */
  readonly hasNetwork: boolean;
  readonly hasImages?: boolean;
  readonly throwAway?: boolean;
  readonly onProgress: (what: Text) => void;
}

/**
 * Checks the sources, creates a kind cluster, and deploys to it. If the deployment fails, a cluster
 * for one command is deleted, and a named one is kept for inspection.
 */
export async function createAndDeploy(
  options: CreateKindOptions,
  spec: DeploySpec,
  cwd: string,
  signal: AbortSignal,
): Promise<DeployedReleases | null> {
  const { home, name, image, throwAway, onProgress } = options;
  const programs = listNeededPrograms(spec, cwd);
  await checkKind({ ...options, programs }, spec.sources.length > 0, signal);
  const kubeVersion = /:v(\d+\.\d+\.\d+)/.exec(image ?? "")?.[1] ?? null;
  const kindConfig = configText(options.configFile);
  const deployment = await prepare(
    { ...spec, seal: chooseSeal(spec) },
    { cwd, kubeVersion, kindConfig, onProgress },
    signal,
  );
  const hasImages = await createWithImages(options, deployment, signal);
  try {
    const hasNetwork = !bringsOwnNetwork(options.configFile);
    return await deploy(deployment, { ...options, hasNetwork, hasImages }, signal);
  } catch (error) {
    if (throwAway) await removeUnfinished(home, name);
    else
      onProgress(
        say`kept the cluster; deploy again, or delete it with: firedrill down kind:${name}`,
      );
    throw error;
  }
}

/** Loads the images while kubeadm waits for the control plane. False if they are still to load. */
async function createWithImages(
  options: CreateKindOptions,
  deployment: Deployment,
  signal: AbortSignal,
): Promise<boolean> {
  const failed = new AbortController();
  const within = AbortSignal.any([signal, failed.signal]);
  let preparing: Promise<unknown> = Promise.resolve();
  let loading: Promise<boolean | null> = Promise.resolve(false);
  const onNodesStarted = (): void => {
    // The seal's proof refuses a node on which this has failed.
    if (deployment.seal) preparing = bestEffort(prepareNodes(options.name, within));
  };
  const onNodesUp = (): void => {
    loading = orUnknown(preparing.then(() => loadAllImages(deployment, options, within)));
  };
  try {
    await createKind(
      {
        ...options,
        onNodesStarted,
        onNodesUp,
        deployment: { hasApplication: hasApplication(deployment.sources), seal: deployment.seal },
      },
      signal,
    );
  } catch (error) {
    failed.abort(error);
    await loading;
    throw error;
  }
  return (await loading) === true;
}

/** Loads the images into the nodes. False if only those failed that a node can pull. */
async function loadAllImages(
  { sources, next, images, controlPlaneImages }: Deployment,
  { name, throwAway, onProgress }: Pick<Destination, "name" | "throwAway" | "onProgress">,
  signal: AbortSignal,
): Promise<boolean> {
  if (images.length > 0) onProgress(say`loading ${images.map((each) => each.name).join(", ")}`);
  const containers = await kindContainers(name, signal);
  const listNodes = (role: string): readonly string[] =>
    containers.flatMap((node) => (node.role === role ? node.name : []));
  // The control plane's taint keeps other pods off it, so it needs none of their images.
  const workers = listNodes("worker");
  const isOnWorkers =
    throwAway === true && workers.length > 0 && !mayTolerateTaints([...sources, ...next]);
  const users = isOnWorkers ? workers : [...workers, ...listNodes("control-plane")];
  const [own, probe] = await Promise.allSettled([
    loadImages(name, images, users, signal),
    loadImages(name, controlPlaneImages, listNodes("control-plane"), signal),
  ]);
  if (own.status === "rejected") throw own.reason;
  return probe.status === "fulfilled";
}

/**
 * Checks the sources, and deploys them to a kind cluster that is already up. It refuses a cluster
 * from another home, whose kubeconfig might lead to a real one.
 */
export async function deployToExisting(
  { home, cwd, env, onProgress }: TargetHost,
  name: string,
  spec: DeploySpec,
  signal: AbortSignal,
): Promise<DeployedReleases | null> {
  const containers = await kindContainers(name, signal);
  if (containers.length === 0) throw await unknownCluster(name, signal);
  const record = readRecord(home, name);
  if (record?.complete !== true || !isOwnCluster(record, containers))
    throw createError(
      "GUARD_REFUSED",
      say`Firedrill did not create kind cluster "${name}" from this FIREDRILL_HOME, so it will not deploy to it`,
      say`use a disposable cluster: --target kind`,
    );
  await requirePrograms(listNeededPrograms(spec, cwd));
  const seal = chooseKeptSeal(spec, readSeal(home, name), name);
  const deployment = await prepare(
    { ...spec, seal },
    { cwd, kubeVersion: null, kindConfig: null, onProgress },
    signal,
  );
  writeSeal(home, name, seal);
  const destination = { home, name, relay: relayMode(env), hasNetwork: false, onProgress };
  return await deploy(deployment, destination, signal);
}

/** Installs and records the sources. If they are an old release, returns both releases. */
async function deploy(
  deployment: Deployment,
  destination: Destination,
  signal: AbortSignal,
): Promise<DeployedReleases | null> {
  const { sources, next, images, withinMs, seal } = deployment;
  const { home, name, relay = "auto", hasNetwork, hasImages, onProgress } = destination;
  const containers = await kindContainers(name, signal);
  const nodes = containers.filter(({ role }) => role !== "load-balancer");
  const controlPlanes = nodes.flatMap((node) => (node.role === "control-plane" ? node.name : []));
  await using api = await reachKindApi(home, { name, containers }, relay, signal);
  const { kubeconfig, front } = api;
  using kube = openKube({ kubeconfig, front, context: null, servers: [] });
  // Reports must not name an earlier deployment for one that failed half-way.
  const earlier = readDeployed(home, name)?.sources ?? [];
  writeDeployed(home, name, null);

  if (hasImages !== true) await loadAllImages(deployment, destination, signal);
  // Deleting a namespace for its probing pod would cost every run six seconds.
  await createObject(kube, PROBES, signal);
  if (seal) {
    await sealCluster(kube, { containers, ...seal, redirects: listRedirects(sources) }, signal);
    onProgress(say`sealed the cluster: calls from pods to a listener outside it did not arrive`);
  }
  // Pods that are placed before all nodes are ready would gather on the first.
  if (hasNetwork) {
    using budget = deadline(
      say`waiting for kind cluster ${name} to be ready`,
      NODES_READY_MS,
      signal,
    );
    await untilNodesReady(kube, nodes.length, POLL_MS, budget.signal, () => undefined);
  }
  await keepDnsOnControlPlane(kube, controlPlanes, signal);
  if (seal) await awaitSealedDns(kube, signal);
  const isOldRelease = next.length > 0;
  const before = await readGenerations(kube, signal);
  const context = { kube, kubeconfig, withinMs, isOldRelease, onProgress };
  const findCauses = seal ? () => explainBlocked(kube, name, signal) : undefined;
  const install = () => deploySources(sources, { ...context, findCauses }, signal);
  const deployed = await whileAdmitting(kube, install, signal);
  const loaded = markUnused(images, deployed.images, [...sources, ...next]);
  for (const image of loaded.filter(({ isUnused }) => isUnused))
    onProgress(
      say`warning: no pod uses the loaded image ${image.name}, so it won't be tested; give your manifests or values exactly that name`,
    );
  writeDeployed(home, name, { ...mergeRecords(earlier, deployed, loaded), ...(seal && { seal }) });
  const after = await readGenerations(kube, signal);
  const hasReplaced =
    deployed.sources.some((source) => replacesSource(earlier, source)) ||
    (earlier.length > 0 && [...before].some(([uid, generation]) => after.get(uid) !== generation));
  if (hasReplaced)
    onProgress(
      isOldRelease
        ? say`note: the old release replaced another one, whose data and migrations may remain; for a clean start, use --target kind`
        : say`note: this replaced another release, and that upgrade was not measured; to drill it, add --upgrade-from OLD`,
    );
  return isOldRelease
    ? await openReleases(sources, next, { home, name, kubeconfig }, signal)
    : null;
}

/** Names what the seal blocked, which may be the reason that a pod doesn't start. */
async function explainBlocked(
  kube: KubeClient,
  name: string,
  signal: AbortSignal,
): Promise<readonly SetUpProblem[]> {
  const blocked = await listBlocked(kube, name, signal);
  if (blocked.length === 0) return [];
  return [
    {
      what: say`the seal blocked calls to ${abbreviateList(blocked, 10)}`,
      advice: say`if the application needs one of them to start, give it a stand-in; allow it (--allow-host HOST:PORT, or allowHosts) only if a pull request may safely change it`,
    },
  ];
}

/**
 * Reads each workload's generation, by uid. It shows a replacement that the records miss, because
 * manifests in another folder have another record.
 */
async function readGenerations(kube: KubeClient, signal: AbortSignal) {
  const all = await retryRead(() => listWorkloads(kube, { kinds: WORKLOAD_KINDS }, signal), signal);
  return new Map(all.map(({ object: { metadata } }) => [metadata.uid, metadata.generation]));
}

function replacesSource(earlier: readonly DeployedSource[], now: DeployedSource): boolean {
  return earlier.some((each) => sourceKey(each) === sourceKey(now) && each.digest !== now.digest);
}

/**
 * Moves CoreDNS to the control plane. kind leaves both DNS pods on whichever node is ready first,
 * and if that is a worker, its loss would fail every application.
 */
async function keepDnsOnControlPlane(
  kube: KubeClient,
  controlPlanes: readonly string[],
  signal: AbortSignal,
): Promise<void> {
  const query = { namespace: "kube-system" };
  const dns = await kube.list<Pod>("pods", { ...query, labelSelector: "k8s-app=kube-dns" }, signal);
  if (
    dns.items.length > 0 &&
    dns.items.every(({ spec }) => controlPlanes.includes(spec?.nodeName ?? ""))
  )
    return;
  const template = { spec: { nodeSelector: { [CONTROL_PLANE_LABEL]: "" } } };
  await kube.patch("deployments", "coredns", { spec: { template } }, query, signal);
}
