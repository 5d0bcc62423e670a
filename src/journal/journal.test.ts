import {
  appendFileSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import type { EventBody } from "../core/records/event.ts";
import { say } from "../text/say.ts";
import { monoMs } from "../util/clock.ts";
import { CHAIN_START, continueJournal, createJournal, readJournal } from "./journal.ts";

let dir = "";
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), "fd-journal-"));
});
afterEach(() => rmSync(dir, { recursive: true, force: true }));

const note = (text: string): EventBody => ({ type: "note", data: { kind: "evidence", text } });

function writeJournal(): string {
  const file = join(dir, "events.jsonl");
  const journal = createJournal(file, monoMs(), () => undefined);
  journal.append(note("one"));
  journal.append(note("two"));
  journal.append({ type: "run.sealed", data: { events: 2 } });
  journal.close();
  return file;
}

test("a journal reads back complete, sealed and in order, with its chain starting at zero", () => {
  const read = readJournal(writeJournal());
  expect(read.problem).toBeNull();
  expect(read.sealed).toBe(true);
  expect(read.events.map(({ seq, type }) => [seq, type])).toEqual([
    [0, "note"],
    [1, "note"],
    [2, "run.sealed"],
  ]);
  expect(read.events[0]?.prev).toBe(CHAIN_START);
});

test("an edited line is detected at the next line", () => {
  const file = writeJournal();
  writeFileSync(file, readFileSync(file, "utf8").replace("one", "eno"));
  const read = readJournal(file);
  expect(read.problem).toEqual(say`line ${2} breaks the journal's hash chain`);
  expect(read.sealed).toBe(false);
  expect(read.events).toHaveLength(1);
});

test("each line has its own salt, so its digest reveals nothing about its content", () => {
  const file = writeJournal();
  const salts = readFileSync(file, "utf8")
    .trim()
    .split("\n")
    .map((line) => (JSON.parse(line) as { readonly salt?: string }).salt ?? "");
  expect(salts.every((salt) => /^[0-9a-f]{16}$/.test(salt))).toBe(true);
  expect(new Set(salts).size).toBe(salts.length);
});

test("a removed line breaks the chain", () => {
  const file = writeJournal();
  const lines = readFileSync(file, "utf8").split("\n");
  writeFileSync(file, [lines[0], ...lines.slice(2)].join("\n"));
  expect(readJournal(file).problem).toEqual(say`line ${2} breaks the journal's hash chain`);
});

test("a half-written last line is reported, and a damaged journal is never continued or cut", () => {
  const file = writeJournal();
  truncateSync(file, statSync(file).size - 5);
  const [read, { size }] = [readJournal(file), statSync(file)];
  expect(read.problem).toEqual(say`line ${3} is half-written`);
  expect(read.events).toHaveLength(2);
  expect(() => continueJournal(file, monoMs(), () => undefined)).toThrow("damaged");
  expect(statSync(file).size).toBe(size);
});

test("an unchained line after the seal is detected", () => {
  const file = writeJournal();
  appendFileSync(file, `${JSON.stringify({ seq: 3, type: "note", prev: "0", data: {} })}\n`);
  expect(readJournal(file).problem).toEqual(say`line ${4} breaks the journal's hash chain`);
});

test("secrets are redacted before they reach the file", () => {
  const file = join(dir, "events.jsonl");
  const journal = createJournal(file, monoMs(), () => undefined);
  journal.append(
    note("url https://admin:hunter2@etcd:2379 password=hunter3 Authorization: Bearer abcdefg"),
  );
  journal.append(note("-----BEGIN EC PRIVATE KEY-----\nMHcCAQEE\n-----END EC PRIVATE KEY-----"));
  journal.close();
  const text = readFileSync(file, "utf8");
  for (const secret of ["hunter2", "hunter3", "abcdefg", "MHcCAQEE"])
    expect(text).not.toContain(secret);
  expect(readJournal(file).problem).toBeNull();
});
