// Every way to name a playbook refuses a v1 playbook, and links to the upgrade step.
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { invokeCli } from "../../support/run-cli.ts";

const cwd = mkdtempSync(join(tmpdir(), "fd-v1-"));
afterAll(() => rmSync(cwd, { recursive: true }));

function write(file: string, version: string, kind: string, spec: string): void {
  const head = `apiVersion: firedrill.dev/${version}\nkind: ${kind}`;
  writeFileSync(join(cwd, file), `${head}\nmetadata: { name: a, title: A }\nspec: ${spec}\n`);
}

const METHOD = "{ method: [{ name: Kill, drill: etcd-member-crash }] }";
write("old.yaml", "v1", "Playbook", METHOD);
write("new.yaml", "v2", "Playbook", METHOD);
write("old-suite.yaml", "v1", "Suite", "{ playbooks: [new.yaml, old.yaml] }");
write("new-suite.yaml", "v1", "Suite", "{ playbooks: [new.yaml] }");

const COMMANDS = ["validate", "plan", "run", "rbac"];

test.each(
  COMMANDS.flatMap((command) => [
    [command, "old.yaml"],
    [command, "old-suite.yaml"],
  ]),
)("%s refuses %s", async (command, file) => {
  const before = readdirSync(cwd);
  const { code, out, err } = await invokeCli(cwd, command, file);
  const link = /old\.yaml:1:13: .*\[v1-playbook\].*CHANGELOG\.md#move-a-v1-playbook-to-v2/s;
  expect([code, out + err]).toEqual([2, expect.stringMatching(link)]);
  expect(readdirSync(cwd)).toEqual(before);
});

test("a v1 suite of v2 playbooks is valid", async () => {
  expect(await invokeCli(cwd, "validate", "new-suite.yaml")).toMatchObject({ code: 0 });
});
