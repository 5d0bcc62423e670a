// Says in words what a playbook breaks, measures and needs, for `firedrill explain`.
import type { RecoveryKind } from "../../core/fields.ts";
import type { ObjectiveSpec } from "../../core/objective.ts";
import type { Expectation, MethodStep, Playbook, Registry } from "../../core/playbook.ts";
import { CAPABILITIES } from "../../core/target/target.ts";
import { shareText } from "../../measure/fold/words.ts";
import { countText } from "../../text/count.ts";
import { messageText } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
import { listCapabilities } from "./capabilities.ts";

const RECOVERIES: Readonly<Record<RecoveryKind, string>> = {
  serviceRestored: "Requests must work again",
  dataVerified: "The data must be verified",
  redundancyRestored: "Every member, server and replica must be back",
  normalRestored: "All checks must pass again",
};

/** Returns the description's paragraphs. */
export function describePlaybook(playbook: Playbook, registry: Registry): readonly string[] {
  const sections = {
    "What it does": [
      ...playbook.method.flatMap((step) => describeStep(step, registry)),
      ...listDangers(playbook),
    ],
    "What it measures": listMeasures(playbook, registry),
    "What it needs": listNeeds(playbook, registry),
    "What you can change, with --set NAME=VALUE": Object.entries(playbook.parameters).map(
      ([name, { value, description }]) =>
        `${name} (${value === "" ? "empty" : String(value)}): ${description ?? ""}`,
    ),
  };
  return [
    ...(playbook.description === null ? [] : [playbook.description]),
    ...Object.entries(sections)
      .filter(([, lines]) => lines.length > 0)
      .map(([title, lines]) => [`${title}:`, ...lines.map((line) => `  - ${line}`)].join("\n")),
  ];
}

function describeStep(step: MethodStep, { drills }: Registry): readonly string[] {
  if (step.kind === "runbook") {
    const who = step.by === "people" ? "People follow" : "Firedrill runs";
    const limit = formatDuration(step.limitMs);
    return [`${step.name}\n    ${who} the runbook ${step.file}, within ${limit}.`];
  }
  const drill = step.kind === "drill" ? drills.find(({ id }) => id === step.drill) : undefined;
  return drill === undefined
    ? []
    : [[step.name, drill.summary, `Undo: ${drill.undoes}`].join("\n    ")];
}

function listDangers({ guards }: Playbook): readonly string[] {
  return [
    guards.allowQuorumLoss && "WARNING: etcd may lose its quorum, and then takes no writes.",
    guards.allowApiOutage && "WARNING: every API server may be down at once.",
    guards.allowDataLoss && "WARNING: data that was written before the fault may be lost.",
  ].filter((each) => each !== false);
}

function listMeasures(playbook: Playbook, registry: Registry): readonly string[] {
  const { objectives, steadyState, method, after, offered } = playbook;
  const probes = [...playbook.probes, ...(offered?.probes ?? [])];
  const limits = objectives.map(({ promise, probes: ids, optional }) => {
    const titles = ids.map((id) => {
      const type = probes.find((each) => each.id === id)?.type;
      return registry.probes.find((each) => each.id === type)?.title ?? id;
    });
    const notes = [...new Set(titles), ...(optional ? ["where the cluster has them"] : [])];
    return `${describeLimit(promise)}${notes.length === 0 ? "" : ` (${notes.join(", ")})`}.`;
  });
  const inSteps = method.flatMap((step) => (step.kind === "check" ? step.expect : []));
  const own = nameChecks([...steadyState, ...inSteps, ...after.expect], registry);
  const lines = [...new Set(limits), ...describeChecks("These checks must pass", own)];
  const supplied = nameChecks(offered?.expect ?? [], registry).difference(own);
  return [
    ...(lines.length > 0
      ? lines
      : ["Whether each step succeeds, within the limits that the step sets."]),
    ...describeChecks("Firedrill adds these checks, where the target allows them", supplied),
  ];
}

function nameChecks(checks: readonly Expectation[], { assertions }: Registry): ReadonlySet<string> {
  return new Set(
    checks.map(
      ({ assertion }) => assertions.find(({ id }) => id === assertion)?.title ?? assertion,
    ),
  );
}

function describeChecks(rule: string, names: ReadonlySet<string>): readonly string[] {
  return names.size === 0 ? [] : [`${rule}: ${[...names].join("; ")}.`];
}

function describeLimit(limit: ObjectiveSpec["promise"]): string {
  switch (limit.kind) {
    case "rto":
      return `${RECOVERIES[limit.of]} within ${formatDuration(limit.limitMs)}`;
    case "rpo-writes":
      return `${describeMost(limit.limit, "write")} may be lost`;
    case "rpo-time":
      return `At most ${formatDuration(limit.limitMs)} of writes may be lost`;
    case "availability":
      return `At least ${shareText(limit.atLeast)} of the requests must succeed`;
    case "failed-requests":
      return `${describeMost(limit.limit, "request")} may fail`;
    case "failed-share":
      return `At most ${shareText(limit.atMost)} of the requests may fail`;
    case "latency":
      return `${limit.percentile} % of the requests must be answered within ${formatDuration(limit.limitMs)}`;
    case "detection":
      return `The alert ${limit.alert} must be ${limit.of} within ${formatDuration(limit.limitMs)}`;
  }
}

function describeMost(count: number, noun: string): string {
  return count === 0 ? `No ${noun}` : `At most ${countText(count, noun)}`;
}

function listNeeds(playbook: Playbook, registry: Registry): readonly string[] {
  const { requires, environments } = playbook;
  const sizes = [
    [requires.members, "etcd member"],
    [requires.apiServers, "API server"],
    [requires.nodes, "node"],
  ] as const;
  return [
    `A target that is marked as ${new Intl.ListFormat("en", { type: "disjunction" }).format(environments)}.`,
    ...sizes.flatMap(([rule, noun]) =>
      rule === null
        ? []
        : `${rule.op === "=" ? "Exactly" : "At least"} ${countText(rule.count, noun)}.`,
    ),
    ...(requires.etcdVersion === null ? [] : [`etcd ${requires.etcdVersion}.`]),
    ...listCapabilities(playbook, registry).map(
      (each) => `Firedrill must be able to ${messageText(CAPABILITIES[each])}.`,
    ),
  ];
}
