// Every sentence that can reach a report has its Chinese, also those of released versions.

import { expect, test } from "vitest";
import {
  documents,
  inSource,
  isInUse,
  storedTexts,
} from "../../../scripts/translations/texts-in-use.ts";
import { CHINESE } from "../../../src/text/languages.ts";
import releasedCodes from "../../../src/text/released-codes.json" with { type: "json" };
import { messageText, say } from "../../../src/text/say.ts";
import current from "../../../src/text/zh-cn.json" with { type: "json" };
import retired from "../../../src/text/zh-cn-retired.json" with { type: "json" };
import { sha256 } from "../../../src/util/digest.ts";

const { said, repeated, unreadable } = inSource;

/** Commands, and problems with their input, print to a terminal only. */
const OUTSIDE_REPORTS =
  /^(?:features\/[^/]+\/)?(?:cli|api|playbook(?!\/defaults))\/|^app\/|^features\/(?:fleet|offsite)\/(?!report\/)/;

/** Each English text that needs a translation, with its origin. */
const wanted = new Map([
  ...Object.values(releasedCodes).map(
    ([sentence = ""]) => [sentence, "released journals"] as const,
  ),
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

test("`npm run generate` has retired every unused translation", () => {
  expect(Object.keys(current).filter((english) => !isInUse(english))).toEqual([]);
});

test("retired translations are only ever added to", () => {
  expect(sha256(JSON.stringify(Object.entries(retired).slice(0, 2352)))).toBe(
    "1b1930e968e1da28ceb3ebab6d7539d0f3696e673640cda16315ff5f8b6a15e3",
  );
});

test("every translation is in Chinese and keeps its sentence's placeholders", () => {
  const slots = (text: string): readonly string[] =>
    [...text.matchAll(/\{(\d+)[:}]/g)].map(([, index = ""]) => index);
  const wrong = entries.filter(([english, chinese]) => {
    // Only the source shows which slots repeat a value, so a retired sentence may leave out any.
    const isRetired =
      !said.has(english) && (english in retired || wanted.get(english) === "released journals");
    const values = slots(english).filter(
      (index) => !isRetired && !repeated.get(english)?.includes(Number(index)),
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

test("the table of released codes never changes", () => {
  expect(sha256(JSON.stringify(releasedCodes))).toBe(
    "8710e8189c20a21bcb6c920cb58f52ba1018a5899b1bf888332ec6c269944ba0",
  );
});

test("the steps of a playbook have distinct names in Chinese too", () => {
  for (const { metadata, spec } of documents) {
    const translated = (spec?.method ?? []).map(({ name }) => CHINESE.words[name]);
    expect(new Set(translated).size, metadata?.title).toBe(translated.length);
  }
});
