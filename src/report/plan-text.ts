// Renders a plan as text, for its planner and its approver.
import { findTeamChange } from "../core/operations/commands.ts";
import { isLastingChange } from "../core/operations/index.ts";
import type { Plan, PlannedListing, PlannedStep } from "../core/plan.ts";
import { formatOperation } from "../core/planning/operations.ts";
import { describeSignedImpacts } from "../core/planning/signed-impact.ts";
import { describeSuppliedPart } from "../core/planning/supplied-part.ts";
import type { PlanOrigin } from "../core/records/approval.ts";
import type { AtRisk } from "../core/target/at-risk.ts";
import { MAX_SILENCE_MS } from "../core/target/heartbeat.ts";
import type { Need } from "../core/target/need.ts";
import type { TargetFacts } from "../core/target/target.ts";
import { messageText } from "../text/say.ts";
import { formatDuration } from "../util/duration.ts";
import { isObject } from "../util/json.ts";
import { redactDeep } from "../util/redact.ts";
import { shellWords } from "../util/shell-words.ts";
import { shortCommand } from "./columns.ts";
import { formatInstant } from "./format.ts";
import { oneLine, plainText } from "./html/escape.ts";
import type { PlanNotes } from "./plan-notes.ts";
import { textTable } from "./text-table.ts";

/**
 * Renders a plan as text: every step with its operations, undo and blast radius. Commands are
 * shortened unless `verbose`.
 */
export function renderPlan(
  plan: Plan,
  digest: string,
  guards: readonly { readonly guard: string; readonly ok: boolean; readonly detail: string }[],
  facts: TargetFacts,
  verbose = false,
  unsigned: readonly PlanNotes[] = [],
): string {
  const versions = Object.entries(facts.versions).map(([name, version]) => `${name} ${version}`);
  const disposable = plan.target.throwAway
    ? " (disposable: roles are resolved again when it runs)"
    : "";
  return plainText(
    [
      `Playbook ${plan.playbook.name} on a ${plan.target.type} target${disposable}${describeMembers(plan)}`,
      ...(versions.length === 0 ? [] : [`Versions: ${versions.join(", ")}`]),
      ...Object.entries(plan.parameters).map(
        ([name, value]) => `Parameter ${name} = ${JSON.stringify(value)}`,
      ),
      "",
      ...plan.steps.flatMap((step, index) =>
        renderStep(
          step,
          index,
          verbose || runsCustomCommand(step) ? (command) => command : shortCommand,
          unsigned,
        ),
      ),
      ...renderDefaults(plan),
      ...renderPrograms(plan).flatMap((line) => [line, ""]),
      ...renderCommands(plan.commands),
      ...renderNeeds(plan.needs ?? []),
      "Guards:",
      ...guards.map(
        ({ guard, ok, detail }) => `  ${ok ? "ok     " : "REFUSES"} ${guard}: ${detail}`,
      ),
      ...(facts.limits.length === 0
        ? []
        : ["", "Limits:", ...facts.limits.map((limit) => `  ${limit}`)]),
      "",
      `Seed ${plan.seed}. Plan digest ${digest}`,
      "",
    ].join("\n"),
  );
}

function describeMembers({ target: { members } }: Plan): string {
  return members.length === 0 ? "" : ` with members ${members.map(({ name }) => name).join(", ")}`;
}

/**
 * Renders what an approval covers. The rest of a plan file could have been changed, so its warnings
 * are listed separately as not verified.
 */
export function renderApprovable(
  plan: Plan,
  digest: string,
  origin: PlanOrigin | null,
  unsigned: readonly PlanNotes[] = [],
): string {
  const { playbook, target, parameters } = plan;
  const signed = wordFromData(plan);
  return plainText(
    [
      `Playbook ${playbook.name} on ${oneLine(origin?.target ?? "an unnamed cluster")}${describeMembers(plan)}`,
      `Cluster fingerprint ${target.fingerprint.slice(0, 12)}`,
      origin === null
        ? "This file doesn't say which cluster that is, or who planned it. Ask for a new plan to see both."
        : `Planned by ${JSON.stringify(origin.plannedBy)} at ${oneLine(formatInstant(origin.plannedAt))} (not verified)`,
      ...Object.entries(redactDeep(parameters)).map(
        ([name, value]) => `Parameter ${name} = ${JSON.stringify(value)}`,
      ),
      "",
      ...signed.steps.flatMap(
        (
          {
            notes: _notes,
            runbookProblems: _problems,
            runbookDoubts: _doubts,
            runbookTitles: _titles,
            stands: _stands,
            autoUndo: _autoUndo,
            ...step
          },
          index,
        ) => renderStep(step, index, (command) => command, []),
      ),
      ...renderCleanup(plan),
      ...renderDefaults(signed),
      ...renderUnsigned(plan, unsigned),
      `Plan digest ${digest}`,
      "An approval signs this digest, the playbook's name, the cluster and a time window. It counts for one run, by another person.",
      "",
    ].join("\n"),
  );
}

/** The file's sentences could have been edited, because the digest covers only the data. */
function wordFromData(plan: Plan): Plan {
  if (plan.digestVersion === undefined) return plan;
  const impacts = describeSignedImpacts(plan);
  const steps = plan.steps.map(({ operations, ...step }, index) => ({
    ...step,
    ...(operations && { operations }),
    ...(step.runbook && { runbook: { ...step.runbook, outside: [] } }),
    name: oneLine(step.name),
    undoes: step.undoes && oneLine(step.undoes),
    blastRadius: impacts[index] ?? "",
    breaks: operations?.breaks.map(formatOperation) ?? [],
    recovers: operations?.recovers.map(formatOperation) ?? [],
    undo: operations?.undo.map(formatOperation) ?? [],
  }));
  const supplied = (plan.suppliedParts ?? []).map((part) => describeSuppliedPart(part, steps));
  return { ...plan, steps, supplied, measures: [] };
}

/** Older digests don't cover these operations. */
function renderCleanup({ digestVersion, steps }: Plan): readonly string[] {
  const renderPhase = (title: string, phase: "finish" | "cleanup"): readonly string[] => {
    const lines = steps.flatMap(({ operations }, index) =>
      (operations?.[phase] ?? []).map((op) => `  Step ${index + 1}: ${formatOperation(op)}`),
    );
    return digestVersion === undefined || lines.length === 0 ? [] : [title, ...lines, ""];
  };
  return [
    ...renderPhase("In place of the undo, after the point of no return:", "finish"),
    ...renderPhase("Clean-up:", "cleanup"),
  ];
}

/** The defaults that Firedrill supplied, what the run measures, and the harm that the playbook accepts. */
export function renderDefaults({
  supplied = [],
  measures = [],
  unwatched = [],
  accept = [],
}: Plan): readonly string[] {
  const block = (title: string, lines: readonly string[]): readonly string[] =>
    lines.length === 0 ? [] : [title, ...lines.map((line) => `  ${oneLine(line)}`), ""];
  const accepted = accept.map(({ probe, lostWrites, step, upToMs, reason }) => {
    const what =
      probe === undefined ? `lost writes of ${lostWrites}` : `failures of probe ${probe}`;
    const extent = upToMs === undefined ? "without a limit" : `up to ${formatDuration(upToMs)}`;
    return `${what}${step === undefined ? "" : ` after "${step}"`}, ${extent}: ${reason}`;
  });
  return [
    ...block("Supplied:", supplied),
    ...block("Measures:", measures),
    ...block("Left out:", unwatched),
    ...block("Accepted harm:", accepted),
  ];
}

/**
 * Says how long a fault may last. Proving the effect, and the steps before the undo, can outlast
 * the wait.
 */
export function describeLongestHold(maxHoldMs: number, deadlineMs: number): string {
  return `Firedrill waits up to ${formatDuration(maxHoldMs)} for recovery; AT WORST the fault lasts ${formatDuration(deadlineMs)}`;
}

function renderGoal({ goal, maxHoldMs, deadlineMs }: PlannedStep): readonly string[] {
  if (goal === undefined) return [];
  if (goal === "come-back") return ["   the service has to come back after the undo"];
  const hold = maxHoldMs === undefined ? "" : `; ${describeLongestHold(maxHoldMs, deadlineMs)}`;
  return [`   the service has to recover while the fault is in place${hold}`];
}

function renderUnsigned(plan: Plan, unsigned: readonly PlanNotes[]): readonly string[] {
  const lines = [
    ...plan.steps.flatMap((step, index) => [
      ...[...(step.notes ?? []), ...(step.runbookDoubts ?? [])].map(
        (note) => `Step ${index + 1}: ${note}`,
      ),
      ...unsigned.flatMap(({ label, ofStep }) =>
        ofStep(step).map((line) => `Step ${index + 1}, ${label}: ${line}`),
      ),
    ]),
    ...renderPrograms(plan),
  ].map((line) => oneLine(line));
  if (plan.digestVersion !== undefined)
    lines.push("The names of the steps above", ...plan.steps.flatMap(listStepWording));
  if (lines.length === 0) return [];
  return [
    "As the planner saw it (not verified, and not part of the digest):",
    ...lines.map((line) => `  ${line}`),
    "",
  ];
}

function listStepWording(
  { breaks, recovers, undo, runbook }: PlannedStep,
  index: number,
): readonly string[] {
  return [
    ...(runbook?.outside ?? []).map(
      (place) => `Step ${index + 1} MAY REACH BEYOND THE TARGET: ${place}`,
    ),
    ...[...breaks, ...recovers].map((command) => `Step ${index + 1} runs: ${command}`),
    ...undo.map((command) => `Step ${index + 1}, undo: ${command}`),
  ].map((line) => oneLine(line, Infinity));
}

export function renderPrograms({ commands }: Plan): readonly string[] {
  return Object.entries(commands?.probes ?? {}).map(([probe, argv]) => {
    const words = argv.map((word) => (/^[\w@%+=:,./-]+$/.test(word) ? word : JSON.stringify(word)));
    return `Probe "${probe}" runs for the whole run: ${words.join(" ")}`;
  });
}

/**
 * One line per requirement, however many nodes share it. The guard below explains how to fix a
 * missing one.
 */
function renderNeeds(needs: readonly Need[]): readonly string[] {
  if (needs.length === 0) return [];
  const places = new Map<string, { readonly mark: string; readonly on: string[] }>();
  for (const { on, what, found, ok } of needs) {
    const line = `${what} (${found})`;
    const place = places.get(line) ?? { mark: ok ? "ok     " : "MISSING", on: [] };
    place.on.push(on);
    places.set(line, place);
  }
  return [
    "Needs:",
    ...[...places].map(([line, { mark, on }]) => `  ${mark} ${on.join(", ")}: ${line}`),
    "",
  ];
}

/** Such a command may do anything, so its reader needs every word. */
function runsCustomCommand(step: PlannedStep): boolean {
  return (
    (isObject(step.with) && "argv" in step.with) ||
    findTeamChange(step.operations?.breaks) !== undefined
  );
}

function renderCommands(commands: Plan["commands"]): readonly string[] {
  if (commands === undefined) return [];
  const { folder, variables, shellKubeconfig } = commands;
  return [
    `Commands run in ${folder} and talk to this target (not part of the digest):`,
    ...Object.entries(variables).map(([name, value]) => `  ${name}=${value}`),
    ...(shellKubeconfig === undefined
      ? []
      : [`  with inheritKubeconfig: KUBECONFIG=${shellKubeconfig}`]),
    "",
  ];
}

export function renderStep(
  step: PlannedStep,
  index: number,
  shorten: (command: string) => string,
  unsigned: readonly PlanNotes[],
): readonly string[] {
  const list = (title: string, lines: readonly string[]): readonly string[] =>
    lines.length === 0 ? [] : [`   ${title}:`, ...lines.map((line) => `     ${shorten(line)}`)];
  if (step.kind === "undo") return [`${index + 1}. ${step.name}: undo "${step.undoes ?? ""}"`, ""];
  if (step.kind === "runbook")
    return [`${index + 1}. ${step.name}`, ...renderRunbook(step).map((line) => `   ${line}`), ""];
  if (step.kind === "hold")
    return [`${index + 1}. ${step.name}: wait ${formatDuration(step.holdMs)}`, ""];
  if (step.kind === "check")
    return [`${index + 1}. ${step.name}: check ${JSON.stringify(step.with)}`, ""];
  const site = step.site === undefined ? "" : ` at ${step.site}`;
  const victims = step.victims.length === 0 ? "" : ` on ${step.victims.join(", ")}`;
  const reach =
    findTeamChange(step.operations?.breaks) === undefined
      ? step.blastRadius
      : "no guard limits what it takes down";
  return [
    `${index + 1}. ${step.name}: ${step.drill ?? ""}${site}${victims}`,
    `   ${reach}; ${describeHold(step)}; deadline ${formatDuration(step.deadlineMs)}`,
    ...renderGoal(step),
    ...list("does", step.breaks),
    ...list("then recovers", step.recovers),
    ...list("undo", step.undo),
    ...renderAutoUndo(step),
    ...renderRollback(step),
    ...list("current state (not part of the digest)", step.notes ?? []),
    ...renderAtRisk(step.stands ?? []),
    ...unsigned.flatMap(({ heading, ofStep }) => renderNotes(heading, ofStep(step))),
    "",
  ];
}

function renderRollback({ operations }: PlannedStep): readonly string[] {
  const { rollback } = findTeamChange(operations?.breaks) ?? {};
  if (rollback === undefined) return [];
  if (rollback === null)
    return ["   NO ROLLBACK: a guard that stops the run only ends the command"];
  return [
    `   if a guard stops the run, rolls back once, within ${formatDuration(rollback.timeoutMs)}:`,
    `     ${oneLine(shellWords(rollback.argv), Infinity)}`,
  ];
}

function renderNotes(heading: string, lines: readonly string[]): readonly string[] {
  if (lines.length === 0) return [];
  return [`   ${heading} (not part of the digest):`, ...lines.map((line) => `     ${line}`)];
}

function describeHold({ heals, rise, holdMs }: PlannedStep): string {
  const time = formatDuration(holdMs);
  if (heals === true) return `must heal within ${time}`;
  if (rise === undefined) return `holds ${time}`;
  return `rises until an objective breaks, and holds each of up to ${rise.doses.length} doses for ${time}`;
}

export function renderRunbook({
  runbook,
  runbookProblems = [],
  runbookTitles = [],
  runbookListings,
  runbookDoubts = [],
}: PlannedStep): readonly string[] {
  if (runbook === undefined) return [];
  const { file, sha256, by, limitMs, steps, outside } = runbook;
  const listings = Map.groupBy(runbookListings ?? [], ({ under }) => under);
  const who = by === "people" ? "People follow" : "Firedrill runs";
  return [
    `${who} ${file}; after ${formatDuration(limitMs)} the faults are undone and the run fails`,
    `SHA-256 ${sha256}`,
    "No guard limits what these commands do, and no undo reverses them.",
    ...steps.flatMap(({ title, on, commands }, index) => [
      `  ${index + 1}. ${oneLine(runbookTitles[index] ?? title)}${on.length === 0 ? "" : ` (on ${on.join(", ")})`}`,
      ...renderStepCode(commands, listings.get(index + 1) ?? []),
    ]),
    ...[...listings].flatMap(([under, own]) =>
      typeof under === "string"
        ? [`  Not a step, but shown to people: ${oneLine(under)}`, ...own.flatMap(renderListing)]
        : [],
    ),
    ...(by === "people" && runbookListings === undefined
      ? ["This plan lists only shell blocks. Read the file, or ask for a new plan."]
      : []),
    ...(runbookListings === undefined ? (runbook.leftOut ?? []) : []),
    ...runbookDoubts,
    ...outside.map((place) => `MAY REACH BEYOND THE TARGET: ${place}`),
    ...(runbook.needsLost ?? []).map(({ site, by }) => `NEEDS THE LOST SITE "${site}": ${by}`),
    ...runbookProblems.map(({ line, message }) => `MAY NOT WORK: ${file}:${line}: ${message}`),
  ];
}

/** In the file's order. */
function renderStepCode(
  commands: readonly string[],
  listings: readonly PlannedListing[],
): readonly string[] {
  return [...commands, ""].flatMap((code, index) => {
    const before = listings.filter(({ after }) => after === index).flatMap(renderListing);
    return [
      ...before,
      ...(before.length > 0 && code !== "" ? ["     then:"] : []),
      ...renderCode(code),
    ];
  });
}

function renderListing({ line, code, isInline }: PlannedListing): readonly string[] {
  return isInline
    ? [`     line ${line} mentions: ${oneLine(code, Infinity)}`]
    : [`     line ${line}:`, ...renderCode(code)];
}

function renderCode(code: string): readonly string[] {
  return code.split("\n").flatMap((line) => (line.trim() === "" ? [] : [`     | ${line}`]));
}

function renderAutoUndo({
  operations,
  undo,
  autoUndo,
  undoesEarly,
  deadlineMs,
}: PlannedStep): readonly string[] {
  if (isLastingChange(operations?.breaks))
    return ["   A CHANGE THAT STAYS: no undo, and no auto-undo timer"];
  if (undo.length === 0) return ["   no undo"];
  if (autoUndo === undefined) return [];
  const lines = [
    ...describeAutoUndo(autoUndo),
    ...describeUndoTime(autoUndo, undoesEarly === true, deadlineMs),
  ];
  return [
    "   if the runner is gone (not part of the digest):",
    ...lines.map((line) => `     ${line}`),
  ];
}

function describeUndoTime(
  autoUndo: NonNullable<PlannedStep["autoUndo"]>,
  isEarly: boolean,
  deadlineMs: number,
): readonly string[] {
  if (autoUndo === "person") return [];
  const longest = `the fault can last up to ${formatDuration(deadlineMs)}`;
  const byProcess = "or sooner: when the runner's process ends";
  if (autoUndo === "supervisor") return [isEarly ? byProcess : `no sooner: ${longest}`];
  const { nodes, podIn, guardian, throughApi } = autoUndo;
  if (nodes.length + guardian.length === 0 && podIn === undefined) return [];
  if (!isEarly) return [`no sooner: ${longest}`];
  if (podIn !== undefined) return [byProcess, `if this machine dies too, ${longest}`];
  if (nodes.length === 0) return [byProcess];
  return [
    `or sooner: ${formatDuration(MAX_SILENCE_MS)} after the runner's last heartbeat`,
    ...(throughApi === true ? [`if a node can't reach the Kubernetes API, ${longest}`] : []),
  ];
}

function describeAutoUndo(autoUndo: NonNullable<PlannedStep["autoUndo"]>): readonly string[] {
  if (autoUndo === "person") return ["NO AUTO-UNDO: a person has to undo it"];
  if (autoUndo === "supervisor")
    return ["the target's supervisor on this machine undoes it at the deadline"];
  const { nodes, podIn, guardian, lacks } = autoUndo;
  const inCluster = nodes.length > 0 || podIn !== undefined;
  if (!inCluster && guardian.length === 0)
    return ["nothing to undo on the cluster; a guardian process here removes the step's files"];
  const timers =
    podIn === undefined
      ? `a timer on ${nodes.length === 1 ? "" : "each of "}${nodes.join(", ")}`
      : `a pod in namespace ${podIn}`;
  if (guardian.length === 0) return [`${timers} undoes it at the deadline, without this machine`];
  return [
    `NEEDS THIS MACHINE: a guardian process here runs ${guardian.join(", ")} at the deadline`,
    "if this machine dies or can't reach the cluster, you must run: firedrill recover",
    ...(inCluster ? [`${timers} undoes the rest, without this machine`] : []),
    ...(lacks === undefined ? [] : [`to take over, the nodes need ${lacks}`]),
  ];
}

/** A table of everything that goes down with the nodes. */
function renderAtRisk(stands: readonly AtRisk[]): readonly string[] {
  if (stands.length === 0) return [];
  const rows = stands.map(({ what, name, there, fate }) => [
    `     ${messageText(what)}`,
    name,
    messageText(there),
    messageText(fate),
  ]);
  return [
    "   goes down with these nodes (not part of the digest):",
    ...messageText(textTable(rows)).trimEnd().split("\n"),
  ];
}
