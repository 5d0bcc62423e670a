// Stored names, variants and the list by question.

import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { missingCapability } from "../../../src/app/playbooks/fit.ts";
import { loadPlaybooks, SHIPPED_PLAYBOOKS } from "../../../src/app/playbooks/load-playbooks.ts";
import { loadRegistry } from "../../../src/app/registry.ts";
import { copyShippedPlaybook } from "../../../src/cli/init/copy.ts";
import { runCli } from "../../../src/cli/main.ts";
import { questionRows, renderQuestions } from "../../../src/cli/print/questions.ts";
import type { Playbook } from "../../../src/core/playbook.ts";
import {
  copyPath,
  displayName,
  STORED_NAMES,
  storedName,
} from "../../../src/core/playbook-names.ts";
import { CAPABILITIES, type Capability } from "../../../src/core/target/target.ts";
import { type Fleet, resolveSettings } from "../../../src/features/fleet/settings.ts";
import { readShipped, SUPERSEDED } from "../../../src/playbook/shipped.ts";
import { VARIANTS } from "../../../src/playbook/variants.ts";
import { captureIo, invokeCli } from "../../support/run-cli.ts";
import { SAMPLES } from "../../support/sample-runs.ts";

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
  async ({ name, target, parameters, drills }) => {
    const shipped = all.find(({ playbook }) => playbook?.name === name)?.name ?? "";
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

test.each([
  ["pod-kill", "workloads/pod-loss"],
  ["leader-crash", "etcd/leader-crash"],
  ["nodes/node-lost", "nodes/node-freeze"],
  ["kind/cold-start", "nodes/cold-start"],
])("%s is refused, and the error suggests %s", async (typed, name) => {
  const { code, err } = await invokeCli(cwd, "validate", typed);
  expect([code, err]).toEqual([2, expect.stringContaining(`did you mean "${name}"`)]);
});

test("--set AREA/NAME.parameter reaches that playbook alone", async () => {
  const both = ["etcd/quorum-loss", "kubernetes/quorum-loss"];
  const loaded = await load(both, { "etcd/quorum-loss.hold": "77s" });
  expect(loaded.map(({ parameters }) => parameters["hold"]?.value === "77s")).toEqual([
    true,
    false,
  ]);
  expect(await load(both, { "static-pods/quorum-loss.hold": "77s" })).toEqual([]);
});

test("only a shipped playbook is shown as AREA/NAME, also in a checkout", async () => {
  writeFileSync(join(cwd, "copy.yaml"), await copyShippedPlaybook("workloads/pod-loss", ""));
  const loaded = await load(
    ["workloads/pod-loss", join(cwd, "copy.yaml")],
    {},
    dirname(SHIPPED_PLAYBOOKS),
  );
  expect(loaded.map(displayName)).toEqual(["workloads/pod-loss", "pod-kill"]);
});

test("list --all has the same names on a terminal, in a pipe and as JSON", async () => {
  const firstWords = (text: string): readonly string[] => text.match(/^[a-z]\S+/gm) ?? [];
  const { io, ran } = captureIo(cwd);
  const shown = ran(await runCli(["list", "--all"], { ...io, isTTY: true }));
  expect(firstWords(shown.out)).toEqual(
    all.map(({ name }) => name).filter((name) => !SUPERSEDED.has(name)),
  );
  const piped = firstWords((await invokeCli(cwd, "list", "--all")).out);
  expect(piped).toEqual(all.map(({ name }) => name));
  expect(JSON.parse((await invokeCli(cwd, "list", "--json")).out)).toMatchObject(
    piped.map((name) => ({ name, displayName: name })),
  );
});

test.each([
  ["node-drain", "workloads/node-drain"],
  ["pod-kill", "workloads/pod-loss"],
  ["container-kill", "nodes/container-crash"],
])("explain %s shows the drill, and the playbook %s", async (id, name) => {
  const [drill, playbook] = (await invokeCli(cwd, "explain", id)).out.split(`${name} (comes with`);
  expect(drill).toContain(registry.drills.find((each) => each.id === id)?.title);
  expect(playbook).toContain(`firedrill run ${name}\n`);
});

test("report trend takes AREA/NAME for the stored name", async () => {
  cpSync(SAMPLES, join(cwd, "reports"), {
    recursive: true,
  });
  const { out, err } = await invokeCli(cwd, "report", "trend", "--json", "etcd/total-loss");
  expect(out, err).toMatch(/"playbook": ?"total-loss-restore"/);
});

test("the README maps every stored name to its playbook", () => {
  const readme = readFileSync(join(SHIPPED_PLAYBOOKS, "README.md"), "utf8");
  const rows = [...STORED_NAMES].map(([name, stored]) => `| ${stored} | ${name} |`);
  expect(readme.split("## Stored names")[1]?.match(/^\| [a-z].*/gm)).toEqual(rows.toSorted());
  for (const [name, instead] of SUPERSEDED)
    expect(readme).toContain(`\`${name}\` (use \`${instead}\`)`);
});

test("a user's file comes before an alias, and a missing one is not replaced", async () => {
  const own = join(cwd, "own");
  mkdirSync(join(own, "playbooks/kind"), { recursive: true });
  for (const name of ["kind/node-lost", "quorum-lost"]) {
    writeFileSync(
      join(own, `playbooks/${name}.yaml`),
      readFileSync(join(SHIPPED_PLAYBOOKS, "etcd/demo.yaml")),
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
        { name: storedName(file), sha256: (await load([file]))[0]?.sha256 },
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
  expect(await load(["etcd/leader-crash"], { variant: "frozen" })).toEqual([]);
});

test("the list names a variant that fits, and never marks an unread target as fitting", () => {
  expect(questionRows(all, { target: "t", whyNot: () => null }).map(({ fits }) => fits)).toEqual([
    "",
    ...Array(21).fill("yes"),
  ]);
  const fit = {
    target: "t",
    whyNot: ({ name }: Playbook) => (name === "zone-cut-off" ? null : "no SSH"),
  };
  expect(renderQuestions(questionRows(all, fit), fit)).toMatch(
    /^1 workloads\/pod-loss.*^✓ managed\/zone-partition.*^1 doesn't fit: no SSH$/ms,
  );
  expect(questionRows(all, { target: "t", problem: "down" }).map(({ fits }) => fits)).toEqual([
    "",
    ...Array(21).fill("could not check"),
  ]);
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

test.each([
  ["etcd/leader-crash", "playbooks/etcd/leader-crash.yaml"],
  ["application/upgrade", "playbooks/application/upgrade.yaml"],
  ["application/worker-drain", "playbooks/worker-drain.yaml"],
  ["sites/postgres-failover", "playbooks/postgres-failover.yaml"],
])("init copies %s to %s", (name, path) => {
  expect(copyPath(name)).toBe(path);
});

test("AREA/NAME runs the copy that init made of it", async () => {
  const own = mkdtempSync(join(cwd, "own-"));
  for (const name of ["etcd/quorum-loss", "kubernetes/quorum-loss"]) {
    await invokeCli(own, "init", "--from", name);
    expect(readFileSync(join(own, copyPath(name)), "utf8")).toContain("$schema=../playbook.");
    expect(await load([name], {}, own)).toMatchObject([{ file: `playbooks/${name}.yaml` }]);
  }
});

test("a fleet's values take AREA/NAME, and the cluster's own win under either name", async () => {
  const fleet: unknown = {
    playbooks: { run: ["workloads/pod-loss"], set: { "workloads/pod-loss": { namespace: "all" } } },
    clusters: {
      defaults: { set: { "pod-kill": { namespace: "most" } } },
      settings: {
        shop: {
          backup: "velero://schedule/nightly",
          set: {
            "workloads/pod-loss": { namespace: "shop" },
            "data/velero-restore": { maxAge: "77h" },
          },
        },
      },
    },
  };
  const { playbooks, set } = resolveSettings(fleet as Fleet, "shop");
  expect(await load(playbooks, set)).toMatchObject([
    { parameters: { namespace: { value: "shop" } } },
    { parameters: { backup: { value: "velero://schedule/nightly" }, maxAge: { value: "77h" } } },
  ]);
});
