// `stop` and `down` reach a suite that has no open run.
import { existsSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { fakePrograms } from "../../../test/support/fake-programs.ts";
import { invokeCli } from "../../../test/support/run-cli.ts";
import { scratchFolder } from "../../../test/support/scratch-folder.ts";
import { kindDir, writeRecord } from "../../targets/kind/record.ts";
import { openSuite } from "./open-suites.ts";

test("stop ends it, and waits for it", async () => {
  const cwd = scratchFolder();
  using suite = openSuite(join(cwd, "home"));
  suite.signal.addEventListener("abort", () => suite[Symbol.dispose]());
  expect((await invokeCli(cwd, "stop", "--wait", "--reason", "enough")).code).toBe(0);
  expect(suite.signal.reason).toMatchObject({ by: "stop", message: "firedrill stop: enough" });
  expect((await invokeCli(cwd, "stop")).err).toContain("no drill is running");
});

test.each([true, false])(
  "down ends only its cluster's suite (which deletes it: %s)",
  async (throwAway) => {
    using programs = fakePrograms();
    programs.add("docker", ":");
    const cwd = scratchFolder();
    const home = join(cwd, "home");
    const createdAt = "2026-10-01T00:00:00.000Z";
    writeRecord(home, {
      format: 1,
      name: "lab",
      createdAt,
      config: "ha",
      image: null,
      throwAway,
      complete: false,
      containers: [],
    });
    using suite = openSuite(home);
    using other = openSuite(home);
    suite.noteTarget("kind:lab");
    other.noteTarget("kind:other");
    suite.signal.addEventListener("abort", () => {
      if (throwAway) rmSync(kindDir(home, "lab"), { recursive: true });
      suite[Symbol.dispose]();
    });
    expect(await invokeCli(cwd, "down", "kind:lab")).toMatchObject({ code: 0, err: "" });
    expect([suite.signal.aborted, other.signal.aborted]).toEqual([true, false]);
    expect(existsSync(kindDir(home, "lab"))).toBe(false);
  },
);
