// Commands that read finished runs print Chinese, with no English left, when the flag or locale
// asks for it. Otherwise they print English.

import { appendFileSync, cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { runCli } from "../../../src/cli/main.ts";
import { generateKey } from "../../../src/evidence/keys.ts";
import { writeReports } from "../../../src/evidence/reports.ts";
import { captureIo } from "../../support/run-cli.ts";
import { SAMPLES } from "../../support/sample-runs.ts";
import { type SignedRun, sampleRuns, signedRun } from "../../support/signed-run.ts";

const HAN = /[\u4e00-\u9fff]/;
/** Three English words in a row. Names, IDs, commands and file names have fewer. */
const ENGLISH = /[A-Za-z]{2,} [a-z]{2,} [a-z]{2,}/;

let run: SignedRun;
let broken: SignedRun;
beforeAll(() => {
  run = signedRun();
  const other = sampleRuns.find((name) => !run.run.endsWith(name)) ?? "";
  cpSync(join(SAMPLES, other), join(run.root, "reports", other), { recursive: true });
  writeReports(join(run.root, "reports", other));
  writeFileSync(join(run.root, "review.key"), generateKey(undefined).privatePem, { mode: 0o600 });
  writeFileSync(
    join(run.root, "review.yaml"),
    "reviewer: Bo\ndecision: accepted-with-findings\nreportedTo: Board\nfindings:\n- { title: Slow, severity: high, owner: Al, due: 2020-01-01 }\n- { title: Old, severity: low }\n",
  );
  broken = run.copy();
  broken.write("report.html", "x");
  broken.write("run.json", `${broken.read("run.json").toString()} `);
  broken.write("notes.txt", "x");
  const lines = broken.lines();
  broken.writeLines([...lines.slice(0, 3), ...lines.slice(4)]);
  const ledger = join(broken.root, "reports", "ledger.jsonl");
  writeFileSync(ledger, readFileSync(ledger, "utf8").split("\n").slice(1).join("\n"));
  appendFileSync(ledger, "{");
});
afterAll(() => {
  run[Symbol.dispose]();
  broken[Symbol.dispose]();
});

async function runCommand(
  root: string,
  args: readonly string[],
  env: Readonly<Record<string, string>>,
): Promise<string> {
  const { io, ran } = captureIo(root, { env });
  const { out, err } = ran(await runCli(args, io));
  return `${out}${err}`;
}

const id = (): string => run.run;
const [first = "", second = ""] = sampleRuns;
interface Spoken {
  readonly name: string;
  readonly args: () => readonly string[];
  /** Use the damaged fixture instead of the intact one. */
  readonly isBroken?: true;
}
const COMMANDS: readonly Spoken[] = [
  { name: "report verify", args: () => ["report", "verify", id(), second, first] },
  { name: "report verify with a key", args: () => ["report", "verify", "--key", "run.pub", id()] },
  {
    name: "report verify of what was broken",
    args: () => ["report", "verify", "--key", "run.pub", id()],
    isBroken: true,
  },
  { name: "ledger verify", args: () => ["ledger", "verify"] },
  {
    name: "ledger verify of what was broken",
    args: () => ["ledger", "verify", "--head", "abc"],
    isBroken: true,
  },
  { name: "ledger merge", args: () => ["ledger", "merge", "merged.jsonl", "reports/ledger.jsonl"] },
  {
    name: "ledger merge of what was broken",
    args: () => ["ledger", "merge", "merged.jsonl", "reports/ledger.jsonl"],
    isBroken: true,
  },
  { name: "report index of what was broken", args: () => ["report", "index"], isBroken: true },
  { name: "report diff", args: () => ["report", "diff", first, second] },
  {
    name: "report diff of what was broken",
    args: () => ["report", "diff", id(), id()],
    isBroken: true,
  },
  { name: "report diff of one run", args: () => ["report", "diff", first, first] },
  {
    name: "report diff of quarters",
    args: () => ["report", "diff", "--quarter", "2026Q3", "2026Q4"],
  },
  {
    name: "report diff of empty quarters",
    args: () => ["report", "diff", "--quarter", "2020Q3", "2020Q4"],
  },
  { name: "report trend", args: () => ["report", "trend"] },
  { name: "report trend of what was broken", args: () => ["report", "trend"], isBroken: true },
  { name: "report trend in metrics", args: () => ["report", "trend", "--openmetrics", "x.prom"] },
  {
    name: "report pack",
    args: () => [
      "report",
      "pack",
      "--quarter",
      "2026Q4",
      "--redact",
      "--out",
      `pack-${Math.random()}`,
    ],
  },
  { name: "report review of none", args: () => ["report", "review", second] },
  {
    name: "report review",
    args: () => ["report", "review", id(), "--file", "review.yaml", "--key", "review.key"],
  },
];
const commandRoot = ({ isBroken }: Spoken): string => (isBroken ? broken : run).root;

describe.each(COMMANDS)("$name", (command) => {
  test("prints Chinese by flag or locale, and English otherwise", async () => {
    for (const [extra, env] of [
      [["--lang", "zh-CN"], { LANG: "C" }],
      [[], { LANG: "zh_CN.UTF-8" }],
    ] as const) {
      const output = await runCommand(commandRoot(command), [...command.args(), ...extra], env);
      expect(output).toMatch(HAN);
      // Recorded text (a plan's steps, measured values) appears verbatim in its own column.
      const ours = output.split("\n").filter((line) => !/^ {2}(?:计划|探针|常量|规则) /.test(line));
      expect(
        ours.filter((line) =>
          ENGLISH.test(line.replace(/firedrill \w+ \w+|\(\S+ (?:m?s )?to \S+ m?s\)/g, "")),
        ),
      ).toEqual([]);
    }
    for (const env of [{ LC_ALL: "C", LANG: "zh_CN.UTF-8" }, { LANG: "C.UTF-8" }, {}]) {
      const output = await runCommand(commandRoot(command), command.args(), env);
      expect(output).not.toBe("");
      expect(output).not.toMatch(HAN);
    }
  });
});

test.each(COMMANDS.filter(({ name }) => /verify|diff|trend$|review/.test(name)))(
  "$name: JSON is English in every language",
  async (command) => {
    const output = await runCommand(commandRoot(command), [...command.args(), "--json"], {
      LANG: "zh_CN.UTF-8",
    });
    expect(output).toMatch(/^\{/m);
    expect(output).not.toMatch(HAN);
  },
);

test("a language without a dictionary is refused before anything is written", async () => {
  const args = [
    "report",
    "review",
    second,
    "--file",
    "review.yaml",
    "--key",
    "review.key",
    "--lang",
    "xx",
  ];
  expect(await runCommand(run.root, args, {})).toContain('there is no language "xx"');
  expect(await runCommand(run.root, ["report", "review", second], {})).toContain("not reviewed");
});
