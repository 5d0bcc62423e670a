import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { captureIo } from "../../../../test/support/run-cli.ts";
import { runCli } from "../../../cli/main.ts";
import { listAttempts } from "../attempts.ts";

/** Only the first run loses writes. */
const PLAYBOOK = `apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: failover }
spec:
  baseline: 2s
  after: { recoveredFor: 1s, soak: 0s }
  probes:
    rows:
      type: command-ledger
      write: [sh, -c, "echo $0 >> store"]
      list: [sh, -c, "touch lost; grep -vxFf lost store; true"]
      clean: [sh, -c, ": > store"]
      every: 250ms
  objectives: [{ rto: 30s }]
  method:
    - drill: command
      hold: 2s
      with:
        argv: [sh, -c, "touch down; [ -s lost ] || tail -n 3 store > lost"]
        undo: [rm, -f, down]
        effect: { argv: [test, -e, down] }
`;

test("a run that lost writes is tried again neither by --retry nor by a fleet", async () => {
  const dir = mkdtempSync(join(tmpdir(), "fd-retry-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  writeFileSync(join(dir, "drill.yaml"), PLAYBOOK);
  const { io, ran } = captureIo(dir, { env: { PATH: process.env["PATH"] } });
  const args = ["run", "--target", "standalone", "--retry", "drill.yaml"];
  const { code, out, err } = ran(await runCli(args, io));
  expect(code, out + err).toBe(3);
  const ledger = readFileSync(join(dir, "reports", "ledger.jsonl"), "utf8");
  const filing = { writer: "w", cluster: "c", round: null };
  expect(listAttempts(join(dir, "reports"), ledger, filing, true)).toMatchObject([
    { attempt: { outcome: "inconclusive", sawHarm: true } },
  ]);
});
