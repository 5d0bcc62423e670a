// Compares startup and journal folding with equivalent work in plain Node.
import { spawnSync } from "node:child_process";
import { copyFileSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { foldRun } from "../src/measure/fold/fold.ts";
import { crashRun, heldRequests, row } from "../test/support/synthetic-run.ts";
import { compare, type Group, measure } from "./compare.ts";

const ROUNDS = { warmUp: 1, kept: 9 };
const SAMPLES = 1_000_000;
const bin = fileURLToPath(new URL("../bin/firedrill.js", import.meta.url));
const root = fileURLToPath(new URL("..", import.meta.url));

function node(args: readonly string[]): () => void {
  return () => {
    const run = spawnSync(process.execPath, [...args], { cwd: root, stdio: "ignore" });
    if (run.status !== 0) throw new Error(`${args.join(" ")} ended with ${run.status}`);
  };
}

/** The comparisons that need nothing but Node. */
export const processGroup: Group = {
  name: "process",
  unable: async () => null,
  run: async (progress) => {
    const group = "process";
    const empty = () => measure(node(["-e", "0"]));
    const start = await compare(
      { group, name: "start", ours: "firedrill --help", peer: "node -e 0" },
      ROUNDS,
      () => measure(node([bin, "--help"])),
      empty,
      progress,
    );
    const validate = await compare(
      {
        group,
        name: "validate one playbook",
        ours: "firedrill validate",
        peer: "node -e 0",
      },
      ROUNDS,
      () => measure(node([bin, "validate", "playbooks/etcd/leader-crash.yaml"])),
      empty,
      progress,
    );
    const many = mkdtempSync(join(tmpdir(), "firedrill-bench-"));
    for (let index = 0; index < 1000; index++)
      copyFileSync(join(root, "playbooks/etcd/leader-crash.yaml"), join(many, `${index}.yaml`));
    const parseAll = `for (const name of fs.readdirSync(process.argv[1])) require("yaml").parse(fs.readFileSync(path.join(process.argv[1], name), "utf8"))`;
    const validateMany = await compare(
      {
        group,
        name: "validate 1,000 playbooks",
        ours: "firedrill validate",
        peer: "the YAML parser alone",
      },
      { warmUp: 1, kept: 3 },
      () => measure(node([bin, "validate", many])),
      () => measure(node(["-e", parseAll, many])),
      progress,
    ).finally(() => rmSync(many, { recursive: true }));
    const rows = [0, 1, 2].map((index) => row({ row: index, endpoint: `m${index + 1}` }));
    const events = crashRun({
      rows: rows.map((each) => ({ row: each, behave: heldRequests(10_000, 11_000) })),
      untilMs: (SAMPLES / rows.length) * (rows[0]?.everyMs ?? 0),
    });
    const lines = events.map((event) => JSON.stringify(event));
    const fold = await compare(
      {
        group,
        name: "fold 1,000,000 samples",
        ours: "foldRun",
        peer: "JSON.parse of the same lines",
      },
      ROUNDS,
      () => measure(() => void foldRun(events, { head: "", problem: null })),
      () => measure(() => lines.forEach((line) => void JSON.parse(line))),
      progress,
    );
    return [start, validate, validateMany, fold];
  },
};
