// Runs probes in a separate process that a test can freeze with SIGSTOP. Prints one JSON line per
// event.
import { SAMPLE } from "../../../src/core/probe.ts";
import type { Connection } from "../../../src/core/target/target.ts";
import { startProbes } from "../../../src/probes/client.ts";
import { monoMs } from "../../../src/util/clock.ts";

const connection = JSON.parse(process.argv[2] ?? "null") as Connection;
const signal = new AbortController().signal;
const say = (value: object): void => void process.stdout.write(`${JSON.stringify(value)}\n`);
const run = await startProbes(
  {
    connection,
    expectedVoters: 3,
    probes: [{ id: "write", type: "etcd-write", everyMs: 20, deadlineMs: 3000, params: {} }],
    sentinel: { everyMs: 50, deadlineMs: 3000 },
    runId: "child",
    monoAnchorMs: monoMs(),
    batchEveryMs: 100,
  },
  {
    onSamples: (row, samples) =>
      say({
        row,
        shots: samples,
        notSampled: samples.filter((sample) => sample[1] === SAMPLE.notSampled).length,
      }),
    onSentinel: (writes) => say({ writes }),
    onStall: (fromMs, toMs) => say({ stall: toMs - fromMs }),
    onError: (line) => say({ error: line }),
  },
  signal,
);
say({ ready: run.rows.length });
process.stdin.once("data", () => {
  void run.stop(signal).then(() => process.exit(0));
});
