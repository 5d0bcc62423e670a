// Decides whether a cut takes its nodes out of load balancers, and warns if it doesn't.

import type { ReadContext } from "../../../core/drill.ts";
import type { Service } from "../../../core/kube/objects.ts";
import type { Permission } from "../../../core/kube/permission.ts";
import { type Message, say } from "../../../text/say.ts";
import { orUnknown } from "../../../util/attempt.ts";
import { requireKube } from "./kube.ts";

export const LIST_ENTRANCES: Permission = {
  verbs: ["list"],
  on: "services",
  purpose: say`find the ports that load balancers use`,
  optional: true,
};

export type Entrances = {
  /** The cut stands in for losing the nodes, so it closes their ports to load balancers too. */
  readonly closes: boolean;
  /** Whether a Service is open to the outside; null if they could not be listed. */
  readonly isExposed: boolean | null;
};

export async function readEntrances(context: ReadContext, closes: boolean): Promise<Entrances> {
  const services = await orUnknown(
    requireKube(context).list<Service>("services", { cached: true }, context.signal),
  );
  context.signal.throwIfAborted();
  return {
    closes,
    isExposed:
      services?.items.some(
        ({ spec }) => spec?.type === "LoadBalancer" || spec?.type === "NodePort",
      ) ?? null,
  };
}

export function warnOfBalancers({ closes, isExposed }: Entrances): readonly Message[] {
  if (closes)
    return isExposed === null
      ? [
          say`could not list Services, so node ports outside 30000-32767 may stay open to load balancers`,
        ]
      : [];
  if (isExposed === false) return [];
  return [
    say`load balancers keep sending customers to the cut nodes, and no probe inside the cluster sees the requests that fail at the cut`,
  ];
}
