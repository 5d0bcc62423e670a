// Builds a release, and with --publish uploads it. CONTRIBUTING.md has the steps around it.
// Exits with 2 if it refuses, and with 1 if a program fails.
import { ExecaError } from "execa";
import { buildRelease } from "./build.ts";
import { findProblems } from "./problems.ts";
import { publishRelease } from "./publish.ts";
import { Refusal, readRelease, USAGE } from "./settings.ts";

function describeError(error: unknown): string {
  if (error instanceof Refusal) return `refused, and nothing was uploaded\n  ${error.message}`;
  if (error instanceof ExecaError)
    return `${error.message}\n  next: fix the cause, delete the release's folder, and run this again`;
  if (error instanceof Error && "code" in error && String(error.code).startsWith("ERR_PARSE_ARGS"))
    return `${error.message}\n${USAGE}`;
  throw error;
}

async function main(args: string[]): Promise<string> {
  if (args.includes("--help")) return USAGE;
  const release = readRelease(args);
  const problems = findProblems(release);
  if (problems.length > 0) throw new Refusal(problems.join("\n  "));
  await buildRelease(release);
  if (release.publish) await publishRelease(release);
  const { name, version, image, out, publish } = release;
  return `${publish ? "Published" : "Built"} ${name}@${version}, its chart and the image ${image}:${version}. The files are in ${out}.`;
}

try {
  process.stdout.write(`${await main(process.argv.slice(2))}\n`);
} catch (error) {
  process.stderr.write(`release: ${describeError(error)}\n`);
  process.exitCode = error instanceof ExecaError ? 1 : 2;
}
