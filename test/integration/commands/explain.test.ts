// The examples that `explain` prints are generated from the schemas. Each must be valid when pasted
// into a playbook.
import { expect, test } from "vitest";
import { describePlaybook } from "../../../src/app/playbooks/describe-playbook.ts";
import { SHIPPED_PLAYBOOKS } from "../../../src/app/playbooks/load-playbooks.ts";
import { loadRegistry } from "../../../src/app/registry.ts";
import { allFields } from "../../../src/playbook/fields.ts";
import { parsePlaybook } from "../../../src/playbook/parse.ts";
import {
  explainAssertion,
  explainDrill,
  explainProbe,
  explanationMarkdown,
  explanationText,
} from "../../../src/playbook/reference/explain.ts";
import { readShipped } from "../../../src/playbook/shipped.ts";
import { invokeCli } from "../../support/run-cli.ts";

const registry = await loadRegistry();
const HEAD =
  "apiVersion: firedrill.dev/v2\nkind: Playbook\nmetadata: { name: n, title: t }\nspec:\n";
const CRASH = "  method:\n    - { name: Kill, drill: etcd-member-crash }\n";
const indented = (text: string | null): string => (text ?? "").replaceAll(/^/gm, "    ");

function problems(text: string): readonly string[] {
  const result = parsePlaybook(text, "e.yaml", registry, { set: {} });
  return "problems" in result ? result.problems.map(({ message }) => message) : [];
}

test.each(registry.drills)("the example of drill $id is valid", (drill) => {
  const ledger =
    drill.id === "site-switch" ? "  probes: { rows: { type: site-ledger, database: app } }\n" : "";
  expect(problems(`${HEAD}${ledger}  method:\n${indented(explainDrill(drill).example)}\n`)).toEqual(
    [],
  );
});

test.each(registry.assertions)("the example of assertion $id is valid", (assertion) => {
  expect(
    problems(`${HEAD}${CRASH}  steadyState:\n${indented(explainAssertion(assertion).example)}\n`),
  ).toEqual([]);
});

test.each(registry.probes)("the example of probe $id is valid", (probe) => {
  expect(problems(`${HEAD}${CRASH}  probes:\n${indented(explainProbe(probe).example)}\n`)).toEqual(
    [],
  );
});

test("text and Markdown both contain every fact, and the text fits a terminal", () => {
  for (const drill of registry.drills) {
    const explanation = explainDrill(drill);
    for (const text of [explanationText(explanation), explanationMarkdown(explanation, 2)]) {
      const words = text.replaceAll(/\s+/g, " ");
      for (const part of [drill.id, drill.title, drill.summary, drill.effect, drill.undoes])
        expect(words).toContain(part.replaceAll(/\s+/g, " "));
    }
    expect(
      Math.max(
        ...explanationText(explanation)
          .split("\n")
          .map((line) => line.length),
      ),
      drill.id,
    ).toBeLessThanOrEqual(120);
  }
});

test("every part of the playbook format lists described fields", () => {
  const fields = allFields(registry);
  expect(fields.map(({ name }) => name)).toEqual(
    expect.arrayContaining([
      "metadata",
      "spec",
      "spec.objectives",
      "spec.probes",
      "spec.guards",
      "spec.method",
      "spec.after",
    ]),
  );
  for (const { name, rows } of fields) {
    expect(rows.length, name).toBeGreaterThan(0);
    for (const row of rows) expect(row.description, `${name}.${row.name}`).toBeTruthy();
  }
});

test.each([
  ["rto", "RTO: Recovery time"],
  ["steadyState", "steady state: "],
  ["Sentinel", "sentinel: "],
])("the word %s is explained", async (word, start) => {
  const { code, out } = await invokeCli(import.meta.dirname, "explain", word);
  expect([code, out.slice(0, start.length)]).toEqual([0, start]);
});

test("a playbook is explained in words before its YAML", async () => {
  const { out } = await invokeCli(import.meta.dirname, "explain", "kubernetes/restore");
  const [words = ""] = out.replaceAll(/\s+/g, " ").split("apiVersion:");
  for (const fact of [
    "Lose all data and restore it Kills every member",
    "WARNING: data that was written before the fault may be lost.",
    "At most 60 s of writes may be lost.",
    "At most 10 % of the requests may fail",
    "Firedrill adds these checks, where the target allows them: No key is lost or changed.",
    "marked as disposable or staging.",
    "At least 3 etcd members.",
    "able to restore all of etcd from a snapshot.",
    "rto (5m): ",
  ])
    expect(words).toContain(fact);
});

test("a runbook's step is explained with its limit", async () => {
  const { out } = await invokeCli(import.meta.dirname, "explain", "runbooks/lost-quorum");
  expect(out.replaceAll(/\s+/g, " ")).toMatch(/the runbook \S+\.md, within 30 min\./);
});

test("every shipped playbook says what it measures and needs", async () => {
  for (const { name, playbook } of await readShipped(SHIPPED_PLAYBOOKS, registry)) {
    if (playbook === undefined) continue;
    const words = describePlaybook(playbook, registry).join("\n");
    expect(words, name).toMatch(/What it does:\n[^]+What it measures:\n[^]+What it needs:\n/);
    expect(words, name).not.toMatch(/\b(undefined|NaN)\b|\[object/);
  }
});

test("the upgrade is shown with the flags that it can't run without", async () => {
  const { out } = await invokeCli(import.meta.dirname, "explain", "application/upgrade");
  expect(out).toContain("firedrill run --target kind --upgrade-from ./old --deploy ./chart");
  expect(out).not.toContain("firedrill plan");
});

test("a playbook whose limits belong to its step is not said to have none", async () => {
  const { out } = await invokeCli(import.meta.dirname, "explain", "data/velero-restore");
  expect(out).toMatch(/within the limits that the step sets\.[^]+- maxAge /);
});
