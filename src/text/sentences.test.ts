import { expect, test } from "vitest";
import { splitLead } from "./sentences.ts";

const twenty = "word ".repeat(20).trim();

test.each([
  ["It took 1.5 s. It passed.", "It took 1.5 s.", "It passed."],
  [
    'Step "Wait. Go" lost 2 rows (no. 4, 5). Why?',
    'Step "Wait. Go" lost 2 rows (no. 4, 5).',
    "Why?",
  ],
  ["写入已恢复。系统自行恢复。", "写入已恢复。", "系统自行恢复。"],
  [`${twenty}: ${twenty}.`, twenty, `${twenty}.`],
  [`${twenty} ${twenty}`, expect.stringMatching(/^(word ?){1,24}…$/), `${twenty} ${twenty}`],
])("the lead of %s has at most 25 words, and nothing is lost", (text, lead, rest) => {
  expect(splitLead(text)).toEqual([lead, rest]);
});
