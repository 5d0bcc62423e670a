// Creates kind clusters as requested by a playbook, the options of `run`, or `firedrill up`.

import {
  DEPLOY_FLAGS,
  type DeploySpec,
  deploysAnything,
  NOTHING_TO_DEPLOY,
  overrideDeploy,
} from "../../core/application/deploy.ts";
import { missingFeature } from "../../core/missing-feature.ts";
import type { KindTargetSpec, TargetSpec } from "../../core/playbook.ts";
import type { DeployedReleases } from "../../core/target/releases.ts";
import type {
  StartedTarget,
  StartRequest,
  TargetHost,
  TargetMaker,
} from "../../core/target/target-type.ts";
import { say } from "../../text/say.ts";
import { randomHex } from "../../util/random.ts";
import type { KindDeployer } from "./deployer.ts";

/** The smallest layout on which every drill has what it needs. */
const DEFAULT_KIND: KindTargetSpec = { type: "kind", config: "ha", image: null, name: null };

/** Each layout has everything that the later ones have. */
const LARGER_FIRST: readonly string[] = ["ha", "single", "ci-small"];

export const kindMaker: TargetMaker = {
  flags: ["config", "image", "kubeconfig", ...DEPLOY_FLAGS],
  instead: "set a kind cluster's size with a layout, such as --config ha",
  specFor: (asked, overrides) => {
    const { deploy: written, ...spec } = kindSpec(asked);
    const wanted = overrideDeploy(written, overrides.deploy);
    return {
      ...spec,
      config: overrides.config ?? spec.config,
      image: overrides.image ?? spec.image,
      ...(deploysAnything(wanted) && { deploy: wanted }),
    };
  },
  shared: (asked, specs) => {
    const spec = kindSpec(asked);
    const largest = LARGER_FIRST.find((layout) =>
      specs.some((each) => each.type === "kind" && each.config === layout),
    );
    if (spec.name !== null || largest === undefined || !LARGER_FIRST.includes(spec.config))
      return spec;
    return { ...spec, config: largest };
  },
  forRun: async (host, asked, signal) => {
    const spec = kindSpec(asked);
    const name = spec.name ?? `run-${randomHex(3)}`;
    host.onCreating?.(name);
    if (spec.name !== null) {
      const { releases } = await ensureKind(host, { ...spec, name }, signal);
      return { name, stays: true, releases };
    }
    return { name, stays: false, releases: await makeKind(host, { ...spec, name }, true, signal) };
  },
  deploy,
  start,
};

function kindSpec(asked: TargetSpec | null): KindTargetSpec {
  return asked?.type === "kind" ? asked : DEFAULT_KIND;
}

/** Creates a persistent cluster, unless Firedrill already has one of that name. */
async function start(
  host: TargetHost,
  request: StartRequest,
  signal: AbortSignal,
): Promise<StartedTarget> {
  const { name } = request;
  const spec = {
    ...DEFAULT_KIND,
    name,
    config: request.config ?? DEFAULT_KIND.config,
    image: request.image ?? null,
    deploy: request.deploy,
  };
  const { made } = await ensureKind(host, spec, signal);
  const [{ openKind }, { kindKubeconfig }, { kindContainers, kindFrontUrl }, { kubeconfigAdvice }] =
    await Promise.all([
      import("./open.ts"),
      import("./record.ts"),
      import("./cluster.ts"),
      import("./reach.ts"),
    ]);
  await using target = await openKind({ home: host.home, name, env: host.env }, signal);
  const own = kindKubeconfig(host.home, name);
  // Not from the target's connection, because a relay's ports end with this command.
  const view = await target.readState(signal);
  const members = view.members.map(({ name, clientUrl }) => ({ name, clientUrl }));
  const containers = await kindContainers(name, signal);
  const front = kindFrontUrl(containers);
  const relayed = target.relay !== undefined;
  const advice = relayed ? await kubeconfigAdvice(host.home, name, containers, signal) : [];
  const nodes = (view.machines ?? []).map((machine) => machine.name);
  const { versions } = await target.facts(signal);
  const version = versions["kubernetes"] === undefined ? "" : ` ${versions["kubernetes"]}`;
  return {
    kubeconfig: own,
    json: {
      type: "kind",
      name,
      made,
      versions,
      nodes,
      members,
      kubeconfig: own,
      front,
      relayed,
    },
    lines: (kubeconfig) => [
      `kind:${name} is up${made ? "" : " already"}: Kubernetes${version} through ${front}, nodes ${nodes.join(", ")}`,
      `  export KUBECONFIG=${kubeconfig ?? own}`,
      "  kubectl get nodes,pods --all-namespaces",
      ...advice,
      "",
      `Drill it:  firedrill run --target kind:${name} ${request.deploy === undefined ? "kubernetes/apiserver-crash" : "suites/application"}`,
      `End it:    firedrill down kind:${name}`,
    ],
  };
}

/** Creates the cluster unless it exists, and deploys to it. `made` is true if it was created. */
async function ensureKind(
  host: TargetHost,
  spec: KindTargetSpec & { readonly name: string },
  signal: AbortSignal,
): Promise<{ readonly made: boolean; readonly releases: DeployedReleases | null }> {
  const [{ kindContainers }, { isOwnCluster, readRecord }] = await Promise.all([
    import("./cluster.ts"),
    import("./record.ts"),
  ]);
  const record = readRecord(host.home, spec.name);
  // Without a record, Docker's problems are reported together with all others.
  const containers = record === null ? [] : await kindContainers(spec.name, signal);
  if (record?.complete === true && containers.length > 0 && isOwnCluster(record, containers)) {
    host.onProgress(
      say`using kind cluster ${spec.name}, created at ${record.createdAt} from ${record.config}`,
    );
    const releases = deploysAnything(spec.deploy)
      ? await deploy(host, spec.name, spec.deploy, signal)
      : null;
    return { made: false, releases };
  }
  return { made: true, releases: await makeKind(host, spec, false, signal) };
}

async function makeKind(
  host: TargetHost,
  spec: KindTargetSpec & { readonly name: string },
  throwAway: boolean,
  signal: AbortSignal,
): Promise<DeployedReleases | null> {
  const [{ chooseImage, configFile, configText }, { checkKind, createKind }, { relayMode }] =
    await Promise.all([import("./config.ts"), import("./create.ts"), import("./reach.ts")]);
  const { home, cwd, env, onProgress } = host;
  const { name, config } = spec;
  const file = configFile(config, cwd);
  const options = {
    home,
    name,
    config,
    configFile: file,
    image: chooseImage(spec.image, env, configText(file)),
    throwAway,
    relay: relayMode(env),
    onProgress,
  };
  // This layout is kept for later deployments, and only a new cluster can get a seal.
  const wanted =
    config === "application" && !throwAway
      ? overrideDeploy({ ...NOTHING_TO_DEPLOY, seal: { allowedHosts: [] } }, spec.deploy)
      : spec.deploy;
  if (deploysAnything(wanted))
    return (await loadDeployer()).createAndDeploy(options, wanted, cwd, signal);
  await checkKind(options, false, signal);
  await createKind(options, signal);
  return null;
}

async function deploy(
  host: TargetHost,
  name: string,
  spec: DeploySpec,
  signal: AbortSignal,
): Promise<DeployedReleases | null> {
  return await (await loadDeployer()).deployToExisting(host, name, spec, signal);
}

async function loadDeployer(): Promise<KindDeployer> {
  const { featureKindDeployers } = await import("../../features/joined/kind-deployers.ts");
  const [deployer] = featureKindDeployers;
  if (deployer === undefined) throw missingFeature("deploy");
  return deployer;
}
