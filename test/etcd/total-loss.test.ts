// Measures RPO by counting: exactly the writes acknowledged after the snapshot are lost.
import { expect, test } from "vitest";
import { WRITE } from "../../src/core/probe.ts";
import { eventsOfType, tempCli } from "../e2e/support/cli.ts";

test("total-loss-restore reports exactly the acknowledged writes after the snapshot as lost", async () => {
  await using cli = tempCli();
  const ended = await cli.run(["run", "playbooks/etcd/total-loss.yaml"]);
  const record = cli.record();
  expect(ended.code, ended.stdout + ended.stderr).toBe(0);
  const dir = cli.newestRun();
  const saved = eventsOfType(dir, "act").find(
    ({ data }) => data.op.op === "snapshot.verify" && data.ok,
  );
  const snapshotRevision =
    (saved?.data.evidence as { revision: number } | undefined)?.revision ?? 0;
  expect(snapshotRevision).toBeGreaterThan(1);
  const destroyedAtMs = eventsOfType(dir, "step.injected").at(-1)?.atMs ?? 0;
  const acked = eventsOfType(dir, "sentinel").flatMap(({ data }) =>
    data.writes.filter(([, code]) => code === WRITE.acked),
  );
  const raise = eventsOfType(dir, "act").find(({ data }) => data.op.op === "snapshot.raise");
  // An etcd that can't bump the revision on restore gets a snapshot that is already bumped.
  const raisedTo =
    (raise?.data.evidence as { revision: number } | undefined)?.revision ?? 1_000_000_000;
  // Writes acknowledged before the data was destroyed, at revisions the snapshot doesn't have.
  const lost = acked.filter(([, , revision]) => revision > snapshotRevision && revision < raisedTo);
  expect(lost.length).toBeGreaterThan(0);
  expect(lost.every(([, , , sentMs]) => sentMs < destroyedAtMs)).toBe(true);
  expect(record.data?.complete).toBe(true);
  expect(record.data?.lost).toBe(lost.length);
  expect(record.data?.lostExamples).toEqual(
    lost.map(([seq]) => seq).slice(0, record.data?.lostExamples.length),
  );
  expect(record.data?.wentBackwards).toBe(false);
  expect(record.steps.find(({ drill }) => drill === "etcd-snapshot-restore")?.effect?.proved).toBe(
    true,
  );
});
