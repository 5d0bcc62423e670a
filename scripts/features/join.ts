// Writes src/features/joined: for each seam, plain imports of what the features add to it. One
// table of all seams would load every feature for --help, and bundle it into the undo timers.
import { existsSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { FEATURES } from "../../src/features/index.ts";
import { SEAMS } from "./seams.ts";

const ROOT = fileURLToPath(new URL("../..", import.meta.url));
const JOINED = "src/features/joined";

/** By their paths from the repository root. */
export function joinedFiles(features = Object.keys(FEATURES)): ReadonlyMap<string, string> {
  return new Map(
    Object.keys(SEAMS).map((seam) => [`${JOINED}/${seam}.ts`, renderSeam(seam, features)]),
  );
}

export function writeJoined(root: string, features?: string[]): void {
  rmSync(join(root, JOINED), { recursive: true, force: true });
  mkdirSync(join(root, JOINED));
  for (const [path, text] of joinedFiles(features)) writeFileSync(join(root, path), text);
}

function renderSeam(seam: string, features: readonly string[]): string {
  const [type, file] = SEAMS[seam] ?? [];
  const adding = features.filter((name) =>
    existsSync(join(ROOT, `src/features/${name}/adds/${seam}.ts`)),
  );
  const name = camelCase(`feature-${seam}`);
  const items = `[${adding.map((each) => `...${camelCase(each)}`).join(", ")}]`;
  return [
    "// Generated from ../index.ts by `npm run generate`. Don't edit.",
    ...(type === undefined ? [] : [`import type { ${type} } from "../../${file}";`]),
    ...adding.map(
      (each) =>
        `import { ${camelCase(seam)} as ${camelCase(each)} } from "../${each}/adds/${seam}.ts";`,
    ),
    "",
    type === undefined
      ? `export const ${name} = ${items} as const;`
      : `export const ${name}: readonly ${type}[] = ${items};`,
    "",
  ].join("\n");
}

function camelCase(name: string): string {
  return name.replace(/-(.)/g, (_dash, letter: string) => letter.toUpperCase());
}

if (process.argv[1] === fileURLToPath(import.meta.url)) writeJoined(ROOT);
