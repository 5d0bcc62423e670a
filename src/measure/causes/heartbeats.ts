// Finds two causes of an outage: controllers without a leader, and kubelets without an API. Their
// findings already name them, and only have to come before the pods and requests that suffered from
// them.

import { probeTraits } from "../../core/probe-traits.ts";
import type { CauseKind } from "../../core/records/finding.ts";
import { LEADER_LEASES, NODE_LEASES } from "../../core/records/nodes/node-leases.ts";
import type { Draft } from "../findings/draft.ts";
import type { Evidence } from "../recovery.ts";
import { type Cause, type FindCauses, followsStep, isAboutService } from "./cause.ts";

export const findLostLeaders: FindCauses = (_collected, evidence) =>
  listCauses("leaders", LEADER_LEASES, evidence);

export const findSilentKubelets: FindCauses = (_collected, evidence) =>
  listCauses("kubelets", NODE_LEASES, evidence);

function listCauses(kind: CauseKind, leases: string, evidence: Evidence): readonly Cause[] {
  return evidence.windows.map(({ stepId }) => ({
    kind,
    isShownBy: (draft) => draft.sufferer === leases && followsStep(draft, stepId),
    precedes: (draft) =>
      isAboutService(draft) && followsStep(draft, stepId) && !isAnsweredDirectly(draft, evidence),
  }));
}

/** etcd and the API answer without controllers and kubelets. */
function isAnsweredDirectly({ sufferer = "" }: Draft, { timelines }: Evidence): boolean {
  const type = timelines.get(sufferer)?.series.type;
  return type !== undefined && probeTraits(type).answeredBy !== undefined;
}
