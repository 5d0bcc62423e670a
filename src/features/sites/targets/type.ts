// The "sites" target type: two other targets, named like "primary=cluster:eu,standby=cluster:us".
import { createError } from "../../../core/errors.ts";
import { SITES_TYPE } from "../../../core/sites/sites.ts";
import type { TargetName, TargetType } from "../../../core/target/target-type.ts";
import { say } from "../../../text/say.ts";
import { compareText } from "../../../util/compare.ts";

/** Sorted by site. */
export function parseSites(text: string): readonly (TargetName & { readonly site: string })[] {
  const cure = say`name both sites, for example: --site primary=cluster:eu --site standby=cluster:us`;
  const sites = text.split(",").map((each) => {
    const [, site, type = "", name = ""] =
      /^([a-z0-9][a-z0-9-]*)=([a-z]+):([a-z0-9][a-z0-9-]{0,39})$/.exec(each) ?? [];
    if (site === undefined) throw createError("USAGE", say`"${each}" is not SITE=TYPE:NAME`, cure);
    return { site, type, name };
  });
  if (sites.length !== 2 || sites[0]?.site === sites[1]?.site)
    throw createError("USAGE", say`"${text}" doesn't name two sites`, cure);
  return sites.toSorted((a, b) => compareText(a.site, b.site));
}

/** A run on two sites is also a run on each of them. */
export function withSites(target: TargetName): readonly TargetName[] {
  return target.type === SITES_TYPE ? [target, ...parseSites(target.name)] : [target];
}

export function createSitesType(requireType: (name: TargetName) => TargetType): TargetType {
  return {
    type: SITES_TYPE,
    forms: [],
    platforms: ["linux", "darwin"],
    maker: null,
    nameByContext: null,
    permissions: null,
    open: async (host, { fingerprint: _fingerprint, ...request }, signal) => {
      const openers = parseSites(request.name).map(({ site, ...named }) => ({
        site,
        // Only the site that was cut needs its machines, and its undo says so if they are missing.
        open: () =>
          requireType(named).open(
            host,
            { ...request, name: named.name, needsMachines: false },
            signal,
          ),
      }));
      return await (await import("./open.ts")).openSites(host.home, request.name, openers);
    },
    destroy: async () => {
      throw createError(
        "USAGE",
        say`cannot delete two sites at once`,
        say`take each site's target down separately`,
      );
    },
    names: async () => [],
    list: async () => [],
    find: null,
    fate: async (_host, { name }) => ({
      gone: false,
      why: say`Firedrill cannot check whether the machines of ${name} still exist`,
    }),
    contextName: (name) => name,
  };
}
