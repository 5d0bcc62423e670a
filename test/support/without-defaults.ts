// Switches a playbook's defaults off, for tests that must run and measure only what they wrote.
import { type Document, isMap, parseDocument } from "yaml";
import { drills } from "../../src/drills/index.ts";
import { STANDARD_PROBES } from "../../src/playbook/defaults/standard.ts";

interface Step {
  readonly name?: string;
  readonly drill?: string;
  readonly undo?: string;
  readonly with?: Readonly<Record<string, unknown>>;
}

interface Spec {
  readonly method: readonly Step[];
  readonly probes?: object;
  readonly objectives?: readonly { readonly probes?: readonly string[] }[];
  readonly steadyState?: unknown;
  readonly after?: { readonly expect?: unknown };
}

const SERVICE_LIMITS = ["rto", "availability", "failedRequests", "latency"];

/**
 * Returns the playbook without supplied probes, checks and holds. A fault without an undo step stays
 * until the end, and outages of a probe without an objective are accepted.
 */
export function withoutDefaults(text: string): string {
  const document = parseDocument(text);
  const { spec } = document.toJS() as { spec: Spec };
  const off = Object.keys(STANDARD_PROBES).filter((id) => !(id in (spec.probes ?? {})));
  addField(document, "probes", {});
  for (const id of off) document.setIn(["spec", "probes", id], false);
  addField(document, "steadyState", []);
  if ((spec.steadyState ?? spec.after?.expect) === undefined) {
    addField(document, "after", {});
    document.setIn(["spec", "after", "expect"], document.createNode([]));
  }
  const unjudged = listUnjudgedProbes(spec);
  if (unjudged.length > 0)
    addField(
      document,
      "accept",
      unjudged.map((probe) => ({ probe, reason: "the test sets no limit" })),
    );
  for (const [index, step] of spec.method.entries())
    if ("drill" in step && !["hold", "healsWithin", "rise"].some((key) => key in step))
      document.setIn(["spec", "method", index, "hold"], "0s");
  for (const { name } of listOverlapping(spec.method).toReversed())
    document.addIn(["spec", "method"], document.createNode({ undo: name }, { flow: true }));
  return document.toString({ lineWidth: 0 });
}

/** Adds a missing field at the top of the spec, so that a caller can still append steps. */
function addField(document: Document, key: string, value: object): void {
  const spec = document.get("spec");
  if (isMap(spec) && !spec.has(key))
    spec.items.unshift(document.createPair(key, value, { flow: true }));
}

function listUnjudgedProbes({ probes = {}, objectives = [] }: Spec): readonly string[] {
  const limits = objectives.filter((each) => SERVICE_LIMITS.some((key) => key in each));
  return Object.keys(probes).filter((id) =>
    limits.every((each) => each.probes?.includes(id) === false),
  );
}

/** The faults that Firedrill would undo before a later step. */
function listOverlapping(method: readonly Step[]): readonly Step[] {
  return method.filter((step, index) => {
    const later = method.slice(index + 1);
    return (
      leavesFault(step) &&
      later.some((each) => "drill" in each || "undo" in each) &&
      !later.some((each) => "runbook" in each || each.undo === step.name)
    );
  });
}

function leavesFault(step: Step): boolean {
  const drill = drills.find(({ id }) => id === step.drill);
  const params = step.with ?? {};
  return (
    !("rise" in step) &&
    drill?.params.safeParse(params).success === true &&
    drill.bind(params).goal !== undefined
  );
}
