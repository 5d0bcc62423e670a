// A redacted pack of real runs keeps their results, and holds no digest that confirms a guess.
import { execFileSync } from "node:child_process";
import { globSync, mkdtempSync, readFileSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { invokeCli } from "../../../../test/support/run-cli.ts";
import { mergeLedgers } from "../../../evidence/ledger/merge.ts";
import { readRunRecord } from "../../../evidence/read-run.ts";
import { derivedFiles } from "../../../evidence/reports.ts";
import { appendLedger, ledgerFile } from "../../../journal/ledger.ts";
import { sha256 } from "../../../util/digest.ts";
import { ledgerDigests, redactLedgerLine } from "../evidence/redact/lines.ts";

const root = mkdtempSync(join(tmpdir(), "fd-may-leave-"));
afterAll(() => rmSync(root, { recursive: true, force: true }));

const readLines = (file: string): readonly string[] =>
  readFileSync(file, "utf8").trimEnd().split("\n");

describe.each(["0.2.0", "0.7.0"])("a redacted pack of the runs of %s", (release) => {
  const cwd = mkdtempSync(join(root, "release-"));
  const archive = join(import.meta.dirname, `../../../../test/fixtures/released/${release}.tar.gz`);
  execFileSync("tar", ["-xzf", archive, "-C", cwd]);
  const listCopies = (): readonly string[] =>
    globSync("*/events.jsonl", { cwd: join(cwd, "copy") }).map(dirname);

  test("has every run, with the same measurements", { timeout: 120_000 }, async () => {
    const period = ["--from", "2026-01-01", "--to", "2027-12-31"];
    await invokeCli(
      cwd,
      "report",
      "pack",
      ...period,
      "--redact",
      "--reports",
      "reports",
      "-o",
      "copy",
    );
    const measure = (folder: string): unknown =>
      globSync(join(cwd, folder, "*/events.jsonl"))
        .toSorted()
        .map((file) => {
          const { outcome, objectives } = readRunRecord(dirname(file));
          return [outcome, objectives.map((each) => [each.verdict, each.measuredValue])];
        });
    expect(measure("copy")).toEqual(measure("reports"));
  });

  test("has no digest of a ledger line, a playbook or a cluster", () => {
    const digests = [
      ...readLines(ledgerFile(join(cwd, "reports"))).map((line) => sha256(line)),
      ...listCopies().flatMap((run) => {
        const { playbook, target } = readRunRecord(join(cwd, "reports", run)).run;
        return [playbook.sha256, target.fingerprint];
      }),
    ];
    const found = new Set(
      globSync(join(cwd, "copy/**"))
        .filter((file) => statSync(file).isFile())
        .flatMap((file) => readFileSync(file, "utf8").match(/[\da-f]{64}/g) ?? []),
    );
    expect(found.size).toBeGreaterThan(0);
    expect(digests.filter((digest) => found.has(digest))).toEqual([]);
  });

  test("lacks the salt that each report of the original now shows", () => {
    const [run = ""] = listCopies();
    const { salt = "none" } = readRunRecord(join(cwd, "reports", run)).journal;
    for (const [name, text] of derivedFiles(join(cwd, "reports", run))) {
      expect(text.includes(salt), name).toBe(name !== "events.digests");
      expect(readFileSync(join(cwd, "copy", run, name), "utf8"), name).not.toContain(salt);
    }
    expect(readFileSync(join(cwd, "copy", run, "events.jsonl"), "utf8")).not.toContain(salt);
  });
});

test("a ledger's line has a salt, so its digest may leave without it", () => {
  const dir = join(root, "ledger");
  const attempt = { run: "r", playbook: "p", target: "local:a", operator: "ana" };
  const open = {
    event: "opened",
    outcome: null,
    exitCode: null,
    detail: null,
    journalHead: null,
  } as const;
  const head = appendLedger(dir, { ...attempt, ...open });
  const [line = ""] = readLines(ledgerFile(dir));
  const { salt, ...unsalted } = JSON.parse(line) as { salt: string };
  const copy = (text: string): string =>
    redactLedgerLine(text.trimEnd(), {
      replace: (words) => words.replace("ana", "#"),
      tokenOf: () => "#",
      dropLostExamples: false,
      ledgerDigest: ledgerDigests(text, () => "f".repeat(64)),
    });
  expect(copy(line)).toContain(head);
  expect(copy(line)).not.toContain(salt);
  const old = JSON.stringify(unsalted);
  const merged = mergeLedgers([{ name: "old", text: `${old}\n` }]).text;
  expect(copy(merged)).not.toContain(sha256(old).slice(0, 12));
  expect(copy(merged)).not.toContain(sha256(merged.trimEnd()));
});
