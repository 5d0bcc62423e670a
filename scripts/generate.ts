// Generates the schemas and docs/reference/ from the code. With --check, writes nothing and exits 1
// if a file is stale.

import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { benchmarksPage } from "../bench/page.ts";
import { readResults } from "../bench/saved.ts";
import { loadRegistry } from "../src/app/registry.ts";
import { allHelp } from "../src/cli/commands/index.ts";
import { cliPage } from "../src/cli/docs-page.ts";
import { clausesDoc } from "../src/features/audit/report/controls/clauses/docs.ts";
import { controlsDoc } from "../src/features/audit/report/controls/page.ts";
import { allRules } from "../src/features/readiness/app/all-rules.ts";
import { rulesPage } from "../src/features/readiness/docs.ts";
import {
  assertionsPage,
  type DrillFiles,
  drillPage,
  drillsPage,
  errorsPage,
  glossaryPage,
  playbookPage,
  probesPage,
} from "../src/playbook/reference/docs.ts";
import { playbookJsonSchema, suiteJsonSchema } from "../src/playbook/schema/json-schema.ts";
import { configJsonSchema } from "../src/targets/profile/json-schema.ts";
import { chartValuesSchema } from "./chart-values.ts";
import { DRILL_FOLDERS } from "./drill-folders.ts";
import { joinedFiles } from "./features/join.ts";
import { probeTraitsTable } from "./probe-traits-table.ts";
import { fillShortLists } from "./stability-tables.ts";
import { trustPage } from "./trust-page.ts";
import { versionsPage } from "./versions-page.ts";

const ROOT = fileURLToPath(new URL("..", import.meta.url));
const GENERATED_DIR = "docs/reference";

/** Contents of every generated file, keyed by its path from the repository root. */
export async function generatedFiles(): Promise<ReadonlyMap<string, string>> {
  const registry = await loadRegistry();
  const helps = await allHelp();
  return new Map([
    ...joinedFiles(),
    ["src/core/probe-traits.generated.ts", probeTraitsTable(registry.probes)],
    ["schema/playbook.schema.json", `${JSON.stringify(playbookJsonSchema(registry), null, 2)}\n`],
    ["schema/suite.schema.json", `${JSON.stringify(suiteJsonSchema(), null, 2)}\n`],
    ["schema/config.schema.json", `${JSON.stringify(configJsonSchema(), null, 2)}\n`],
    ["charts/firedrill/values.schema.json", chartValuesSchema()],
    ["bench/results/latest.md", benchmarksPage(readResults())],
    ["README.md", fillShortLists(readText("README.md") ?? "")],
    ["docs/explanation/trust.md", trustPage()],
    [`${GENERATED_DIR}/versions.md`, versionsPage(readText(`${GENERATED_DIR}/versions.md`) ?? "")],
    [`${GENERATED_DIR}/drills.md`, drillsPage(registry)],
    ...registry.drills.map(
      (drill) =>
        [`${GENERATED_DIR}/drills/${drill.id}.md`, drillPage(drill, drillFiles(drill.id))] as const,
    ),
    [`${GENERATED_DIR}/assertions.md`, assertionsPage(registry)],
    [`${GENERATED_DIR}/probes.md`, probesPage(registry)],
    [`${GENERATED_DIR}/playbook.md`, playbookPage(registry)],
    [`${GENERATED_DIR}/errors.md`, errorsPage()],
    [`${GENERATED_DIR}/glossary.md`, glossaryPage()],
    [`${GENERATED_DIR}/cli.md`, cliPage(helps)],
    [`${GENERATED_DIR}/checks.md`, rulesPage(allRules)],
    [`${GENERATED_DIR}/controls.md`, controlsDoc()],
    [`${GENERATED_DIR}/clauses.md`, clausesDoc(registry.drills)],
  ]);
}

/** Paths of files that are out of date or no longer generated. */
export async function staleFiles(): Promise<readonly string[]> {
  const wanted = await generatedFiles();
  const stale = [...wanted].filter(([path, text]) => readText(path) !== text).map(([path]) => path);
  const left = readdirSync(join(ROOT, GENERATED_DIR), { recursive: true, encoding: "utf8" })
    .map((name) => `${GENERATED_DIR}/${name}`)
    .filter((path) => !wanted.has(path) && readText(path)?.startsWith("<!-- Generated") === true);
  return [...stale, ...left].toSorted();
}

function drillFiles(id: string): DrillFiles {
  return {
    notes: readText(`${DRILL_FOLDERS.get(id)}/notes.md`),
    example: readText(`${DRILL_FOLDERS.get(id)}/example.yaml`),
  };
}

function readText(path: string): string | null {
  try {
    return readFileSync(join(ROOT, path), "utf8");
  } catch {
    return null;
  }
}

async function main(check: boolean): Promise<number> {
  if (check) {
    const stale = await staleFiles();
    for (const path of stale) console.error(`stale: ${path}`);
    if (stale.length > 0) console.error("run: node scripts/generate.ts");
    return stale.length === 0 ? 0 : 1;
  }
  for (const [path, text] of await generatedFiles()) {
    if (readText(path) === text) continue;
    mkdirSync(dirname(join(ROOT, path)), { recursive: true });
    writeFileSync(join(ROOT, path), text);
    console.log(`wrote ${relative(process.cwd(), join(ROOT, path))}`);
  }
  return 0;
}

if (process.argv[1] === fileURLToPath(import.meta.url))
  process.exitCode = await main(process.argv.includes("--check"));
