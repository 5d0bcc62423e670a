// Chinese reports leave none of our text in English and keep the page structure. English files
// don't depend on the writer's language.

import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { sentencesInSource } from "../../../scripts/translations/sentences-in-source.ts";
import type { Io } from "../../../src/app/io.ts";
import type { RunDone } from "../../../src/app/run/run-many.ts";
import type { Command } from "../../../src/cli/command.ts";
import * as recover from "../../../src/cli/commands/recover.ts";
import * as render from "../../../src/cli/commands/report/render.ts";
import { printRuns } from "../../../src/cli/print/runs.ts";
import { terminalReporter } from "../../../src/cli/progress/reporter.ts";
import { drills } from "../../../src/drills/index.ts";
import { readRunRecord } from "../../../src/evidence/read-run.ts";
import { derivedFiles, renderRun } from "../../../src/evidence/reports.ts";
import { verifyRun } from "../../../src/evidence/verify/verify.ts";
import * as index from "../../../src/features/audit/cli/commands/report-index.ts";
import { readJournal } from "../../../src/journal/journal.ts";
import { displayWidth } from "../../../src/report/columns.ts";
import { plainProgress } from "../../../src/report/progress/plain.ts";
import { renderSummary } from "../../../src/report/run/document.ts";
import { CHINESE } from "../../../src/text/languages.ts";
import { ENGLISH, messageText } from "../../../src/text/say.ts";
import { layerOf } from "../../support/layer-of.ts";
import { printedRun } from "../../support/printed-run.ts";
import { SAMPLES } from "../../support/sample-runs.ts";
import { inEnglish, sampleRuns, signedRun } from "../../support/signed-run.ts";
import { crashRun, down, NOT_SAMPLED, SENTINEL_OK } from "../../support/synthetic-run.ts";

const HAN = /[\u4e00-\u9fff]/;

/** Fragments of our English messages, two words or longer, as they appear in a page. */
const PIECES = [...sentencesInSource().said.keys()].flatMap((sentence) => {
  const pieces = sentence.split(/\{[^}]*\}/).map((piece) => piece.trim());
  return pieces.filter((piece) =>
    (pieces.length === 1 ? /[a-z]{2}.* / : /[a-z]+ [a-z]+ [a-z]/i).test(piece),
  );
});

/** Our English text in a page, except for what the journal recorded verbatim. */
function findUntranslated(page: string, recorded: string): readonly string[] {
  // The script embedded in the page is code, so it stays English.
  const plain = page
    .replace(/python3 - events\.jsonl[\s\S]*?\nEND/g, "")
    .replaceAll("&#39;", "'")
    .replaceAll("&quot;", '"')
    .replaceAll("&amp;", "&");
  return PIECES.filter((piece) => plain.includes(piece) && !recorded.includes(piece));
}

function tags(html: string): readonly string[] {
  return [...html.matchAll(/<\/?[a-z][a-z0-9]*/g)]
    .map(([tag]) => tag)
    .filter((tag) => !/^<\/?(?:text|tspan|rect)$/.test(tag));
}

test.each(sampleRuns)("%s in Chinese", (run) => {
  const dir = join(SAMPLES, run);
  const recorded = readFileSync(join(dir, "events.jsonl"), "utf8");
  const [english, chinese] = [renderRun(dir, "html", ENGLISH), renderRun(dir, "html", CHINESE)];
  expect(findUntranslated(english, "").length).toBeGreaterThan(60);
  expect(findUntranslated(chinese, recorded)).toEqual([]);
  expect(findUntranslated(renderRun(dir, "md", CHINESE), recorded)).toEqual([]);
  expect(findUntranslated(renderRun(dir, "github", CHINESE), recorded)).toEqual([]);
  expect(tags(chinese)).toEqual(tags(english));
  expect(chinese).toContain('<html lang="zh-CN">');
  expect(chinese).toContain("均保留记录时的原文");
});

test("formats that machines read do not change with the language", () => {
  const dir = join(SAMPLES, sampleRuns[0] ?? "");
  for (const format of ["json", "junit", "ctrf", "oscal"])
    expect(renderRun(dir, format, CHINESE)).toBe(renderRun(dir, format, ENGLISH));
});

test.each([
  [
    "not sampled",
    { behave: (dueMs: number) => (dueMs > 12_000 && dueMs < 16_000 ? NOT_SAMPLED : 3) },
  ],
  ["down", { behave: down(10_000, 20_000) }],
  ["never back", { behave: down(10_000, 1e9) }],
  ["unproved", { proved: false }],
  ["not undone", { undoVerified: null }],
  [
    "data lost",
    {
      data: {
        ...SENTINEL_OK,
        lost: 3,
        lostMs: 200,
        lostExamples: [1],
        wentBackwards: true,
        revisionNow: 1,
      },
    },
  ],
  ["check unfinished", { data: { ...SENTINEL_OK, complete: false } }],
  ["no data", { data: null }],
  ["not sealed", { seal: false }],
] as const)("the end of a run in Chinese: %s", (_, options) => {
  const events = crashRun(options);
  const recorded = JSON.stringify(events);
  const [english, chinese] = [ENGLISH, CHINESE].map((text) =>
    printedRun(events, { head: "", problem: null, language: text }),
  );
  if (english === undefined || chinese === undefined) throw new Error("unreachable");
  expect({
    ...chinese,
    reasons: [],
    verdict: "",
    headline: "",
    objectives: [],
    notShown: [],
    steps: [],
    harms: [],
    findings: [],
  }).toEqual({
    ...english,
    reasons: [],
    verdict: "",
    headline: "",
    objectives: [],
    notShown: [],
    steps: [],
    harms: [],
    findings: [],
  });
  expect(chinese.objectives.map(({ verdict }) => verdict)).toEqual(
    english.objectives.map(({ verdict }) => verdict),
  );
  expect(findUntranslated(JSON.stringify(chinese), recorded)).toEqual([]);
  for (const width of [60, 80]) {
    const summary = renderSummary(chinese, { color: false, width, language: CHINESE });
    expect(findUntranslated(summary, recorded)).toEqual([]);
    for (const line of summary.split("\n"))
      expect(displayWidth(line), line).toBeLessThanOrEqual(width);
  }
});

test("progress in Chinese", () => {
  const dir = join(SAMPLES, sampleRuns[0] ?? "");
  let output = "";
  const progress = plainProgress(
    { write: (text) => void (output += text) },
    { verbose: true },
    CHINESE,
  );
  for (const event of readJournal(join(dir, "events.jsonl")).events) progress.event(event);
  expect(findUntranslated(output, readFileSync(join(dir, "events.jsonl"), "utf8"))).toEqual([]);
  expect(output).toContain("故障已生效");
});

function makeIo(write: (text: string) => void, cwd: string, env: Io["env"]): Io {
  const sink = { write, columns: 80 };
  return {
    stdout: sink,
    stderr: sink,
    stdin: async () => new Uint8Array(),
    ask: async () => "",
    env,
    cwd,
    reporter: terminalReporter,
    isTTY: false,
    color: false,
    home: cwd,
    user: "tester",
    interrupted: new AbortController().signal,
  };
}

async function runCommand(
  command: Command,
  args: readonly string[],
  cwd: string,
  env: Io["env"],
): Promise<string> {
  let out = "";
  await command.run(
    args,
    makeIo((text) => void (out += text), cwd, env),
  );
  return out;
}

test.each([true, false])(
  "a finished command prints Chinese for people and English with --json (%s)",
  async (json) => {
    const dir = join(SAMPLES, sampleRuns[0] ?? "");
    const [record, shown] = [readRunRecord(dir), readRunRecord(dir, CHINESE)];
    const playbook = { name: "x", title: "x", file: "x" } as unknown as RunDone["playbook"];
    const done = {
      playbook,
      outcome: record.outcome,
      reasons: [],
      runId: "run",
      exitCode: 0,
      dir,
      record,
      shown,
      seed: 1,
    };
    let out = "";
    await printRuns(
      makeIo((text) => void (out += text), SAMPLES, {}),
      [done, done],
      { json, repeat: 1, language: CHINESE },
    );
    if (json) expect(out).not.toMatch(HAN);
    else expect(out).toMatch(/报告：.*\/report\.zh-CN\.html[\s\S]*各演练的报告/);
  },
);

test.each([
  ["the flag", ["--lang", "zh-CN"], { FIREDRILL_LANG: "en" }, true],
  ["Firedrill's variable", [], { FIREDRILL_LANG: "zh-CN", LC_ALL: "C" }, true],
  ["the locale", [], { LANG: "zh_CN.UTF-8" }, true],
  ["LC_ALL before LANG", [], { LC_ALL: "C.UTF-8", LANG: "zh_CN.UTF-8" }, false],
  ["LC_MESSAGES before LANG", [], { LC_ALL: "", LC_MESSAGES: "zh_CN", LANG: "de_DE.UTF-8" }, true],
  ["a locale without a dictionary", [], { LANG: "zh_TW.UTF-8" }, false],
  ["nothing", [], {}, false],
] as const)("the language comes from %s", async (_, args, env, isChinese) => {
  const shown = await runCommand(
    render,
    [...args, "--format", "md", join(SAMPLES, sampleRuns[0] ?? "")],
    SAMPLES,
    env,
  );
  expect(HAN.test(shown)).toBe(isChinese);
});

test("recover prints Chinese too", async () => {
  using run = signedRun();
  expect(await runCommand(recover, ["--lang", "zh-CN"], run.root, {})).toBe("没有需要恢复的内容\n");
});

test("a language without a dictionary is a usage error", async () => {
  const args = ["--lang", "xx", "--format", "md", join(SAMPLES, sampleRuns[0] ?? "")];
  await expect(runCommand(render, args, SAMPLES, {})).rejects.toMatchObject({
    code: "USAGE",
    message: 'there is no language "xx": use en or zh-CN',
  });
});

test("a Chinese page is written beside the signed English one, which stays unchanged", async () => {
  using run = signedRun();
  const before = run.read("report.html");
  const sums = run.read("SHA256SUMS");
  const output = await runCommand(render, ["--lang", "zh", run.dir], run.root, {});
  expect(output).toMatch(/report\.zh-CN\.html：通过：/);
  expect(run.read("report.html")).toEqual(before);
  expect(run.read("SHA256SUMS")).toEqual(sums);
  expect(run.verify()).toMatchObject({ ok: true });
  run.write("report.zh-CN.md", run.read("report.zh-CN.md").toString().replace("达成", "未达成"));
  const sameVersion = {
    keys: [],
    ledger: null,
    rebuild: derivedFiles,
    version: readRunRecord(run.dir).run.tool.version,
  };
  expect(messageText(verifyRun(run.dir, sameVersion).firstProblem ?? "")).toContain(
    "report.zh-CN.md",
  );
  // Another version cannot distinguish an edit from its own wording, and reports that.
  expect(
    inEnglish(verifyRun(run.dir, { ...sameVersion, keys: run.keys, version: "9.9.9" })),
  ).toMatchObject({
    ok: false,
    unconfirmed: true,
    firstProblem: expect.stringContaining("wrote report.zh-CN.md, and no checked signature"),
  });
  await runCommand(render, [run.dir], run.root, {});
  expect(run.verify()).toMatchObject({ ok: true });
  expect(run.read("report.zh-CN.md").toString()).toMatch(HAN);
  expect(run.read("report.zh-CN.html").toString()).toBe(renderRun(run.dir, "html", CHINESE));
  expect(readRunRecord(run.dir).verdict).not.toMatch(HAN);
});

test("the Chinese index is written beside the English one", async () => {
  using run = signedRun();
  const dir = join(run.root, "reports");
  expect(await runCommand(index, [dir], run.root, {})).toContain("reports/index.html: 1 run,");
  expect(existsSync(join(dir, "index.zh-CN.html"))).toBe(false);
  const english = readFileSync(join(dir, "index.html"), "utf8");
  expect(await runCommand(index, ["--lang", "zh-CN", dir], run.root, {})).toContain(
    "reports/index.zh-CN.html：1 次运行",
  );
  const chinese = readFileSync(join(dir, "index.zh-CN.html"), "utf8");
  expect(chinese).toContain(readRunRecord(run.dir, CHINESE).headline);
  expect(readFileSync(join(dir, "index.html"), "utf8")).toBe(english);
  expect(readFileSync(join(dir, "index.json"), "utf8")).not.toMatch(HAN);
  // Drill titles stay as playbooks know them, and "etcd leader" is the same in Chinese.
  const recorded =
    readFileSync(join(run.dir, "../ledger.jsonl"), "utf8") +
    JSON.stringify([...drills.map(({ title }) => title), "etcd leader"]);
  expect(findUntranslated(chinese, recorded)).toEqual([]);
  expect(tags(chinese)).toEqual(tags(english));
});

test("observations and leftovers are recorded as translatable messages", () => {
  const source = fileURLToPath(new URL("../../../src/", import.meta.url));
  const files = readdirSync(source, { recursive: true, encoding: "utf8" }).filter((name) =>
    /^(adds|assertions|drills|runner|targets)/.test(layerOf(name)),
  );
  const sentences = files
    .filter(
      (name) =>
        name.endsWith(".ts") &&
        !name.endsWith(".test.ts") &&
        (!layerOf(name).startsWith("targets") || name.includes("residue")),
    )
    .flatMap(
      (name) =>
        readFileSync(join(source, name), "utf8").match(
          /\b(?:observed|because|reason|text|what): (?:"[^"\s]+ [^"]*"|`[^`\s]+ [^`]*`)/g,
        ) ?? [],
    );
  expect(files.length).toBeGreaterThan(50);
  expect(sentences).toEqual([]);
});
