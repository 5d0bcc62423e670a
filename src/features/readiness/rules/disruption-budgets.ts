// A rule of `firedrill check`, which reads a cluster and reports its weak spots.
import { objectName } from "../../../core/kube/objects.ts";
import { ownerKey } from "../../../core/kube/pod-owner.ts";
import { say } from "../../../text/say.ts";
import { indexBySelector } from "../../predictions/index-by-selector.ts";
import { budgetManager, isMovedByOperator } from "../managed-budgets.ts";
import { defineRule, type RuleFinding } from "../rule.ts";
import { staysOnNode } from "../workloads.ts";

export const disruptionBudgets = defineRule({
  id: "disruption-budgets",
  title: say`Disruption budgets allow node drains`,
  why: say`A PodDisruptionBudget that allows no evictions blocks both kubectl drain and any upgrade that drains nodes.`,
  fix: say`Allow one pod to be unavailable (maxUnavailable: 1). If the workload is stateless, you can instead run one more replica than minAvailable.`,
  severity: "medium",
  needs: ["budgets", "pods"],
  source: "https://kubernetes.io/docs/tasks/run-application/configure-pdb/",
  judge: ({ budgets, pods }, _nowMs, targetFlags) => {
    const covering = indexBySelector(budgets, ({ spec }) => spec?.selector);
    const coverage = pods
      .map((pod) => ({ pod, by: covering(pod) }))
      .filter(({ by }) => by.length > 0);
    const coveredBy = Map.groupBy(
      coverage.flatMap(({ pod, by }) => by.map((budget) => ({ budget, pod }))),
      ({ budget }) => budget,
    );
    const podsByOwner = Map.groupBy(pods, ownerKey);
    const blocking = budgets.flatMap((budget): readonly RuleFinding[] => {
      const {
        expectedPods = 0,
        desiredHealthy = 0,
        currentHealthy = 0,
        disruptionsAllowed = 0,
      } = budget.status ?? {};
      const name = objectName(budget);
      if (expectedPods === 0 || disruptionsAllowed > 0) return [];
      const covered = (coveredBy.get(budget) ?? []).map(({ pod }) => pod);
      if (covered.length > 0 && covered.every(staysOnNode)) return [];
      if (desiredHealthy >= expectedPods) {
        if (isMovedByOperator(budget, covered, podsByOwner))
          return [
            {
              subject: name,
              severity: "low",
              what: say`${name} blocks evictions until its operator has moved the workload off the cordoned node.`,
              fix: say`Leave the PodDisruptionBudget as it is. To confirm that a drain completes: firedrill run ${targetFlags} workloads/node-drain.`,
            },
          ];
        const manager = budgetManager(budget);
        return [
          {
            subject: name,
            what: say`${name} requires ${desiredHealthy} of ${expectedPods} pods to be available, so none can ever be evicted.`,
            ...(manager !== null && {
              fix: say`Add an instance or relax the disruption budget in ${manager}. Don't edit the PodDisruptionBudget directly, because the operator will revert the change.`,
            }),
          },
        ];
      }
      return currentHealthy <= desiredHealthy
        ? [
            {
              subject: name,
              what: say`${name} has ${currentHealthy} healthy pods and requires ${desiredHealthy}, so evictions are currently blocked.`,
              fix: say`Find out why the pods covered by this PodDisruptionBudget are not ready.`,
            },
          ]
        : [];
    });
    const seen = new Set<string>();
    const overlapping = coverage.flatMap(({ pod, by }): readonly RuleFinding[] => {
      const names = by.map(({ metadata }) => metadata.name);
      const subject = `${pod.namespace}/${names.join("+")}`;
      if (names.length < 2 || staysOnNode(pod) || seen.has(subject)) return [];
      seen.add(subject);
      return [
        {
          subject,
          what: say`${`${pod.namespace}/${pod.name}`} is covered by several PodDisruptionBudgets (${names.join(", ")}), so the pod can never be evicted.`,
          fix: say`Make sure that each pod matches only one PodDisruptionBudget.`,
        },
      ];
    });
    // A budget for a workload that is scaled to zero also selects nothing, so this is only a hint.
    const exposed = new Set(
      pods
        .filter((pod) => covering(pod).length === 0 && !staysOnNode(pod))
        .map(({ namespace }) => namespace),
    );
    const idle = budgets
      .filter((budget) => !coveredBy.has(budget) && exposed.has(budget.metadata.namespace ?? ""))
      .map(
        (budget): RuleFinding => ({
          subject: `${objectName(budget)}/selector`,
          severity: "low",
          what: say`${objectName(budget)} selects no pod, so it protects nothing during a drain.`,
          fix: say`Compare its selector with the labels of the pods that it should protect.`,
        }),
      );
    return [...blocking, ...overlapping, ...idle];
  },
});
