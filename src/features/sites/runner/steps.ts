// Works out what each step of a playbook does in a failover between two sites, such as fencing a
// site (stopping its writes) or promoting one.

import type { MethodStep, Playbook, Registry } from "../../../core/playbook.ts";
import type { SiteEffect } from "../../../core/records/site-effect.ts";
import { SITE_LEDGER } from "../../../core/sites/spec.ts";
import { OWN_ACTIONS } from "../../../core/target/playbook-needs.ts";
import type { SiteLedgerParams } from "../probes/kinds/site-ledger.ts";

export interface SiteStep extends SiteEffect {
  readonly site: string;
  /** It runs the team's own commands, which may promote a site. */
  readonly mayPromote: boolean;
}

export function readSiteStep(step: MethodStep, registry: Registry): SiteStep | null {
  if (!("site" in step) || step.site === undefined) return null;
  if (step.kind === "runbook") return { site: step.site, becomes: step.becomes, mayPromote: true };
  const drill = registry.drills.find(({ id }) => id === step.drill);
  const effect = drill?.bind(step.with).siteEffect;
  const isCustom = drill?.needs.some((need) => OWN_ACTIONS.has(need)) === true;
  return { ...effect, site: step.site, mayPromote: isCustom && effect?.fence === undefined };
}

export function otherSite({ sites = [] }: Pick<Playbook, "sites">, site: string): string {
  return sites.find(({ name }) => name !== site)?.name ?? "";
}

export function findSiteLedgerParams({ probes }: Playbook): SiteLedgerParams | undefined {
  return probes.find(({ type }) => type === SITE_LEDGER)?.params as SiteLedgerParams | undefined;
}
