// Runs a guard on each cluster of a target.

import type { Playbook, Registry } from "../../core/playbook.ts";
import { recordReason } from "../../core/records/recorded.ts";
import { describeSiteFlags, type SitePart, splitBySite } from "../../core/sites/sites.ts";
import type { Target } from "../../core/target/target.ts";
import type { ClusterView } from "../../core/target/view.ts";
import { featureGuards } from "../../features/joined/guards.ts";
import { wrapReason } from "../../text/advised.ts";
import { say } from "../../text/say.ts";
import { clientPathPermissions } from "../client-paths/permissions.ts";
import { findCheckedCluster } from "../client-paths/survey.ts";
import { leasePermissions, watchesLeases } from "../node-leases/scope.ts";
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
          ...recordReason(
            "detail",
            wrapReason(each.parts ?? each.message ?? each.detail, (what) => say`${site}: ${what}`),
          ),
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
    wanted.length === 0
      ? { what: say`the playbook has no sites`, advice: say`use --target` }
      : describeSiteFlags(wanted);
  return [{ guard: "sites", ok: false, ...recordReason("detail", why) }];
}

export function checkSitePermissions(
  playbook: Playbook,
  registry: Registry,
  target: Target,
  signal: AbortSignal,
): Promise<Findings> {
  // A team that is confined to its namespaces can't grant itself the nodes' leases.
  const needsLeases =
    playbook.namespaces === undefined && watchesLeases(playbook, registry, target);
  const watching = [
    ...(needsLeases ? leasePermissions(playbook, registry) : []),
    ...(findCheckedCluster({ playbook, target }) === null ? [] : clientPathPermissions(playbook)),
  ];
  return guardEachSite(playbook, target, (part) => {
    const shared = featureGuards.flatMap(
      (each) => each.listSharedProbes?.(playbook, part.site) ?? [],
    );
    return checkPermissions(
      { ...part.playbook, probes: [...part.playbook.probes, ...shared] },
      registry,
      part.target,
      signal,
      watching,
    );
  });
}
