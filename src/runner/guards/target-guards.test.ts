// A non-disposable cluster is drilled only with a playbook meant for it, a matching identity and a
// saved plan.

import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import {
  type MemoryOptions,
  type MemoryTarget,
  memoryTarget,
} from "../../../test/support/memory-target.ts";
import { mentions } from "../../../test/support/message-values.ts";
import { smallRegistry } from "../../../test/support/small-registry.ts";
import { withoutDefaults } from "../../../test/support/without-defaults.ts";
import { createError } from "../../core/errors.ts";
import type { Circumstances, Precautions } from "../../core/target/precautions.ts";
import { parsePlaybook } from "../../playbook/parse.ts";
import { say } from "../../text/say.ts";
import { type RunResult, runPlaybook } from "../run-playbook.ts";
import { checkConsent, checkTarget } from "./target-guards.ts";

let dir: string;
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), "fd-guards-"));
});
afterEach(() => rmSync(dir, { recursive: true, force: true }));

async function attempt(
  options: MemoryOptions,
  run: {
    readonly environments?: string;
    readonly approvedPlan?: string;
    readonly precautions?: Precautions;
  } = {},
): Promise<{ readonly result: RunResult; readonly target: MemoryTarget; readonly ledger: string }> {
  const text = withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: guarded, title: Guarded }
spec:
${run.environments === undefined ? "" : `  environments: [${run.environments}]\n`}  guards: { allowQuorumLoss: true }
  method: [{ name: Crash, drill: crash }]
`);
  const parsed = parsePlaybook(text, "guarded.yaml", smallRegistry, { set: {} });
  if (!("playbook" in parsed)) throw new Error(JSON.stringify(parsed));
  const target = memoryTarget({
    ...options,
    // A run that passes these guards is refused here, before any probe starts.
    needs: [{ on: "m1", what: "a tool", purpose: "go on", ok: false, found: "none" }],
  });
  const result = await runPlaybook(
    {
      playbook: parsed.playbook,
      registry: smallRegistry,
      target: run.precautions === undefined ? target : { ...target, precautions: run.precautions },
      home: dir,
      reportsDir: join(dir, "reports"),
      operator: "test",
      version: "test",
      seed: 1,
      approvedPlan: run.approvedPlan ?? null,
      repeat: null,
      onEvent: () => undefined,
    },
    new AbortController().signal,
  );
  expect(target.performed).toEqual([]);
  return { result, target, ledger: readFileSync(join(dir, "reports", "ledger.jsonl"), "utf8") };
}

const PAST = "a tool to go on";

test("a playbook that does not name the target's environment is refused with the reason, also in the ledger", async () => {
  const { result, ledger } = await attempt(
    { environment: "production" },
    { approvedPlan: "digest" },
  );
  expect(result).toMatchObject({ outcome: "refused", exitCode: 5 });
  expect(result.reasons.join()).toEqual(
    mentions("production", "playbook", "disposable and staging"),
  );
  expect(ledger.trim().split("\n").at(-1)).toContain("add production to spec.environments");
  const named = await attempt(
    { environment: "production" },
    { approvedPlan: "digest", environments: "production" },
  );
  expect(named.result.reasons.join()).not.toContain("spec.environments");
  const narrow = await attempt({}, { environments: "staging" });
  expect(narrow.result.reasons[0]).toEqual(mentions("disposable", "playbook", "for staging"));
});

test("playbooks without environments still run on disposable clusters", async () => {
  expect((await attempt({})).result.reasons[0]).toContain(PAST);
});

test("a non-disposable cluster requires a saved plan", async () => {
  const { result } = await attempt({ environment: "staging" });
  expect(result).toMatchObject({ outcome: "refused", exitCode: 5 });
  expect(result.reasons[0]).toEqual(
    mentions("need a saved plan", "firedrill plan --target memory:memory"),
  );
  const other = await attempt({ environment: "staging" }, { approvedPlan: "of another cluster" });
  expect(other.result.reasons[0]).toContain("no longer match the saved plan");
});

test("a cluster whose identity changed is refused, even if disposable", async () => {
  const identity = {
    ok: false,
    detail: "cp-1 is another machine than when it was added; add the target again",
  };
  const { result, ledger } = await attempt({ identity });
  expect(result).toMatchObject({ outcome: "refused", exitCode: 5 });
  expect(ledger).toContain("cp-1 is another machine");
  expect(
    (await attempt({ identity: { ok: true, detail: "the same" } })).result.reasons[0],
  ).toContain(PAST);
});

const quiet: Circumstances = { clocks: [], underWay: [], healers: [], notAsked: [] };

test("a cluster claimed by another run is refused with that run's name", async () => {
  const claim = async (): Promise<never> => {
    throw createError("LOCKED", say`run "r0" is using this cluster`, say`wait for it`);
  };
  const { result, ledger } = await attempt(
    {},
    { precautions: { claim, findings: async () => quiet } },
  );
  expect(result).toMatchObject({ outcome: "refused", exitCode: 5 });
  expect(result.reasons[0]).toContain('run "r0" is using this cluster; wait for it');
  expect(ledger).toContain("r0");
});

test("the claim is held until the run ends, and precautions are reported with the other guards", async () => {
  const seen: string[] = [];
  const precautions: Precautions = {
    claim: async ({ takeOver }) => {
      seen.push(`taken ${takeOver}`);
      return { detail: "taken", [Symbol.asyncDispose]: async () => void seen.push("given back") };
    },
    findings: async () => {
      seen.push("asked");
      return { ...quiet, underWay: ["the control plane is being upgraded"] };
    },
  };
  const { result } = await attempt({}, { precautions });
  expect(result).toMatchObject({ outcome: "refused", exitCode: 5 });
  expect(result.reasons.join()).toContain("the control plane is being upgraded");
  expect(result.reasons.join()).toContain(PAST);
  expect(seen).toEqual(["taken false", "asked", "given back"]);
});

test("a refusal under inherited rules names their origin", () => {
  const inheritedRules = say`it is gone`;
  const target = {
    type: "cluster",
    name: "b",
    environment: "production",
    identity: null,
    inheritedRules,
  } as const;
  const findings = [
    ...checkTarget({ name: "p", environments: ["staging"] }, target),
    checkConsent(target, null),
  ];
  expect(findings.map(({ ok, detail }) => [ok, detail.split(";")[0]])).toEqual([
    [false, "it is gone"],
    [false, "it is gone"],
  ]);
});

test.each([
  ["staging", undefined],
  ["disposable", "environments"],
] as const)(
  "a playbook for %s is told which setting would allow it on staging",
  (meantFor, allowedBy) => {
    const [finding] = checkTarget(
      { name: "p", environments: [meantFor] },
      memoryTarget({ environment: "staging" }),
    );
    expect(finding?.allowedBy).toBe(allowedBy);
  },
);
