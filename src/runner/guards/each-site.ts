// Runs a guard on each cluster of a target.

import type { Playbook, Registry } from "../../core/playbook.ts";
import { recordField } from "../../core/records/recorded.ts";
import { describeSiteFlags, type SitePart, splitBySite } from "../../core/sites/sites.ts";
import type { Target } from "../../core/target/target.ts";
import type { ClusterView } from "../../core/target/view.ts";
import { featureGuards } from "../../features/joined/guards.ts";
import { say } from "../../text/say.ts";
import { readCluster } from "../recheck.ts";
import type { PlaybookContext } from "../surroundings.ts";
import type { GuardFinding } from "./finding.ts";
import { checkCapabilities } from "./guards.ts";
import { checkPermissions } from "./permissions.ts";

type Findings = readonly GuardFinding[];

export async function guardEachSite(
  playbook: Playbook,
  target: Target,
  check: (part: SitePart) => Promise<Findings> | Findings,
): Promise<Findings> {
  const found = splitBySite(playbook, target).map(async (part) => {
    const [{ site }, findings] = [part, await check(part)];
    return site === undefined
      ? findings
      : findings.map((each) => ({
          ...each,
          ...recordField("detail", say`${site}: ${each.message ?? each.detail}`),
        }));
  });
  return (await Promise.all(found)).flat();
}

/** For guards that need a cluster. `view` is that of `target`. */
export function guardEachCluster(
  { playbook, target }: Pick<PlaybookContext, "playbook" | "target">,
  view: ClusterView,
  check: (part: SitePart, view: ClusterView) => Promise<Findings> | Findings,
  signal: AbortSignal,
): Promise<Findings> {
  return guardEachSite(playbook, target, async (part) =>
    part.target.sites !== undefined
      ? []
      : check(part, part.site === undefined ? view : await readCluster(part.target, signal)),
  );
}

export async function checkSiteCapabilities(
  playbook: Playbook,
  registry: Registry,
  target: Target,
): Promise<Findings> {
  const [wanted, given] = [
    (playbook.sites ?? []).map(({ name }) => name).toSorted(),
    [...(target.sites?.targets.keys() ?? [])],
  ];
  if (wanted.join() === given.join())
    return await guardEachSite(playbook, target, (part) => [
      checkCapabilities(part.playbook, registry, part.target),
    ]);
  const why =
    wanted.length === 0 ? say`the playbook has no sites; use --target` : describeSiteFlags(wanted);
  return [{ guard: "sites", ok: false, ...recordField("detail", why) }];
}

export function checkSitePermissions(
  playbook: Playbook,
  registry: Registry,
  target: Target,
  signal: AbortSignal,
): Promise<Findings> {
  return guardEachSite(playbook, target, (part) => {
    const shared = featureGuards.flatMap(
      (each) => each.listSharedProbes?.(playbook, part.site) ?? [],
    );
    return checkPermissions(
      { ...part.playbook, probes: [...part.playbook.probes, ...shared] },
      registry,
      part.target,
      signal,
    );
  });
}
