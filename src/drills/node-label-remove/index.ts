import { z } from "zod";
import { defineDrill, type ReadContext } from "../../core/drill.ts";
import { createError } from "../../core/errors.ts";
import { type DaemonSet, type Node, objectName, type Workload } from "../../core/kube/objects.ts";
import { type Op, opPermissions } from "../../core/operations/index.ts";
import { joinClauses, recordField } from "../../core/records/recorded.ts";
import type { AtRisk } from "../../core/target/at-risk.ts";
import { abbreviateList } from "../../text/lists.ts";
import { counted, say } from "../../text/say.ts";
import { asFingerprint } from "../shared/as-fingerprint.ts";
import { LIST_WITHIN_MS, requireKube } from "../shared/kube/kube.ts";
import { unproved } from "../shared/unproved.ts";

/** Nodes that have the label. */
type Fingerprint = readonly string[];

const KINDS = ["daemonsets", "deployments", "statefulsets"] as const;

/** Removes a label from every node that has it. */
export const nodeLabelRemove = defineDrill({
  id: "node-label-remove",
  scenario: "change",
  title: "Remove a label from nodes",
  summary:
    "Removes a label from every node, as an upgrade or a cleanup might. DaemonSets that select nodes by it lose their pods immediately, and other workloads can't schedule new pods. The plan lists the workloads that depend on it.",
  needs: ["kube"],
  blastRadius: "minority",
  goal: "survive",
  params: z.strictObject({
    label: z
      .string()
      .regex(
        /^([a-z0-9]([a-z0-9.-]*[a-z0-9])?\/)?[A-Za-z0-9]([A-Za-z0-9_.-]*[A-Za-z0-9])?$/,
        "must be a label's key, without a value",
      )
      .meta({ examples: ["node-role.kubernetes.io/control-plane"] })
      .describe("The label's key."),
  }),
  effect: "No node has the label any more.",
  undoes: "Puts the label back on the nodes that had it, with the value that each had.",
  permissions: () => [
    { verbs: ["list"], on: "nodes", purpose: say`find the nodes that have a label` },
    ...KINDS.map((on) => ({
      verbs: ["list"] as const,
      on,
      purpose: say`find the workloads that select nodes by a label`,
    })),
    ...opPermissions({ op: "kube.labelNode" }),
  ],
  proveAfter: "break",
  proves: "state",
  prepare: async (context, { label }) => {
    const nodes = await listLabelledNodes(context, label);
    if (nodes.length === 0)
      throw createError(
        "NOTHING_PICKED",
        say`no node has the label "${label}"`,
        say`list the labels: kubectl get nodes --show-labels`,
      );
    const originalLabels = nodes.map(({ metadata }) => ({
      node: metadata.name,
      value: metadata.labels?.[label] ?? "",
    }));
    const atRisk = await findDependentWorkloads(context, label);
    return { had: originalLabels, tag: context.tag, stands: atRisk };
  },
  plan: ({ had: originalLabels, tag, stands: atRisk }, { label }) => {
    const set = (value: (was: string) => string | null): readonly Op[] =>
      originalLabels.map((each) => ({
        op: "kube.labelNode",
        node: each.node,
        key: label,
        value: value(each.value),
        tag,
      }));
    return {
      breaks: set(() => null),
      recovers: [],
      undo: set((was) => was),
      cleanup: [],
      membersDown: [],
      stands: atRisk,
    };
  },
  fingerprint: async (context, _state, { label }): Promise<Fingerprint> =>
    (await listLabelledNodes(context, label)).map(({ metadata }) => metadata.name),
  prove: (before, after, { stands: atRisk }, _evidence, { label }) => {
    const left = asFingerprint<Fingerprint>(after);
    if (left.length > 0) return unproved(say`label "${label}" is still on ${abbreviateList(left)}`);
    const names = atRisk.map(({ name }) => name);
    const needed =
      names.length === 0
        ? say`no workload needs it`
        : say`workloads that need it: ${abbreviateList(names)}`;
    return {
      proved: true,
      ...recordField(
        "because",
        joinClauses(
          say`label "${label}" is gone from ${counted(asFingerprint<Fingerprint>(before).length, "node")}`,
          needed,
        ),
      ),
    };
  },
});

async function listLabelledNodes(
  context: ReadContext,
  labelSelector: string,
): Promise<readonly Node[]> {
  return (
    await requireKube(context).list<Node>(
      "nodes",
      { labelSelector, deadlineMs: LIST_WITHIN_MS },
      context.signal,
    )
  ).items;
}

async function findDependentWorkloads(
  context: ReadContext,
  label: string,
): Promise<readonly AtRisk[]> {
  const query = { deadlineMs: LIST_WITHIN_MS };
  const lists = await Promise.all(
    KINDS.map((kind) =>
      requireKube(context).list<Workload | DaemonSet>(kind, query, context.signal),
    ),
  );
  return KINDS.flatMap((kind, index) =>
    (lists[index]?.items ?? [])
      .filter((workload) => selectsByLabel(workload, label))
      .map(
        (workload): AtRisk => ({
          what: say`workload`,
          name: objectName(workload),
          there: say`selects nodes by this label`,
          fate:
            kind === "daemonsets"
              ? say`its pods are deleted immediately`
              : say`the workload's pods keep running, but new ones can't be scheduled`,
        }),
      ),
  );
}

function selectsByLabel({ spec }: Workload | DaemonSet, label: string): boolean {
  const { nodeSelector = {}, affinity } = spec?.template?.spec ?? {};
  const terms =
    affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [];
  return (
    Object.hasOwn(nodeSelector, label) ||
    terms.some(({ matchExpressions = [] }) => matchExpressions.some(({ key }) => key === label))
  );
}
