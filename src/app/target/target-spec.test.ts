import { expect, test } from "vitest";
import { errorAndAdvice, type FiredrillError } from "../../core/errors.ts";
import type { Playbook, Registry } from "../../core/playbook.ts";
import type { TargetOverrides } from "../../core/target/target-type.ts";
import { messageText } from "../../text/say.ts";
import { needsNoCluster, specFor } from "./target-spec.ts";

const NONE: TargetOverrides = { members: undefined, withKubernetes: false };
const REGISTRY = {
  drills: [
    { id: "rehearse", needs: ["backup"], rehearsesBackup: true },
    { id: "mixed", needs: ["backup", "etcd"], rehearsesBackup: true },
    ...["command", "etcd", "kubeProcess", "kubelet"].map((id) => ({ id, needs: [id] })),
    { id: "kube", needs: ["etcd", "kube"] },
  ].map((drill) => ({ ...drill, bind: () => ({ runsCommand: false }) })),
  assertions: [],
  probes: [],
} as unknown as Registry;

/** A playbook of these drills, each named for what it needs. */
function playbook(drills: string, more: object = {}, requires: object = {}): Playbook {
  return {
    method: drills.split(" ").map((drill) => ({ kind: "drill", name: drill, drill, expect: [] })),
    steadyState: [],
    after: { expect: [] },
    probes: [],
    lifelines: [],
    guards: { stopWhenTrue: [] },
    objectives: [],
    target: null,
    requires: { members: null, apiServers: null, nodes: null, ...requires },
    ...more,
  } as unknown as Playbook;
}

const spec = (given: Playbook, overrides: object = {}, type: string | null = null) =>
  specFor(given, REGISTRY, { ...NONE, ...overrides }, type);
const usage = (words: string) =>
  expect.toSatisfy(
    (error: FiredrillError) =>
      error.code === "USAGE" && messageText(errorAndAdvice(error)).includes(words),
  );
const KIND = { target: { type: "kind", config: "ha", image: null, name: null } };

test.each<[string, Playbook, string | null, string]>([
  ["the command line's", playbook("etcd", KIND), "local", "local"],
  ["then the playbook's", playbook("rehearse", KIND), null, "kind"],
  ["none, if no cluster is needed", playbook("rehearse"), null, "standalone"],
  ["otherwise a local one", playbook("etcd"), null, "local"],
])("the type of target is %s", (_name, given, type, expected) => {
  expect(spec(given, {}, type)?.type).toBe(expected);
});

test("a team's cluster can't be created, and sites have to be named", () => {
  expect(spec(playbook("etcd"), {}, "cluster")).toBeNull();
  const twoSites = playbook("etcd", { sites: [{ name: "east" }, { name: "west" }] });
  expect(() => spec(twoSites)).toThrow(usage("west="));
  expect(spec(twoSites, {}, "sites")).toBeNull();
});

test.each<[string, object, string]>([
  ["local", { config: "ha" }, "add --target kind"],
  ["local", { image: "node" }, "--image only applies to a kind"],
  ["local", { deploy: { sources: ["chart"] } }, "leave out --deploy"],
  ["local", { deploy: { sources: [] } }, "leave out --load-image"],
  ["local", { deploy: { sources: [], upgradeFrom: [] } }, "leave out --load-image"],
  ["local", { deploy: { sources: ["chart"], upgradeFrom: ["old"] } }, "--upgrade-from"],
  ["kind", { members: 5 }, "--config ha"],
  ["cluster", { members: 5 }, "--members only applies to a local"],
  ["cluster", { withKubernetes: true }, "--with only applies to a local"],
])("a %s target refuses %j", (type, overrides, words) => {
  expect(() => spec(playbook("etcd"), overrides, type)).toThrow(usage(words));
});

test("a target takes its own overrides", () => {
  expect(spec(playbook("etcd"), { members: 5 })).toMatchObject({ members: 5 });
  expect(spec(playbook("etcd"), { config: "ha" }, "kind")).toMatchObject({ config: "ha" });
});

test.each<[string, object, boolean]>([
  ["etcd", {}, false],
  ["etcd kube", {}, true],
  ["kubeProcess", {}, true],
  ["kubelet", {}, true],
  ["etcd", { apiServers: {} }, true],
  ["etcd", { nodes: {} }, true],
])(
  "a local target for %s and the requirements %j gets Kubernetes: %s",
  (drills, requires, gets) => {
    expect(Reflect.get(spec(playbook(drills, {}, requires)) ?? {}, "kubernetes") !== null).toBe(
      gets,
    );
  },
);

const watching = (params: object, ...objectives: string[][]) =>
  playbook("command", {
    probes: [{ params: {} }, { params: { database: "shop", ...params } }],
    objectives: objectives.map((probes) => ({ probes })),
  });

test.each<[string, Playbook, Partial<TargetOverrides>, boolean]>([
  ["only rehearses a backup", playbook("rehearse"), {}, true],
  ["does so with --members", playbook("rehearse"), { members: 3 }, false],
  ["does so with --with", playbook("rehearse"), { withKubernetes: true }, false],
  ["does so with a requirement", playbook("rehearse", {}, { members: {} }), {}, false],
  ["does so and needs etcd", playbook("rehearse mixed"), {}, false],
  ["only runs commands", playbook("command"), {}, false],
  ["watches a database directly", watching({}, ["db"]), {}, true],
  ["has an objective for all probes too", watching({}, ["db"], []), {}, false],
  ["watches no database", watching({ database: undefined }), {}, false],
  ...["service", "readService", "secret"].map((field): [string, Playbook, object, boolean] => [
    `reaches a database by its ${field}`,
    watching({ [field]: "db" }),
    {},
    false,
  ]),
])("whether a playbook that %s needs no cluster", (_name, given, overrides, expected) => {
  expect(needsNoCluster(given, REGISTRY, { ...NONE, ...overrides })).toBe(expected);
});
