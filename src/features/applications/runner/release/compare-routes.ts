// Finds the Ingresses and HTTPRoutes whose rules an upgrade or rollback changed.

import type { RouteChange } from "../../core/release-records.ts";
import { matchesPath, type Rule } from "../../probes/routes/rule.ts";

/** Lists the routes that existed before, and whose rules differ now. */
export function compareRoutes(
  before: readonly Rule[],
  after: readonly Rule[],
): readonly RouteChange[] {
  return [...Map.groupBy(before, ({ route }) => route)].flatMap(([route, old]) => {
    const now = after.filter((rule) => rule.route === route);
    if (summarize(old) === summarize(now)) return [];
    const narrowed = old.filter((rule) => isNarrowed(rule, after)).map(({ path }) => path);
    const [was, is] = [old, now].map(([rule]) => rule?.controllerPorts[0]?.controller.workload);
    const isLost = now.length > 0 && was !== undefined && was !== is;
    return [{ route, narrowed: [...new Set(narrowed)], ...(isLost && { lostController: was }) }];
  });
}

function summarize(rules: readonly Rule[]): string {
  return rules
    .map(({ host, path, match, rewrite, headers, query, backends, controllerPorts }) => {
      const controller = controllerPorts[0]?.controller.workload;
      return JSON.stringify([host, path, match, rewrite, headers, query, backends, controller]);
    })
    .toSorted()
    .join();
}

/** Whether the rule's backend still gets its path, but none of the pages below that path. */
function isNarrowed(old: Rule, after: readonly Rule[]): boolean {
  if (old.match !== "prefix" || old.path === "") return false;
  const successors = after.filter(
    ({ host, backends }) =>
      (host ?? old.host) === old.host &&
      backends.some(({ service }) => old.backends.some((each) => each.service === service)),
  );
  const below = `${old.path.replace(/\/$/, "")}/page`;
  return (
    successors.some((rule) => matchesPath(rule, old.path)) &&
    !successors.some((rule) => matchesPath(rule, below))
  );
}
