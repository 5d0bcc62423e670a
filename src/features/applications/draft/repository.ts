// Reads the hints that a team's repository gives about its application. It opens only the files
// that are named here: never .env, and never a file that a Compose service refers to.

import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { glob } from "tinyglobby";
import { compareText } from "../../../util/compare.ts";
import { decodeText } from "../../../util/files/decode-text.ts";
import { type ComposeService, readCompose } from "./compose.ts";

const MAX_BYTES = 1024 * 1024;
const IGNORED = ["**/node_modules/**", "**/vendor/**", "**/.git/**", "**/.devcontainer/**"];
const COMPOSE = ["{docker-,}compose{,.dev,.local,.test,.ci,-dev,-local,-test}.{yaml,yml}"];
const EXAMPLES = [
  "{.env,env}{.,-,_}{example,sample,template,dist}",
  "{example,sample}.env",
  "*.env.{example,sample,template}",
];
const SECRET_EXAMPLES = ["*secret*{example,sample,template}*"];
const DEPENDENCIES = [
  "package.json",
  "go.mod",
  "Gemfile",
  "requirements*.txt",
  "pyproject.toml",
  "pom.xml",
  "build.gradle*",
  "Cargo.toml",
  "mix.exs",
];

export interface Repository {
  readonly dockerfiles: readonly string[];
  /** The services of its first Compose file. */
  readonly compose: readonly ComposeService[];
  /** The variables of files such as .env.example and secret.template.yaml. */
  readonly examples: ReadonlyMap<string, string>;
  /** The text of the files that list its libraries. */
  readonly dependencies: string;
}

export async function readRepository(cwd: string): Promise<Repository> {
  const find = async (patterns: readonly string[], deep: number): Promise<readonly string[]> => {
    const all = patterns.map((pattern) => `**/${pattern}`);
    const files = await glob(all, {
      cwd,
      deep,
      dot: true,
      ignore: IGNORED,
      followSymbolicLinks: false,
      expandDirectories: false,
    });
    return files.toSorted(
      (a, b) =>
        a.split("/").length - b.split("/").length || a.length - b.length || compareText(a, b),
    );
  };
  const read = (file: string): string => {
    const path = join(cwd, file);
    const decoded = statSync(path).size > MAX_BYTES ? null : decodeText(readFileSync(path));
    return decoded !== null && "text" in decoded ? decoded.text : "";
  };
  const [dockerfiles, [compose], examples, secretExamples, dependencies] = await Promise.all([
    find(["Dockerfile", "Dockerfile.*", "*.Dockerfile", "Containerfile"], 3),
    find(COMPOSE, 1),
    find(EXAMPLES, 2),
    find(SECRET_EXAMPLES, 5),
    find(DEPENDENCIES, 1),
  ]);
  return {
    dockerfiles: dockerfiles.filter((file) => !file.endsWith("ignore")),
    compose: compose === undefined ? [] : readCompose(read(compose), compose),
    examples: new Map([
      ...examples.toReversed().map(read).flatMap(readAssignments),
      ...secretExamples.map(read).flatMap(readKeys),
    ]),
    dependencies: dependencies.map(read).join("\n"),
  };
}

function readAssignments(text: string): readonly (readonly [string, string])[] {
  return [
    ...text.matchAll(/^(?:export )?([A-Za-z_]\w*)=[ \t]*(?:"([^"\n]*)"|'([^'\n]*)'|([^\s#]*))/gm),
  ].map(([, name = "", ...values]) => [name, values.find((value) => value !== undefined) ?? ""]);
}

/** Reads the variables of an example's manifest. It may be a template, and so not valid YAML. */
function readKeys(text: string): readonly (readonly [string, string])[] {
  return readAssignments(text.replaceAll(/^ +([A-Z][A-Z\d_]*): */gm, "$1="));
}
