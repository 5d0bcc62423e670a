// Journals each workload that a run's probes watch. It also remembers the routes (Ingresses and
// HTTPRoutes) that answered before an upgrade, so that a later run can fail one that has died.

import type { ObserveRun } from "../../../runner/run/observer.ts";
import { isReleaseStep } from "../core/release-acts.ts";
import { describeWatched } from "./describe-watched.ts";
import { requireKnownWorkloads, resolveLimits } from "./resolve-limits.ts";

declare module "../../../runner/adapters.ts" {
  interface Adapters {
    /** For all runs of a command: the routes that answered before a release, and that it kept. */
    readonly earlierRoutes?: Set<string>;
  }
}

export const observeWatched: ObserveRun = ({ playbook, adapters }) => {
  const routes = adapters?.earlierRoutes;
  const subjects = new Map<string, string>();
  return {
    onEvent: ({ type, data }) => {
      if (type === "probe.retired") routes?.delete(subjects.get(data.probe) ?? "");
    },
    start: ({ journal }) => ({
      onPlaced: ({ watched = [] }, placement) => {
        const names = watched.map(({ traits }) => traits.name);
        if (watched.some(({ role }) => role !== undefined)) requireKnownWorkloads(playbook, names);
        for (const workload of watched) {
          const limits = resolveLimits(playbook, workload.traits.name, names);
          journal.append({
            type: "workload.watched",
            data: { ...describeWatched(workload, placement, routes), ...(limits && { limits }) },
          });
        }
        if (!playbook.method.some(isReleaseStep)) return;
        for (const { placed } of placement.working.filter((each) => each.placed.route)) {
          subjects.set(placed.probe, placed.subject);
          routes?.add(placed.subject);
        }
      },
    }),
  };
};
