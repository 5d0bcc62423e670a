// Playbooks and findings, for tests of guards.

import { assertions } from "../../src/assertions/index.ts";
import type { Playbook, Registry } from "../../src/core/playbook.ts";
import { drills } from "../../src/drills/index.ts";
import { parsePlaybook } from "../../src/playbook/parse.ts";
import { probes } from "../../src/probes/index.ts";
import type { GuardFinding } from "../../src/runner/guards/finding.ts";
import { withoutDefaults } from "./without-defaults.ts";

export const FULL_REGISTRY: Registry = { drills, assertions, probes };

/** Parses a playbook with this spec, and nothing supplied. Its method defaults to one member's crash. */
export function playbookWith(spec: object): Playbook {
  const head = {
    apiVersion: "firedrill.dev/v2",
    kind: "Playbook",
    metadata: { name: "p", title: "p" },
  };
  const method = [{ name: "Crash", drill: "etcd-member-crash" }];
  const parsed = parsePlaybook(
    withoutDefaults(JSON.stringify({ ...head, spec: { method, ...spec } })),
    "p.yaml",
    FULL_REGISTRY,
    { set: {} },
  );
  if ("playbook" in parsed) return parsed.playbook;
  throw new Error(JSON.stringify(parsed.problems));
}

/** Each finding as "GUARD allows: DETAIL" or "GUARD refuses: DETAIL". */
export function rulings(findings: readonly GuardFinding[]): readonly string[] {
  return findings.map(
    ({ guard, ok, detail }) => `${guard} ${ok ? "allows" : "refuses"}: ${detail}`,
  );
}
