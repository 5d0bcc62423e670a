import { join } from "node:path";
import { expect, test } from "vitest";
import { tempCli } from "../e2e/support/cli.ts";
import { readFences } from "../support/documented-commands.ts";
import { createReader } from "../support/reader.ts";

test("the README shows what verifying the sample prints", async () => {
  await using cli = tempCli();
  const cwd = join(import.meta.dirname, "../..");
  const output = await createReader(cli).runLine("README.md", "report verify", { cwd });
  const [shown = ""] = readFences("README.md", /^text$/);
  expect(shown).toContain("Verified");
  for (const line of shown.split("\n").filter((each) => each.trim() !== "…"))
    expect(output).toContain(line);
});
