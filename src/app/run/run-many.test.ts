import { expect, test } from "vitest";
import { smallRegistry } from "../../../test/support/small-registry.ts";
import type { Playbook } from "../../core/playbook.ts";
import { parsePlaybook } from "../../playbook/parse.ts";
import { groupByTarget } from "./run-many.ts";

function playbook(name: string, target: string): Playbook {
  const text = `apiVersion: firedrill.dev/v2\nkind: Playbook\nmetadata: { name: ${name}, title: t }\nspec:\n${target}  method:\n    - { name: Kill, drill: crash }\n`;
  const result = parsePlaybook(text, `${name}.yaml`, smallRegistry, { set: {} });
  if ("problems" in result)
    throw new Error(result.problems.map(({ message }) => message).join("\n"));
  return result.playbook;
}
const on = (config: string): string => `  target: { type: kind, config: ${config} }\n`;
const groups = (type: "local" | "kind", name: string | null, ...playbooks: readonly Playbook[]) =>
  groupByTarget({
    playbooks,
    target: { type, name },
    registry: smallRegistry,
    overrides: { members: undefined, withKubernetes: false },
  }).map((group) => [
    group.spec?.type === "kind" ? group.spec.config : "local",
    ...group.playbooks.map((each) => each.name),
  ]);

test("kind playbooks share one cluster of the largest requested layout, unless they need a different kind of cluster", () => {
  const [small, large, upgrade] = [
    playbook("small", on("ci-small")),
    playbook("large", on("ha")),
    playbook("upgrade", on("ha-upgrade")),
  ];
  expect(groups("kind", null, small, large)).toEqual([["ha", "small", "large"]]);
  expect(groups("kind", null, small)).toEqual([["ci-small", "small"]]);
  expect(groups("kind", null, large, upgrade, small)).toEqual([
    ["ha", "large", "small"],
    ["ha-upgrade", "upgrade"],
  ]);
});

test("all playbooks share a named target, but each gets its own disposable local one", () => {
  const [a, b] = [playbook("a", ""), playbook("b", "")];
  expect(groups("kind", "lab", a, b)).toEqual([["ha", "a", "b"]]);
  expect(groups("local", null, a, b)).toEqual([
    ["local", "a"],
    ["local", "b"],
  ]);
});
