// Tests the multi-run commands on folders: index, diff, trend and the ledger commands.

import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { failedRecord, hostileRecord, passedRecord, RECORDS } from "../../test/fixtures/record.ts";
import { restoredAfter, startedAs } from "../../test/support/index-entries.ts";
import { unsafeCharacters } from "../../test/support/markup-check.ts";
import { parseMetrics } from "../../test/support/metrics-check.ts";
import { type CliResult, captureIo, invokeCommand } from "../../test/support/run-cli.ts";
import { SAMPLES } from "../../test/support/sample-runs.ts";
import type { Io } from "../app/io.ts";
import { resolveRunFolder } from "../app/verify/verify.ts";
import type { RunRecord } from "../core/records/record.ts";
import { writeReports } from "../evidence/reports.ts";
import { sha256Sums } from "../evidence/sums.ts";
import * as diff from "../features/audit/cli/commands/diff.ts";
import * as index from "../features/audit/cli/commands/report-index.ts";
import * as trend from "../features/audit/cli/commands/trend.ts";
import { buildIndex, indexFiles, writtenAsOf } from "../features/audit/evidence/reports-index.ts";
import { readSummary } from "../features/audit/evidence/run-summary.ts";
import { summarizeRecord } from "../features/audit/report/history/summary.ts";
import type { Command } from "./command.ts";
import * as merge from "./commands/ledger/merge.ts";
import * as verify from "./commands/ledger/verify.ts";

const samples = fileURLToPath(new URL("../../test/fixtures/recorded/", import.meta.url));
let cwd = "";
beforeEach(() => {
  cwd = mkdtempSync(join(tmpdir(), "fd-history-"));
});
afterEach(() => rmSync(cwd, { recursive: true, force: true }));

const run = (command: Command, ...args: readonly string[]): Promise<CliResult<number | string>> =>
  invokeCommand(captureIo(cwd), command, args);

/** Creates a run folder that holds only a record. */
function folder(
  record: RunRecord,
  id: string,
  startedAt = "2026-05-31T09:00:00.000Z",
  indent = 1,
): void {
  const dir = join(cwd, "reports", id);
  mkdirSync(dir, { recursive: true });
  writeFileSync(join(dir, "events.jsonl"), "");
  writeFileSync(
    join(dir, "run.json"),
    `${JSON.stringify({ ...startedAs(record, { run: id }), startedAt }, null, indent)}\n`,
  );
}

/** Copies two fixed runs, with their files rendered by the current code. */
const copySamples = (): void => {
  const reports = join(cwd, "reports");
  cpSync(SAMPLES, reports, { recursive: true });
  for (const name of readdirSync(reports).filter((each) => each.startsWith("2026")))
    writeReports(join(reports, name));
};
/** Edits a sample's run.json after it was checksummed, turning a 1.05 s recovery into 105 ms. */
const editListed = (name: string): void => {
  const dir = join(cwd, "reports", name);
  writeFileSync(join(dir, "SHA256SUMS"), sha256Sums(dir));
  const text = readFileSync(join(dir, "run.json"), "utf8");
  writeFileSync(join(dir, "run.json"), text.replaceAll("1.05 s", "105 ms"));
};
const ledger = (): string => join(cwd, "reports", "ledger.jsonl");

describe("reading summaries", () => {
  test.each(Object.entries(RECORDS))(
    "a partial read of run.json gives the same summary as a full one: %s",
    (name, record) => {
      folder(record(), name);
      const whole = summarizeRecord({
        ...startedAs(record(), { run: name }),
        startedAt: "2026-05-31T09:00:00.000Z",
      });
      expect(readSummary(join(cwd, "reports", name)).summary).toEqual(whole);
    },
  );

  test("a partial read handles text that looks like a key, and other indentation", () => {
    const text = '\n "outcome": "passed",\n "steps": [],';
    const record = { ...hostileRecord(text), outcome: "failed" as const };
    folder(record, "a");
    folder(record, "b", "2026-05-31T09:00:00.000Z", 0);
    const [one, other] = ["a", "b"].map((id) => readSummary(join(cwd, "reports", id)).summary);
    expect(one).toEqual({ ...other, run: "a" });
    expect(one?.outcome).toBe("failed");
    expect(one?.text).toContain('"steps"');
  });

  test("the parts that history does not need are not parsed", () => {
    folder(passedRecord(), "a");
    const file = join(cwd, "reports", "a", "run.json");
    writeFileSync(
      file,
      readFileSync(file, "utf8").replace('\n "guards": [', '\n "guards": ['.replace("[", "[?")),
    );
    expect(readSummary(join(cwd, "reports", "a")).summary?.outcome).toBe("passed");
  });

  test("summaries of the sample runs match their full records", () => {
    for (const name of readdirSync(samples).filter((each) => each.startsWith("2026"))) {
      const record = JSON.parse(readFileSync(join(samples, name, "run.json"), "utf8")) as RunRecord;
      expect(readSummary(join(samples, name)).summary).toEqual(summarizeRecord(record));
    }
  });
});

describe("report index", () => {
  test("writes a page and JSON; the same day gives the same bytes", async () => {
    copySamples();
    const first = await run(index);
    expect(first).toEqual({
      code: 0,
      out: "reports/index.html: 2 runs, 2 attempts in the ledger\n",
      err: "",
    });
    const bytes = ["index.html", "index.json"].map((name) =>
      readFileSync(join(cwd, "reports", name), "utf8"),
    );
    const asOf = writtenAsOf(join(cwd, "reports")) ?? "";
    expect(asOf).toMatch(/^\d{4}-\d{2}-\d{2}$/);
    const { drills } = await import("../drills/index.ts");
    expect(
      Object.values(indexFiles(buildIndex(join(cwd, "reports"), { asOf, drills, planned: [] }))),
    ).toEqual(bytes);
    expect((await run(index, "--json")).out).toBe(bytes[1]);
  });

  test("a missing folder is RUN_UNKNOWN", async () => {
    expect((await run(index)).code).toBe("RUN_UNKNOWN");
  });

  test("a corrupt run folder and a truncated ledger are reported but not fatal", async () => {
    copySamples();
    mkdirSync(join(cwd, "reports", "x"));
    writeFileSync(join(cwd, "reports", "x", "events.jsonl"), "nonsense\n");
    writeFileSync(
      ledger(),
      `${readFileSync(ledger(), "utf8").split("\n").slice(0, 2).join("\n")}\n`,
    );
    const { code, out } = await run(index);
    expect(code).toBe(0);
    expect(out).toMatch(/✗ x: /);
    expect(out).toContain(
      "✗ the ledger's entry for run 20261121T075001Z-total-loss-restore-14b6f6 is missing",
    );
    expect(readFileSync(join(cwd, "reports", "index.html"), "utf8")).toContain(
      "is missing. If the run comes",
    );
  });

  test("--ledger replaces the folder's ledger, and playbooks that never ran are listed", async () => {
    copySamples();
    await run(merge, "fleet.jsonl", "reports/ledger.jsonl");
    rmSync(ledger());
    const without = (await run(index)).out;
    expect(without).toContain("2 runs, 0 attempts");
    expect(without).toContain(
      "✗ there is no ledger, so only attempts with a run folder are listed",
    );
    expect((await run(index, "--ledger", "fleet.jsonl")).out).toBe(
      "reports/index.html: 2 runs, 2 attempts in the ledger\n",
    );
    const never = fileURLToPath(
      new URL("../../playbooks/etcd/leader-partition.yaml", import.meta.url),
    );
    const json = (await run(index, "--json", "--playbooks", never)).out;
    expect(JSON.parse(json)).toMatchObject({
      playbooks: [{ name: "etcd-partition", attempts: 0, overdue: true }, {}, {}],
    });
  });

  test("a run.json that does not match SHA256SUMS is reported and ignored", async () => {
    copySamples();
    const name = "20261121T074944Z-leader-crash-2b00fa";
    const dir = join(cwd, "reports", name);
    writeFileSync(join(dir, "SHA256SUMS"), sha256Sums(dir));
    const whole = await run(index);
    expect(whole.out).toBe("reports/index.html: 2 runs, 2 attempts in the ledger\n");
    editListed(name);
    const problem = `✗ ${name}: run.json does not match SHA256SUMS (see: firedrill report verify ${name})\n`;
    expect((await run(index)).out).toBe(
      `reports/index.html: 1 run, 2 attempts in the ledger\n  ${problem}`,
    );
    const page = readFileSync(join(cwd, "reports", "index.html"), "utf8");
    expect(page).toContain("run.json does not match SHA256SUMS");
    expect(page).not.toContain("105\u00a0ms");
    const trended = await run(trend);
    expect(trended.out).toContain(problem);
    expect(trended.out).not.toContain("105 ms");
    // A SHA256SUMS without the run.json line is rejected too.
    writeFileSync(
      join(dir, "SHA256SUMS"),
      readFileSync(join(dir, "SHA256SUMS"), "utf8").replace(/^.* run\.json\n/m, ""),
    );
    expect((await run(index)).out).toContain(problem);
  });

  test("an invalid review.json is reported", async () => {
    copySamples();
    const name = "20261121T074944Z-leader-crash-2b00fa";
    writeFileSync(join(cwd, "reports", name, "review.json"), "{}");
    expect((await run(index)).out).toContain(`✗ ${name}: review.json is not a valid review`);
  });
});

describe("report diff", () => {
  beforeEach(() => {
    folder(
      restoredAfter(passedRecord(), 1000),
      "20260701T000000Z-etcd-leader-crash-aaaaaa",
      "2026-07-01T00:00:00.000Z",
    );
    folder(
      restoredAfter(passedRecord(), 2000),
      "20261001T000000Z-etcd-leader-crash-bbbbbb",
      "2026-10-01T00:00:00.000Z",
    );
  });

  test("compares two runs by id suffix, and --fail-on slower sets the exit code", async () => {
    const { code, out } = await run(diff, "aaaaaa", "bbbbbb");
    expect(code).toBe(0);
    expect(out).toMatch(/✗ writes-back.*slower/);
    expect((await run(diff, "aaaaaa", "bbbbbb", "--fail-on", "slower")).code).toBe(1);
    expect((await run(diff, "bbbbbb", "aaaaaa", "--fail-on", "slower")).code).toBe(0);
    expect(JSON.parse((await run(diff, "aaaaaa", "bbbbbb", "--json")).out)).toMatchObject({
      schema: "firedrill.dev/diff/v1",
    });
  });

  test("compares two quarters", async () => {
    expect((await run(diff, "--quarter", "2026Q3", "2026Q4")).out).toMatch(
      /✗ writes-back.*1 s +2 s +slower/,
    );
    expect(
      (await run(diff, "--quarter", "2026Q3", "2026Q4", "--fail-on", "slower", "--json")).code,
    ).toBe(1);
  });

  test.each([
    [["aaaaaa"], /name two runs/],
    [["aaaaaa", "bbbbbb", "c"], /name two runs/],
    [["aaaaaa", "zzzzzz"], /no run "zzzzzz"/],
    [["--quarter", "2026Q3", "2026Q5"], /"2026Q5" is not a quarter/],
    [["aaaaaa", "bbbbbb", "--fail-on", "faster"], /--fail-on "faster" is not supported/],
  ])("rejects %o with a clear message", async (args, message) => {
    expect((await run(diff, ...args)).err).toMatch(message);
  });
});

test("report diff reads the journal if run.json does not match its checksum", async () => {
  copySamples();
  const [one, other] = [
    "20261121T074944Z-leader-crash-2b00fa",
    "20261121T075001Z-total-loss-restore-14b6f6",
  ];
  const before = await run(diff, one, other);
  editListed(one);
  const { out, err } = await run(diff, one, other);
  expect(out).toBe(before.out);
  expect(err).toBe(
    `✗ run.json does not match SHA256SUMS (see: firedrill report verify ${one}); the comparison uses the run's journal instead\n`,
  );
});

describe("report trend", () => {
  test("prints text or JSON, and filters by playbook", async () => {
    copySamples();
    expect((await run(trend)).out).toContain(
      "leader-crash: writes-back\n  2026-11-21 07:49:44 UTC  ✓ met  1.05 s  limit 5 s",
    );
    const json = JSON.parse((await run(trend, "--json", "leader-crash")).out) as {
      readonly points: readonly object[];
    };
    expect(json).toMatchObject({ schema: "firedrill.dev/trend/v1" });
    expect(json.points).toHaveLength(3);
    expect((await run(trend, "other")).err).toBe(
      'playbook "other" has never been run; playbooks that have runs: leader-crash, total-loss-restore',
    );
  });

  test("metrics are written atomically and readable by others, with no leftover files", async () => {
    copySamples();
    mkdirSync(join(cwd, "metrics"));
    expect(await run(trend, "--openmetrics", "metrics/f.prom")).toEqual({
      code: 0,
      out: "metrics/f.prom: 2 playbooks\n",
      err: "",
    });
    expect(readdirSync(join(cwd, "metrics"))).toEqual(["f.prom"]);
    expect(
      parseMetrics(readFileSync(join(cwd, "metrics", "f.prom"), "utf8")).length,
    ).toBeGreaterThan(40);
    expect((await run(trend, "--openmetrics", "f.prom", "--json")).code).toBe("USAGE");
  });
});

describe("ledger verify", () => {
  test("passes on an intact ledger and lists what it did not check", async () => {
    copySamples();
    const { code, out } = await run(verify);
    expect(code).toBe(0);
    expect(out).toMatch(
      /^✓ Verified: reports\/ledger.jsonl: 4 lines, 2 attempts, checked against 2 run folders\n/,
    );
    expect(out).toContain(
      "not checked: the runs' own files and signatures (use: firedrill report verify)",
    );
    const { head } = JSON.parse((await run(verify, "--json")).out) as { readonly head: string };
    expect((await run(verify, "--head", head)).code).toBe(0);
    const removed = await run(verify, "--head", "0".repeat(64));
    expect([removed.code, removed.out]).toEqual([
      1,
      expect.stringContaining("no entry has the digest"),
    ]);
  });

  test("a finished attempt without its folder is inconclusive, unless it is before --since", async () => {
    copySamples();
    const [first = "", second = ""] = readdirSync(join(cwd, "reports")).toSorted();
    rmSync(join(cwd, "reports", first), { recursive: true });
    const { code, out } = await run(verify);
    expect([code, out]).toEqual([3, expect.stringContaining(`? run ${first}`)]);
    expect((await run(verify, "--since", "2020-01-01")).code).toBe(3);
    expect((await run(verify, "--since", "2099-01-01")).code).toBe(0);
    expect((await run(verify, "--since", "yesterday")).code).toBe("USAGE");
    rmSync(join(cwd, "reports", second), { recursive: true });
    expect((await run(verify)).code).toBe(3);
    expect(await run(verify, "reports/ledger.jsonl")).toMatchObject({
      code: 0,
      out: expect.stringContaining("only its chain"),
    });
  });

  test.each([
    ["2019Q1", 0],
    ["2020-01-01 – 2099-12-31", 3],
  ])("in a pack of %s, a missing folder exits with %i", async (period, code) => {
    copySamples();
    const reports = join(cwd, "reports");
    rmSync(join(reports, readdirSync(reports).toSorted()[0] ?? ""), { recursive: true });
    writeFileSync(join(reports, "README.md"), `# Firedrill: drills of ${period}\n`);
    writeFileSync(join(reports, "SHA256SUMS"), "");
    expect((await run(verify)).code).toBe(code);
    expect(() => resolveRunFolder({ cwd } as Io, "reports", reports)).toThrow(
      "whole evidence pack",
    );
  });

  test("a truncated ledger is detected from the runs and from a previously noted head", async () => {
    copySamples();
    const { head } = JSON.parse((await run(verify, "--json")).out) as { readonly head: string };
    writeFileSync(
      ledger(),
      `${readFileSync(ledger(), "utf8").split("\n").slice(0, 2).join("\n")}\n`,
    );
    const { code, out } = await run(verify, "--head", head);
    expect(code).toBe(1);
    expect(out.match(/ {2}✗ /g)).toHaveLength(2);
  });

  test("an unclosed attempt is reported but is not an error", async () => {
    copySamples();
    writeFileSync(
      ledger(),
      `${readFileSync(ledger(), "utf8").split("\n").slice(0, 3).join("\n")}\n`,
    );
    rmSync(join(cwd, "reports", "20261121T075001Z-total-loss-restore-14b6f6"), { recursive: true });
    const { code, out } = await run(verify);
    expect([code, out]).toEqual([
      0,
      expect.stringContaining(
        "– run 20261121T075001Z-total-loss-restore-14b6f6 has no recorded end",
      ),
    ]);
  });

  test("a missing ledger is RUN_UNKNOWN", async () => {
    expect((await run(verify)).code).toBe("RUN_UNKNOWN");
  });
});

describe("ledger merge", () => {
  test("never overwrites a runner's ledger, and rejects files that are not ledgers", async () => {
    copySamples();
    expect((await run(merge, "reports/ledger.jsonl", "reports/ledger.jsonl")).err).toContain(
      "exists and is not a merged ledger",
    );
    writeFileSync(join(cwd, "x"), "nonsense\n");
    expect((await run(merge, "out.jsonl", "x")).err).toContain('"x" is not a ledger');
    expect((await run(merge, "out.jsonl", "nowhere")).code).toBe("RUN_UNKNOWN");
    expect(readdirSync(cwd)).not.toContain("out.jsonl");
  });

  test("keeps previously merged entries, and the result verifies against the runs", async () => {
    copySamples();
    await run(merge, "fleet.jsonl", "reports/ledger.jsonl");
    const before = readFileSync(join(cwd, "fleet.jsonl"), "utf8");
    writeFileSync(join(cwd, "empty"), "");
    expect(await run(merge, "fleet.jsonl", "empty")).toEqual({
      code: 0,
      out: "fleet.jsonl: merged 4 lines from 1 source\n",
      err: "",
    });
    expect(readFileSync(join(cwd, "fleet.jsonl"), "utf8")).toBe(before);
    expect((await run(verify, "fleet.jsonl", "--reports", "reports")).out).toContain(
      "checked against 2 run folders",
    );
  });

  test("a damaged source is merged and reported, with exit code 1", async () => {
    copySamples();
    const lines = readFileSync(ledger(), "utf8").split("\n");
    writeFileSync(ledger(), [lines[0], ...lines.slice(2)].join("\n"));
    const { code, out } = await run(merge, "fleet.jsonl", "reports/ledger.jsonl");
    expect([code, out]).toEqual([1, expect.stringContaining("entry 1 is missing before line 2")]);
    expect((await run(verify, "fleet.jsonl")).code).toBe(1);
  });
});

test.each([`<script>\u001b[31m\u202e\u0007"`, "n".repeat(10_000)])(
  "hostile names are inert in every command's output",
  async (name) => {
    folder({ ...hostileRecord(name), outcome: "failed" }, "a", "2026-07-01T00:00:00.000Z");
    folder(failedRecord(), "b", "2026-10-01T00:00:00.000Z");
    writeFileSync(join(cwd, "reports", "b", "review.json"), JSON.stringify({ schema: name }));
    const line = {
      seq: 0,
      ts: name,
      event: "opened",
      run: name,
      playbook: name,
      target: name,
      operator: name,
    };
    const rest = {
      outcome: null,
      exitCode: null,
      detail: null,
      journalHead: null,
      prev: "0".repeat(64),
    };
    writeFileSync(ledger(), `${JSON.stringify({ ...line, ...rest })}\n`);
    for (const args of [
      [index],
      [trend],
      [diff, "a", "b"],
      [diff, "--quarter", "2026Q3", "2026Q4"],
      [verify],
    ] as const) {
      const [command, ...rest] = args;
      const { out, err } = await run(command, ...rest);
      expect(unsafeCharacters(out + err)).toEqual([]);
    }
    const page = readFileSync(join(cwd, "reports", "index.html"), "utf8");
    expect([page.includes("<script"), unsafeCharacters(page)]).toEqual([false, []]);
  },
);
