import { appendFileSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { cliIn } from "../../../test/support/run-cli.ts";
import { appendLedger, type LedgerInput } from "../../journal/ledger.ts";
import { isMerged } from "../../journal/ledger-chain.ts";
import { type Message, messageText } from "../../text/say.ts";
import { sha256 } from "../../util/digest.ts";
import { checkAgainstRuns, readAnchors } from "./anchors.ts";
import { mergeLedgers, readMerged } from "./merge.ts";
import { readLedger } from "./read.ts";

let dir = "";
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), "fd-ledger-"));
});
afterEach(() => rmSync(dir, { recursive: true, force: true }));

const line = (run: string, event: "opened" | "closed", over: Partial<LedgerInput> = {}): LedgerInput => ({
  event,
  run,
  playbook: "p",
  target: "local:x",
  operator: "me",
  outcome: event === "closed" ? "passed" : null,
  exitCode: event === "closed" ? 0 : null,
  detail: null,
  journalHead: null,
  ...over,
});

function attempts(...runs: readonly string[]): void {
  for (const run of runs) {
    appendLedger(dir, line(run, "opened"));
    appendLedger(dir, line(run, "closed"));
  }
}

const file = (): string => join(dir, "ledger.jsonl");
const text = (): string => readFileSync(file(), "utf8");
const lines = (): readonly string[] => text().split("\n").slice(0, -1);
const write = (kept: readonly (string | undefined)[]): void => writeFileSync(file(), kept.map((each) => `${each ?? ""}\n`).join(""));
const wordsOf = (found: readonly Message[]): readonly string[] => found.map((problem) => messageText(problem));
const problems = (): readonly string[] => wordsOf(readLedger(dir).problems);

test("attempts chain, and the head moves with each", () => {
  const first = appendLedger(dir, line("a", "opened"));
  const second = appendLedger(dir, line("a", "closed"));
  const read = readLedger(dir);
  expect(read.problems).toEqual([]);
  expect(read.head).toBe(second);
  expect(read.entries[1]?.prev).toBe(first);
  expect(read.lines.map(({ digest }) => digest)).toEqual([first, second]);
});

test("no ledger is an empty one", () => {
  expect(readLedger(join(dir, "nowhere"))).toMatchObject({ entries: [], problem: null, problems: [] });
});

describe("what does not hold is named, and the other lines are still read", () => {
  beforeEach(() => attempts("a", "b", "c"));

  test("removed lines, by their numbers", () => {
    const all = lines();
    write([all[0], all[1], all[4], all[5]]);
    expect(problems()).toEqual(["entries 2 to 3 are missing before line 3"]);
    expect(readLedger(dir).entries.map(({ run }) => run)).toEqual(["a", "a", "c", "c"]);
  });

  test("a removed beginning", () => {
    write(lines().slice(2));
    expect(problems()).toEqual(["entries 0 to 1 are missing before line 1"]);
  });

  test("a removed beginning with the numbers made good", () => {
    write(
      lines()
        .slice(2)
        .map((each) => each.replace(/^\{"seq":(\d+)/, (_all, seq: string) => `{"seq":${Number(seq) - 2}`)),
    );
    expect(problems()[0]).toBe("line 1 does not begin a hash chain: earlier lines are missing");
  });

  test("a changed line", () => {
    write(lines().map((each, index) => (index === 3 ? each.replace('"passed"', '"failed"') : each)));
    expect(problems()).toEqual(["line 5 does not follow the line before it: one of them was edited or replaced"]);
    expect(readLedger(dir).entries).toHaveLength(6);
  });

  test("lines that changed places", () => {
    const all = lines();
    write([all[0], all[1], all[4], all[3], all[2], all[5]]);
    expect(problems()).toContain("line 4 holds entry 3 instead of 5: it was moved or inserted");
  });

  test("a line that is no ledger line, once", () => {
    write(lines().map((each, index) => (index === 2 ? "x" : each)));
    expect(problems()).toEqual(["line 3 is not a ledger entry", "entry 3 ends run b, but no entry starts it: a line is missing"]);
  });

  test.each([
    ["a field of another type", (each: string): string => each.replace('"run":"b"', '"run":7')],
    ["an outcome that is none", (each: string): string => each.replace('"outcome":null', '"outcome":"great"')],
    ["JSON that is no object", (): string => "[1]"],
  ])("%s", (_what, change) => {
    write(lines().map((each, index) => (index === 2 ? change(each) : each)));
    expect(problems()[0]).toBe("line 3 is not a ledger entry");
  });

  test("a torn tail; the next attempt cuts it off and goes on from the last whole line", () => {
    appendFileSync(file(), lines()[0]?.slice(0, 40) ?? "");
    expect(problems()).toEqual(["line 7 is cut off"]);
    attempts("d");
    expect(problems()).toEqual([]);
    expect(readLedger(dir).entries.at(-1)).toMatchObject({ run: "d", seq: 7 });
  });

  test("a line appended behind damage follows from the line that is there", () => {
    write(lines().map((each, index) => (index === 3 ? each.replace('"passed"', '"failed"') : each)));
    attempts("d");
    expect(problems()).toHaveLength(1);
  });

  test("closed and never opened; opened twice; closed as something else", () => {
    appendLedger(dir, line("x", "closed"));
    appendLedger(dir, line("a", "opened"));
    appendLedger(dir, line("b", "closed", { playbook: "q" }));
    expect(problems()).toEqual([
      "entry 6 ends run x, but no entry starts it: a line is missing",
      "run a starts twice, in entries 0 and 7",
      "run b ends with another playbook or target than it started with",
    ]);
  });

  test("closed a second time is what recover does", () => {
    appendLedger(dir, line("b", "closed", { outcome: "aborted" }));
    expect(problems()).toEqual([]);
  });
});

describe("anchors: what the runs' journals say of the ledger", () => {
  /** A folder whose journal has the two ends that count. */
  function attempt(run: string, over: { readonly sealed?: boolean; readonly outcome?: string; readonly closed?: boolean } = {}): void {
    const ledgerHead = appendLedger(dir, line(run, "opened"));
    mkdirSync(join(dir, run));
    const seal = JSON.stringify({ type: "run.sealed", data: { events: 2 } });
    const journal = [
      JSON.stringify({ type: "run.started", data: { run, ledgerHead } }),
      JSON.stringify({ type: "run.finished", data: { outcome: over.outcome ?? "passed" } }),
      ...(over.sealed === false ? [] : [seal]),
    ];
    writeFileSync(join(dir, run, "events.jsonl"), `${journal.join("\n")}\n`);
    if (over.closed !== false) appendLedger(dir, line(run, "closed", { journalHead: over.sealed === false ? null : sha256(seal) }));
  }
  const check = (): readonly string[] => wordsOf(checkAgainstRuns(readLedger(dir), readAnchors(dir)).problems);

  beforeEach(() => {
    attempt("a");
    attempt("b");
  });

  test("a whole ledger agrees with its runs", () => {
    expect(check()).toEqual([]);
  });

  test("a tail that was cut off, which the chain cannot show", () => {
    write(lines().slice(0, 2));
    expect(problems()).toEqual([]);
    expect(check()).toEqual([
      "run b names an entry that is not here: if it comes from another runner or CI job, join the ledgers with firedrill ledger merge; otherwise lines were removed",
    ]);
  });

  test("only the closing line cut off", () => {
    write(lines().slice(0, 3));
    expect(check()).toEqual(["run b has ended, but no entry says so: a line was removed or could not be written"]);
  });

  test("the last line changed, which the chain cannot show either", () => {
    write(lines().map((each, index) => (index === 3 ? each.replace('"passed"', '"refused"') : each)));
    expect(problems()).toEqual([]);
    expect(check()).toEqual(["entry 3 gives run b as refused, but its journal says passed"]);
  });

  test("an opening line changed", () => {
    write(lines().map((each, index) => (index === 2 ? each.replace('"me"', '"you"') : each)));
    expect(check()).toEqual(["entry 2, which starts run b, was edited: the run names another digest"]);
  });

  test("a journal that was cut, or exchanged", () => {
    appendFileSync(join(dir, "b", "events.jsonl"), `${JSON.stringify({ type: "run.sealed", data: { events: 3 } })}\n`);
    expect(check()).toEqual(["entry 3 ends run b with another journal than the one in its folder"]);
  });

  test("a run that names a line of somebody else", () => {
    const journal = join(dir, "b", "events.jsonl");
    writeFileSync(journal, readFileSync(journal, "utf8").replace('"run":"b"', '"run":"z"'));
    expect(check()).toEqual(["run z names entry 2, which does not start it"]);
  });

  test("a folder without a beginning is named; one still running is open and no problem", () => {
    attempt("c", { sealed: false, closed: false });
    mkdirSync(join(dir, "d"));
    writeFileSync(join(dir, "d", "events.jsonl"), "{}\n");
    rmSync(join(dir, "a"), { recursive: true });
    const { problems: found, open, withoutFolder } = checkAgainstRuns(readLedger(dir), readAnchors(dir));
    expect(wordsOf(found)).toEqual(["the journal in d does not name a ledger entry"]);
    expect(open).toEqual(["c"]);
    expect(withoutFolder).toEqual(["a"]);
  });
});

describe("merging", () => {
  let one = "";
  let two = "";
  beforeEach(() => {
    attempts("a", "b");
    one = text();
    rmSync(file());
    // The order is that of time: in the same millisecond there is none.
    for (const ms = Date.now(); Date.now() <= ms; );
    attempts("c");
    two = text();
  });
  const merge = (...texts: readonly string[]): string =>
    mergeLedgers(texts.map((each, index) => ({ name: `in${index}`, text: each }))).text;

  test("every source's lines are in it byte for byte, by time, and both chains hold", () => {
    const merged = merge(one, two);
    const read = readMerged(merged);
    expect(read.problems).toEqual([]);
    expect(read.lines.map(({ entry }) => entry.run)).toEqual(["a", "a", "b", "b", "c", "c"]);
    expect(read.lines.map(({ digest }) => digest).toSorted()).toEqual(
      [...one.split("\n"), ...two.split("\n")]
        .filter((each) => each !== "")
        .map(sha256)
        .toSorted(),
    );
  });

  test("the same sources give the same bytes: in any order, twice, and by way of a merged one", () => {
    const merged = merge(one, two);
    expect(merge(two, one)).toBe(merged);
    expect(merge(one, two, one)).toBe(merged);
    expect(merge(merged, one)).toBe(merged);
    expect(merge(merge(two), merge(one))).toBe(merged);
  });

  test("a source that has grown replaces its older copy", () => {
    const shorter = `${one.split("\n").slice(0, 2).join("\n")}\n`;
    expect(merge(merge(shorter, two), one)).toBe(merge(one, two));
  });

  test("copies that contradict each other are refused", () => {
    expect(() => merge(one, one.replace('"passed"', '"failed"'))).toThrow(/differs from another copy of it in line 2/);
  });

  test("a source's own order stays, also where its clock went back", () => {
    const back = one
      .split("\n")
      .map((each, index) => (index === 3 ? each.replace(/"ts":"[^"]*"/, '"ts":"2020-01-01T00:00:00.000Z"') : each))
      .join("\n");
    expect(readMerged(merge(back, two)).problems).toEqual([]);
  });

  test("damage in a source is carried over and named; so is a line taken out of the merged file", () => {
    const damaged = one.split("\n").filter((_each, index) => index !== 1);
    const merged = merge(damaged.join("\n"), two);
    const id = sha256(damaged[0] ?? "").slice(0, 12);
    expect(wordsOf(readMerged(merged).problems)).toEqual([`source ${id}: entry 1 is missing before line 2`]);
    const whole = merge(one, two).split("\n");
    const cut = wordsOf(readMerged(whole.filter((_each, index) => index !== 4).join("\n")).problems);
    expect(cut[0]).toBe("entry 4 is missing before line 5");
    expect(cut[1]).toMatch(/^source [0-9a-f]{12}: entry 0 is missing before line 1$/);
  });

  test("one run in two sources is named", () => {
    const other = two.replaceAll('"run":"c"', '"run":"a"');
    expect(wordsOf(readMerged(merge(one, other)).problems)).toContain("run a is in more than one source");
  });

  test("no run writes to a merged ledger, and a reports folder may hold one", () => {
    writeFileSync(file(), merge(one, two));
    expect(() => appendLedger(dir, line("d", "opened"))).toThrow(/merged from several/);
    expect(readLedger(dir).entries).toHaveLength(6);
    expect([isMerged(text()), isMerged(one), isMerged("")]).toEqual([true, false, false]);
  });
});

describe("a copy of a bucket", () => {
  beforeEach(() => {
    mkdirSync(join(dir, "ledgers"));
    for (const writer of ["a", "b"]) {
      attempts(`${writer}1`, `${writer}2`);
      renameSync(file(), join(dir, "ledgers", `${writer}.jsonl`));
    }
  });

  test("is read as one ledger, together with the folder's own", async () => {
    expect([readLedger(dir).entries.length, problems()]).toEqual([8, []]);
    for (const name of [".", "ledgers"]) expect((await cliIn(dir, "ledger", "verify", name)).code).toBe(0);
    attempts("own");
    expect([readLedger(dir).entries.length, problems()]).toEqual([10, []]);
  });

  test.each<readonly [string, (text: string) => string]>([
    ["an edited line", (all) => all.replace('"passed"', '"failed"')],
    ["a last line that is cut off", (all) => all.slice(0, -5)],
    ["another text", () => "hello\n"],
  ])("with %s doesn't hold, and its other ledgers are still read", (_what, change) => {
    const one = join(dir, "ledgers", "a.jsonl");
    writeFileSync(one, change(readFileSync(one, "utf8")));
    expect(problems()).toHaveLength(1);
    expect(readLedger(dir).entries.map(({ run }) => run)).toContain("b2");
  });
});

test("an empty file is not a ledger that holds", async () => {
  write([]);
  expect((await cliIn(dir, "ledger", "verify", ".")).code).toBe(2);
});
