// Chooses the names, ports and settings of a new target before anything runs.

import type { Limits } from "../../core/limits.ts";
import type { LocalKubernetesSpec, LocalTargetSpec } from "../../core/playbook.ts";
import type { EtcdTools } from "../../system/assets/etcd-probe.ts";
import type { KubeTools } from "../../system/assets/kube.ts";
import type { Text } from "../../text/say.ts";
import { wallNow } from "../../util/clock.ts";
import { freshSeed, randomHex, seededRandom } from "../../util/random.ts";
import { fixedPorts, pickFreePorts } from "./network/ports.ts";
import { socketPath } from "./supervision/socket-path.ts";
import type { TargetFile } from "./target-file.ts";
import type { TargetKubernetes } from "./target-kubernetes.ts";

const DEFAULT_GRACE_MS = 600_000;
/** A client port, a peer port and a relay port. */
const PORTS_EACH = 3;
/** Instances each of controller manager and scheduler: one leader and one standby. */
const INSTANCES = 2;

/** Describes a target with the members `names`, on ports that are free now. */
export async function describeTarget(
  options: CreateOptions,
  dir: string,
  names: readonly string[],
): Promise<TargetFile> {
  const { name, spec, tools, basePort } = options;
  const kubePorts = spec.kubernetes === null ? 0 : names.length + 2 * INSTANCES + 1;
  const wanted = names.length * PORTS_EACH + kubePorts;
  const ports =
    basePort === undefined
      ? await pickFreePorts(wanted, seededRandom(freshSeed()))
      : await fixedPorts(basePort, wanted);
  return {
    format: 1,
    name,
    createdAt: wallNow().toISOString(),
    throwAway: options.throwAway,
    graceMs: options.graceMs ?? DEFAULT_GRACE_MS,
    owner: options.owner,
    quotaBytes: spec.quotaBytes,
    etcdArgs: [...spec.etcdArgs],
    clusterToken: `${name}-${randomHex(8)}`,
    socket: socketPath(dir),
    tools: { ...tools, ...copyLimits(tools) },
    members: names.map((member, index) => ({
      name: member,
      clientPort: ports[index] ?? 0,
      peerPort: ports[names.length + index] ?? 0,
      relayPort: ports[2 * names.length + index] ?? 0,
    })),
    kubernetes:
      spec.kubernetes === null || options.kubernetes == null
        ? null
        : describeKubernetes(
            spec.kubernetes,
            options.kubernetes,
            names,
            ports.slice(names.length * PORTS_EACH),
          ),
  };
}

/** Mutable copies, as the file's schema requires. */
function copyLimits({ limits, limitTexts }: Limits): {
  limits: string[];
  limitTexts: Text[] | undefined;
} {
  return { limits: [...limits], limitTexts: limitTexts && [...limitTexts] };
}

function describeKubernetes(
  spec: LocalKubernetesSpec,
  tools: KubeTools,
  members: readonly string[],
  ports: readonly number[],
): TargetKubernetes {
  const servers = members.map((_, index) => `apiserver-${index + 1}`);
  const left = ports.values();
  const next = (): number => left.next().value ?? 0;
  const frontPort = next();
  const instances = (what: string): TargetKubernetes["schedulers"] =>
    Array.from({ length: INSTANCES }, (_, index) => ({
      name: `${what}-${index + 1}`,
      port: next(),
      // Each uses one API server, as it would on its own control plane node.
      apiServer: servers[index % servers.length] ?? "",
    }));
  return {
    tools: { ...tools, ...copyLimits(tools) },
    frontPort,
    apiServers: servers.map((name, index) => ({
      name,
      port: next(),
      etcd: spec.etcd === "all" ? [...members] : members.slice(index, index + 1),
    })),
    controllerManagers: instances("controller-manager"),
    schedulers: instances("scheduler"),
    nodes: spec.nodes,
    sample: spec.sample,
    apiServerArgs: [...spec.apiServerArgs],
    controllerManagerArgs: [...spec.controllerManagerArgs],
    schedulerArgs: [...spec.schedulerArgs],
  };
}

export interface CreateOptions {
  readonly home: string;
  readonly name: string;
  readonly spec: LocalTargetSpec;
  readonly tools: EtcdTools;
  /** The programs for `spec.kubernetes`, if that is set. */
  readonly kubernetes?: KubeTools | null;
  /** It is destroyed `graceMs` after its owner exits, unless an undo timer is pending. */
  readonly throwAway: boolean;
  readonly owner: { readonly pid: number; readonly startTime: string };
  /** First port to use; by default free ports are picked. */
  readonly basePort?: number;
  /** Default: 10 minutes. */
  readonly graceMs?: number;
  readonly onProgress: (what: Text) => void;
  /** Called while the members elect their first leader. */
  readonly onWaiting?: (() => void) | undefined;
}
