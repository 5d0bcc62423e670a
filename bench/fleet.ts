// Compares the index page of a fleet with a year of weekly drills against just fetching the same
// records.
import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { openBucket } from "../src/features/buckets/clients/bucket.ts";
import { monoMs } from "../src/util/clock.ts";
import { mapAtOnce } from "../src/util/map-at-once.ts";
import { attempt } from "../test/support/attempts.ts";
import { NO_METADATA } from "../test/support/no-metadata.ts";
import { compare, type Group, type Point, type Result } from "./compare.ts";

Object.assign(process.env, NO_METADATA);

const BUCKET = process.env["FIREDRILL_BENCH_BUCKET"];
const WEEKS = 52;
const ROUNDS = { warmUp: 1, kept: 3 };
const bin = fileURLToPath(new URL("../bin/firedrill.js", import.meta.url));
const PRINT_PEAK =
  'data:text/javascript,process.on("exit", () => console.error(process.resourceUsage().maxRSS))';
const { signal } = new AbortController();

async function indexOver(clusters: number, progress: (line: string) => void): Promise<Result> {
  using bucket = openBucket(`${BUCKET}/${clusters}`, process.env);
  const day = (week: number): string =>
    new Date(Date.now() - (WEEKS - week) * 7 * 86_400_000).toISOString().slice(0, 10);
  const text = "Service recovered 2.19 s after pod web-6f7d9c5b8-x2k4p was killed (limit 1 min).";
  const record = Buffer.from(
    JSON.stringify({
      format: 1,
      attempts: Array.from({ length: WEEKS }, (_, week) =>
        attempt(day(week), "passed", { text, subject: "" }),
      ),
    }),
  );
  const keys = Array.from({ length: clusters }, (_, index) => `clusters/cluster-${index}.json`);
  await mapAtOnce(keys, 16, (key) => bucket.put(key, record, {}, signal));
  const ours = (): Point => {
    const startedMs = monoMs();
    const { status, stderr } = spawnSync(
      process.execPath,
      ["--import", PRINT_PEAK, bin, "report", "index", bucket.url],
      {
        encoding: "utf8",
      },
    );
    if (status !== 0) throw new Error(stderr);
    return { ms: monoMs() - startedMs, also: { "peak MiB": Number(stderr) / 1024 } };
  };
  const peer = async (): Promise<Point> => {
    const startedMs = monoMs();
    await mapAtOnce(keys, 32, (key) => bucket.get(key, signal).then(() => null));
    return { ms: monoMs() - startedMs };
  };
  const what = {
    group: "fleet",
    name: `page over ${clusters} clusters`,
    ours: "report index s3://…",
    peer: "GET of every record",
  };
  return await compare(
    { ...what, notes: [`${WEEKS} runs for each cluster; ours includes the start of the process.`] },
    ROUNDS,
    ours,
    peer,
    progress,
  );
}

export const fleetGroup: Group = {
  name: "fleet",
  unable: async () =>
    BUCKET === undefined ? "FIREDRILL_BENCH_BUCKET names no s3://BUCKET/PREFIX to fill" : null,
  run: async (progress) => [await indexOver(1000, progress), await indexOver(4000, progress)],
};
