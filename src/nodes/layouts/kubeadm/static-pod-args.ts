// Arguments of a static pod for one start: its manifest with some changed, line by line, so that everything else in it stays as it is.
import { errorOf } from "../../../core/errors.ts";
import { say } from "../../../text/say.ts";

const PLAIN = /^[\w./:,=@%+-]+$/;

/**
 * The manifest with these arguments set on the command of its first container: `--name=value` takes the place of one of that name, anything new goes
 * to the end. Throws USAGE for text that does not look like kubeadm's.
 */
export function withArguments(manifest: string, args: readonly string[]): string {
  const { lines, first, end, indent } = commandIn(manifest);
  const items = lines.slice(first, end);
  for (const arg of args) {
    const name = arg.split("=")[0] ?? arg;
    const item = `${indent}- ${PLAIN.test(arg) ? arg : JSON.stringify(arg)}`;
    const at = items.findIndex((line) => nameOf(line) === name);
    if (at < 0) items.push(item);
    else items[at] = item;
  }
  return [...lines.slice(0, first), ...items, ...lines.slice(end)].join("\n");
}

/** The command of a manifest's first container, as its process has it. Throws as `withArguments` does. */
export function commandOf(manifest: string): readonly string[] {
  const { lines, first, end } = commandIn(manifest);
  return lines.slice(first, end).map((line) => {
    const item = line.replace(/^\s*- /, "").trim();
    if (item.startsWith('"')) return String(JSON.parse(item));
    return item.startsWith("'") ? item.slice(1, -1).replaceAll("''", "'") : item;
  });
}

/** Where the list of arguments stands. */
function commandIn(manifest: string): {
  readonly lines: readonly string[];
  readonly first: number;
  readonly end: number;
  readonly indent: string;
} {
  const lines = manifest.split("\n");
  const command = lines.findIndex((line) => /^\s*(?:- )?command:\s*$/.test(line));
  const first = command + 1;
  const indent = /^(\s*)- \S/.exec(lines[first] ?? "")?.[1];
  if (command < 0 || indent === undefined) {
    throw errorOf(
      "USAGE",
      say`the manifest holds no list of arguments under \`command:\``,
      say`Firedrill edits manifests as kubeadm writes them: one argument a line`,
    );
  }
  let end = first;
  while (lines[end]?.startsWith(`${indent}- `) === true) end += 1;
  return { lines, first, end, indent };
}

function nameOf(line: string): string {
  return line.replace(/^\s*- ["']?/, "").split(/[=\s"']/)[0] ?? "";
}
