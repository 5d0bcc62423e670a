// Adds the search page and its script to the generator's input.
import { cpSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { build } from "rolldown";

/** The bundled packages, and the files with their licences. */
const LICENCES = ["minisearch/LICENSE.txt", "stemmer/license"];

export async function stageSearch(root: string, docs: string): Promise<void> {
  cpSync(join(import.meta.dirname, "page.md"), join(docs, "search.md"));
  const notices = LICENCES.map(
    (file) => `/*! ${file}\n${readFileSync(join(root, "node_modules", file), "utf8")}*/`,
  );
  await build({
    input: join(import.meta.dirname, "page.js"),
    output: { file: join(docs, "find.js"), minify: true, postBanner: notices.join("\n") },
  });
}
