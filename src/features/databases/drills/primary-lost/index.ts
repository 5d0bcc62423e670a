// The drill that takes a database's primary away. It finds the primary's pod, and hands the fault
// to the drill that kills a pod, cuts it off or switches its node off.
import { z } from "zod";
import { type BoundDrill, type Drill, defineDrill } from "../../../../core/drill.ts";
import { createError } from "../../../../core/errors.ts";
import { execPermissions } from "../../../../core/kube/pod-output.ts";
import { recordField } from "../../../../core/records/recorded.ts";
import { CAPABILITIES } from "../../../../core/target/target.ts";
import { NOTICED_WITHIN_MS } from "../../../../drills/shared/node-readiness.ts";
import { say } from "../../../../text/say.ts";
import { databasePods } from "../../core/postgres-pods.ts";
import { findPrimary } from "./primary.ts";

const API = "kubernetes.default.svc";

const params = z.strictObject({
  ...databasePods,
  find: z
    .string()
    .regex(/^(label|ask|[^=\s,]+=[^=\s,]*)$/, {
      error: "write label, ask, or the primary's label as KEY=VALUE",
    })
    .default("label")
    .describe(
      "How to find the primary. label: use the role label of CloudNativePG, Patroni or Percona. ask: query PostgreSQL. KEY=VALUE: use your own label.",
    ),
  how: z
    .enum(["pod", "network", "node"])
    .default("pod")
    .describe(
      "pod: delete the primary's pod immediately. network: cut it off from its replicas and the API server while clients still reach it, which risks a split brain. node: cut its worker off from the cluster.",
    ),
  alsoFrom: z
    .string()
    .default("")
    .describe(
      "With how: network, more hosts or Services to cut the primary off from, such as Patroni's own etcd.",
    ),
});
type Params = z.output<typeof params>;

/** The target of the fault. */
type Victim = {
  readonly selector: string;
  readonly node: string;
  readonly replicas: readonly string[];
};

/** Finds the primary, then delegates the fault, proof and undo to the drill that `how` selects. */
export function primaryLost(faultDrills: Readonly<Record<Params["how"], Drill>>): Drill {
  const bindFault = (
    { selector, node, replicas }: Victim,
    { how, namespace, alsoFrom }: Params,
  ): BoundDrill =>
    faultDrills[how].bind(
      {
        pod: { namespace, selector },
        network: { namespace, selector, address: [API, ...replicas, alsoFrom].join(",") },
        node: { node, how: "cut" },
      }[how],
    );
  return defineDrill({
    id: "primary-lost",
    scenario: "data",
    title: "Lose a database's primary",
    summary:
      "Finds the primary of a replicated database, and takes its pod, its network or its node away. With a ledger probe it shows how soon writes are back and which acknowledged rows are lost.",
    needs: ["kube"],
    blastRadius: "minority",
    goal: "survive",
    failsOver: true,
    params,
    effect: "As for pod-kill, dependency-outage, or node-offline with how: cut.",
    undoes:
      "Removes the cut. A deleted pod is replaced by its controller, and a new primary stays primary.",
    permissions: (given) => [
      ...execPermissions(given.namespace).slice(0, given.find === "ask" ? 2 : 1),
      ...bindFault({ selector: given.selector, node: "one", replicas: [] }, given).permissions,
    ],
    proveAfter: "break",
    proves: "state",
    effectWithinMs: NOTICED_WITHIN_MS,
    prepare: async (context, given) => {
      const lacking = faultDrills[given.how].needs.find(
        (need) => !context.target.capabilities.has(need),
      );
      if (lacking !== undefined)
        throw createError(
          "TARGET_LACKS_CAPABILITY",
          say`"how: ${given.how}" needs a target that can ${CAPABILITIES[lacking]}`,
          say`set "how" to "pod", or give Firedrill access to the nodes over SSH or through a pod`,
        );
      const { pod, replicas, selector } = await findPrimary(context, given, given.find);
      const victim = {
        selector,
        node: pod.spec?.nodeName ?? "",
        replicas: replicas.flatMap(({ status }) => status?.podIP ?? []),
      };
      return {
        primary: pod.metadata.name,
        victim,
        isAlone: replicas.length === 0,
        inner: await bindFault(victim, given).prepare(context),
      };
    },
    plan: ({ primary, victim, isAlone, inner }, given) => {
      const plan = bindFault(victim, given).plan(inner);
      const note = `the primary is ${primary}${isAlone ? ", and it has no replica" : ""}`;
      return { ...plan, notes: [note, ...(plan.notes ?? [])], output: { primary } };
    },
    fingerprint: (context, { victim, inner }, given) =>
      bindFault(victim, given).fingerprint(context, inner),
    findRemains: (before, now, { victim, inner }, given) =>
      bindFault(victim, given).findRemains(before, now, inner),
    findLeak: (context, { victim, inner }, given) =>
      bindFault(victim, given).findLeak(context, inner),
    prove: (before, after, { primary, victim, inner }, evidence, given) => {
      const proof = bindFault(victim, given).prove(before, after, inner, evidence);
      return {
        ...proof,
        ...recordField(
          "because",
          say`${primary} was the primary; ${proof.message ?? proof.because}`,
        ),
      };
    },
  });
}
