import { z } from "zod";
import { defineAssertion } from "../core/assertion.ts";
import type { KubeClient } from "../core/kube.ts";
import { type KubeObject, objectName } from "../core/kube-objects.ts";
import { recorded } from "../core/recorded.ts";
import { isOurs } from "../core/run-namespace.ts";
import { isWhole, standingOf, WORKLOAD_KINDS, type WorkloadKind, type WorkloadStanding } from "../core/workload-standing.ts";
import { some } from "../text/lists.ts";
import { type Message, say } from "../text/say.ts";
import { placeText, withKube } from "./kube-look.ts";

interface Named extends WorkloadStanding {
  readonly name: string;
}

/** Workloads have the pods they want. */
export const workloadsAvailable = defineAssertion({
  id: "workloads-available",
  title: "Workloads are available",
  summary:
    "Every deployment, stateful set and daemon set that is picked has as many available pods as it wants, and its controller has seen its newest specification. Firedrill's own are left out; picking none does not hold.",
  needs: ["kube"],
  params: z.strictObject({
    namespace: z.string().min(1).optional().describe("Only in this namespace."),
    name: z.string().min(1).optional().describe("Only those of this name."),
    kinds: z
      .array(z.enum(WORKLOAD_KINDS))
      .min(1)
      .default([...WORKLOAD_KINDS])
      .describe("Which kinds to look at."),
  }),
  permissions: ({ namespace, kinds }) =>
    kinds.map((on) => ({ verbs: ["list"], on, namespace, purpose: say`see whether workloads are available` })),
  check: (context, { namespace, name, kinds }) =>
    withKube(context, async (kube) => {
      const lists = await Promise.all(kinds.map((kind) => standings(kube, kind, namespace, context.signal)));
      const all = lists.flat().filter((one) => name === undefined || one.name.endsWith(`/${name}`));
      if (all.length === 0)
        return {
          ok: false,
          ...recorded("observed", say`there are no ${kinds.join(", ")} ${placeText({ namespace, name })}`),
        };
      const lacking = all.filter((one) => !isWhole(one));
      if (lacking.length === 0) {
        const pods = all.reduce((sum, { desired }) => sum + desired, 0);
        return { ok: true, ...recorded("observed", say`${all.length} workloads have all of their ${pods} pods available`) };
      }
      const what: Message = say`${lacking.length} of ${all.length} workloads are not available`;
      return { ok: false, ...recorded("observed", say`${what}: ${some(lacking.map(standingText), 5)}`) };
    }),
});

async function standings(
  kube: KubeClient,
  kind: WorkloadKind,
  namespace: string | undefined,
  signal: AbortSignal,
): Promise<readonly Named[]> {
  const { items } = await kube.list<KubeObject>(kind, namespace === undefined ? {} : { namespace }, signal);
  return items.filter((object) => !isOurs(object)).map((one) => ({ name: objectName(one), ...standingOf(kind, one) }));
}

function standingText({ name, available, desired, observed }: Named): Message {
  const what: Message = say`${name} ${available} of ${desired}`;
  return observed ? what : say`${what} (${say`not yet looked at by its controller`})`;
}
