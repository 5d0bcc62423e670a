// Every playbook of the short list fails on the weakness that it exists to find.
import { expect, test } from "vitest";
import { findMiss } from "../../prove/detects/pair.ts";
import { runSimulated } from "../../prove/detects/simulated.ts";
import { SIMULATED_PAIRS } from "../../prove/detects/simulated-pairs.ts";
import { QUESTIONS } from "../../src/playbook/questions.ts";
import { VARIANTS } from "../../src/playbook/variants.ts";
import { nameSeedOnFailure } from "../simulator/drill.ts";
import { NOT_SIMULATED } from "../simulator/playbooks.ts";

test.each(SIMULATED_PAIRS.map((pair) => [pair.playbook, pair.weakness, pair] as const))(
  "%s meets: %s",
  async (playbook, _weakness, pair) => {
    nameSeedOnFailure();
    // healthy.test.ts runs every playbook on the usual cluster.
    if (pair.healthy !== undefined)
      expect(await runSimulated(playbook, pair.healthy)).toMatchObject({ outcome: "passed" });
    const weak = await runSimulated(playbook, pair.weak);
    expect(findMiss(pair, weak)).toBeNull();
  },
);

test("every listed playbook and variant has a pair, or a reason for having none", () => {
  const listed = Object.values(QUESTIONS)
    .flatMap((topic) => Object.keys(topic))
    .filter((name) => !name.startsWith("suites/"));
  const files = listed.flatMap((name) => [...(VARIANTS.get(name)?.values() ?? [name])]);
  const covered = new Set([
    ...SIMULATED_PAIRS.map(({ playbook }) => playbook),
    ...Object.keys(NOT_SIMULATED),
  ]);
  expect(files.filter((file) => !covered.has(file))).toEqual([]);
});

test.each([
  ["another outcome", { outcome: "inconclusive" }],
  ["another sentence", { reasons: ["Writes were lost."] }],
  ["another objective", { objectives: [{ spec: { id: "other" }, verdict: "missed" }] }],
  ["an objective that was met", { objectives: [{ spec: { id: "back" }, verdict: "met" }] }],
])("%s is a miss", (_what, change) => {
  const pair = { playbook: "", weakness: "", objective: "back", says: /late/ };
  const found = {
    outcome: "failed",
    reasons: ["Writes were late."],
    objectives: [{ spec: { id: "back" }, verdict: "missed" }],
  };
  expect(findMiss(pair, found)).toBeNull();
  expect(findMiss(pair, { ...found, ...change })).not.toBeNull();
});
