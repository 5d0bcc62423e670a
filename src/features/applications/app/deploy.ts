// Decides what a run deploys, and deploys it to a cluster that already exists.

import type { Io } from "../../../app/io.ts";
import { createTargetHost } from "../../../app/target/open-target.ts";
import { requireNoRun } from "../../../app/target/require-no-run.ts";
import { deploysAnything } from "../../../core/application/deploy.ts";
import type { Playbook, TargetSpec } from "../../../core/playbook.ts";
import { SERVICE_PROBE } from "../../../core/records/customers.ts";
import type { TargetName, TargetOverrides } from "../../../core/target/target-type.ts";
import { requireType, targetText } from "../../../targets/index.ts";
import { say, type Text } from "../../../text/say.ts";

/** Tells the deployment if these playbooks would find nothing to ask without a Service. */
export function withServiceNeed(
  spec: TargetSpec | null,
  playbooks: readonly Playbook[],
): TargetSpec | null {
  const asksWorkloads = playbooks
    .flatMap(({ probes }) => probes)
    .some(({ type, params }) => type === SERVICE_PROBE && params["workloads"] !== undefined);
  return spec?.type === "kind" && spec.deploy !== undefined && asksWorkloads
    ? { ...spec, deploy: { ...spec.deploy, needsService: true } }
    : spec;
}

/** A named target replaces the playbooks' own, so only the command line deploys to it. */
export async function deployToNamed(
  io: Io,
  target: TargetName,
  { playbooks, overrides }: { playbooks: readonly Playbook[]; overrides?: TargetOverrides },
  onProgress: (what: Text) => void,
): Promise<void> {
  const spec = overrides?.deploy;
  if (deploysAnything(spec)) {
    requireNoRun(io, target);
    const host = createTargetHost(io, onProgress);
    return await requireType(target).maker?.deploy?.(host, target.name, spec, io.interrupted);
  }
  if (playbooks.some((each) => each.target?.type === "kind" && deploysAnything(each.target.deploy)))
    onProgress(
      say`note: spec.target does not apply to ${targetText(target)}, so nothing is deployed; the drill tests what runs there`,
    );
}
