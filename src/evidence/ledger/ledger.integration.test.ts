import {
  appendFileSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { errorWith, reports } from "../../../test/support/message-values.ts";
import { invokeCli } from "../../../test/support/run-cli.ts";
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

const line = (
  run: string,
  event: "opened" | "closed",
  over: Partial<LedgerInput> = {},
): LedgerInput => ({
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
const write = (kept: readonly (string | undefined)[]): void =>
  writeFileSync(file(), kept.map((each) => `${each ?? ""}\n`).join(""));
const wordsOf = (found: readonly Message[]): readonly string[] =>
  found.map((problem) => messageText(problem));
const problems = (): readonly string[] => wordsOf(readLedger(dir).problems);

test("entries form a hash chain, and each moves the head", () => {
  const first = appendLedger(dir, line("a", "opened"));
  const second = appendLedger(dir, line("a", "closed"));
  const read = readLedger(dir);
  expect(read.problems).toEqual([]);
  expect(read.head).toBe(second);
  expect(read.entries[1]?.prev).toBe(first);
  expect(read.lines.map(({ digest }) => digest)).toEqual([first, second]);
});

test("a missing ledger reads as empty", () => {
  expect(readLedger(join(dir, "nowhere"))).toMatchObject({
    entries: [],
    problem: null,
    problems: [],
  });
});

describe("damage is reported and the other lines are still read", () => {
  beforeEach(() => attempts("a", "b", "c"));

  test("removed entries are reported by number", () => {
    const all = lines();
    write([all[0], all[1], all[4], all[5]]);
    expect(problems()).toEqual([reports("2", "3", "missing", "line 3")]);
    expect(readLedger(dir).entries.map(({ run }) => run)).toEqual(["a", "a", "c", "c"]);
  });

  test("removed first entries are reported", () => {
    write(lines().slice(2));
    expect(problems()).toEqual([reports("0", "1", "missing", "line 1")]);
  });

  test("removed first entries are detected despite renumbering", () => {
    write(
      lines()
        .slice(2)
        .map((each) =>
          each.replace(/^\{"seq":(\d+)/, (_all, seq: string) => `{"seq":${Number(seq) - 2}`),
        ),
    );
    expect(problems()[0]).toEqual(reports("line 1", "not the first entry"));
  });

  test("an edited line breaks the chain", () => {
    write(
      lines().map((each, index) => (index === 3 ? each.replace('"passed"', '"failed"') : each)),
    );
    expect(problems()).toEqual([reports("hash chain breaks", "line 5")]);
    expect(readLedger(dir).entries).toHaveLength(6);
  });

  test("swapped lines are reported", () => {
    const all = lines();
    write([all[0], all[1], all[4], all[3], all[2], all[5]]);
    expect(problems()).toContainEqual(reports("line 4", "moved", "3", "5"));
  });

  test("an invalid line is reported once", () => {
    write(lines().map((each, index) => (index === 2 ? "x" : each)));
    expect(problems()).toEqual([
      reports("line 3", "not a ledger entry"),
      reports("entry 3", "run b", "no entry records its start"),
    ]);
  });

  test.each([
    ["a field of another type", (each: string): string => each.replace('"run":"b"', '"run":7')],
    [
      "an outcome that is none",
      (each: string): string => each.replace('"outcome":null', '"outcome":"great"'),
    ],
    ["JSON that is no object", (): string => "[1]"],
  ])("%s", (_what, change) => {
    write(lines().map((each, index) => (index === 2 ? change(each) : each)));
    expect(problems()[0]).toEqual(reports("line 3", "not a ledger entry"));
  });

  test("a torn last line is reported, and the next append truncates it", () => {
    appendFileSync(file(), lines()[0]?.slice(0, 40) ?? "");
    expect(problems()).toEqual(["line 7 is cut off"]);
    attempts("d");
    expect(problems()).toEqual([]);
    expect(readLedger(dir).entries.at(-1)).toMatchObject({ run: "d", seq: 7 });
  });

  test("a last line that lacks only its newline is kept", () => {
    writeFileSync(file(), lines().join("\n"));
    attempts("d");
    expect([problems(), readLedger(dir).entries.length]).toEqual([[], 8]);
  });

  test("appending after damage adds no new problem", () => {
    write(
      lines().map((each, index) => (index === 3 ? each.replace('"passed"', '"failed"') : each)),
    );
    attempts("d");
    expect(problems()).toHaveLength(1);
  });

  test("an entry closed without opening, opened twice or closed with other details is reported", () => {
    appendLedger(dir, line("x", "closed"));
    appendLedger(dir, line("a", "opened"));
    appendLedger(dir, line("b", "closed", { playbook: "q" }));
    expect(problems()).toEqual([
      reports("entry 6", "run x", "no entry records its start"),
      reports("0", "7", "both record the start", "run a"),
      reports("run b", "disagree about its playbook"),
    ]);
  });

  test("closing a run twice is allowed, as recover does", () => {
    appendLedger(dir, line("b", "closed", { outcome: "aborted" }));
    expect(problems()).toEqual([]);
  });
});

describe("checking the ledger against run journals", () => {
  /** Creates a run folder whose journal has only the first and last lines that anchors need. */
  function attempt(
    run: string,
    over: { readonly sealed?: boolean; readonly outcome?: string; readonly closed?: boolean } = {},
  ): void {
    const ledgerHead = appendLedger(dir, line(run, "opened"));
    mkdirSync(join(dir, run));
    const seal = JSON.stringify({ type: "run.sealed", data: { events: 2 } });
    const journal = [
      JSON.stringify({ type: "run.started", data: { run, ledgerHead } }),
      JSON.stringify({ type: "run.finished", data: { outcome: over.outcome ?? "passed" } }),
      ...(over.sealed === false ? [] : [seal]),
    ];
    writeFileSync(join(dir, run, "events.jsonl"), `${journal.join("\n")}\n`);
    if (over.closed !== false)
      appendLedger(
        dir,
        line(run, "closed", { journalHead: over.sealed === false ? null : sha256(seal) }),
      );
  }
  const check = (): readonly string[] =>
    wordsOf(checkAgainstRuns(readLedger(dir), readAnchors(dir)).problems);

  beforeEach(() => {
    attempt("a");
    attempt("b");
  });

  test("an intact ledger agrees with its runs", () => {
    expect(check()).toEqual([]);
  });

  test("truncation is detected although the chain is intact", () => {
    write(lines().slice(0, 2));
    expect(problems()).toEqual([]);
    expect(check()).toEqual([reports("run b", "missing", "firedrill ledger merge", "removed")]);
  });

  test("a removed closing line is detected", () => {
    write(lines().slice(0, 3));
    expect(check()).toEqual([reports("run b", "ended", "does not record its end")]);
  });

  test("an edited last line is detected although the chain is intact", () => {
    write(
      lines().map((each, index) => (index === 3 ? each.replace('"passed"', '"refused"') : each)),
    );
    expect(problems()).toEqual([]);
    expect(check()).toEqual([reports("entry 3", "run b", "refused", "passed")]);
  });

  test("an edited opening line is detected", () => {
    write(lines().map((each, index) => (index === 2 ? each.replace('"me"', '"you"') : each)));
    expect(check()).toEqual([reports("entry 2", "run b", "no longer matches the digest")]);
  });

  test("a truncated or replaced journal is detected", () => {
    appendFileSync(
      join(dir, "b", "events.jsonl"),
      `${JSON.stringify({ type: "run.sealed", data: { events: 3 } })}\n`,
    );
    expect(check()).toEqual([reports("entry 3", "run b", "does not match the journal")]);
  });

  test("a run that references another run's entry is reported", () => {
    const journal = join(dir, "b", "events.jsonl");
    writeFileSync(journal, readFileSync(journal, "utf8").replace('"run":"b"', '"run":"z"'));
    expect(check()).toEqual([reports("run z", "entry 2", "does not record the run's start")]);
  });

  test("a journal without a start is a problem, and a running attempt is only listed as open", () => {
    attempt("c", { sealed: false, closed: false });
    mkdirSync(join(dir, "d"));
    writeFileSync(join(dir, "d", "events.jsonl"), "{}\n");
    rmSync(join(dir, "a"), { recursive: true });
    const {
      problems: found,
      open,
      withoutFolder,
    } = checkAgainstRuns(readLedger(dir), readAnchors(dir));
    expect(wordsOf(found)).toEqual([reports("d", "not refer")]);
    expect(open).toEqual(["c"]);
    expect(withoutFolder).toMatchObject([{ run: "a" }]);
  });
});

describe("merging", () => {
  let one = "";
  let two = "";
  beforeEach(() => {
    attempts("a", "b");
    one = text();
    rmSync(file());
    // Entries are ordered by time, so wait for the next millisecond.
    for (const ms = Date.now(); Date.now() <= ms;);
    attempts("c");
    two = text();
  });
  const merge = (...texts: readonly string[]): string =>
    mergeLedgers(texts.map((each, index) => ({ name: `in${index}`, text: each }))).text;

  test("the merged ledger has every source line verbatim in time order, with intact chains", () => {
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

  test("merging is deterministic for reordered, repeated and already merged sources", () => {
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
    expect(() => merge(one, one.replace('"passed"', '"failed"'))).toThrow(
      errorWith("JOURNAL_DAMAGED", "two copies", "line 2"),
    );
  });

  test("a source keeps its order even if its clock went back", () => {
    const back = one
      .split("\n")
      .map((each, index) =>
        index === 3 ? each.replace(/"ts":"[^"]*"/, '"ts":"2020-01-01T00:00:00.000Z"') : each,
      )
      .join("\n");
    expect(readMerged(merge(back, two)).problems).toEqual([]);
  });

  test("damage in a source and lines removed from the merged file are reported", () => {
    const damaged = one.split("\n").filter((_each, index) => index !== 1);
    const merged = merge(damaged.join("\n"), two);
    const id = sha256(damaged[0] ?? "").slice(0, 12);
    expect(wordsOf(readMerged(merged).problems)).toEqual([
      reports(id, "entry 1", "missing", "line 2"),
    ]);
    const whole = merge(one, two).split("\n");
    const cut = wordsOf(
      readMerged(whole.filter((_each, index) => index !== 4).join("\n")).problems,
    );
    expect(cut[0]).toEqual(reports("entry 4", "missing", "line 5"));
    expect(cut[1]).toMatch(/^source [0-9a-f]{12}: entry 0 is missing before line 1$/);
  });

  test("a run in two sources is reported", () => {
    const other = two.replaceAll('"run":"c"', '"run":"a"');
    expect(wordsOf(readMerged(merge(one, other)).problems)).toContainEqual(
      reports("run a", "more than one source"),
    );
  });

  test("a merged ledger in a reports folder can be read but not appended to", () => {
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
    for (const name of [".", "ledgers"])
      expect((await invokeCli(dir, "ledger", "verify", name)).code).toBe(0);
    attempts("own");
    expect([readLedger(dir).entries.length, problems()]).toEqual([10, []]);
  });

  test.each<readonly [string, (text: string) => string]>([
    ["an edited line", (all) => all.replace('"passed"', '"failed"')],
    ["a last line that is cut off", (all) => all.slice(0, -5)],
    ["another text", () => "hello\n"],
  ])("with %s fails verification, and its other ledgers are still read", (_what, change) => {
    const one = join(dir, "ledgers", "a.jsonl");
    writeFileSync(one, change(readFileSync(one, "utf8")));
    expect(problems()).toHaveLength(1);
    expect(readLedger(dir).entries.map(({ run }) => run)).toContain("b2");
  });
});

test("an empty ledger file fails verification", async () => {
  write([]);
  expect((await invokeCli(dir, "ledger", "verify", ".")).code).toBe(2);
});
