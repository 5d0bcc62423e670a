import { z } from "zod";
import { defineAssertion } from "../core/assertion.ts";
import { isNodeReady } from "../core/kube/node-status.ts";
import { findCondition, type Node } from "../core/kube/objects.ts";
import { asBeforeField, findAlreadyDown } from "../core/kube/state-before.ts";
import { recordField } from "../core/records/recorded.ts";
import { abbreviateList } from "../text/lists.ts";
import { type Message, say } from "../text/say.ts";
import { withKube } from "./kube-read.ts";

export const nodesReady = defineAssertion({
  id: "nodes-ready",
  title: "Nodes are ready",
  summary:
    "Counts the nodes whose Ready condition is True. Lists the others with their taints and the time of their last change.",
  needs: ["kube"],
  onlyReads: true,
  params: z.strictObject({
    atLeast: z
      .union([z.literal("all"), z.int().min(1)])
      .default("all")
      .describe("Minimum number of ready nodes."),
    unschedulable: z.boolean().default(true).describe("Count cordoned nodes too."),
    asBefore: asBeforeField,
  }),
  permissions: () => [{ verbs: ["list"], on: "nodes", purpose: say`see whether nodes are ready` }],
  check: (context, { atLeast, unschedulable, asBefore }) =>
    withKube(context, async (kube) => {
      const { items } = await kube.list<Node>("nodes", {}, context.signal);
      if (items.length === 0)
        return { ok: false, ...recordField("observed", say`the cluster has no nodes`) };
      const alreadyDown = asBefore === true ? context.before?.alreadyDown : undefined;
      const isAsBefore = (node: Node): boolean => {
        const was = findAlreadyDown(alreadyDown, "nodes", node.metadata.name);
        return was !== undefined && Number(isNodeReady(node)) >= was.had;
      };
      const lacking = items.filter((node) => describeNodeProblem(node, unschedulable) !== null);
      const problems = lacking.flatMap((node) => describeNodeProblem(node, unschedulable) ?? []);
      const ready = items.length - lacking.length;
      const needed = atLeast === "all" ? items.length - lacking.filter(isAsBefore).length : atLeast;
      const counts = describeCounts(ready, items.length, unschedulable);
      const what: Message =
        ready >= needed || atLeast === "all" ? counts : say`${counts}, ${needed} needed`;
      return {
        ok: ready >= needed,
        ...recordField(
          "observed",
          problems.length === 0 ? what : say`${what}: ${abbreviateList(problems, 5)}`,
        ),
      };
    }),
});

function describeNodeProblem(node: Node, unschedulable: boolean): Message | null {
  const { name } = node.metadata;
  if (isNodeReady(node))
    return !unschedulable && node.spec?.unschedulable === true ? say`${name} is cordoned` : null;
  const condition = findCondition(node, "Ready");
  const state = describeNotReady(name, condition?.status);
  const time = condition?.lastTransitionTime;
  const what: Message = time === undefined ? state : say`${state} since ${time}`;
  const taints = (node.spec?.taints ?? []).map(({ key, effect }) => `${key}:${effect}`);
  return taints.length === 0 ? what : say`${what} (${[...new Set(taints)].join(" ")})`;
}

function describeCounts(ready: number, total: number, countsCordoned: boolean): Message {
  if (countsCordoned)
    return ready === total
      ? say`${ready} of ${ready} nodes are ready{@all}`
      : say`${ready} of ${total} nodes are ready`;
  return ready === total
    ? say`${ready} of ${ready} nodes are ready and schedulable{@all}`
    : say`${ready} of ${total} nodes are ready and schedulable`;
}

function describeNotReady(name: string, status: string | undefined): Message {
  if (status === undefined) return say`${name} has no Ready condition`;
  return status === "Unknown"
    ? say`${name} has not reported its status`
    : say`${name} is not ready`;
}
