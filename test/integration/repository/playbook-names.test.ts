// Released names, variants and the list by question.

import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { basename, dirname, join } from "node:path";
import { afterAll, expect, test } from "vitest";
import manifest from "../../../package.json" with { type: "json" };
import { missingCapability } from "../../../src/app/playbooks/fit.ts";
import {
  loadPlaybooks,
  readNamedPlaybooks,
  SHIPPED_PLAYBOOKS,
} from "../../../src/app/playbooks/load-playbooks.ts";
import { readReleasedPlaybooks } from "../../../src/app/playbooks/released.ts";
import { loadRegistry } from "../../../src/app/registry.ts";
import { copyShippedPlaybook } from "../../../src/cli/init/copy.ts";
import { runCli } from "../../../src/cli/main.ts";
import { questionRows, renderQuestions } from "../../../src/cli/print/questions.ts";
import type { Playbook } from "../../../src/core/playbook.ts";
import {
  copyPath,
  currentName,
  displayName,
  FORMER_NAMES,
  storedName,
} from "../../../src/core/playbook-names.ts";
import { CAPABILITIES, type Capability } from "../../../src/core/target/target.ts";
import { plannedPlaybook } from "../../../src/features/exercises/app/admit.ts";
import type { PlannedDrill } from "../../../src/features/exercises/core/records/exercise.ts";
import { type Fleet, resolveSettings } from "../../../src/features/fleet/settings.ts";
import { readShipped, SUPERSEDED } from "../../../src/playbook/shipped.ts";
import { VARIANTS } from "../../../src/playbook/variants.ts";
import { sha256 } from "../../../src/util/digest.ts";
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

const inLastRelease = [...readReleasedPlaybooks("0.5.0").keys()];

test.each(inLastRelease)(
  "%s of 0.5 is found by name, path, require.resolve and init",
  async (old) => {
    const [name, path] = [basename(old), join(SHIPPED_PLAYBOOKS, `${currentName(old)}.yaml`)];
    expect(createRequire(import.meta.url).resolve(`${manifest.name}/playbooks/${old}.yaml`)).toBe(
      path,
    );
    for (const typed of [old, `linked/${old}.yaml`, `firedrill/playbooks/${old}.yaml`]) {
      const { files } = await readNamedPlaybooks(captureIo(cwd).io, [typed]);
      expect(
        files.map(({ text }) => text),
        typed,
      ).toEqual([readFileSync(path, "utf8")]);
    }
    expect(await copyShippedPlaybook(old, "")).toContain(`\n  name: ${name}\n`);
  },
);

test.each([
  ["control-plane", /^control-plane\//],
  ["nodes/", /^nodes\//],
  ["network/*.yaml", /^network\//],
  ["{data,managed}/*", /^(data|managed)\//],
  ["etcd-*.yaml", /^etcd-/],
  ["nodes/[!n]*", /^nodes\/[^n]/],
  ["*.yaml", /^[^/]+$/],
  ["**/*-lost.yaml", /-lost$/],
])("%s keeps its released playbooks and order, and gains none", async (typed, members) => {
  expect(await loadNames([`linked/${typed}`])).toEqual(
    inLastRelease.filter((name) => members.test(name)).map((name) => basename(name)),
  );
});

test("no playbook moved into a released folder, where a shell's pattern would pick it up", () => {
  const folders = new Set(inLastRelease.map(dirname));
  const movedIn = inLastRelease.filter((old) => {
    const folder = dirname(currentName(old));
    return folder !== dirname(old) && folders.has(folder);
  });
  expect(movedIn).toEqual([]);
});

test("a pattern names what it matches only since a move, and a new folder has all its files", async () => {
  expect((await invokeCli(cwd, "validate", "linked/*/*-outage.yaml")).err).toContain(
    "name them: kubernetes/api-outage workloads/dns-outage\n",
  );
  expect(await loadNames(["linked/custom"])).toEqual(["change", "command", "manual"]);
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
  writeFileSync(join(cwd, "copy.yaml"), await copyShippedPlaybook("pod-kill", ""));
  const loaded = await load(
    ["workloads/pod-loss", join(cwd, "copy.yaml")],
    {},
    dirname(SHIPPED_PLAYBOOKS),
  );
  expect(loaded.map(displayName)).toEqual(["workloads/pod-loss", "pod-kill"]);
});

test("list --all has current names on a terminal, and released ones for scripts", async () => {
  const firstWords = (text: string): readonly string[] => text.match(/^[a-z]\S+/gm) ?? [];
  const { io, ran } = captureIo(cwd);
  const shown = ran(await runCli(["list", "--all"], { ...io, isTTY: true }));
  expect(firstWords(shown.out)).toEqual(
    all.map(({ name }) => name).filter((name) => !SUPERSEDED.has(name)),
  );
  const piped = firstWords((await invokeCli(cwd, "list", "--all")).out);
  expect(piped).toEqual(expect.arrayContaining(inLastRelease));
  expect(piped.slice(0, 3)).toEqual(["demo", "leader-crash", "alarm-reaches-somebody"]);
  expect(JSON.parse((await invokeCli(cwd, "list", "--json")).out)).toMatchObject(
    piped.map((name) => ({ name, displayName: currentName(name) })),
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
  cpSync(new URL("../../fixtures/runs", import.meta.url), join(cwd, "reports"), {
    recursive: true,
  });
  const { out, err } = await invokeCli(cwd, "report", "trend", "--json", "etcd/total-loss");
  expect(out, err).toMatch(/"playbook": ?"total-loss-restore"/);
});

test("the README maps every stored and former name to its playbook", () => {
  const readme = readFileSync(join(SHIPPED_PLAYBOOKS, "README.md"), "utf8");
  const rows = [...FORMER_NAMES].map(
    ([name, former]) => `| ${storedName(name)} | ${name} | ${former.join(", ")} |`,
  );
  expect(readme.split("## Former names")[1]?.match(/^\| [a-z].*/gm)).toEqual(rows.toSorted());
  for (const [name, instead] of SUPERSEDED)
    expect(readme).toContain(`\`${name}\` (use \`${instead}\`)`);
});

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
  expect(await load(["leader-crash"], { variant: "frozen" })).toEqual([]);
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

test("a copy keeps its AREA/NAME unless that name was released", () => {
  for (const name of [
    ...inLastRelease,
    ...all.flatMap((each) => (each.playbook ? [each.name] : [])),
  ])
    expect(copyPath(name)).toBe(
      `playbooks/${inLastRelease.includes(name) ? basename(name) : name}.yaml`,
    );
});

test("AREA/NAME runs the copy that init made of it", async () => {
  const own = mkdtempSync(join(cwd, "own-"));
  for (const name of ["etcd/quorum-loss", "kubernetes/quorum-loss"]) {
    await invokeCli(own, "init", "--from", name);
    expect(readFileSync(join(own, copyPath(name)), "utf8")).toContain("$schema=../playbook.");
    expect(await load([name], {}, own)).toMatchObject([{ file: `playbooks/${name}.yaml` }]);
  }
});

test.each(["nodes/node-lost", "node-lost", "node-freeze"])(
  "AREA/NAME says that it passes over the user's %s",
  async (name) => {
    const own = mkdtempSync(join(cwd, "own-"));
    cpSync(join(SHIPPED_PLAYBOOKS, "etcd/demo.yaml"), join(own, `playbooks/${name}.yaml`));
    expect((await readNamedPlaybooks(captureIo(own).io, ["nodes/node-freeze"])).notes).toEqual([
      `using the built-in "nodes/node-freeze"; to use your playbooks/${name}.yaml, give its path`,
    ]);
  },
);

test("an exercise of 0.5 finds a former path beside its plan", async () => {
  const playbook = { sha256: sha256(readReleasedPlaybooks("0.5.0").get("pod-kill") ?? "") };
  const drill = { file: "linked/pod-kill.yaml", set: {}, plan: { playbook } } as PlannedDrill;
  const { io } = captureIo(mkdtempSync(join(cwd, "elsewhere-")));
  expect(await plannedPlaybook(io, drill, "../plan.json", registry)).toMatchObject({ playbook });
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
