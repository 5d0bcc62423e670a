// Without a terminal, npx installs and runs a missing package unasked, whoever owns its name.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { globSync } from "tinyglobby";
import { expect, test } from "vitest";

const root = join(import.meta.dirname, "../../..");
const lines = globSync(
  [
    "*.{md,yml}",
    "Dockerfile",
    "{.ci,.github,charts,docs,examples,playbooks,scripts,src,templates}/**",
  ],
  { cwd: root, ignore: ["**/*.{test.ts,br,png,gif}", "**/node_modules/**"] },
).flatMap((file) =>
  (readFileSync(join(root, file), "utf8").match(/^.*\bnp[mx] .*/gm) ?? []).map(
    (line) => `${file}: ${line}`,
  ),
);
const findLines = (pattern: RegExp): string[] => lines.filter((line) => pattern.test(line));

test("every npx has --no", () => {
  expect(findLines(/^templates.*npx --no firedrill/)).not.toEqual([]);
  expect(findLines(/\b(npx|npm exec) (?!--no\b)/)).toEqual([]);
});

test("no option follows the program's name, where npx --no would take it for its own", () => {
  expect(findLines(/npx --no \w\S* -/)).toEqual([]);
});

test("nothing installs Firedrill by its name", () => {
  expect(findLines(/npm (i|install|add)( [-\w=]+)* firedrill(?![-\w])/)).toEqual([]);
});
