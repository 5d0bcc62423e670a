// Validates every playbook we ship or print: playbooks/, the drills' examples, the output of
// `init`, and every yaml fence in the docs.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { Ajv } from "ajv";
import formats from "ajv-formats";
import { expect, test } from "vitest";
import { parse, parseDocument } from "yaml";
import { DRILL_FOLDERS } from "../../../scripts/drill-folders.ts";
import { loadRegistry } from "../../../src/app/registry.ts";
import { STARTER } from "../../../src/cli/commands/init.ts";
import type { Playbook } from "../../../src/core/playbook.ts";
import { storedName } from "../../../src/core/playbook-names.ts";
import { parseBaseline } from "../../../src/features/readiness/baseline.ts";
import { parsePlaybook } from "../../../src/playbook/parse.ts";
import { readPlaybooks } from "../../../src/playbook/read.ts";
import { renderProblems } from "../../../src/playbook/render-problem.ts";
import { playbookJsonSchema } from "../../../src/playbook/schema/json-schema.ts";
import { readSuite } from "../../../src/playbook/suite.ts";
import { parseConfig } from "../../../src/targets/profile/parse.ts";

const root = fileURLToPath(new URL("../../../", import.meta.url));
const registry = await loadRegistry();
const ajv = new Ajv({ strict: true, strictTypes: false, allErrors: true });
formats.default(ajv);
const validate = ajv.compile(playbookJsonSchema(registry));

/** Schema violations of a value; empty if it is valid. */
function violations(value: unknown): readonly string[] {
  return validate(value)
    ? []
    : (validate.errors ?? []).map(({ instancePath, message }) => `${instancePath}: ${message}`);
}

function loadPlaybook(text: string, file: string): Playbook {
  const result = parsePlaybook(text, file, registry, { set: {} });
  if ("problems" in result)
    throw new Error(`\n${renderProblems(result.problems, new Map([[file, text]]), false)}`);
  return result.playbook;
}

function listFiles(folder: string, suffix: string): readonly string[] {
  const names = readdirSync(join(root, folder), { recursive: true, encoding: "utf8" });
  return names.filter((name) => name.endsWith(suffix)).map((name) => join(folder, name));
}

const suites = listFiles("playbooks/suites", ".yaml");
const shipped = listFiles("playbooks", ".yaml").filter((file) => !suites.includes(file));
const storedNameOf = (file: string): string =>
  storedName(file.replace(/^playbooks\/|\.yaml$/g, ""));
const examples = listFiles("src", "example.yaml");

test.each([...shipped, ...examples])("%s", (file) => {
  const text = readFileSync(join(root, file), "utf8");
  loadPlaybook(text, file);
  expect(violations(parse(text))).toEqual([]);
});

test("a playbook that takes etcd's quorum allows the API outage that follows on Kubernetes", () => {
  const refused = shipped.filter((file) => {
    const { guards } = loadPlaybook(readFileSync(join(root, file), "utf8"), file);
    return guards.allowQuorumLoss && !guards.allowApiOutage;
  });
  expect(refused).toEqual([]);
});

test("a playbook that ends by checking all nodes or workloads also checks them before its fault", () => {
  const blaming = shipped.filter((file) => {
    const { steadyState, offered, after } = loadPlaybook(
      readFileSync(join(root, file), "utf8"),
      file,
    );
    const before = new Set(
      [...steadyState, ...(offered?.steadyState ?? [])].map((each) => each.assertion),
    );
    return after.expect.some(
      ({ assertion }) =>
        ["nodes-ready", "workloads-available"].includes(assertion) && !before.has(assertion),
    );
  });
  expect(blaming).toEqual([]);
});

test("the playbook that init writes is valid", () => {
  const { name, objectives, method } = loadPlaybook(STARTER, "first-drill.yaml");
  expect({ name, objectives: objectives.length, method: method.length }).toEqual({
    name: "first-drill",
    objectives: 2,
    method: 2,
  });
  expect(violations(parse(STARTER))).toEqual([]);
});

test("every drill has an example that runs it, and a playbook of its name or of an outage", () => {
  const outages = ["outages", "application", "dependencies", "runbooks", "sites"]
    .flatMap((folder) => listFiles(`playbooks/${folder}`, ".yaml"))
    .flatMap((file) => loadPlaybook(readFileSync(join(root, file), "utf8"), file).method);
  for (const { id } of registry.drills) {
    const example = join(DRILL_FOLDERS.get(id) ?? id, "example.yaml");
    const steps = loadPlaybook(readFileSync(join(root, example), "utf8"), example).method;
    expect(
      steps.some((step) => step.kind === "drill" && step.drill === id),
      example,
    ).toBe(true);
    expect(
      shipped.some((file) => storedNameOf(file) === id) ||
        readFileSync(join(root, "playbooks/databases/patroni.yaml"), "utf8").includes(
          `drill: ${id}\n`,
        ) ||
        outages.some((step) => step.kind === "drill" && step.drill === id),
      id,
    ).toBe(true);
  }
});

test("playbook names are unique and follow from their paths", () => {
  const names = shipped.map(
    (file) => [file, loadPlaybook(readFileSync(join(root, file), "utf8"), file).name] as const,
  );
  expect(names.filter(([file, name]) => storedNameOf(file) !== name)).toEqual([]);
  expect(names.map(([, name]) => name)).toEqual([...new Set(names.map(([, name]) => name))]);
});

test.each(suites)("%s names only playbooks that exist", async (suite) => {
  const { files, problems } = await readPlaybooks(
    [suite],
    { cwd: root, stdin: async () => new Uint8Array() },
    new AbortController().signal,
  );
  expect(problems).toEqual([]);
  expect(files.map(({ file }) => file).filter((file) => !shipped.includes(file))).toEqual([]);
  expect(files).not.toEqual([]);
});

const pages = ["README.md", "ARCHITECTURE.md", "CONTRIBUTING.md"].filter((page) =>
  existsSync(join(root, page)),
);
const fences = [...pages, ...listFiles("docs", ".md")].flatMap((file) => {
  const text = readFileSync(join(root, file), "utf8");
  return [...text.matchAll(/^```ya?ml\n(.*?)^```/gms)].map((match, index) => ({
    name: `${relative(root, join(root, file))} #${index + 1}`,
    text: match[1] ?? "",
  }));
});

test.each(fences)("$name is valid YAML, and valid for its declared kind", ({ name, text }) => {
  expect(parseDocument(text).errors).toEqual([]);
  if (/^kind: Config$/m.test(text)) expect(parseConfig(text, name)).toHaveProperty("config");
  else if (/^kind: Baseline$/m.test(text))
    expect(parseBaseline(text, name)).toHaveProperty("accepted");
  else if (/^kind: Suite$/m.test(text)) expect(readSuite(text, name)).toHaveProperty("playbooks");
  else if (/^apiVersion: firedrill/m.test(text)) loadPlaybook(text, name);
});

test("the JSON Schema refuses what the parser refuses, as far as a schema can", () => {
  const good = parse(STARTER) as {
    spec: Record<string, unknown>;
    metadata: Record<string, unknown>;
  };
  const bad: readonly (readonly [string, unknown])[] = [
    ["unknown key", { ...good, spec: { ...good.spec, metod: [] } }],
    ["no method", { ...good, spec: { ...good.spec, method: [] } }],
    ["a number for a duration", { ...good, spec: { ...good.spec, baseline: 20 } }],
    [
      "an unknown drill",
      { ...good, spec: { ...good.spec, method: [{ name: "x", drill: "etcd-member-crsh" }] } },
    ],
    [
      "an unknown parameter of a drill",
      {
        ...good,
        spec: {
          ...good.spec,
          method: [{ name: "x", drill: "etcd-member-crash", with: { membr: "one" } }],
        },
      },
    ],
    ["an unknown assertion", { ...good, spec: { ...good.spec, steadyState: ["etcd-helthy"] } }],
    [
      "an unknown kind of probe",
      { ...good, spec: { ...good.spec, probes: { w: { type: "etcd-wirte" } } } },
    ],
    ["this objective has no limit", { ...good, spec: { ...good.spec, objectives: [{ id: "x" }] } }],
    ["sentinel: true", { ...good, spec: { ...good.spec, sentinel: true } }],
    ["a bad name", { ...good, metadata: { ...good.metadata, name: "Not An Id" } }],
  ];
  for (const [what, value] of bad) expect(violations(value).length, what).toBeGreaterThan(0);
});

test("the JSON Schema allows an expression in place of a number, a duration or a choice", () => {
  const good = parse(STARTER) as { spec: Record<string, unknown> };
  const value = {
    ...good,
    spec: {
      ...good.spec,
      sentinel: false,
      baseline: "${{ parameters.hold }}",
      guards: {
        maxUnavailableMembers: "${{ parameters.n }}",
        allowQuorumLoss: "${{ parameters.q }}",
      },
    },
  };
  expect(violations(value)).toEqual([]);
  expect(
    violations({ ...good, spec: { ...good.spec, baseline: "${{ env.HOME }}" } }).length,
  ).toBeGreaterThan(0);
  const step = { name: "x", drill: "${{ parameters.drill }}" };
  expect(violations({ ...good, spec: { ...good.spec, method: [step] } }).length).toBeGreaterThan(0);
});
