// The YAML of a playbook that drills a runbook.

import type { Danger } from "../../../../core/planning/danger.ts";
import { commandBlocks, type Runbook } from "../../../../core/runbook/document.ts";
import { MACHINE_GROUPS, VALUE_SOURCES } from "../../../../core/runbook/settings.ts";
import type { Environment } from "../../../../core/target/environment.ts";
import { redact } from "../../../../util/redact.ts";
import { findPlaceholders } from "../../placeholders.ts";
import type { Clue, Fault } from "./fault.ts";

export interface Sketch {
  readonly name: string;
  readonly path: string;
  readonly runbook: Runbook;
  /** Relative to the playbook. */
  readonly runbookPath: string;
  readonly fault: Fault;
  readonly clue: Clue | null;
  readonly dangers: readonly Danger[];
  /** Of the cluster that it was fitted to, if any. */
  readonly environment?: Environment;
}

export const ALL_DANGERS: readonly Danger[] = ["quorum", "data", "api"];
export const GUARDS: Readonly<Record<Danger, string>> = {
  quorum: "allowQuorumLoss",
  data: "allowDataLoss",
  api: "allowApiOutage",
};

export function draftText(sketch: Sketch): string {
  const { name, runbook, runbookPath, fault, clue, dangers } = sketch;
  const title = quote(
    redact(runbook.title || name)
      .slice(0, 100)
      .replaceAll("${{", "{{"),
  );
  const lossObjective = fault.rpo
    ? `\n    - id: writes-lost\n      rpo: ${fault.rpo}\n      step: ${fault.name}\n      source: Replace this too.`
    : "";
  const guards = dangers.map((danger) => `\n    ${GUARDS[danger]}: true`).join("");
  const snapshotStep = fault.needsSnapshot
    ? "\n    - name: Take a snapshot\n      drill: etcd-snapshot"
    : "";
  const guess =
    clue === null
      ? "Firedrill can't tell which fault the runbook repairs. Describe it here, or choose a drill."
      : `A guess from line ${clue.line}: check that this is the fault that the runbook repairs.`;
  return `apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: ${quote(name)}
  title: ${title}
  # owner: TEAM
  cadence: quarterly
spec:${targetLines(sketch)}
  parameters:
    by: { type: string, default: people, description: "Who follows the runbook: people, or firedrill on a disposable cluster." }

  objectives:
    - id: recovered
      rto: 30m
      of: redundancyRestored
      source: Replace this with where the promise was made.
    - id: clients-back
      rto: 30m
      source: Replace this too.${lossObjective}

  # Probes and checks judge the runbook, not the exit codes of its commands.
${watchLines(fault)}

  guards:
    maxDuration: 2h${guards}

  method:${snapshotStep}
    # ${guess}
    - name: ${fault.name}
      drill: ${fault.drill}${fault.with ? `\n      with: { ${fault.with} }` : ""}
    - name: Follow the runbook
      runbook: ${quote(runbookPath)}
      by: \${{ parameters.by }}
      # After this time Firedrill undoes the fault, and the run fails.
      limit: 30m
${[...valueLines(runbook, fault), ...stepLines(runbook)].map((line) => `      ${line}\n`).join("")}
  after:
    # The run also fails if the cluster is not healthy this long after the last step.
    recoverWithin: 5m
`;
}

/** Any JSON string is a valid YAML string. */
function quote(text: string): string {
  return JSON.stringify(text);
}

function targetLines({ environment, fault }: Sketch): string {
  if (environment === "production") return "\n  environments: [disposable, staging, production]\n";
  if (environment !== undefined) return "";
  return `
  # Without --target, Firedrill creates this disposable cluster.
  target: { ${fault.target ?? "type: kind, config: ha"} }
`;
}

function watchLines({ watch }: Fault): string {
  if (watch === undefined)
    return "  # The defaults only watch the control plane. Add probes for what the fault breaks.";
  return `  probes:
    service: { type: ${watch.probe}, every: 500ms, deadline: 2s }
  steadyState:
    - ${watch.steady}: {}
      within: 60s`;
}

/** Commented out, because a wrong guess at <node> would aim a command at a healthy machine. */
function valueLines(runbook: Runbook, { needsSnapshot }: Fault): readonly string[] {
  const firstLines = new Map(
    findPlaceholders(runbook)
      .toReversed()
      .map(({ name, line }) => [name, line]),
  );
  if (firstLines.size === 0) return [];
  const suggest = (name: string): string =>
    needsSnapshot && /snapshot/i.test(name) ? "{ from: snapshot }" : '""';
  return [
    "# Give each placeholder a text, or { from: SOURCE }. Values appear in reports, so keep secrets in the environment.",
    `# Sources: ${VALUE_SOURCES.join(", ")}.`,
    "# values:",
    ...[...firstLines]
      .toSorted((a, b) => a[1] - b[1])
      .map(([name, line]) => `#   ${name}: ${suggest(name)} # line ${line}`),
  ];
}

function stepLines({ steps }: Runbook): readonly string[] {
  return [
    "# For --set by=firedrill, say where each step runs, such as { on: victims }.",
    `# Places: ${MACHINE_GROUPS.join(", ")}, or a list of machines.`,
    "steps:",
    ...steps.map(
      (step) =>
        `  ${step.number}: {} # ${redact(step.markedTitle ?? step.title)}${commandBlocks(step).length === 0 ? " (nothing to run)" : ""}`,
    ),
  ];
}
