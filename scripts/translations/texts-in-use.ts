// The English texts that today's source and playbooks can print.
import { readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { parse } from "yaml";
import { assertions } from "../../src/assertions/index.ts";
import { STARTER } from "../../src/cli/commands/init.ts";
import { isExampleSource } from "../../src/core/example-source.ts";
import { drills } from "../../src/drills/index.ts";
import { DRILL_FOLDERS } from "../drill-folders.ts";
import { sentencesInSource } from "./sentences-in-source.ts";

interface Document {
  readonly metadata?: { readonly title?: string; readonly description?: string };
  readonly spec?: {
    readonly method?: readonly { readonly name: string }[];
    readonly accept?: readonly { readonly reason: string }[];
    readonly objectives?: readonly { readonly source?: string }[];
  };
}

const root = fileURLToPath(new URL("../../", import.meta.url));
export const documents = ["playbooks", "examples", ...DRILL_FOLDERS.values()]
  .flatMap((folder) =>
    readdirSync(`${root}${folder}`, { recursive: true, encoding: "utf8" }).map(
      (name) => `${root}${folder}/${name}`,
    ),
  )
  .filter((file) => file.endsWith(".yaml") && !file.includes("/chart/"))
  .map((file) => readFileSync(file, "utf8"))
  .concat(STARTER)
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
export const inSource = sentencesInSource();

/** Settings whose names or values are composed by targets and stored in English. */
const SETTINGS = [
  ...["controller manager", "scheduler"].flatMap((who) =>
    ["lease duration", "renew deadline", "retry period"].map((what) => `${who} ${what}`),
  ),
  ...["10000", "100000", "2 GiB"].map((value) => `${value} (default)`),
  "1000 ms (each member waits 1 to 2 times that)",
];

/** Runs store these as plain English, and reports translate them. */
export const storedTexts = [
  ...SETTINGS,
  ...names,
  ...descriptions,
  ...sources.filter((source) => !isExampleSource(source)),
];

const inUse = new Set([...storedTexts, ...inSource.said.keys(), ...inSource.plain]);

export function isInUse(english: string): boolean {
  return inUse.has(english);
}
