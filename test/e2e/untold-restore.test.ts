// A restore that clients can't notice: the cluster goes back to revisions it had already issued.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { packageDir, tempCli } from "./support/cli.ts";

test("a restore without a revision bump is caught by the revision check", async () => {
  await using cli = tempCli();
  const text = readFileSync(join(packageDir, "playbooks", "etcd/total-loss.yaml"), "utf8")
    .replace(
      /(drill: etcd-snapshot-restore\n\s+with: \{)/,
      "$1 bumpRevision: 0, markCompacted: false,",
    )
    .replace("\n  method:", "\n  after: { recoverWithin: 15s }$&");
  expect(text).toContain("bumpRevision: 0");
  expect(text).toContain("recoverWithin: 15s");
  const ended = await cli.run(["run", cli.file("no-bump.yaml", text)]);
  expect(ended.code, ended.stdout + ended.stderr).toBe(1);
  const record = cli.record();
  expect(record.outcome).toBe("failed");
  expect(record.data?.wentBackwards).toBe(true);
  expect(record.reasons.join(" ")).toMatch(/revision/i);
});
