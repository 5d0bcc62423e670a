// Kubernetes settings that recovery times depend on, from the running processes' actual arguments
// or else the documented defaults.
import type { KubeRole } from "../../../core/kube/client.ts";
import { joinLimits } from "../../../core/limits.ts";
import type { TargetFacts } from "../../../core/target/target.ts";
import { controlPlaneConstants } from "../../../system/constants.ts";
import { formatDuration } from "../../../util/duration.ts";
import { flagValue } from "../../../util/os/flags.ts";
import { processArguments } from "../../../util/process-identity.ts";
import type { ProcessState } from "../supervision/supervised-process.ts";
import { componentSpecs, type TargetKubernetes } from "../target-kubernetes.ts";
import { NODE_LEASE_S } from "./args.ts";
import { FRONT_CHECK } from "./front.ts";

/** Versions, sources, limits and constants of the Kubernetes layer. */
export function kubeFacts(
  kubernetes: TargetKubernetes,
  components: readonly ProcessState[],
): TargetFacts {
  const { tools } = kubernetes;
  const args = (role: KubeRole): readonly string[] => effectiveArgs(role, kubernetes, components);
  const { everyMs, timeoutMs, fall, rise } = FRONT_CHECK;
  return {
    versions: {
      kubernetes: tools.version,
      ...(tools.kwokVersion === null ? {} : { kwok: tools.kwokVersion }),
    },
    constants: {
      ...controlPlaneConstants({
        version: tools.version,
        apiServer: args("apiserver"),
        controllerManager: args("controller-manager"),
        scheduler: args("scheduler"),
        maxEtcd: Math.max(...kubernetes.apiServers.map(({ etcd }) => etcd.length)),
      }),
      ...(kubernetes.nodes === 0
        ? {}
        : {
            "node lease duration": `${flagValue(args("kubelet"), "node-lease-duration-seconds") ?? NODE_LEASE_S} s`,
          }),
      "front health check interval": formatDuration(everyMs),
      "front health check timeout": formatDuration(timeoutMs),
      "front health check failures until down": String(fall),
      "front health check successes until up": String(rise),
    },
    ...joinLimits(tools),
    sources: { kubernetes: tools.source },
  };
}

/**
 * Arguments of a role's first running process. If none is running, the extra arguments from the
 * target's description.
 */
function effectiveArgs(
  role: KubeRole,
  kubernetes: TargetKubernetes,
  components: readonly ProcessState[],
): readonly string[] {
  const names = new Set(
    componentSpecs(kubernetes).flatMap((spec) => (spec.role === role ? [spec.name] : [])),
  );
  const pid = components.find((each) => each.running && names.has(each.name))?.pid ?? null;
  const live = pid === null ? [] : processArguments(pid);
  if (live.length > 0) return live;
  if (role === "apiserver") return kubernetes.apiServerArgs;
  if (role === "controller-manager") return kubernetes.controllerManagerArgs;
  return role === "scheduler" ? kubernetes.schedulerArgs : [];
}
