// Changes the safety rules one small edit at a time, and counts the edits that `npm test` notices.
import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { availableParallelism, tmpdir } from "node:os";
import { join } from "node:path";
import { globSync } from "tinyglobby";
import { SCOPE } from "./mutations/scope.ts";
import { prove, type Trial } from "./result.ts";

const GOAL_PERCENT = 90;
const ROOT = join(import.meta.dirname, "..");

/** The fields of Stryker's report that are read here. */
interface Mutant {
  readonly status: string;
  readonly replacement: string;
  readonly location: { readonly start: { readonly line: number; readonly column: number } };
}
type Report = { readonly files: Readonly<Record<string, { readonly mutants: readonly Mutant[] }>> };

function listFiles(patterns: readonly string[]): readonly string[] {
  return globSync(patterns, { cwd: ROOT, ignore: ["**/*.test.ts"] }).toSorted();
}

/** Returns its program. It gets no Vitest of its own, so that it finds the repository's. */
function installStryker(): string {
  const cwd = join(ROOT, "prove/mutations");
  const program = join(cwd, "node_modules/.bin/stryker");
  if (!existsSync(program))
    execFileSync(
      "npm",
      ["ci", "--legacy-peer-deps", "--ignore-scripts", "--no-audit", "--no-fund"],
      { cwd, stdio: "inherit" },
    );
  return program;
}

function runStryker(files: readonly string[], { seed, count }: Trial): Report {
  const folder = mkdtempSync(join(tmpdir(), "firedrill-mutations-"));
  using _folder = { [Symbol.dispose]: () => rmSync(folder, { recursive: true, force: true }) };
  const [configFile, reportFile] = [join(folder, "config.json"), join(folder, "report.json")];
  const config = {
    mutate: files,
    plugins: ["@stryker-mutator/vitest-runner", join(ROOT, "prove/mutations/plugins.ts")],
    testRunner: "vitest",
    vitest: { configFile: "prove/mutations/vitest.config.ts" },
    ignorers: ["wording"],
    checkers: ["sample"],
    sample: { seed, count },
    warnings: { unknownOptions: false, slow: false },
    // Stryker rewrites a tsconfig through TypeScript's JavaScript API, which version 7 lacks.
    tsconfigFile: "none",
    disableTypeChecks: false,
    tempDirName: join(folder, "work"),
    concurrency: availableParallelism(),
    // A timeout counts as noticed, so a busy machine must not cause one.
    timeoutMS: 60_000,
    timeoutFactor: 3,
    dryRunTimeoutMinutes: 30,
    reporters: ["json", "progress"],
    jsonReporter: { fileName: reportFile },
  };
  writeFileSync(configFile, JSON.stringify(config));
  execFileSync(installStryker(), ["run", configFile], {
    cwd: ROOT,
    stdio: "inherit",
  });
  return JSON.parse(readFileSync(reportFile, "utf8")) as Report;
}

const isKilled = ({ status }: Mutant): boolean => status === "Killed" || status === "Timeout";
const tally = (mutants: readonly Mutant[]): string =>
  `${mutants.filter(isKilled).length} of ${mutants.length}`;

await prove("mutations", 400, async (trial) => {
  const files = listFiles(Object.values(SCOPE).flat()).filter((file) => file.includes(trial.only));
  if (files.length === 0)
    return {
      figures: [],
      failures: [`no path in prove/mutations/scope.ts contains "${trial.only}"`],
    };

  const report = runStryker(files, trial);
  const all = files.flatMap((file) =>
    (report.files[file]?.mutants ?? []).map((each) => ({ ...each, file })),
  );
  const logic = all.filter(({ status }) => status !== "Ignored");
  const drawn = logic.filter(({ status }) => status !== "CompileError");
  for (const { file, location, status, replacement } of drawn.filter((each) => !isKilled(each))) {
    const { line, column } = location.start;
    console.log(`${status} ${file}:${line}:${column} → ${replacement.replace(/\s+/g, " ")}`);
  }

  const percent = Math.floor((1000 * drawn.filter(isKilled).length) / drawn.length) / 10;
  const timeouts = drawn.filter(({ status }) => status === "Timeout").length;
  const areas = Object.entries(SCOPE).flatMap(([area, patterns]) => {
    const own = new Set(listFiles(patterns));
    const mutants = drawn.filter(({ file }) => own.has(file));
    return mutants.length === 0 ? [] : `${area} ${tally(mutants)}`;
  });
  return {
    figures: [
      `${tally(drawn)} mutants were killed, ${percent} % (goal ${GOAL_PERCENT}); ${timeouts} of them made a test hang`,
      areas.join(", "),
      `drawn from ${logic.length} mutants of logic; ${all.length - logic.length} more change only wording`,
    ],
    failures:
      percent >= GOAL_PERCENT ? [] : [`fewer than ${GOAL_PERCENT} % of the mutants were killed`],
  };
});
