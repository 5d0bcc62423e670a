import { expect, test } from "vitest";
import { inEnglish, runWith, type Some, some } from "../../../test/support/run-facts.ts";
import type { Collected } from "../fold/collect.ts";
import { checkStillDown } from "./still-down.ts";

const found = (names: string) => Array.from(names).map((name) => ({ name, what: `pod ${name}` }));
const THREE = ["Pod a.", "Pod b.", "Pod c."];

test.each<[Some<Collected>, string[]]>([
  [{}, []],
  [{ down: { found: found("abc") } }, THREE],
  [{ down: { found: found("abcde") } }, [...THREE, "Also still down: d, e."]],
  [{ down: { found: found("abcde"), more: 7 } }, [...THREE, "Also still down: d, e and 7 more."]],
  [{ down: { found: found("a"), isExcused: true } }, []],
])("what is still down fails a run, unless it is excused (%#)", (facts, texts) => {
  expect(inEnglish(checkStillDown(some({ collected: runWith(facts) })))).toEqual(
    texts.map((text) => ({ verdict: "missed", text })),
  );
});
