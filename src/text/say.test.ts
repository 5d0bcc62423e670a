import { expect, test } from "vitest";
import { CHINESE } from "./languages.ts";
import { concat, sentence } from "./layout.ts";
import { joinTexts } from "./lists.ts";
import { counted, isMessage, messageJson, messageText, oneOrMany, say } from "./say.ts";

const found = say`${"events.jsonl"}: ${say`entries ${2} to ${3} are missing before line ${12_345}`}`;
const stored = <T>(value: T): T => JSON.parse(JSON.stringify(value)) as T;

test("say returns the sentence and its values as plain data", () => {
  expect(say`node "${"cp-1"}" has ${counted(2, "pod")}`).toEqual({
    say: 'node "{0}" has {1:# pod|# pods}',
    with: ["cp-1", 2],
  });
});

test("nested sentences are printed in one language, even after being stored", () => {
  expect(messageText(stored(found))).toBe(
    "events.jsonl: entries 2 to 3 are missing before line 12345",
  );
  expect(messageText(stored(found), CHINESE)).toBe("events.jsonl：第 12345 行之前缺少记录 2 至 3");
});

test.each([
  [0, "0 pods are"],
  [1, "1 pod is"],
  [12_345, "12\u202f345 pods are"],
])("words agree with %d", (count, words) => {
  expect(messageText(say`${counted(count, "pod")} ${oneOrMany(count, "is", "are")}`)).toBe(words);
});

test("a missing or empty translation falls back to English, and nested messages are still translated", () => {
  expect(messageText(say`brand new: ${say`paused`}{@test}`, CHINESE)).toBe("brand new: 已暂停");
  expect(messageText(say`paused`, { lang: "zh-CN", words: { paused: "" } })).toBe("paused");
  expect(messageText(say`constructor`, CHINESE)).toBe("constructor");
});

test.each(["{1}", "{0:#}", "{@x}", "$&", "paused"])(
  "the value %s is inserted literally",
  (value) => {
    expect(messageText(say`${value}: ${"b"}`, CHINESE)).toBe(`${value}：b`);
  },
);

test("a context distinguishes sentences that are identical in English", () => {
  const both = [say`failed`, say`failed{@call}`];
  expect(both.map((each) => messageText(each))).toEqual(["failed", "failed"]);
  expect(both.map((each) => messageText(each, CHINESE))).toEqual(["未通过", "失败"]);
});

test("layout is rendered in the output language but stored in English", () => {
  const line = concat`- ${sentence(say`paused`)}`;
  expect([line, stored(line)].map((each) => messageText(each, CHINESE))).toEqual([
    "- 已暂停。",
    "- Paused.",
  ]);
});

test("a long list does not overflow the stack", () => {
  const items = Array.from({ length: 50_000 }, () => "a");
  expect(messageText(stored(joinTexts(items, ";")))).toBe(items.join("; "));
});

test("messageJson renders messages in English and leaves other values unchanged", () => {
  const value = { say: "hello", detail: found, names: ["a"], none: null };
  expect(JSON.parse(messageJson(value))).toEqual({ ...value, detail: messageText(found) });
});

test.each([null, "wait.undo", { code: "ENOENT" }, { say: 1 }, { say: "{0}", with: [null] }])(
  "%j is not a stored message",
  (value) => expect(isMessage(value)).toBe(false),
);
