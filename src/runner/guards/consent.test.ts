import { expect, test } from "vitest";
import { rulings } from "../../../test/support/guarded.ts";
import { memoryTarget } from "../../../test/support/memory-target.ts";
import { saying } from "../../../test/support/message-values.ts";
import type { Plan } from "../../core/plan.ts";
import { checkApproved, checkConsent, checkTarget } from "./target-guards.ts";

test.each([
  // Without a plan, with a plan, as a rehearsal.
  ["profile", "disposable", false, [true, true, true]],
  ["profile", "staging", false, [false, true, true]],
  ["profile", "production", false, [false, true, false]],
  ["profile", "production", true, [false, true, false]],
  ["standalone", "production", false, [false, true, false]],
  ["standalone", "production", true, [true, true, true]],
] as const)(
  "consent on a %s target for %s (made for this run: %s)",
  (type, environment, throwAway, allowed) => {
    const target = { type, name: "t", environment, throwAway };
    const findings = [
      checkConsent(target, null),
      checkConsent(target, "digest"),
      checkConsent(target, null, true),
    ];
    expect(rulings(findings)).toEqual(
      saying(...allowed.map((ok) => (ok ? "consent allows" : "consent refuses"))),
    );
  },
);

test.each([
  ["disposable", "disposable", "allows: the playbook may run without a staging"],
  ["production", "production", "allows: the playbook may run on production targets"],
  ["production", "staging", "refuses: standalone:db is a production target"],
] as const)(
  "a %s database is not called a cluster by a playbook for %s",
  (environment, allowed, ruling) => {
    const target = { type: "standalone", name: "db", environment, identity: null };
    const findings = checkTarget({ name: "p", environments: [allowed] }, target);
    expect(rulings(findings)).toEqual(saying(`environment ${ruling}`));
    for (const { detail } of [...findings, checkConsent(target, null)])
      expect(detail).not.toContain("cluster");
  },
);

test("a saved plan must match", () => {
  const findings = [null, "a", "b"].flatMap((saved) => checkApproved(saved, "a"));
  expect(rulings(findings)).toEqual(
    saying("approved plan allows", "approved plan refuses: the live target, the playbook"),
  );
});

test("a runner inside its own target is warned of", () => {
  const findings = checkTarget(
    { name: "p", environments: ["disposable"] },
    { ...memoryTarget(), hostsRunner: true },
  );
  expect(rulings(findings)).toEqual(
    saying("environment allows", "own cluster allows: Firedrill runs in a pod"),
  );
});

test("a refusal lists what has changed since the saved plan", () => {
  const planWith = (value: number) => {
    const parameters = Object.fromEntries(["a", "b", "c", "d", "e"].map((name) => [name, value]));
    return { playbook: {}, parameters, target: { members: [] }, steps: [] } as unknown as Plan;
  };
  const [finding] = checkApproved("a", "b", { saved: planWith(1), now: planWith(2) });
  expect(finding?.detail.split("; ").slice(4)).toEqual(saying("and 1 more", "make a new one"));
});
