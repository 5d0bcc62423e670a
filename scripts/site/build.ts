// Builds the documentation site, by default into _site.
//   npm run site -- [OUT]
import { execFileSync } from "node:child_process";
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { stringify } from "yaml";
import { configureGenerator, installGenerator } from "./generator.ts";
import { listPages } from "./navigation.ts";
import { stageSearch } from "./search/stage-search.ts";
import { sitePath, stageSite } from "./stage.ts";

/** Marks a folder that the next build may replace. */
const MARKER = ".firedrill-site";
const root = join(import.meta.dirname, "../..");
const out = resolve(parseArgs({ allowPositionals: true }).positionals[0] ?? join(root, "_site"));

if (existsSync(out) && readdirSync(out).length > 0 && !existsSync(join(out, MARKER)))
  throw new Error(`"${out}" holds other files. Name a new or empty folder.`);

const generator = installGenerator(root);
const { pages, files } = stageSite(root, listPages());
const temp = mkdtempSync(join(tmpdir(), "firedrill-site-"));
try {
  for (const [path, text] of pages) {
    mkdirSync(dirname(join(temp, "docs", path)), { recursive: true });
    writeFileSync(join(temp, "docs", path), text);
  }
  cpSync(join(import.meta.dirname, "site.css"), join(temp, "docs/site.css"));
  cpSync(join(import.meta.dirname, "theme"), join(temp, "theme"), { recursive: true });
  await stageSearch(root, join(temp, "docs"));
  writeFileSync(join(temp, "mkdocs.yml"), stringify(configureGenerator(root)));
  execFileSync(generator, ["build"], { cwd: temp, stdio: "inherit" });
  rmSync(out, { recursive: true, force: true });
  cpSync(join(temp, "site"), out, { recursive: true });
  writeFileSync(join(out, MARKER), "");
  for (const path of files)
    cpSync(join(root, path), join(out, sitePath(path)), { recursive: true });
} finally {
  rmSync(temp, { recursive: true, force: true });
}
process.stdout.write(`Wrote ${pages.size} pages to ${out}\n`);
