// Turns the `spec.target` of a playbook or a suite into the spec of the target to create.
import type { z } from "zod";
import type { LocalKubernetesSpec, TargetSpec } from "../../core/playbook.ts";
import { toDeploySpec } from "./deploy.ts";
import type { target } from "./target.ts";

type TargetShape = z.output<typeof target>;

export function toTargetSpec(raw: TargetShape): TargetSpec {
  const deploy = toDeploySpec(raw);
  if (raw.type === "kind")
    return {
      type: "kind",
      config: raw.config ?? "ha",
      image: raw.image ?? null,
      name: raw.name ?? null,
      ...(deploy && { deploy }),
    };
  return {
    type: "local",
    members: raw.members ?? 3,
    quotaBytes: raw.etcd?.quota ?? null,
    etcdArgs: raw.etcd?.args ?? [],
    kubernetes: toKubernetesSpec(raw.kubernetes),
  };
}

function toKubernetesSpec(raw: TargetShape["kubernetes"]): LocalKubernetesSpec | null {
  if (raw === undefined) return null;
  const { nodes, etcd, sample, apiServer, controllerManager, scheduler } = raw;
  return {
    nodes,
    etcd,
    sample,
    apiServerArgs: apiServer.args,
    controllerManagerArgs: controllerManager.args,
    schedulerArgs: scheduler.args,
  };
}
