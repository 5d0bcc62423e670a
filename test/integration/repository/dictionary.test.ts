// Every sentence that can reach a report has its Chinese.

import { expect, test } from "vitest";
import {
  documents,
  inSource,
  isInUse,
  storedTexts,
} from "../../../scripts/translations/texts-in-use.ts";
import { CHINESE } from "../../../src/text/languages.ts";
import { messageText, say } from "../../../src/text/say.ts";
import current from "../../../src/text/zh-cn.json" with { type: "json" };

const { said, repeated, unreadable } = inSource;

/** Commands, and problems with their input, print to a terminal only. */
const OUTSIDE_REPORTS =
  /^(?:features\/[^/]+\/)?(?:cli|api|playbook(?!\/defaults))\/|^app\/|^features\/(?:fleet|offsite)\/(?!report\/)/;

/** Each English text that needs a translation, with its origin. */
const wanted = new Map([
  ...storedTexts.map((text) => [text, "shipped"] as const),
  ...[...said].flatMap(([sentence, files]) =>
    files.filter((file) => !OUTSIDE_REPORTS.test(file)).map((file) => [sentence, file] as const),
  ),
]);
const entries = Object.entries(CHINESE.words);

test("every sentence of a report has a Chinese translation", () => {
  expect(unreadable).toEqual([]);
  expect(
    [...wanted]
      .filter(([english]) => !CHINESE.words[english])
      .map(([english, where]) => `${where}: ${english}`),
  ).toEqual([]);
});

test("a sentence without a translation is printed in English", () => {
  expect(messageText(say`a new sentence about ${say`Drill`}`, CHINESE)).toBe(
    "a new sentence about 演练",
  );
});

test("`npm run generate` has deleted every unused translation", () => {
  expect(Object.keys(current).filter((english) => !isInUse(english))).toEqual([]);
});

test("every translation is in Chinese and keeps its sentence's placeholders", () => {
  const slots = (text: string): readonly string[] =>
    [...text.matchAll(/\{(\d+)[:}]/g)].map(([, index = ""]) => index);
  const wrong = entries.filter(([english, chinese]) => {
    const values = slots(english).filter(
      (index) => !repeated.get(english)?.includes(Number(index)),
    );
    const hasWords = /[a-z]{2}/i.test(english.replace(/\{[^}]*\}/g, ""));
    return (
      values.some((index) => !slots(chinese).includes(index)) ||
      slots(chinese).some((index) => !slots(english).includes(index)) ||
      (hasWords && !/\p{Script=Han}/u.test(chinese))
    );
  });
  expect(wrong).toEqual([]);
});

test("translations use Chinese punctuation and never claim compliance", () => {
  const wrong = /\p{Script=Han}[,.:;?!()]|[,:;?!()]\p{Script=Han}|合规|认证|满足|证明|保证|符合/u;
  expect(entries.filter(([, chinese]) => wrong.test(chinese.replace(/\{\d+:/g, "{")))).toEqual([]);
});

test("the steps of a playbook have distinct names in Chinese too", () => {
  for (const { metadata, spec } of documents) {
    const translated = (spec?.method ?? []).map(({ name }) => CHINESE.words[name]);
    expect(new Set(translated).size, metadata?.title).toBe(translated.length);
  }
});
