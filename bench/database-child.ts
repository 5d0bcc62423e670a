// Runs one rehearsal in its own process, to measure its peak memory in isolation.
import { restoreDatabase } from "../src/features/backups/database/restore.ts";
import { monoMs } from "../src/util/clock.ts";

const [from = "", note = ""] = process.argv.slice(2);
const op = {
  op: "backup.restoreDatabase",
  tag: "bench",
  from,
  user: "postgres",
  query: "",
  prints: "",
  timeoutMs: 3_600_000,
} as const;
const startedMs = monoMs();
const { inspection, tookMs } = await restoreDatabase(
  op,
  { note, env: process.env },
  new AbortController().signal,
);
const ms = monoMs() - startedMs;
const problem = inspection.findings.find(({ answer }) => answer === "no" || answer === "unknown");
if (problem !== undefined) throw new Error(problem.note);
console.log(
  JSON.stringify({
    ms,
    also: {
      "peak RSS MiB": process.resourceUsage().maxRSS / 1024,
      "ms after the restore": ms - tookMs,
    },
  }),
);
