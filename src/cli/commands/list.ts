// The command `firedrill list`: list playbooks, drills, assertions, probes, targets or check rules.
import { realpath } from "node:fs/promises";
import { resolve } from "node:path";
import type { Io } from "../../app/io.ts";
import type { Fit } from "../../app/playbooks/fit.ts";
import { readNamedPlaybooks, SHIPPED_PLAYBOOKS } from "../../app/playbooks/load-playbooks.ts";
import { loadRegistry } from "../../app/registry.ts";
import type { TargetChoice } from "../../app/target/use-target.ts";
import { EXIT } from "../../core/outcome.ts";
import type { Registry } from "../../core/playbook.ts";
import { playbookStability } from "../../core/stability.ts";
import { featureCommandParts } from "../../features/joined/command-parts.ts";
import { readShipped, SUPERSEDED } from "../../playbook/shipped.ts";
import { oneLine } from "../../report/html/escape.ts";
import { targetTypes } from "../../targets/index.ts";
import { ifMissing } from "../../util/attempt.ts";
import { SHIPPED_PREFIX } from "../../util/files/package-files.ts";
import { type CommandHelp, type ParsedOptions, parseOptions } from "../command.ts";
import { expectPositionals } from "../parse-flags.ts";
import { fitColumns, questionRows, renderQuestions } from "../print/questions.ts";
import { targetChoice, WHERE_OPTIONS } from "../target-flags.ts";

export const help: CommandHelp = {
  name: "list",
  usage: "[options] [FOLDER | drills | assertions | probes | targets | rules]",
  intro:
    "Lists your playbooks, and the main built-in ones with the question that each answers. It can " +
    "also list drills, assertions, probes, targets and rules.",
  details:
    "Commands accept the listed names from any folder. Your own file takes precedence over a " +
    "built-in playbook of the same name.\n\n" +
    "A playbook fits a target that has the access, size and environment it needs. `firedrill " +
    "plan` also checks permissions, workloads and backups.\n\n" +
    "In a pipe or with --json, a plain `list` prints only playbooks/ if that folder exists. " +
    "To list a folder called drills, write ./drills.",
  options: [
    { flag: "all", description: "every playbook and suite, with title and cadence" },
    { flag: "questions", description: "list by question, even in a pipe or as JSON" },
    {
      flag: "target",
      short: "t",
      value: "TARGET",
      description: "mark the playbooks that fit local:NAME, kind:NAME or cluster:NAME (read-only)",
      default: "on a terminal, your target if you have only one",
    },
    ...WHERE_OPTIONS,
    { flag: "json", description: "print a JSON array" },
  ],
  examples: [
    { line: "firedrill list", what: "choose a playbook by its question" },
    {
      line: "firedrill list --all --target cluster:staging",
      what: "every playbook, and whether it fits",
    },
    { line: "firedrill list drills", what: "every drill, with what it breaks" },
  ],
  exitCodes: [
    [0, "listed"],
    [2, "no such folder or target"],
  ],
};

const JSON_ONLY: ReadonlySet<string> = new Set(["file", "displayName", "stability"]);

type Row = Readonly<Record<string, string>>;
type ShippedRow = Row & {
  readonly name: string;
  readonly title: string;
  readonly stability: string;
};

interface Section {
  /** Shown only if there are several sections. */
  readonly heading?: string;
  readonly rows: readonly object[];
  readonly text: string;
}

/** Prints aligned columns, or JSON. */
export async function run(args: readonly string[], io: Io): Promise<number> {
  const options = parseOptions(help, args);
  expectPositionals(help, options, 0, 1);
  const parts = await partRows(options.positionals[0]);
  const listed = parts === null ? await playbookSections(options, io) : [section(parts, io)];
  if (listed === null) return EXIT.usage;
  const rows = listed.flatMap((each) => each.rows);
  const texts = listed.map(({ heading, text }) =>
    listed.length > 1 && heading !== undefined ? `${heading}\n${text}` : text,
  );
  io.stdout.write(options.on("json") ? `${JSON.stringify(rows, null, 2)}\n` : texts.join("\n"));
  return EXIT.passed;
}

function section(rows: readonly Row[], io: Io): Section {
  return { rows, text: table(rows, io.isTTY) };
}

/** Null if playbooks are asked for. */
async function partRows(what: string | undefined): Promise<readonly Row[] | null> {
  if (what === "targets") return targetTypes.flatMap(({ forms }) => forms);
  const catalog = featureCommandParts
    .flatMap((part) => part.catalog ?? [])
    .find(({ name }) => name === what);
  if (catalog !== undefined) return await catalog.list();
  const registry = await loadRegistry();
  if (what === "drills")
    return registry.drills.map(({ id, blastRadius, title }) => ({
      id,
      breaks: blastRadius,
      title,
    }));
  if (what === "assertions") return registry.assertions.map(({ id, title }) => ({ id, title }));
  return what === "probes"
    ? registry.probes.map(({ id, rows, title }) => ({ id, rows, title }))
    : null;
}

function isForPerson(options: ParsedOptions, io: Io): boolean {
  return io.isTTY && !options.on("json");
}

async function playbookSections(
  options: ParsedOptions,
  io: Io,
): Promise<readonly Section[] | null> {
  const registry = await loadRegistry();
  const [folder] = options.positionals;
  const choice = targetChoice(options);
  const wantsFit =
    Object.values(choice).some((value) => value !== undefined) ||
    (isForPerson(options, io) && folder === undefined);
  const fit = wantsFit ? await checkFit(io, choice, registry) : null;
  const own = await realpath(resolve(io.cwd, "playbooks")).catch(ifMissing(null));
  // A script may run whatever a plain `list` prints, so it gets only the user's playbooks.
  const isScript = own !== null && !wantsFit && !options.on("all") && !options.on("questions");
  if (folder !== undefined || isScript) {
    const rows = await playbookRows(folder ?? "playbooks", io, registry, fit);
    return rows === null ? null : [section(rows, io)];
  }
  const isCheckout = own === (await realpath(SHIPPED_PLAYBOOKS));
  const rows =
    own === null || isCheckout ? null : await playbookRows("playbooks", io, registry, fit);
  const yours = rows === null ? [] : [{ heading: "Yours:", ...section(rows, io) }];
  if (options.on("all") || (options.on("json") && !options.on("questions"))) {
    const all = await shippedRows(registry, isCheckout ? "playbooks/" : SHIPPED_PREFIX, fit);
    const shown = isForPerson(options, io) ? rowsForPeople(all) : all;
    return [...yours, { heading: "With Firedrill:", ...section(shown, io) }];
  }
  const questions = questionRows(
    fit === null ? [] : await readShipped(SHIPPED_PLAYBOOKS, registry),
    fit,
  );
  return [...yours, { rows: questions, text: renderQuestions(questions, fit) }];
}

async function checkFit(io: Io, choice: TargetChoice, registry: Registry): Promise<Fit | null> {
  const { readFit } = await import("../../app/playbooks/fit.ts");
  const fit = await readFit(io, choice, registry);
  if (fit !== null && "problem" in fit)
    io.stderr.write(`note: could not check ${fit.target}: ${oneLine(fit.problem)}\n`);
  return fit;
}

/** Lists the playbooks in a folder. If there are none, reports that and returns null. */
async function playbookRows(
  folder: string,
  io: Io,
  registry: Registry,
  fit: Fit | null,
): Promise<readonly Row[] | null> {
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
        ...fitColumns(fit, undefined),
      };
    return {
      name: file,
      file,
      cadence: parsed.playbook.cadence ?? "",
      title: parsed.playbook.title,
      ...fitColumns(fit, parsed.playbook),
    };
  });
}

/** Lists the bundled playbooks, with file paths under `folder`. */
async function shippedRows(
  registry: Registry,
  folder: string,
  fit: Fit | null,
): Promise<readonly ShippedRow[]> {
  const all = await readShipped(SHIPPED_PLAYBOOKS, registry);
  return all.map(({ name, cadence, title, playbook }) => ({
    name,
    displayName: name,
    file: `${folder}${name}.yaml`,
    cadence,
    title,
    stability: playbookStability(name),
    ...fitColumns(fit, playbook),
  }));
}

function rowsForPeople(rows: readonly ShippedRow[]): readonly Row[] {
  return rows
    .filter(({ name }) => !SUPERSEDED.has(name))
    .map((row) =>
      row.stability === "experimental" ? { ...row, title: `${row.title} (experimental)` } : row,
    );
}

/** Column headers appear only on a terminal, because scripts parse these lines. */
function table(body: readonly Row[], withHeaders: boolean): string {
  const columns = Object.keys(body[0] ?? {}).filter((column) => !JSON_ONLY.has(column));
  const rows = withHeaders
    ? [Object.fromEntries(columns.map((column) => [column, column.toUpperCase()])), ...body]
    : body;
  const widths = columns.map((column) => Math.max(...rows.map((row) => row[column]?.length ?? 0)));
  const line = (row: Row): string =>
    columns.map((column, index) => (row[column] ?? "").padEnd((widths[index] ?? 0) + 2)).join("");
  return rows.map((row) => `${line(row).trimEnd()}\n`).join("");
}
