import { expect, test } from "vitest";
import type { Playbook } from "../../../core/playbook.ts";
import type { Target } from "../../../core/target/target.ts";
import { keepFacts } from "./keep-facts.ts";

test.each([
  ["node-drain", 1],
  ["upgrade-rehearsal", 2],
])("two runs beside %s read the facts %i times", async (drill, expected) => {
  let reads = 0;
  const target = { facts: async () => ({ reads: ++reads }) } as unknown as Target;
  const playbook = { method: [{ kind: "drill", drill }, { kind: "undo" }] } as unknown as Playbook;
  const { facts } = keepFacts(target, [playbook]);
  const { signal } = new AbortController();
  await facts(signal);
  await facts(signal);
  expect(reads).toBe(expected);
});
