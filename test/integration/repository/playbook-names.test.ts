// Released names, variants and the list by question.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { missingCapability } from "../../../src/app/playbooks/fit.ts";
import { loadPlaybooks, SHIPPED_PLAYBOOKS } from "../../../src/app/playbooks/load-playbooks.ts";
import { loadRegistry } from "../../../src/app/registry.ts";
import { questionRows, renderQuestions } from "../../../src/cli/print/questions.ts";
import type { Playbook } from "../../../src/core/playbook.ts";
import { CAPABILITIES, type Capability } from "../../../src/core/target/target.ts";
import { readShipped } from "../../../src/playbook/shipped.ts";
import { VARIANTS } from "../../../src/playbook/variants.ts";
import { captureIo, invokeCli } from "../../support/run-cli.ts";

interface Released {
  readonly shipped: string;
  readonly name: string;
  readonly target: string | null;
  readonly parameters: readonly string[];
  readonly drills: readonly string[];
}

const released = readFileSync(
  new URL("../../fixtures/released-playbooks.jsonl", import.meta.url),
  "utf8",
)
  .trim()
  .split("\n")
  .map((line) => JSON.parse(line) as Released);
const registry = await loadRegistry();
const all = await readShipped(SHIPPED_PLAYBOOKS, registry);
const cwd = mkdtempSync(join(tmpdir(), "fd-names-"));
symlinkSync(SHIPPED_PLAYBOOKS, join(cwd, "linked"));
afterAll(() => rmSync(cwd, { recursive: true }));

const load = async (names: readonly string[], set = {}, from = cwd): Promise<readonly Playbook[]> =>
  (await loadPlaybooks(captureIo(from).io, names, registry, set, false)) ?? [];
const loadNames = async (...args: Parameters<typeof load>): Promise<readonly string[]> =>
  (await load(...args)).map(({ name }) => name);

function writeSuite(...playbooks: readonly unknown[]): string {
  const head = "apiVersion: firedrill.dev/v1\nkind: Suite\nmetadata: { name: s, title: S }\n";
  writeFileSync(join(cwd, "suite.yaml"), `${head}spec: ${JSON.stringify({ playbooks })}\n`);
  return "suite.yaml";
}

test.each(released)(
  "$shipped keeps its name in history, faults, target and parameters",
  async ({ shipped, name, target, parameters, drills }) => {
    const [playbook] = await load([`playbooks/${shipped}.yaml`], {}, dirname(SHIPPED_PLAYBOOKS));
    expect(playbook?.method.flatMap((step) => (step.kind === "drill" ? [step.drill] : []))).toEqual(
      drills,
    );
    expect(playbook?.target?.type === "kind" ? playbook.target.config : null).toBe(target);
    const set = Object.fromEntries(
      parameters.map((each) => [
        `${name}.${each}`,
        String(playbook?.parameters[each]?.default as string | number),
      ]),
    );
    const file = `${shipped}.yaml`;
    for (const typed of [
      shipped,
      `firedrill/playbooks/${file}`,
      join(SHIPPED_PLAYBOOKS, file),
      writeSuite(`linked/${file}`),
    ])
      expect(await load([typed], set), typed).toMatchObject([{ name, sha256: playbook?.sha256 }]);
  },
);

test("the folder kind/ and patterns in it keep their playbooks and order", async () => {
  const old = released.filter(({ shipped }) => shipped.startsWith("kind/")).map(({ name }) => name);
  for (const typed of [
    "linked/kind",
    "linked/kind/",
    "linked/kind/*.yaml",
    "linked/kind/**/*.yaml",
  ])
    expect(
      (await loadNames([typed])).filter((name) => old.includes(name)),
      typed,
    ).toEqual(old);
  expect(await loadNames(["linked/kind/*-frozen.yaml"])).toEqual([
    "apiserver-frozen",
    "etcd-leader-frozen",
  ]);
  expect(await loadNames(["kind/node-lost", "nodes/node-lost"])).toEqual(["node-lost"]);
});

test("a user's file comes before an alias, and a missing one is not replaced", async () => {
  const own = join(cwd, "own");
  mkdirSync(join(own, "playbooks/kind"), { recursive: true });
  for (const name of ["kind/node-lost", "quorum-lost"]) {
    writeFileSync(
      join(own, `playbooks/${name}.yaml`),
      readFileSync(join(SHIPPED_PLAYBOOKS, "demo.yaml")),
    );
    expect(await loadNames([name], {}, own)).toEqual(["demo"]);
  }
  expect(await loadNames(["playbooks/kind/node-reboot.yaml"], {}, own)).toEqual([]);
});

test.each([...VARIANTS])(
  "each variant of %s runs under its own name and digest",
  async (name, variants) => {
    expect(all.map((each) => basename(each.name))).not.toContain(name);
    for (const [variant, file] of variants)
      expect(await load([name], { variant })).toMatchObject([
        { name: basename(file), sha256: (await load([file]))[0]?.sha256 },
      ]);
  },
);

test("suites and qualified names pick variants, and a wrong one is an error", async () => {
  const suite = writeSuite(
    "quorum-lost",
    { playbook: "quorum-lost", set: { variant: "stopped", hold: "1s" } },
    "node-down",
  );
  expect(await load([suite], { "node-down.variant": "frozen" })).toMatchObject([
    { name: "etcd-quorum-loss" },
    { name: "quorum-lost-and-back", parameters: { hold: { value: "1s" } } },
    { name: "node-lost" },
  ]);
  expect((await invokeCli(cwd, "validate", "quorum-lost", "--set", "variant=x")).err).toContain(
    "choose one of: crashed, stopped",
  );
  expect(await load(["leader-crash"], { variant: "frozen" })).toEqual([]);
});

test("the list names a variant that fits, and never marks an unread target as fitting", () => {
  expect(questionRows(all, { target: "t", whyNot: () => null }).map(({ fits }) => fits)).toEqual(
    Array(20).fill("yes"),
  );
  const fit = {
    target: "t",
    whyNot: ({ name }: Playbook) => (name === "zone-cut-off" ? null : "no SSH"),
  };
  expect(renderQuestions(questionRows(all, fit), fit)).toMatch(
    /^1 pod-kill.*^✓ zone-down --set variant=cut-off.*^1 doesn't fit: no SSH$/ms,
  );
  expect(questionRows(all, { target: "t", problem: "down" }).map(({ fits }) => fits)).toEqual(
    Array(20).fill("could not check"),
  );
});

test.each([
  ["node-lost", "nodeFreeze"],
  ["node-lost-with-volumes", "nodeFence"],
  ["zone-lost", "nodePower"],
  ["zone-cut-off", "nodeNetwork"],
])("a renamed copy of %s doesn't fit a target without %s", (name, lacking) => {
  const copy = {
    ...(all.find(({ playbook }) => playbook?.name === name)?.playbook as Playbook),
    name: "ours",
  };
  const every = Object.keys(CAPABILITIES) as Capability[];
  expect(missingCapability(copy, registry, { capabilities: new Set(every) })).toBeNull();
  expect(
    missingCapability(copy, registry, {
      capabilities: new Set(every.filter((each) => each !== lacking)),
    }),
  ).toMatch(/^needs to/);
});
