// Creates local targets as requested by a playbook, the options of `run`, or `firedrill up`.

import { createError } from "../../core/errors.ts";
import { joinLimits, withoutRestoreAdvice } from "../../core/limits.ts";
import type { LocalKubernetesSpec, LocalTargetSpec, TargetSpec } from "../../core/playbook.ts";
import type {
  StartedTarget,
  StartRequest,
  TargetHost,
  TargetMaker,
} from "../../core/target/target-type.ts";
import type { EtcdTools } from "../../system/assets/etcd-probe.ts";
import { findOptions } from "../../system/assets/find-options.ts";
import type { KubeTools } from "../../system/assets/kube.ts";
import { counted, say, type Text } from "../../text/say.ts";
import { processStartTime } from "../../util/process-identity.ts";
import { randomHex } from "../../util/random.ts";

const DEFAULT_KUBERNETES: LocalKubernetesSpec = {
  nodes: 5,
  etcd: "own",
  sample: true,
  apiServerArgs: [],
  controllerManagerArgs: [],
  schedulerArgs: [],
};
const DEFAULT_LOCAL: LocalTargetSpec = {
  type: "local",
  members: 3,
  quotaBytes: null,
  etcdArgs: [],
  kubernetes: null,
};

export const localMaker: TargetMaker = {
  flags: [
    "members",
    "quota",
    "etcd-arg",
    "with",
    "nodes",
    "etcd-binding",
    "bare",
    "kubeconfig",
    "api-server-arg",
    "controller-manager-arg",
    "scheduler-arg",
    "base-port",
  ],
  specFor: (asked, overrides, needsKubernetes) => {
    const spec = asked?.type === "local" ? asked : DEFAULT_LOCAL;
    const kubernetes =
      spec.kubernetes ?? (overrides.withKubernetes || needsKubernetes ? DEFAULT_KUBERNETES : null);
    return { ...spec, kubernetes, members: overrides.members ?? spec.members };
  },
  shared: null,
  forRun,
  start,
};

async function forRun(
  host: TargetHost,
  asked: TargetSpec,
  signal: AbortSignal,
): ReturnType<TargetMaker["forRun"]> {
  const spec = asked.type === "local" ? asked : DEFAULT_LOCAL;
  const { tools, kubernetes } = await programsFor(host, spec, signal);
  const { createLocal } = await import("./create.ts");
  const name = `run-${randomHex(3)}`;
  const owner = { pid: process.pid, startTime: processStartTime(process.pid) ?? "" };
  const etcd: Text = say`starting a disposable etcd ${tools.version} cluster with ${counted(spec.members, "member")} (${tools.source})`;
  host.onProgress(
    kubernetes === null
      ? etcd
      : say`${etcd} and Kubernetes ${kubernetes.version} (${kubernetes.source})`,
  );
  await createLocal(
    {
      home: host.home,
      name,
      spec,
      tools,
      kubernetes,
      throwAway: true,
      owner,
      onProgress: host.onProgress,
      onWaiting: host.onWaiting,
    },
    signal,
  );
  return { name, stays: false };
}

async function start(
  host: TargetHost,
  request: StartRequest,
  signal: AbortSignal,
): Promise<StartedTarget> {
  const { name, quotaBytes, etcdArgs, basePort } = request;
  const spec: LocalTargetSpec = {
    ...DEFAULT_LOCAL,
    members: request.members ?? DEFAULT_LOCAL.members,
    quotaBytes,
    etcdArgs,
    kubernetes:
      request.kubernetes === null ? null : { ...DEFAULT_KUBERNETES, ...request.kubernetes },
  };
  const { tools, kubernetes } = await programsFor(host, spec, signal);
  const { limits, limitTexts = limits } = joinLimits(withoutRestoreAdvice(tools), kubernetes ?? {});
  for (const what of limitTexts) host.onProgress(say`note: ${what}`);
  const { createLocal } = await import("./create.ts");
  await createLocal(
    {
      home: host.home,
      name,
      spec,
      tools,
      kubernetes,
      throwAway: false,
      owner: { pid: 0, startTime: "" },
      ...(basePort === undefined ? {} : { basePort }),
      onProgress: host.onProgress,
    },
    signal,
  );
  const { openLocal } = await import("./open.ts");
  await using target = await openLocal({ home: host.home, name }, signal);
  const { members, tls, kube } = target.connection();
  return {
    kubeconfig: kube?.kubeconfig ?? null,
    json: {
      name,
      etcd: tools.version,
      kubernetes: kubernetes?.version ?? null,
      members,
      tls,
      kube,
    },
    lines: (kubeconfig) => [
      `local:${name} is up: etcd ${tools.version}, ${members.map((member) => `${member.name} ${member.clientUrl}`).join(", ")}`,
      ...(tls === null
        ? []
        : [
            "",
            "To talk to it:",
            `  export ETCDCTL_ENDPOINTS=${members.map(({ clientUrl }) => clientUrl).join(",")}`,
            `  export ETCDCTL_CACERT=${tls.caFile} ETCDCTL_CERT=${tls.certFile} ETCDCTL_KEY=${tls.keyFile}`,
            "  etcdctl endpoint status -w table",
          ]),
      ...(kube === null
        ? []
        : [
            "",
            `Kubernetes ${kubernetes?.version ?? ""} through ${kube.front}: ${kube.servers.map((server) => `${server.name} ${server.url}`).join(", ")}`,
            `  export KUBECONFIG=${kubeconfig ?? kube.kubeconfig}`,
            "  kubectl get nodes,pods --all-namespaces",
          ]),
      "",
      `Drill it:  firedrill run --target local:${name} ${kube === null ? "etcd/leader-crash" : "kubernetes/apiserver-crash"}`,
      `End it:    firedrill down ${name}`,
    ],
  };
}

/** Finds or installs etcd and, if requested, Kubernetes. */
async function programsFor(
  host: TargetHost,
  spec: LocalTargetSpec,
  signal: AbortSignal,
): Promise<{ readonly tools: EtcdTools; readonly kubernetes: KubeTools | null }> {
  if (spec.kubernetes !== null && process.platform === "darwin")
    throw createError(
      "PLATFORM_UNSUPPORTED",
      say`a local Kubernetes control plane needs Linux, because Kubernetes publishes none for macOS`,
      say`use --target kind, which needs Docker Desktop or Colima, and: brew install kind`,
    );
  const { findEtcd } = await import("../../system/assets/etcd.ts");
  const options = findOptions(host, host.onProgress);
  if (spec.kubernetes === null) return { tools: await findEtcd(options, signal), kubernetes: null };
  const { findKubernetes } = await import("../../system/assets/kube.ts");
  const { requireAll } = await import("../../system/requirements.ts");
  const [tools, kubernetes] = await requireAll([
    findEtcd(options, signal),
    findKubernetes(options, { kwok: spec.kubernetes.nodes > 0 }, signal),
  ]);
  return { tools, kubernetes };
}
