// The "sites" target type: two other targets, named like "primary=cluster:eu,standby=cluster:us".
import { createError } from "../../../core/errors.ts";
import { parseSites } from "../../../core/sites/site-names.ts";
import { SITES_TYPE } from "../../../core/sites/sites.ts";
import type { TargetName, TargetType } from "../../../core/target/target-type.ts";
import { say } from "../../../text/say.ts";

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
