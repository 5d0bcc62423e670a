// Plans that releases made of their playbooks open. One that today's would differ from doesn't run.
import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { extractSync } from "tar";
import { expect, onTestFinished, test } from "vitest";
import { readPlanFile } from "../../../src/app/plan/plan-file.ts";
import { captureIo, invokeCli } from "../../support/run-cli.ts";

const archives = join(import.meta.dirname, "../../fixtures/released/plans");

function unpack(archive: string): string {
  const cwd = mkdtempSync(join(tmpdir(), "fd-released-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  extractSync({ file: join(archives, archive), cwd, preserveOwner: false });
  return cwd;
}

test.each(readdirSync(archives))("the plans of %s open", async (archive) => {
  const cwd = unpack(archive);
  for (const file of ["plan.json", "exercise.json"]) {
    const { digest } = readPlanFile(captureIo(cwd).io, file);
    expect((await invokeCli(cwd, "approve", "--show", file)).out).toContain(digest);
  }
});

test.each(["0.4.0", "0.5.0"])("an open exercise of %s asks for a new plan", async (version) => {
  const { code, out, err } = await invokeCli(
    unpack(`${version}.tar.gz`),
    "run",
    "--plan",
    "exercise.json",
  );
  expect([code, out + err]).toEqual([5, expect.stringMatching(/plan .*again|new (one|plan)/s)]);
});
