// Turns `--lose zone` and the like into a prediction's scenarios: sets of nodes to lose or drain.
import { createError } from "../../core/errors.ts";
import type { NodeFault } from "../../core/planning/node-fault.ts";
import { abbreviateList } from "../../text/lists.ts";
import { counted, say, type Text } from "../../text/say.ts";
import { nodePool, nodeZone, type SourceNode } from "./cluster.ts";

export interface Question {
  readonly how: NodeFault;
  /** "node", "zone", "pool" or a label's key, each optionally with "=NAME"; or a bare name. */
  readonly what: string;
}

export interface Scenario {
  readonly how: NodeFault;
  readonly by: string;
  readonly name: string;
  readonly nodes: readonly SourceNode[];
  /** Only the kubelets stop, so the nodes' static pods keep serving. */
  readonly sparesControlPlane?: boolean;
}

export interface Scenarios {
  readonly scenarios: readonly Scenario[];
  /** Nodes that no scenario of a question covers. */
  readonly gaps: readonly Text[];
}

type Grouping = (node: SourceNode) => string | undefined;

const GROUPINGS = new Map<string, Grouping>([
  ["node", ({ name }) => name],
  ["zone", nodeZone],
  ["pool", nodePool],
]);

/**
 * Lists the distinct scenarios of all questions. Throws USAGE for a question that matches no node.
 */
export function listScenarios(
  questions: readonly Question[],
  nodes: readonly SourceNode[],
): Scenarios {
  const found = questions.map((question) => expandQuestion(question, nodes));
  const all = found.flatMap(({ scenarios }) => scenarios);
  return {
    scenarios: [
      ...new Map(all.map((each) => [`${each.how} ${each.by} ${each.name}`, each])).values(),
    ],
    gaps: found.flatMap(({ gaps }) => gaps),
  };
}

function expandQuestion({ how, what }: Question, nodes: readonly SourceNode[]): Scenarios {
  const [by = "", wanted] = resolveBareName(what, nodes).split(/=(.*)/);
  const grouping =
    GROUPINGS.get(by) ?? (({ labels }) => (Object.hasOwn(labels, by) ? labels[by] : undefined));
  const groups = Map.groupBy(nodes, grouping);
  const all = [...groups]
    .flatMap(([name, own]) => (name === undefined ? [] : [{ how, by, name, nodes: own }]))
    .toSorted((a, b) => a.name.localeCompare(b.name, "en", { numeric: true }));
  const scenarios = all.filter(({ name }) => wanted === undefined || name === wanted);
  if (scenarios.length === 0) throw noMatch(`--${how} ${what}`, by, all);
  const left = groups.get(undefined)?.map(({ name }) => name) ?? [];
  const gap = say`--${how} ${by} leaves out ${counted(left.length, "node")} without that label: ${abbreviateList(left)}`;
  return { scenarios, gaps: left.length === 0 ? [] : [gap] };
}

/** "worker-1" becomes "node=worker-1", and "zones" becomes "zone". */
function resolveBareName(what: string, nodes: readonly SourceNode[]): string {
  if (GROUPINGS.has(what) || nodes.some(({ labels }) => Object.hasOwn(labels, what))) return what;
  for (const [by, grouping] of GROUPINGS) {
    if (what === `${by}s`) return by;
    if (nodes.some((node) => grouping(node) === what)) return `${by}=${what}`;
  }
  return what;
}

function noMatch(asked: string, by: string, known: readonly Scenario[]): Error {
  const message = say`"${asked}" matches no node`;
  if (known.length > 0)
    return createError(
      "USAGE",
      message,
      say`choose from: ${abbreviateList(
        known.map(({ name }) => name),
        10,
      )}`,
    );
  return createError(
    "USAGE",
    message,
    by === "zone"
      ? say`label the nodes with topology.kubernetes.io/zone, or name the label that marks your failure domains`
      : say`use node, zone, or a label from "kubectl get nodes --show-labels"; add =NAME for only one`,
  );
}
