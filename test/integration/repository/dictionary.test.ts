// The Chinese dictionary has every sentence of the source and of shipped playbooks, and no others.

import { readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { DRILL_FOLDERS } from "../../../scripts/drill-folders.ts";
import { sentencesInSource } from "../../../scripts/translations/sentences-in-source.ts";
import { ARCHIVED_VERSIONS, readReleasedPlaybooks } from "../../../src/app/playbooks/released.ts";
import { assertions } from "../../../src/assertions/index.ts";
import { STARTER } from "../../../src/cli/commands/init.ts";
import { isExampleSource } from "../../../src/core/example-source.ts";
import { drills } from "../../../src/drills/index.ts";
import { CHINESE } from "../../../src/text/languages.ts";
import releasedCodes from "../../../src/text/released-codes.json" with { type: "json" };
import { sha256 } from "../../../src/util/digest.ts";
import retired from "../../fixtures/retired-sentences.json" with { type: "json" };

interface Document {
  readonly metadata?: { readonly title?: string; readonly description?: string };
  readonly spec?: {
    readonly method?: readonly { readonly name: string }[];
    readonly accept?: readonly { readonly reason: string }[];
    readonly objectives?: readonly { readonly source?: string }[];
  };
}

const root = fileURLToPath(new URL("../../../", import.meta.url));
const documents = ["playbooks", "examples", ...DRILL_FOLDERS.values()]
  .flatMap((folder) =>
    readdirSync(`${root}${folder}`, { recursive: true, encoding: "utf8" }).map(
      (name) => `${root}${folder}/${name}`,
    ),
  )
  .filter((file) => file.endsWith(".yaml") && !file.includes("/chart/"))
  .map((file) => readFileSync(file, "utf8"))
  .concat(
    STARTER,
    ARCHIVED_VERSIONS.flatMap((version) => [...readReleasedPlaybooks(version).values()]),
  )
  .map((text) => parse(text) as Document);

const names = documents
  .flatMap(({ metadata, spec }) => [
    metadata?.title,
    ...(spec?.method ?? []).map(({ name }) => name),
  ])
  .concat(documents.flatMap(({ spec }) => (spec?.accept ?? []).map(({ reason }) => reason)))
  .concat([...drills, ...assertions].map(({ title }) => title))
  .filter((name) => name !== undefined);

const descriptions = documents.flatMap(({ metadata }) => metadata?.description ?? []);
const sources = documents.flatMap(({ spec }) =>
  (spec?.objectives ?? []).flatMap(({ source }) => source ?? []),
);
const { said, repeated, plain, unreadable } = sentencesInSource();

/** Settings whose names or values are composed by targets and stored in English. */
const SETTINGS = [
  ...["controller manager", "scheduler"].flatMap((who) =>
    ["lease duration", "renew deadline", "retry period"].map((what) => `${who} ${what}`),
  ),
  ...["10000", "100000", "2 GiB"].map((value) => `${value} (default)`),
  "1000 ms (each member waits 1 to 2 times that)",
];

/** Each English text that needs a translation, with its origin. */
const wanted = new Map([
  ...SETTINGS.map((setting) => [setting, "a setting"] as const),
  ...[...Object.values(releasedCodes).map(([sentence = ""]) => sentence), ...retired].map(
    (sentence) => [sentence, "released journals"] as const,
  ),
  ...[...names, ...descriptions, ...sources.filter((source) => !isExampleSource(source))].map(
    (text) => [text, "shipped"] as const,
  ),
  ...said,
]);
const entries = Object.entries(CHINESE.words);

test("every sentence has a Chinese translation", () => {
  expect(unreadable).toEqual([]);
  expect(
    [...wanted]
      .filter(([english]) => !CHINESE.words[english])
      .map(([english, where]) => `${where}: ${english}`),
  ).toEqual([]);
});

// A sentence that a released version wrote into journals keeps its Chinese: list it in
// fixtures/retired-sentences.json.
test("every Chinese translation is still used", () => {
  expect(
    Object.keys(CHINESE.words).filter((english) => !wanted.has(english) && !plain.has(english)),
  ).toEqual([]);
});

test("every translation is in Chinese and keeps its sentence's placeholders", () => {
  const slots = (text: string): readonly string[] =>
    [...text.matchAll(/\{(\d+)[:}]/g)].map(([, index = ""]) => index);
  const wrong = entries.filter(([english, chinese]) => {
    // Only the source shows which slots repeat a value, so a retired sentence may leave out any.
    const isRetired = !said.has(english) && wanted.get(english) === "released journals";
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
