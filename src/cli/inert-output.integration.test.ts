// Users' text can't act on a terminal or in a CI log, whichever command prints it.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { captureIo } from "../../test/support/run-cli.ts";
import { runCli } from "./main.ts";

const TITLE = "Flag \u001b[2J\u009b ##vso[task.complete]\n::error::made up";
const cwd = mkdtempSync(join(tmpdir(), "fd-inert-"));
afterAll(() => rmSync(cwd, { recursive: true, force: true }));
writeFileSync(
  join(cwd, "flag.yaml"),
  JSON.stringify({
    apiVersion: "firedrill.dev/v2",
    kind: "Playbook",
    metadata: { name: "flag", title: TITLE },
    spec: { method: [{ drill: "change", with: { command: "true" } }] },
  }).replace("\u009b", String.raw`\u009b`),
);

async function print(args: readonly string[], color = false): Promise<string> {
  let text = "";
  const sink = { write: (more: string) => void (text += more), columns: 80 };
  await runCli(args, { ...captureIo(cwd).io, stdout: sink, stderr: sink, color });
  return text;
}

test.each([[["list", "."]], [["list", ".", "--json"]], [["explain", TITLE]], [[TITLE]]])(
  "%j",
  async (args) => {
    const text = await print(args);
    expect(text).toContain("made up");
    expect(text).not.toMatch(/(?!\n)\p{Cc}|^\s*::|##vso/mu);
  },
);

test("JSON holds the text unchanged", async () => {
  expect(JSON.parse(await print(["list", ".", "--json"]))).toMatchObject([{ title: TITLE }]);
});

test("our own colours stay", async () => {
  expect(await print(["nothing"], true)).toContain("\u001b[31mfiredrill:\u001b[0m");
});
