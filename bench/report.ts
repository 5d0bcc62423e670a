// Compares folding and rendering a journal of a million samples with just parsing the same lines.
import { foldRun } from "../src/measure/fold/fold.ts";
import { printRecord } from "../src/measure/fold/print-record.ts";
import { renderHtml } from "../src/report/run/document.ts";
import {
  all,
  type Behaviour,
  crashRun,
  down,
  heldRequests,
  NOT_SAMPLED,
  row,
} from "../test/support/synthetic-run.ts";
import { compare, type Group, measure } from "./compare.ts";

const ROUNDS = { warmUp: 1, kept: 7 };
const SAMPLES = 1_000_000;
/**
 * Four probes at ten endpoints: more than a three-node control plane with its pods and load
 * balancers needs.
 */
const PROBES = ["etcd-write", "etcd-read", "api-write", "api-read"] as const;
const ENDPOINTS = 10;

/**
 * The worst case for a chart: an outage, one failed sample in 500, and one skipped sample in 700.
 */
function noisyBehaviour(index: number): Behaviour {
  const flaky: Behaviour = (dueMs) => {
    const n = Math.round(dueMs / 20) + index * 37;
    if (n % 500 === 0) return { code: "refused", afterMs: 3 };
    return n % 700 === 0 ? NOT_SAMPLED : 2;
  };
  return all(index % 10 === 0 ? down(10_000, 25_000) : heldRequests(10_000, 11_000), flaky);
}

/** Building the report of a long run. */
export const reportGroup: Group = {
  name: "report",
  unable: async () => null,
  run: async (progress) => {
    const rows = PROBES.flatMap((probe, at) =>
      Array.from({ length: ENDPOINTS }, (_, index) =>
        row({ row: at * ENDPOINTS + index, probe, type: probe, endpoint: `node-${index + 1}` }),
      ),
    );
    const events = crashRun({
      rows: rows.map((each, index) => ({ row: each, behave: noisyBehaviour(index) })),
      untilMs: (SAMPLES / rows.length) * (rows[0]?.everyMs ?? 0),
    });
    const lines = events.map((event) => JSON.stringify(event));
    const pageBytes = (): number =>
      Buffer.byteLength(renderHtml(printRecord(foldRun(events, { head: "", problem: null })), {}));
    return [
      await compare(
        {
          group: "report",
          name: `fold and render 1,000,000 samples of ${rows.length} rows`,
          ours: "foldRun and renderHtml",
          peer: "JSON.parse of the same lines",
          notes: [`the page has ${pageBytes()} bytes (at most 300,000 wanted)`],
        },
        ROUNDS,
        () => measure(() => void pageBytes()),
        () => measure(() => lines.forEach((line) => void JSON.parse(line))),
        progress,
      ),
    ];
  },
};
