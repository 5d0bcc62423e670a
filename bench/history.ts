// Compares the index over ten thousand runs with just reading, hashing and parsing the same
// run.json files.
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { RunRecord } from "../src/core/records/record.ts";
import { drills } from "../src/drills/index.ts";
import { buildIndex, writeIndex } from "../src/features/audit/evidence/reports-index.ts";
import { messageText } from "../src/text/say.ts";
import { sha256 } from "../src/util/digest.ts";
import { compare, type Group, measure, type Point } from "./compare.ts";

const RUNS = 10_000;
const ROUNDS = { warmUp: 1, kept: 5 };
/** Time limit for the index: about as long as a user waits without wondering. */
const LIMIT_MS = 5000;
const samples = fileURLToPath(new URL("../test/fixtures/recorded/", import.meta.url));
const DAY_MS = 86_400_000;
/** The files listed in a run's SHA256SUMS. */
const LISTED = [
  "ctrf.json",
  "events.digests",
  "events.jsonl",
  "junit.xml",
  "report.html",
  "report.md",
  "run.json",
];

/**
 * Fills a reports folder with copies of the two sample runs, a day apart, and a matching ledger.
 * Returns the total size of the run.json files.
 */
function fill(reportsDir: string): number {
  const templates = readdirSync(samples)
    .map((name) => join(samples, name, "run.json"))
    .filter((file) => statSync(file, { throwIfNoEntry: false }) !== undefined)
    .map((file) => {
      const text = readFileSync(file, "utf8");
      return { text, record: JSON.parse(text) as RunRecord };
    });
  let bytes = 0;
  let prev = "0".repeat(64);
  let seq = 0;
  const ledger: string[] = [];
  const add = (line: object): string => {
    const text = JSON.stringify({ seq: seq++, ...line, prev });
    ledger.push(text);
    prev = sha256(text);
    return prev;
  };
  for (let at = 0; at < RUNS; at++) {
    const template = templates[at % templates.length];
    if (template === undefined) throw new Error("no samples");
    const { record, text } = template;
    const ts = new Date(Date.parse("2000-01-01T00:00:00.000Z") + at * DAY_MS).toISOString();
    const run = `run-${String(at).padStart(5, "0")}`;
    const both = {
      ts,
      run,
      playbook: record.run.playbook.name,
      target: "local:x",
      operator: "bench",
    };
    const opened = add({
      ...both,
      event: "opened",
      outcome: null,
      exitCode: null,
      detail: null,
      journalHead: null,
    });
    const head = sha256(run);
    add({
      ...both,
      event: "closed",
      outcome: record.outcome,
      exitCode: 0,
      detail: null,
      journalHead: head,
    });
    const own = text
      .replaceAll(record.run.run, run)
      .replace(record.run.ledgerHead, opened)
      .replace(record.journal.head, head)
      .replace(`"startedAt": "${record.startedAt}"`, `"startedAt": "${ts}"`);
    mkdirSync(join(reportsDir, run), { recursive: true });
    writeFileSync(join(reportsDir, run, "run.json"), own);
    // SHA256SUMS is as long as a real run's, although the index never reads the other files.
    const listed = LISTED.map((name) => `${name === "run.json" ? sha256(own) : head}  ${name}\n`);
    writeFileSync(join(reportsDir, run, "SHA256SUMS"), listed.join(""));
    writeFileSync(join(reportsDir, run, "events.jsonl"), "");
    bytes += Buffer.byteLength(own);
  }
  writeFileSync(join(reportsDir, "ledger.jsonl"), `${ledger.join("\n")}\n`);
  return bytes;
}

/** One comparison. It writes half a gigabyte to a temporary folder and deletes it afterwards. */
export const historyGroup: Group = {
  name: "history",
  unable: async () => null,
  run: async (progress) => {
    const dir = mkdtempSync(join(tmpdir(), "fd-bench-history-"));
    try {
      const reportsDir = join(dir, "reports");
      const bytes = fill(reportsDir);
      const names = readdirSync(reportsDir).filter((name) => name.startsWith("run-"));
      const problems: string[] = [];
      const ours = (): Point => {
        const before = process.memoryUsage().rss;
        const cpu = process.cpuUsage();
        const point = measure(() => {
          const input = buildIndex(reportsDir, { asOf: "2027-06-01", drills });
          if (input.runs.length !== RUNS) throw new Error(`${input.runs.length} runs in the index`);
          problems.push(...(input.problems ?? []).map((problem) => messageText(problem)));
          writeIndex(reportsDir, input);
        });
        if (point.ms > LIMIT_MS) progress(`slower than ${LIMIT_MS} ms`);
        const { user, system } = process.cpuUsage(cpu);
        return {
          ...point,
          also: {
            "CPU ms": (user + system) / 1000,
            "RSS grown MiB": Math.max(0, process.memoryUsage().rss - before) / 1024 ** 2,
          },
        };
      };
      const peer = (): Point =>
        measure(() => {
          for (const name of names) {
            const text = readFileSync(join(reportsDir, name, "run.json"));
            const sums = readFileSync(join(reportsDir, name, "SHA256SUMS"), "utf8");
            if (!sums.includes(sha256(text))) throw new Error(`${name} is not what it should be`);
            JSON.parse(text.toString("utf8"));
          }
        });
      const result = await compare(
        {
          group: "history",
          name: `index over ${RUNS} runs`,
          ours: "report index",
          peer: "readFileSync, SHA-256 and JSON.parse of every run.json",
          notes: [
            `${Math.round(bytes / 1024 ** 2)} MiB of run.json in the page cache, a ledger of ${2 * RUNS} lines, limit ${LIMIT_MS} ms`,
          ],
        },
        ROUNDS,
        ours,
        peer,
        progress,
      );
      if (problems.length > 0) throw new Error(`the index found problems: ${problems[0] ?? ""}`);
      return [result];
    } finally {
      rmSync(dir, { recursive: true, force: true });
    }
  },
};
