import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import type { Io } from "../../../../app/io.ts";
import { run } from "./merge.ts";

// File modes don't stop root, which tests may run as.
vi.mock("node:fs", async (original) => ({
  ...(await original<object>()),
  accessSync: (path: string) => {
    if (/(private|lost\+found)\/$/.test(path))
      throw Object.assign(new Error("denied"), { code: "EACCES" });
  },
}));

test("report merge refuses a folder that it may not read, except lost+found", async () => {
  const cwd = mkdtempSync(join(tmpdir(), "merge-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  for (const name of ["lost+found", "nightly/private"])
    mkdirSync(join(cwd, "jobs", name), { recursive: true });
  await expect(run(["all", "jobs"], { cwd } as Io)).rejects.toThrow('private" cannot be read');
});
