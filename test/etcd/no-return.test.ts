// On real etcd, a runner that dies past a restore's point of no return loses no acknowledged write.
import { expect, test } from "vitest";
import type { RunEvent } from "../../src/core/records/event.ts";
import { type EtcdLab, killedPlaybook, startEtcdLab } from "../e2e/support/etcd-lab.ts";
import { killAt } from "../e2e/support/killing.ts";
import { shareLab } from "../e2e/support/share-lab.ts";

let lab: EtcdLab;
shareLab(startEtcdLab, async (started) => {
  lab = started;
});

const RESTORE =
  "    - { name: backup, drill: etcd-snapshot }\n    - { name: fault, drill: etcd-snapshot-restore, with: { from: backup } }\n";
const FORCE = "    - { name: fault, drill: etcd-force-new-cluster }\n";

const after = (op: string) => (event: RunEvent) =>
  event.type === "act" && event.data.phase === "recover" && event.data.op.op === op;
const countKept = async () =>
  (await lab.see()).files.filter((file) => file.endsWith("-kept")).length;

test.each([
  ["a restore", "member.start", RESTORE],
  ["a forced cluster", "etcd.memberAdd", FORCE],
])("recover finishes %s whose runner died after %s", async (_what, op, method) => {
  const keptBefore = await countKept();
  await killAt(lab.cli, after(op), killedPlaybook("killed", method));
  const key = `/orders/${op}`;
  const put = () => lab.etcdctl("--command-timeout=1s", "put", key, "paid");
  await expect.poll(put, { timeout: 60_000 }).toBe("OK");

  const recovered = await lab.cli.run(["recover"]);
  expect(recovered.code, recovered.stdout + recovered.stderr).toBe(0);
  expect(lab.etcdctl("get", key, "--print-value-only")).toBe("paid");
  const { members } = await lab.see();
  expect(members.map(({ answers, learner }) => answers && !learner)).toEqual([true, true, true]);
  expect(await countKept()).toBe(keptBefore + 3);
  expect(recovered.stdout + recovered.stderr).toContain("The way back");
  expect((await lab.cli.run(["status"])).code).toBe(0);
});
