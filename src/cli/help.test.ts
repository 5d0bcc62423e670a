import { tmpdir } from "node:os";
import { expect, test } from "vitest";
import { invokeCli } from "../../test/support/run-cli.ts";
import { featureCommands } from "../features/joined/commands.ts";
import { commands, findCommand, listedCommands } from "./commands/index.ts";
import { groupOptions } from "./option-groups.ts";

test("--help fits a screen of 80 by 24, and names every command or its group", async () => {
  const { out } = await invokeCli(tmpdir(), "--help");
  const lines = out.split("\n");
  expect(lines.length).toBeLessThanOrEqual(24);
  expect(lines.filter(({ length }) => length > 80)).toEqual([]);
  const named = new Set(out.match(/(?<= {2}|, )[a-z-]+/g));
  expect(commands.filter(({ name }) => !named.has(name.split(" ")[0] ?? ""))).toEqual([]);
});

test("every command of a feature follows one that the core has", () => {
  expect(featureCommands.filter((added) => !commands.includes(added))).toEqual([]);
});

test.each(["help", "--help"])("%s --all describes every command once", async (word) => {
  const { out } = await invokeCli(tmpdir(), word, "--all");
  expect(out.match(/(?<=^ {2})\S+( \S+)?(?= {2})/gm)?.toSorted()).toEqual(
    listedCommands.map(({ name }) => name).toSorted(),
  );
});

test.each(["help --all", "fleet --help", "fleet dril"])(
  "%s omits the commands of a fleet's pods",
  async (line) => {
    const { out, err } = await invokeCli(tmpdir(), ...line.split(" "));
    expect(out + err).toContain("fleet ");
    expect(out + err).not.toMatch(/fleet (fetch|drill)/);
  },
);

test.each(commands)(
  "$name --help has two sentences, examples and grouped flags",
  async ({ name }) => {
    const { out } = await invokeCli(tmpdir(), ...name.split(" "), "--help");
    const [intro = "", examples] = out.split("\n\n");
    expect(intro.match(/\.(\s|$)/g)).toHaveLength(2);
    expect(examples).toMatch(/^Examples:\n.*firedrill /);

    const { help } = await findCommand(name);
    const flags = help.options.map(({ flag }) => flag);
    const printed = out.match(/(?<=^ {2}(?:-\w,| {3}) --)[\w-]+/gm);
    expect(printed?.toSorted()).toEqual([...flags, "help"].toSorted());
    expect(flags).toEqual(expect.arrayContaining(Object.values(help.groups ?? {}).flat()));
    expect(groupOptions(help).filter(({ options }) => options.length > 8)).toEqual([]);
  },
);
