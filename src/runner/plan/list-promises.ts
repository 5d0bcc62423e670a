// Lists, for the plan, all that a run will measure, and what it leaves out.
import type { Plan } from "../../core/plan.ts";
import { type Playbook, type Registry, stepExpectations } from "../../core/playbook.ts";
import { onlyRestoresCopies } from "../../core/target/playbook-needs.ts";
import type { Target } from "../../core/target/target.ts";
import { thresholdText } from "../../measure/fold/words.ts";
import { messageText } from "../../text/say.ts";
import { findCheckedCluster } from "../client-paths/survey.ts";
import { watchesLeases } from "../node-leases/scope.ts";

/** A run that can't measure one of these is refused, or ends inconclusive. */
export function listPromises(
  playbook: Playbook,
  registry: Registry,
  target: Target,
): Pick<Plan, "measures" | "unwatched"> {
  const { objectives, probes, method, after, supplied } = playbook;
  const list = (title: string, names: readonly string[]): readonly string[] =>
    names.length === 0 ? [] : [`${title}: ${[...new Set(names)].join(", ")}`];
  const checks = [...method.flatMap(stepExpectations), ...after.expect];
  const hasFaults = !onlyRestoresCopies(playbook, registry);
  const measures = [
    ...objectives.map(({ id, promise }) => `limit ${id}: ${messageText(thresholdText(promise))}`),
    ...list(
      "probes",
      probes.map(({ id }) => id),
    ),
    ...list(
      "checks",
      checks.map(({ assertion }) => assertion),
    ),
    ...[
      hasFaults &&
        target.capabilities.has("etcd") &&
        playbook.sentinel !== null &&
        "lost writes to etcd",
      watchesLeases(playbook, registry, target) && "the nodes' heartbeats",
      findCheckedCluster({ playbook, target }) !== null && "pods' tokens, Service routes and DNS",
      hasFaults &&
        target.kube !== null &&
        target.sites === undefined &&
        "whether every node and workload comes back",
    ].filter((each) => each !== false),
  ];
  const unwatched = [
    ...supplied.unwatched.map(({ withReason }) => messageText(withReason)),
    ...list("turned off", supplied.turnedOff ?? []),
  ];
  return { ...(measures.length > 0 && { measures }), ...(unwatched.length > 0 && { unwatched }) };
}
