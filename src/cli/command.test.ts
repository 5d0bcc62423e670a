import { expect, test } from "vitest";
import { help } from "../features/readiness/cli/commands/check.ts";
import { parseOptions } from "./command.ts";

test("a pattern that the shell has expanded stays with its flag", () => {
  const options = parseOptions(help, "--from a.json b.json c.json --lose node stray".split(" "));
  expect(options.list("from")).toEqual(["a.json", "b.json", "c.json"]);
  expect(options.positionals).toEqual(["stray"]);
});
