// Applies what suites say for all of their playbooks: `spec.set` and `spec.workloads`.

import type { Playbook, Problem } from "../core/playbook.ts";
import { SERVICE_PROBE } from "../core/records/customers.ts";
import type { Preset } from "./parse.ts";
import type { Suite } from "./suite.ts";

/** The suites' values, in the form that the playbook parser takes. */
export function listSharedValues(suites: readonly Suite[] = []): readonly Preset[] {
  return suites.map(({ set, place }) => ({
    set,
    place: (finding) => place({ ...finding, path: ["spec", "set", ...finding.path] }),
  }));
}

function judgesWorkloads({ probes }: Playbook): boolean {
  return probes.some(({ type, params }) => type === SERVICE_PROBE && params["others"] === true);
}

/** Adds the suites' workloads to a playbook that judges workloads. An outer suite's entry wins. */
export function withWorkloads(playbook: Playbook, suites: readonly Suite[] = []): Playbook {
  const entries = suites.flatMap(({ workloads }) => Object.entries(workloads));
  return entries.length === 0 || !judgesWorkloads(playbook)
    ? playbook
    : { ...playbook, workloads: Object.fromEntries(entries) };
}

/** Lists the settings of a suite that would have no effect on any of its playbooks. */
export function findUnusedSettings(
  suite: Suite,
  playbooks: readonly Playbook[],
  laterKeys: readonly string[],
): readonly Problem[] {
  const declared = playbooks.flatMap(({ parameters }) => Object.keys(parameters));
  const known = new Set([...declared, ...(playbooks.some(judgesWorkloads) ? laterKeys : [])]);
  const problems = Object.keys(suite.set)
    .filter((name) => !known.has(name))
    .map((name) =>
      suite.place({
        code: "unknown-parameter",
        message: `no parameter "${name}" in any of the playbooks`,
        hint: `they have: ${[...known].join(", ") || "none"}`,
        path: ["spec", "set", name],
        at: "key",
      }),
    );
  if (Object.keys(suite.workloads).length > 0 && !playbooks.some(judgesWorkloads))
    problems.push(
      suite.place({
        code: "bad-value",
        message: "none of the playbooks judges workloads",
        hint: "add one, such as application/rolling-restart",
        path: ["spec", "workloads"],
        at: "key",
      }),
    );
  return [...problems, ...findUnknownDrills(suite, playbooks)];
}

/** A command adds these on request, so a suite may name them without listing them. */
const ADDED_DRILLS = ["upgrade", "rollback", "store-crash"];

function findUnknownDrills(suite: Suite, playbooks: readonly Playbook[]): readonly Problem[] {
  const known = new Set([...playbooks.map(({ name }) => name), ...ADDED_DRILLS]);
  return Object.entries(suite.workloads).flatMap(([workload, { limits }]) =>
    (limits.accept ?? []).flatMap(({ drills = [] }, entry) =>
      [...drills.entries()]
        .filter(([, name]) => !known.has(name))
        .map(([index, name]) =>
          suite.place({
            code: "bad-value",
            message: `the suite has no drill "${name}"`,
            hint: `choose from: ${[...known].join(", ")}`,
            path: ["spec", "workloads", workload, "accept", entry, "drills", index],
          }),
        ),
    ),
  );
}
