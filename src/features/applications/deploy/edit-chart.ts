// Makes a copy of a chart whose templates edit their own output. A post-renderer would be simpler,
// but Helm 3 never shows it the hooks, and Helm 4 takes it only as a plugin.

import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { packPrivately, tarPieces } from "../../../system/tar.ts";
import { isFolder } from "../../../util/files/is-folder.ts";
import { type Edit, editInHelm } from "./image-edits.ts";
import { runProgram } from "./programs.ts";

/** A template of the chart or of a dependency: its folder `templates`, a subfolder and its name. */
const TEMPLATE = /^([^/]+(?:\/charts\/[^/]+)*\/templates\/)((?:.*\/)?)([^_/][^/]*)$/;
/** helm prints no file whose name starts with an underscore, but other templates can include it. */
const HIDDEN = "_original-";

/** Returns the edited chart as an archive, or helm's message if it can't pack the chart. */
export async function editChart(
  path: string,
  edits: readonly Edit[],
  signal: AbortSignal,
): Promise<Buffer | string> {
  const archive = isFolder(path) ? await packChart(path, signal) : readFileSync(path);
  if (typeof archive === "string") return archive;
  const pieces = new Map<string, Buffer[]>();
  for await (const { name, bytes, isFirst } of tarPieces([archive]))
    if (isFirst) pieces.set(name, [bytes]);
    else pieces.get(name)?.push(bytes);
  const files = [...pieces].flatMap(([name, bytes]): readonly [string, Buffer][] => {
    const [, templates, folder = "", file = ""] = TEMPLATE.exec(name) ?? [];
    if (templates === undefined || file === "NOTES.txt") return [[name, Buffer.concat(bytes)]];
    const original = `${folder}${HIDDEN}${file}`;
    // A dependency's alias changes its path, and another template may include it without `.Template`.
    const base = `((.Template).BasePath | default ${JSON.stringify(templates.slice(0, -1))})`;
    const output = `(include (print ${base} ${JSON.stringify(`/${original}`)}) .)`;
    return [
      [`${templates}${original}`, Buffer.concat(bytes)],
      [name, Buffer.from(editInHelm(output, edits))],
    ];
  });
  return packPrivately(new Map(files), new Date(0));
}

/** Lets helm pack the chart, which obeys .helmignore and unpacks the dependencies. */
async function packChart(path: string, signal: AbortSignal): Promise<Buffer | string> {
  const folder = mkdtempSync(join(tmpdir(), "firedrill-chart-"));
  try {
    const args = ["package", `--destination=${folder}`, "--", path];
    const { stderr } = await runProgram(
      "helm",
      args,
      { kubeconfig: null, timeoutMs: 120_000 },
      signal,
    );
    const [file] = readdirSync(folder);
    return file === undefined ? stderr : readFileSync(join(folder, file));
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
