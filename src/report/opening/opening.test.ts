import { expect, test } from "vitest";
import { ENGLISH } from "../../text/say.ts";
import { layOutOpening, type Opening } from "./opening.ts";

test("a full screen drops its other notes, and keeps the cause", () => {
  const opening = {
    tone: "failed",
    sign: "✗",
    word: "Failed",
    line: "FAILED",
    sentence: "Workload shop/web is still down.",
    columns: ["What"],
    rows: Array.from({ length: 9 }, (_, n) => [`row ${n}`]),
    cause: "Pod Security rejects its pods.",
    notes: ["Another note."],
    next: { text: "Fix it.", commands: Array(20).fill("firedrill status") },
  } as unknown as Opening;
  const shown = JSON.stringify(layOutOpening(opening, ENGLISH));
  expect(shown).toContain("Pod Security rejects its pods.");
  expect(shown).not.toContain("Another note.");
});
