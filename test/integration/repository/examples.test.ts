// Checks the CI examples and every command line in the docs: valid YAML, existing options and
// playbooks, and correct result paths.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { globSync } from "tinyglobby";
import { expect, test } from "vitest";
import { parseDocument } from "yaml";
import { loadRegistry } from "../../../src/app/registry.ts";
import { specFor } from "../../../src/app/target/target-spec.ts";
import { parseTarget } from "../../../src/app/target/use-target.ts";
import { parseOptions } from "../../../src/cli/command.ts";
import { findCommand, splitCommand } from "../../../src/cli/commands/index.ts";
import { targetOverrides } from "../../../src/cli/target-flags.ts";
import { parsePlaybook } from "../../../src/playbook/parse.ts";
import { readPlaybooks } from "../../../src/playbook/read.ts";
import { configFile } from "../../../src/targets/kind/config.ts";

const root = fileURLToPath(new URL("../../../", import.meta.url));
const registry = await loadRegistry();
const examples = readdirSync(join(root, "examples")).filter((name) => name.endsWith(".yml"));
const pages = [
  "README.md",
  "docs/reference/targets.md",
  // The reader of second-site.md runs copies of playbooks, which the checkout doesn't have.
  ...globSync("docs/{guides,start}/*.md", { cwd: root, ignore: "**/second-site.md" }),
  "kind-configs/README.md",
  "playbooks/README.md",
  "examples/README.md",
];

function readText(file: string): string {
  return readFileSync(join(root, file), "utf8");
}

function parseYaml(text: string): unknown {
  const document = parseDocument(text);
  expect([...document.errors, ...document.warnings]).toEqual([]);
  return document.toJS();
}

/** Every string in a document, at any depth. */
function collectStrings(value: unknown): readonly string[] {
  if (typeof value === "string") return [value];
  if (typeof value !== "object" || value === null) return [];
  return Object.values(value).flatMap(collectStrings);
}

/** The arguments after `firedrill` in each shell line that calls it. */
function findCalls(text: string): readonly (readonly string[])[] {
  return text.split("\n").flatMap((line) => {
    const found = /^\s*(?:\$INSIDE |exec )?(?:npx --no )?firedrill +(.*)$/
      .exec(line)?.[1]
      ?.split(/ #| \|\|? | && /)[0];
    return found === undefined
      ? []
      : [(found.match(/(?:'[^']*'|\S)+/g) ?? []).map((word) => word.replaceAll(/["']/g, ""))];
  });
}

/** Parses a Firedrill command line, throwing the same errors as the CLI. */
async function parseCommandLine(argv: readonly string[]): Promise<ReturnType<typeof parseOptions>> {
  const { name, args } = splitCommand(argv);
  const { help } = await findCommand(name);
  const options = parseOptions(help, args);
  const flags = new Set(help.options.map(({ flag }) => flag));
  if (flags.has("target")) parseTarget(options.text("target"));
  const config = flags.has("config") ? options.text("config") : undefined;
  if (config !== undefined && !/[/$]|\.yaml$/.test(config)) configFile(config, root);
  return options;
}

test.each([...examples.map((name) => `examples/${name}`), "templates/firedrill.yml"])(
  "%s calls Firedrill with existing options",
  async (file) => {
    const calls = collectStrings(readText(file).split("\n---\n").map(parseYaml)).flatMap(findCalls);
    expect(calls.length).toBeGreaterThan(0);
    for (const call of calls) await parseCommandLine(call);
  },
);

test.each([
  ["github-actions.yml", "action.yml", /uses: \.\/\n +with:\n((?: +\S.*\n)+)/g],
  ["gitlab-ci.yml", "templates/firedrill.yml", /inputs: \{(.*)\}/g],
])("%s passes only inputs that %s defines", (example, used, inputs) => {
  const given = [...readText(`examples/${example}`).matchAll(inputs)].flatMap(
    ([, text = ""]) => text.match(/[\w-]+(?=: )/g) ?? [],
  );
  const { spec, ...action } = parseYaml(readText(used).split("\n---\n")[0] ?? "") as {
    spec?: { inputs: object };
    inputs: object;
  };
  expect(given.length).toBeGreaterThan(2);
  expect(Object.keys((spec ?? action).inputs)).toEqual(expect.arrayContaining(given));
});

test("the Action and the template export a cluster's logs only on request", () => {
  const action = parseYaml(readText("action.yml")) as {
    inputs: Record<string, { default?: string }>;
    runs: { steps: readonly { if?: string }[] };
  };
  const steps = action.runs.steps.filter((step) => JSON.stringify(step).includes("firedrill-logs"));
  const onRequest = expect.stringContaining("&& inputs.cluster-logs == 'true'");
  expect(steps.map((step) => step.if)).toEqual([onRequest, onRequest]);
  expect(action.inputs["cluster-logs"]?.default).toBe("false");

  const [header = "", job] = readText("templates/firedrill.yml").split("\n---\n");
  expect(parseYaml(header)).toHaveProperty("spec.inputs.cluster-logs.default", false);
  expect(job?.match(/.*\n.*kind export logs/g)).toEqual([
    expect.stringContaining('&& [ "$[[ inputs.cluster-logs ]]" = true ]; then'),
  ]);
});

test.each(["weekly", "quarterly"])("suites/%s runs on one kind cluster in CI", async (suite) => {
  const options = await parseCommandLine(["run", "--target", "kind", "--config", "ha"]);
  const places = { cwd: root, stdin: async () => new Uint8Array() };
  const { files, problems } = await readPlaybooks(
    [`playbooks/suites/${suite}.yaml`],
    places,
    new AbortController().signal,
  );
  expect(problems).toEqual([]);
  const specs = files.map(({ file, text }) => {
    const parsed = parsePlaybook(text, file, registry, { set: {} });
    if ("problems" in parsed) throw new Error(JSON.stringify(parsed.problems));
    return JSON.stringify(specFor(parsed.playbook, registry, targetOverrides(options), "kind"));
  });
  expect(new Set(specs).size, "clusters that this run would make").toBe(1);
});

test("the example has a weekly and a quarterly schedule, and the latter picks the quarterly suite", () => {
  const text = readText("examples/github-actions.yml");
  const { on } = parseYaml(text) as {
    readonly on: { readonly schedule: readonly { readonly cron: string }[] };
  };
  expect(on.schedule.map(({ cron }) => cron.split(" ").slice(2).join(" "))).toEqual([
    "* * 1",
    "1 1,4,7,10 *",
  ]);
  expect(text).toContain(
    `github.event.schedule == '${on.schedule[1]?.cron}' && 'suites/quarterly'`,
  );
});

const fences = pages.flatMap((page) =>
  [...readText(page).matchAll(/^```(\w*)\n(.*?)^```/gms)]
    .filter(([, language]) => language === "" || language === "sh")
    .flatMap(([, , text = ""]) => findCalls(text))
    .map((call) => ({ page, line: call.join(" "), call })),
);

test.each(fences)("$page: firedrill $line", async ({ call }) => {
  const { positionals } = await parseCommandLine(call);
  for (const name of positionals.filter((each) => each.startsWith("playbooks/"))) {
    const { problems } = await readPlaybooks(
      [name],
      { cwd: root, stdin: async () => new Uint8Array() },
      new AbortController().signal,
    );
    expect(problems).toEqual([]);
  }
});

test("files linked from the docs exist", () => {
  const missing = pages.flatMap((page) =>
    [...readText(page).matchAll(/\]\(([^)#:\s]+)\)/g)]
      .filter(([, link = ""]) => !existsSync(join(root, dirname(page), link)))
      .map(([, link]) => `${page}: ${link}`),
  );
  expect(missing).toEqual([]);
});
