// Journals how a deployed application's surroundings differed from its real ones during a run: the
// calls that the seal blocked, and the network policies that Firedrill's requests went around.

import type { Deployed } from "../../../core/application/deploy.ts";
import type { KubeClient } from "../../../core/kube/client.ts";
import type { RunObserver } from "../../../runner/run/observer.ts";
import type { RunOptions } from "../../../runner/run-options.ts";
import { orUnknown } from "../../../util/attempt.ts";
import type { SurroundingsChecked } from "../core/surroundings.ts";
import { listOpenedPolicies } from "../deploy/admit-probes.ts";

type ListBlocked = (
  kube: KubeClient,
  cluster: string,
  signal: AbortSignal,
) => Promise<readonly string[]>;

export function observeSurroundings(
  { target: { type: targetType, name, kube } }: RunOptions,
  listBlocked: ListBlocked,
): RunObserver | undefined {
  if (targetType !== "kind" || kube === null) return undefined;
  let deployed: Deployed | undefined;
  return {
    onEvent: ({ type, data }) => {
      if (type === "target.facts") deployed ??= data.deployed;
    },
    start: ({ journal }) => ({
      beforeVerdict: async (signal) => {
        if (deployed === undefined || signal.aborted) return;
        const [blocked, policies] = await Promise.all([
          deployed.seal && orUnknown(listBlocked(kube, name, signal)),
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
}
