import { expect, test } from "vitest";
import { smallRegistry } from "../../../test/support/small-registry.ts";
import type { DeploySource, DeploySpec } from "../../core/application/deploy.ts";
import type { Playbook } from "../../core/playbook.ts";
import { parsePlaybook } from "../../playbook/parse.ts";
import { specFor } from "./target-spec.ts";
import { parseNamed, parseTarget, resolveTarget } from "./use-target.ts";

test("parseTarget accepts a type with an optional name", () => {
  expect(parseTarget(undefined)).toEqual({ type: null, name: null });
  expect(parseTarget("local")).toEqual({ type: "local", name: null });
  expect(parseTarget("kind")).toEqual({ type: "kind", name: null });
  expect(parseTarget("kind:lab")).toEqual({ type: "kind", name: "lab" });
  expect(() => parseTarget("kind:../x")).toThrow("is not a valid target name");
  expect(() => parseTarget("k3d:x")).toThrow('"k3d:x" is not a target');
});

test("an existing cluster is named by a config file or by a context alone", () => {
  expect(resolveTarget({ target: "cluster:prod", configFile: "f" })).toEqual({
    type: "cluster",
    name: "prod",
    configFile: "f",
  });
  const context = "arn:aws:eks:eu-west-1:123456789012:cluster/Shop";
  expect(resolveTarget({ target: "cluster", context })).toEqual({
    type: "cluster",
    name: "eks-eu-west-1-123456789012-cluster-shop",
    context,
  });
  expect(() => resolveTarget({ target: "local", context: "prod" })).toThrow(
    "--context can't be used with a named or disposable target",
  );
  expect(() => resolveTarget({ target: "cluster:prod", context: "prod" })).toThrow(
    "--context can't be used",
  );
});

test("parseNamed requires a name but not a type", () => {
  expect(parseNamed("lab")).toEqual({ type: null, name: "lab" });
  expect(parseNamed("kind:lab")).toEqual({ type: "kind", name: "lab" });
  expect(() => parseNamed("kind:")).toThrow('"kind:" is missing a target name');
});

function playbook(target: string): Playbook {
  const text = `apiVersion: firedrill.dev/v2\nkind: Playbook\nmetadata: { name: n, title: t }\nspec:\n${target}  method:\n    - { name: Kill, drill: crash }\n`;
  const result = parsePlaybook(text, "p.yaml", smallRegistry, { set: {} });
  if ("problems" in result)
    throw new Error(result.problems.map(({ message }) => message).join("\n"));
  return result.playbook;
}

const none = { members: undefined, withKubernetes: false };

test("flags override the playbook's target, whose settings are ignored for another target type", () => {
  const plain = playbook("");
  const kind = playbook("  target: { type: kind, config: single, image: i, name: stays }\n");
  const local = playbook("  target: { members: 5 }\n");
  expect(specFor(plain, smallRegistry, none, null)).toMatchObject({ type: "local", members: 3 });
  expect(specFor(plain, smallRegistry, none, "kind")).toEqual({
    type: "kind",
    config: "ha",
    image: null,
    name: null,
  });
  expect(specFor(local, smallRegistry, none, "kind")).toEqual({
    type: "kind",
    config: "ha",
    image: null,
    name: null,
  });
  expect(specFor(kind, smallRegistry, none, null)).toEqual({
    type: "kind",
    config: "single",
    image: "i",
    name: "stays",
  });
  expect(specFor(kind, smallRegistry, none, "local")).toMatchObject({ type: "local", members: 3 });
  expect(specFor(kind, smallRegistry, { ...none, config: "ci-small" }, null)).toMatchObject({
    config: "ci-small",
    image: "i",
  });
  expect(specFor(local, smallRegistry, none, null)).toMatchObject({ type: "local", members: 5 });
});

test.each([
  ["", false],
  ["  requires: { kubernetes: { nodes: '>=2' } }\n", true],
  ["  requires: { kubernetes: { apiServers: '>=2' } }\n", true],
])("a local target for a playbook with %j has Kubernetes: %s", (requires, hasKubernetes) => {
  expect(specFor(playbook(requires), smallRegistry, none, null)).toMatchObject({
    kubernetes: hasKubernetes ? expect.anything() : null,
  });
});

test("an option for another target type is refused", () => {
  expect(() => specFor(playbook(""), smallRegistry, { ...none, members: 5 }, "kind")).toThrow(
    "--members only applies to a local target",
  );
  expect(() => specFor(playbook(""), smallRegistry, { ...none, image: "i" }, null)).toThrow(
    "--image only applies to a kind target",
  );
});

test.each(["cluster", "standalone", "local"])("nothing is deployed to a %s target", (type) => {
  const chart = { sources: [{} as DeploySource], images: [], withinMs: null };
  const image = { sources: [], images: ["shop:1"], withinMs: null };
  const deployTo = (chosen: string, deploy: DeploySpec) =>
    specFor(playbook(""), smallRegistry, { ...none, deploy }, chosen);
  expect(() => deployTo(type, chart)).toThrow("--deploy only applies to a disposable kind cluster");
  expect(() => deployTo(type, image)).toThrow("--load-image only applies to a disposable kind");
  expect(deployTo("kind", chart)).toMatchObject({ deploy: chart });
});
