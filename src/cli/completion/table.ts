// What a shell may complete, as one table. Words come from our own tables, but are quoted all the same: a summary may hold an apostrophe.
import type { FullHelp, OptionHelp } from "../command.ts";

/** Words a command takes, by command; the arguments of the others complete to files. */
export type CommandWords = Readonly<Record<string, Pick<Row, "words" | "files" | "targets">>>;

/** What may stand behind one or two words of a command line. */
export interface Row {
  /** The words: "run", "report render", or "report" for a group, whose words are its verbs. */
  readonly name: string;
  readonly summary: string;
  readonly options: readonly OptionHelp[];
  readonly words: readonly string[];
  /** Files as well. */
  readonly files: boolean;
  /** Its arguments are targets that exist. */
  readonly targets?: boolean;
  /** Of a group: its commands, named by their verbs. */
  readonly verbs: readonly Pick<Row, "name" | "summary">[];
}

const HELP: OptionHelp = { flag: "help", short: "h", description: "print help" };

/** The one table all three scripts are printed from: every command, and every group before its commands. */
export function rowsOf(commands: readonly FullHelp[], words: CommandWords): readonly Row[] {
  const rows = new Map<string, Row>();
  for (const { name, summary, options } of commands) {
    const [group = "", verb] = name.split(" ");
    if (verb !== undefined) {
      const verbs = [...(rows.get(group)?.verbs ?? []), { name: verb, summary }];
      const names = verbs.map((known) => known.name);
      rows.set(group, { name: group, summary: names.join(", "), options: [HELP], words: names, files: false, verbs });
    }
    rows.set(name, { name, summary, options: [...options, HELP], ...(words[name] ?? { words: [], files: true }), verbs: [] });
  }
  return [...rows.values()];
}

export function isFirstWord({ name }: Row): boolean {
  return !name.includes(" ");
}

/** For bash and zsh. */
export function quoted(text: string): string {
  return `'${text.replaceAll("'", `'\\''`)}'`;
}

/** Options whose value is a target. What there is changes, so the shell asks each time. */
export const TARGET_VALUES = "firedrill target list --values 2>/dev/null";
/** Without the bare types, which stand for a target that is still to be made. */
export const EXISTING_TARGETS: string = `${TARGET_VALUES} | grep :`;

export function takesTarget({ flag, value }: OptionHelp): boolean {
  return flag === "target" && value !== undefined;
}
