import { expect, test } from "vitest";
import { parseOptions } from "./command.ts";
import { help } from "./commands/up.ts";
import { deployFlags } from "./deploy-flags.ts";

const read = (line: string) => deployFlags(parseOptions(help, line.split(" ")));

test("settings belong to the --deploy before them, or else to the first", () => {
  const line = "--namespace net --deploy cni --deploy shop --values a --values b --helm-set x=1";
  expect(read(line)?.sources).toEqual([
    { path: "cni", namespace: "net", release: null, values: [], set: [] },
    { path: "shop", namespace: null, release: null, values: ["a", "b"], set: ["x=1"] },
  ]);
});

test.each([
  ["--namespace shop", "--namespace only applies to a --deploy"],
  ["--deploy shop --deploy-timeout 5", "is not a duration with a unit"],
])("%s is refused", (line, message) => {
  expect(() => read(line)).toThrow(message);
});
