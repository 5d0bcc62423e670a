// The journals in fixtures/runs and their ledger, as if this version had made the runs.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { RunEvent } from "../../src/core/records/event.ts";
import { judge } from "../../src/measure/fold/fold.ts";
import { sha256 } from "../../src/util/digest.ts";
import { version } from "../../src/util/version.ts";

/** A temporary folder of reports. Tests copy from it, and never write to it. */
export const SAMPLES: string = mkdtempSync(join(tmpdir(), "fd-samples-"));
process.once("exit", () => rmSync(SAMPLES, { recursive: true, force: true }));

const newDigests = new Map<string, string>();

function readLines(name: string): string[] {
  const file = new URL(`../fixtures/runs/${name}`, import.meta.url);
  return readFileSync(file, "utf8").trimEnd().split("\n");
}

/** Returns the line for `value`, with the new digests of the lines that it refers to. */
function relink(original: string, value: unknown): string {
  const line = JSON.stringify(value).replace(/[0-9a-f]{64}/g, (old) => newDigests.get(old) ?? old);
  newDigests.set(sha256(original), sha256(line));
  return `${line}\n`;
}

function writeJournal(run: string): void {
  const lines = readLines(`${run}/events.jsonl`);
  const events = lines.map((line) => JSON.parse(line) as RunEvent);
  for (const { type, data } of events) {
    if (type === "run.started")
      Object.assign(data, {
        tool: { ...data.tool, version: version() },
        accept: [{ probe: "etcd-read", reason: "reads need a leader too" }],
      });
    if (type === "run.sealed") Object.assign(data, { resultDigest: judge(events).resultDigest });
  }
  mkdirSync(join(SAMPLES, run));
  const text = lines.map((line, at) => relink(line, events[at])).join("");
  writeFileSync(join(SAMPLES, run, "events.jsonl"), text);
}

const ledger = readLines("ledger.jsonl").map((line) => {
  const entry = JSON.parse(line) as { event: string; run: string };
  if (entry.event === "closed") writeJournal(entry.run);
  return relink(line, entry);
});
writeFileSync(join(SAMPLES, "ledger.jsonl"), ledger.join(""));
