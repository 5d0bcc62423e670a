// Whatever a shipped playbook, a drill or a check is called has a Chinese name, and names nobody ships any more have none.
import { readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { assertions } from "../src/assertions/index.ts";
import { STARTER } from "../src/cli/commands/init.ts";
import { isExampleSource } from "../src/core/example-source.ts";
import { drills } from "../src/drills/index.ts";
import { zhCn } from "../src/text/zh-cn.ts";

interface Document {
  readonly metadata?: { readonly title?: string; readonly description?: string };
  readonly spec?: {
    readonly method?: readonly { readonly name: string }[];
    readonly objectives?: readonly { readonly source?: string }[];
  };
}

const root = fileURLToPath(new URL("../", import.meta.url));
const documents = ["playbooks", "examples", "src/drills"]
  .flatMap((folder) => readdirSync(`${root}${folder}`, { recursive: true, encoding: "utf8" }).map((name) => `${root}${folder}/${name}`))
  .filter((file) => file.endsWith(".yaml"))
  .map((file) => readFileSync(file, "utf8"))
  .concat(STARTER)
  .map((text) => parse(text) as Document);

const names = documents
  .flatMap(({ metadata, spec }) => [metadata?.title, ...(spec?.method ?? []).map(({ name }) => name)])
  .concat([...drills, ...assertions].map(({ title }) => title))
  .filter((name) => name !== undefined);

test("every title, step, drill and check that is shipped has a Chinese name, and nothing else has", () => {
  expect(new Set(Object.keys(zhCn.words))).toEqual(new Set(names));
});

test("so has every description, and the source of every objective that is not an example", () => {
  const descriptions = documents.flatMap(({ metadata }) => metadata?.description ?? []);
  const sources = documents.flatMap(({ spec }) => (spec?.objectives ?? []).flatMap(({ source }) => source ?? []));
  const missing = [...descriptions, ...sources.filter((source) => !isExampleSource(source))].filter(
    (text) => !Object.hasOwn(zhCn.shipped, text),
  );
  expect(missing).toEqual([]);
});

test("steps of one playbook keep different names", () => {
  for (const { metadata, spec } of documents) {
    const translated = (spec?.method ?? []).map(({ name }) => (zhCn.words as Record<string, string>)[name]);
    expect(new Set(translated).size, metadata?.title).toBe(translated.length);
  }
});
