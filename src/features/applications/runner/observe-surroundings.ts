// Journals how a deployed application's surroundings differed from its real ones during a run: the
// calls that the seal blocked, and the network policies that Firedrill's requests went around.

import type { Deployed } from "../../../core/application/deploy.ts";
import type { ObserveRun } from "../../../runner/run/observer.ts";
import { orUnknown } from "../../../util/attempt.ts";
import type { SurroundingsChecked } from "../core/surroundings.ts";
import { listOpenedPolicies } from "../deploy/admit-probes.ts";

declare module "../../../runner/adapters.ts" {
  interface Adapters {
    readonly listBlocked?: (signal: AbortSignal) => Promise<readonly string[]>;
  }
}

export const observeSurroundings: ObserveRun = ({ target: { kube }, adapters }) => {
  if (kube === null || adapters?.listBlocked === undefined) return undefined;
  const { listBlocked } = adapters;
  let deployed: Deployed | undefined;
  return {
    onEvent: ({ type, data }) => {
      if (type === "target.facts") deployed ??= data.deployed;
    },
    start: ({ journal }) => ({
      beforeVerdict: async (signal) => {
        if (deployed === undefined || signal.aborted) return;
        const [blocked, policies] = await Promise.all([
          deployed.seal && orUnknown(listBlocked(signal)),
          orUnknown(listOpenedPolicies(kube, signal)),
        ]);
        const data: SurroundingsChecked = {
          blocked: blocked ?? [],
          policies: [...new Set(policies)],
        };
        if (data.blocked.length + data.policies.length > 0)
          journal.append({ type: "surroundings.checked", data });
      },
    }),
  };
};
