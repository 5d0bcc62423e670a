import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { tempCli } from "../e2e/support/cli.ts";
import { readFences } from "../support/documented-commands.ts";
import { createReader } from "../support/reader.ts";
import { expectShown } from "../support/shown-output.ts";

test("the README shows what verifying the sample prints", async () => {
  await using cli = tempCli();
  const cwd = join(import.meta.dirname, "../..");
  const output = await createReader(cli).runLine("README.md", "report verify", { cwd });
  const shown = readFences("README.md", /^text$/).at(-1) ?? "";
  expect(shown).toContain("Verified");
  for (const line of shown.split("\n").filter((each) => each.trim() !== "…"))
    expect(output).toContain(line);
});

test("the README's playbook prints the result below it", async () => {
  await using cli = tempCli();
  writeFileSync(join(cli.dir, "leader.yaml"), readFences("README.md", /^yaml$/)[0] ?? "");
  const output = await createReader(cli).runLine("README.md", "leader.yaml");
  expectShown("README.md", "leader.yaml", output);
});
