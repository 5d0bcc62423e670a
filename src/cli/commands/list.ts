import { realpath, stat } from "node:fs/promises";
import { resolve } from "node:path";
import type { Io } from "../../app/io.ts";
import { readNamedPlaybooks, SHIPPED_PLAYBOOKS } from "../../app/playbooks/load-playbooks.ts";
import { loadRegistry } from "../../app/registry.ts";
import { EXIT } from "../../core/outcome.ts";
import type { Registry } from "../../core/playbook.ts";
import { targetTypes } from "../../targets/index.ts";
import { messageText } from "../../text/say.ts";
import { SHIPPED_PREFIX } from "../../util/files/package-files.ts";
import { type CommandHelp, parseOptions } from "../command.ts";
import { expectPositionals } from "../parse-flags.ts";

export const help: CommandHelp = {
  name: "list",
  usage: "[FOLDER | drills | assertions | probes | targets | rules]",
  details:
    "Without an argument, your playbooks in the folder playbooks/, then the playbooks and suites that come with Firedrill. Commands take them by the\n" +
    "names listed, from any folder; a file of yours with the same name comes first. A folder named like a word above is ./drills.",
  options: [{ flag: "json", description: "print a JSON array" }],
  examples: [
    { line: "firedrill list", what: "every playbook at hand, with title and cadence" },
    { line: "firedrill list drills", what: "every drill, with what it breaks" },
  ],
  exitCodes: [
    [0, "listed"],
    [2, "no such folder"],
  ],
};

/** Listed first. */
const STARTERS: ReadonlySet<string> = new Set(["demo", "leader-crash"]);

type Row = Readonly<Record<string, string>>;

interface Section {
  /** Shown only if there are several sections. */
  readonly heading: string;
  readonly rows: readonly Row[];
}

/** Prints aligned columns, or JSON. */
export async function run(args: readonly string[], io: Io): Promise<number> {
  const options = parseOptions(help, args);
  expectPositionals(help, options, 0, 1);
  const listed = await listSections(options.positionals[0], io);
  if (listed === null) return EXIT.usage;
  if (options.on("json"))
    io.stdout.write(
      `${JSON.stringify(
        listed.flatMap(({ rows }) => rows),
        null,
        2,
      )}\n`,
    );
  else io.stdout.write(listed.map(({ heading, rows }) => `${listed.length > 1 ? `${heading}\n` : ""}${table(rows, io.isTTY)}`).join("\n"));
  return EXIT.passed;
}

async function listSections(what: string | undefined, io: Io): Promise<readonly Section[] | null> {
  const only = (rows: readonly Row[]): readonly Section[] => [{ heading: "", rows }];
  if (what === "targets") return only(targetTypes.flatMap(({ forms }) => forms));
  if (what === "rules") {
    const { rules } = await import("../../readiness/rules/index.ts");
    return only(rules.map(({ id, severity, title }) => ({ id, severity, title: messageText(title) })));
  }
  const registry = await loadRegistry();
  if (what === "drills") return only(registry.drills.map(({ id, blastRadius, title }) => ({ id, breaks: blastRadius, title })));
  if (what === "assertions") return only(registry.assertions.map(({ id, title }) => ({ id, title })));
  if (what === "probes") return only(registry.probes.map(({ id, rows, title }) => ({ id, rows, title })));
  if (what !== undefined) {
    const rows = await playbookRows(what, io, registry);
    return rows === null ? null : only(rows);
  }
  const own = resolve(io.cwd, "playbooks");
  const there = (await stat(own).catch(() => null)) !== null;
  // True in a checkout of Firedrill.
  const same = there && (await realpath(own)) === (await realpath(SHIPPED_PLAYBOOKS));
  const shipped = { heading: "With Firedrill:", rows: await shippedRows(registry, same ? "playbooks/" : SHIPPED_PREFIX) };
  const rows = there && !same ? await playbookRows("playbooks", io, registry) : null;
  return rows === null ? [shipped] : [{ heading: "Yours:", rows }, shipped];
}

/** Lists the playbooks in a folder. If there are none, reports that and returns null. */
async function playbookRows(folder: string, io: Io, registry: Registry): Promise<readonly Row[] | null> {
  const [read, { parsePlaybook }, { renderProblems }] = await Promise.all([
    readNamedPlaybooks(io, [folder]),
    import("../../playbook/parse.ts"),
    import("../../playbook/render-problem.ts"),
  ]);
  if (read.problems.length > 0) io.stderr.write(renderProblems(read.problems, new Map(), io.color));
  if (read.files.length === 0) return null;
  return read.files.map(({ file, text }): Row => {
    const parsed = parsePlaybook(text, file, registry, { set: {} });
    if ("problems" in parsed)
      return {
        name: file,
        file,
        cadence: "",
        title: `has ${parsed.problems.length} ${parsed.problems.length === 1 ? "problem" : "problems"}; run \`firedrill validate ${file}\``,
      };
    return { name: file, file, cadence: parsed.playbook.cadence ?? "", title: parsed.playbook.title };
  });
}

/** Lists the bundled playbooks, with file paths under `folder`. */
async function shippedRows(registry: Registry, folder: string): Promise<readonly Row[]> {
  const { readShipped } = await import("../../playbook/shipped.ts");
  const all = await readShipped(SHIPPED_PLAYBOOKS, registry);
  const ordered = all.toSorted((a, b) => Number(STARTERS.has(b.name)) - Number(STARTERS.has(a.name)));
  return ordered.map(({ name, cadence, title }) => ({ name, file: `${folder}${name}.yaml`, cadence, title }));
}

/** Column headers appear only on a terminal, because scripts parse these lines. */
function table(body: readonly Row[], withHeaders: boolean): string {
  // Users type the name, so the file column is only for JSON output.
  const columns = Object.keys(body[0] ?? {}).filter((column) => column !== "file");
  const rows = withHeaders ? [Object.fromEntries(columns.map((column) => [column, column.toUpperCase()])), ...body] : body;
  const widths = columns.map((column) => Math.max(...rows.map((row) => row[column]?.length ?? 0)));
  const line = (row: Row): string => columns.map((column, index) => (row[column] ?? "").padEnd((widths[index] ?? 0) + 2)).join("");
  return rows.map((row) => `${line(row).trimEnd()}\n`).join("");
}
