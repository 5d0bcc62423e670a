// Deploys a command's application to a new cluster or a named one.

import type { Group, TargetSession } from "../../../app/run/application-runner.ts";
import { createTargetHost } from "../../../app/target/open-target.ts";
import { requireNoRun } from "../../../app/target/require-no-run.ts";
import { deploysAnything, type SealChoice } from "../../../core/application/deploy.ts";
import type { Playbook, TargetSpec } from "../../../core/playbook.ts";
import { SERVICE_PROBE } from "../../../core/records/customers.ts";
import type { DeployedReleases } from "../../../core/target/releases.ts";
import type { TargetName } from "../../../core/target/target-type.ts";
import { requireType, targetText } from "../../../targets/index.ts";
import { say } from "../../../text/say.ts";

/**
 * Deploys the group's application, if it has one, and opens its target. With `--upgrade-from`, it
 * installs the old release and returns both.
 */
export async function deployAndOpen(
  group: Group,
  session: TargetSession,
): ReturnType<TargetSession["open"]> {
  const { playbooks, spec } = group;
  if (session.named === null) return await session.open(withServiceNeed(spec, playbooks));
  const releases = await deployToNamed(session.named, group, session);
  const { target } = await session.open(spec);
  return { target, releases };
}

/** Tells the deployment if these playbooks would find nothing to ask without a Service. */
function withServiceNeed(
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

/** Finds the playbooks' choice of a seal, which holds on a named cluster too. All must agree on none. */
function findWrittenSeal(playbooks: readonly Playbook[]): SealChoice {
  const choices = playbooks.map(({ target }) =>
    target?.type === "kind" ? target.deploy?.seal : undefined,
  );
  return choices.every((each) => each === null) ? choices[0] : (choices.find(Boolean) ?? undefined);
}

/** Deploys the command line's sources to a named target, which replaces the playbooks' own. */
async function deployToNamed(
  target: TargetName,
  { playbooks, deploy }: Group,
  { io, onProgress }: TargetSession,
): Promise<DeployedReleases | null> {
  if (deploysAnything(deploy)) {
    requireNoRun(io, target);
    const host = createTargetHost(io, onProgress);
    const { maker } = requireType(target);
    const spec = { seal: findWrittenSeal(playbooks), ...deploy };
    return (await maker?.deploy?.(host, target.name, spec, io.interrupted)) ?? null;
  }
  if (playbooks.some((each) => each.target?.type === "kind" && deploysAnything(each.target.deploy)))
    onProgress(
      say`note: spec.target does not apply to ${targetText(target)}, so nothing is deployed; the drill tests what runs there`,
    );
  return null;
}
