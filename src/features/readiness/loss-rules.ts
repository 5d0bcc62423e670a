// The rules of `check --lose` and `--drain`, which turn a prediction into findings.

import { sentence } from "../../text/layout.ts";
import { abbreviateList } from "../../text/lists.ts";
import { messageText, say, type Text } from "../../text/say.ts";
import { describeUnread } from "../predictions/assumptions.ts";
import type { Resource } from "../predictions/cluster.ts";
import { stopsControlPlane } from "../predictions/control-plane-loss.ts";
import type { Answer, PredictedLoss, WorkloadPrediction } from "../predictions/core/records.ts";
import { describeCondition, describeCures, describeOutlook } from "../predictions/report/words.ts";
import type { Severity } from "./core/records.ts";
import type { Rule, RuleFinding, Unchecked } from "./rule.ts";

type Loss = PredictedLoss<Text>;

interface LossRule extends Omit<Rule, "needs" | "judge"> {
  /** Null for the rule about the whole cluster. */
  readonly answer: Answer | null;
}

const DOCS = "https://kubernetes.io/docs/concepts";

const FIX_UNKNOWN = say`Run a drill to see whether it comes back. Add a replica elsewhere only if it is stateless or replicates its data.`;

const RULES: readonly LossRule[] = [
  {
    id: "loss-cluster-wide",
    answer: null,
    title: say`The control plane, DNS and webhooks survive`,
    why: say`Every workload depends on them, also those that lose no pod.`,
    fix: say`Run them on more nodes and in more zones, so that a majority of etcd and one pod of each survive.`,
    severity: "high",
    source: "https://kubernetes.io/docs/setup/best-practices/multiple-zones/",
  },
  {
    id: "loss-stays-down",
    answer: "down",
    title: say`No workload stays down`,
    why: say`It has no ready pod until the nodes are back, or until a person steps in.`,
    fix: say`Remove what keeps its pods from moving, if their data can follow. Add a replica elsewhere only if it is stateless or replicates its data.`,
    severity: "high",
    source: `${DOCS}/scheduling-eviction/kube-scheduler/`,
  },
  {
    id: "loss-stays-short",
    answer: "short",
    title: say`No workload stays short of replicas`,
    why: say`The remaining pods carry all the load until the nodes are back, and the next failure may stop them.`,
    fix: say`Remove what keeps its pods from moving, or accept this finding if fewer replicas are enough.`,
    severity: "medium",
    source: `${DOCS}/scheduling-eviction/topology-spread-constraints/`,
  },
  {
    id: "loss-blocks-drain",
    answer: "blocks",
    title: say`No budget blocks a drain`,
    why: say`The drain never finishes, which stalls upgrades and repairs.`,
    fix: say`Let one budget allow a disruption, and give the replacement a node to go to.`,
    severity: "medium",
    source: `${DOCS}/workloads/pods/disruptions/`,
  },
  {
    id: "loss-needs-nodes",
    answer: "needs-nodes",
    title: say`The remaining nodes have room`,
    why: say`Its pods wait for the autoscaler, and new nodes are scarce when a zone fails for every customer of a cloud.`,
    fix: say`Keep spare room, or check that the autoscaler's limits allow these nodes.`,
    severity: "low",
    source: `${DOCS}/cluster-administration/node-autoscaling/`,
  },
  {
    id: "loss-outage",
    answer: "rescheduled",
    title: say`Every workload keeps a ready pod`,
    why: say`It is down until Kubernetes has evicted and replaced its pods, and they have started.`,
    fix: say`If it is stateless or replicates its data, run replicas on other nodes and in other zones. For drains, add a budget too.`,
    severity: "medium",
    source: `${DOCS}/architecture/nodes/#node-controller`,
  },
  {
    id: "loss-preempts",
    answer: "evicted",
    title: say`No pod is evicted to make room`,
    why: say`The failure spreads to workloads on healthy nodes.`,
    fix: say`Keep more spare room, or accept this finding if the workload is meant to give way.`,
    severity: "low",
    source: `${DOCS}/scheduling-eviction/pod-priority-preemption/`,
  },
];

/**
 * Builds the rules for these losses. `gaps` and the `unread` kinds are listed as not checked.
 * Without losses, the rules are only good for their texts.
 */
export function lossRules(
  losses: readonly Loss[] = [],
  gaps: readonly Text[] = [],
  unread: readonly Resource[] = [],
): readonly Rule[] {
  return RULES.map(({ answer, ...rule }) => ({
    ...rule,
    needs: [],
    judge: () => [
      ...(answer === null ? findEffects(losses) : findWorkloads(losses, answer, rule.severity)),
      ...(answer === "blocks" && unread.includes("poddisruptionbudgets")
        ? [{ unchecked: say`the budgets could not be read` }]
        : []),
      ...(answer === "down"
        ? [
            ...unread.map((each) => ({ unchecked: describeUnread(each), isUnread: true })),
            ...gaps.map((unchecked) => ({ unchecked })),
            ...listUnknown(losses),
          ]
        : []),
    ],
  }));
}

/** The subject names no node, so that an accepted finding outlives a pod's move. */
function groupBySubject<T>(
  losses: readonly Loss[],
  list: (loss: Loss) => readonly (readonly [subject: string, item: T])[],
): readonly {
  readonly subject: string;
  readonly items: readonly T[];
  readonly where: readonly Loss[];
}[] {
  const all = losses.flatMap((loss) =>
    list(loss).map(([name, item]) => ({ subject: `${loss.how}-${loss.by}/${name}`, item, loss })),
  );
  return [...Map.groupBy(all, ({ subject }) => subject)].map(([subject, own]) => ({
    subject,
    items: own.map(({ item }) => item),
    where: own.map(({ loss }) => loss),
  }));
}

function findEffects(losses: readonly Loss[]): readonly RuleFinding[] {
  const groups = groupBySubject(losses, ({ effects }) =>
    effects.map(
      (effect) =>
        [effect.isLasting ? effect.subject : `${effect.subject}/for-a-while`, effect] as const,
    ),
  );
  return groups.flatMap(({ subject, items: [effect], where }) =>
    effect === undefined
      ? []
      : {
          subject,
          what: sentence(say`${describeCondition(where)}, ${effect.text}`),
          ...(!(effect.isLasting && effect.isCertain) && { severity: "medium" }),
        },
  );
}

function findWorkloads(
  losses: readonly Loss[],
  answer: Answer,
  usual: Severity,
): readonly RuleFinding[] {
  // Without a control plane every lost pod stays down, and its own finding says so once.
  const own = losses.filter(({ effects }) => !effects.some(stopsControlPlane));
  const groups = groupBySubject(own, ({ workloads }) =>
    workloads
      .filter((each) => findRuleAnswer(each) === answer)
      .map((each) => [each.workload, each] as const),
  );
  return groups.flatMap(({ subject, items, where }) => {
    const [shown] = items.toSorted(
      (a, b) => Number(b.isCertain) - Number(a.isCertain) || b.cures.length - a.cures.length,
    );
    if (shown === undefined) return [];
    // Counts and reasons differ between places, so the sentence names only those that it is true of.
    const outlook = describeOutlook(shown);
    const isAlike = items.map(
      (each) => messageText(describeOutlook(each)) === messageText(outlook),
    );
    const others = where.filter((_loss, index) => !isAlike[index]);
    const first = sentence(
      say`${describeCondition(where.filter((_loss, index) => isAlike[index]))}, ${outlook}`,
    );
    const tried = where.filter((_loss, index) => haveSameCures(shown, items[index]));
    return {
      subject,
      what:
        others.length === 0 ? first : say`${first} It is also hit ${describeCondition(others)}.`,
      severity: rateFinding(usual, items, where),
      ...(shown.answer === "unknown" && { fix: FIX_UNKNOWN }),
      ...(shown.cures.length > 0 && {
        fix: describeCures(shown.cures, tried.length < where.length ? tried : []),
      }),
    };
  });
}

/** A workload that loses every pod has an outage, whether or not the copy can say what follows. */
function findRuleAnswer({ answer, ready }: WorkloadPrediction<Text>): Answer {
  return answer === "unknown" && ready.lowest === 0 ? "rescheduled" : answer;
}

function haveSameCures(
  one: WorkloadPrediction<Text>,
  other: WorkloadPrediction<Text> | undefined,
): boolean {
  const print = (cures: readonly Text[] = []): string =>
    cures.map((advice) => messageText(advice)).join();
  return print(one.cures) === print(other?.cures);
}

function rateFinding(
  usual: Severity,
  items: readonly WorkloadPrediction<Text>[],
  where: readonly Loss[],
): Severity {
  const isDown = items.some(({ ready }) => ready.lowest === 0);
  // A drain replaces a pod at once, so it is down only while the new one starts.
  const isBrief = items.every((each) => findRuleAnswer(each) === "rescheduled");
  if (isBrief && where[0]?.how === "drain") return "low";
  return usual === "low" && isDown ? "medium" : usual;
}

function listUnknown(losses: readonly Loss[]): readonly Unchecked[] {
  const unknown = losses.flatMap(({ workloads }) =>
    workloads.filter(({ answer }) => answer === "unknown"),
  );
  return [...Map.groupBy(unknown, ({ because }) => messageText(because)).values()].map((alike) => {
    const names = abbreviateList([...new Set(alike.map(({ workload }) => workload))]);
    return { unchecked: say`no answer for ${names}: ${alike[0]?.because ?? ""}` };
  });
}
