import { expect, test } from "vitest";
import { parseOptions } from "./command.ts";
import { help } from "./commands/run.ts";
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
  ["", ["a"], ["x=1"]],
  [" --from-helm-set image.tag=1", ["a"], ["image.tag=1"]],
  [" --from-values b", ["b"], []],
])("the values of the old release in --upgrade-from old%s", (own, values, set) => {
  const line = `--deploy cni --values c --deploy new --values a --helm-set x=1 --upgrade-from old${own}`;
  expect(read(line)?.upgradeFrom).toEqual([
    { path: "old", namespace: null, release: null, values, set },
  ]);
});

test.each([
  ["--deploy shop", undefined],
  ["--sealed", { allowedHosts: [] }],
  ["--deploy shop --allow-host db:5432", { allowedHosts: ["db:5432"] }],
  ["--deploy shop --unsealed", null],
])("the seal that %s asks for", (line, seal) => {
  expect(read(line)?.seal).toEqual(seal);
});

test.each([
  ["--unsealed --sealed", "--sealed contradicts --unsealed"],
  ["--unsealed --allow-host db:5432", "--allow-host contradicts --unsealed"],
  ["--namespace shop", "--namespace only applies to a --deploy"],
  ["--deploy shop --deploy-timeout 5", "is not a duration with a unit"],
  ["--upgrade-from old", "needs a --deploy"],
  ["--upgrade-from a --upgrade-from b --deploy new", "needs a --deploy"],
  ["--deploy new --from-values a", "--from-values only applies to an --upgrade-from"],
  ["--upgrade-from old --values a --deploy new", "--values follows an --upgrade-from"],
  ["--upgrade-from old --deploy new --helm-set a=1,web.image.tag=2", "web.image.tag would also"],
])("%s is refused", (line, message) => {
  expect(() => read(line)).toThrow(message);
});
