// A backup from before the run has none of the test writes, so only its age shows what was lost.

import { join } from "node:path";
import { expect, test } from "vitest";
import { EXIT } from "../../src/core/outcome.ts";
import { startOneEtcd, toolsOnPath } from "../support/one-etcd.ts";
import { withoutDefaults } from "../support/without-defaults.ts";
import { tempCli } from "./support/cli.ts";

const PLAYBOOK = withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: old-backup, title: Restore an old backup }
spec:
  baseline: 1s
  objectives: [{ id: little-lost, rpo: 5m }]
  guards: { allowQuorumLoss: true, allowDataLoss: true }
  method: [{ name: Restore, drill: etcd-snapshot-restore, with: { from: ./old.db }, hold: 0s }]
  after: { recoveredFor: 1s, soak: 1s }
`);

test("a new file with 20-minute-old data misses a 5-minute RPO, and the plan states its age", async () => {
  await using cli = tempCli();
  {
    await using etcd = await startOneEtcd(await toolsOnPath());
    const lease = { spec: { renewTime: new Date(Date.now() - 20 * 60_000).toISOString() } };
    await etcd.ctl("put", "/registry/leases/kube-node-lease/node-1", JSON.stringify(lease));
    await etcd.ctl("snapshot", "save", join(cli.dir, "old.db"));
  }
  const { code, stdout, stderr } = await cli.run(["run", cli.file("old-backup.yaml", PLAYBOOK)]);
  expect(code, stdout + stderr).toBe(EXIT.failed);
  const { verdict, plan } = cli.record();
  expect(verdict).toMatch(
    /2\d min.* of writes were lost, based on the age of the restored data \(limit 5 min\)/,
  );
  expect(plan?.steps[0]?.notes?.join("; ")).toMatch(
    /was written 2\d min ago; everything written since is lost for good/,
  );
});
