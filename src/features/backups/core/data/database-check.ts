// Checks the contents of a restored PostgreSQL server.

import { z } from "zod";
import type { DatabaseCheck } from "../../../../core/backup/restore-options.ts";
import { errorText } from "../../../../core/errors.ts";
import { counted, messageText, say } from "../../../../text/say.ts";
import { parseJson } from "../../../../util/json.ts";
import {
  describeSqlError,
  parseSqlError,
  type SqlError,
  suggestLocalFix,
} from "../../../databases/core/database-errors.ts";
import { type Amount, type BackupFinding, finding, unreadFinding } from "../inspection.ts";
import { type RestoredItem, restoredItem } from "../restored.ts";
import { READ_TABLES, tablesShape } from "./database-tables.ts";
import { judgeFailedWrite, judgeWrite, TRY_WRITE, writeShape } from "./database-writes.ts";

/**
 * Runs `psql -c` with `psqlArgs` and returns its output. On failure, the error contains psql's
 * message.
 */
export type Psql = (database: string, sql: string) => Promise<string>;

/** psql joins a row's fields with a bar. */
const FALSE_FIELD = /(^|\|)(f|false)(\||$)/m;
const MAX_ANSWER_CHARS = 80;
const MAX_FAILURE_CHARS = 200;
/** Per database. */
const MAX_PROBLEMS = 20;
/** A limit of -2 marks a database whose DROP was interrupted. */
const LIST_DATABASES = `SELECT coalesce(json_agg(json_build_array(datname, datallowconn) ORDER BY datname), '[]') FROM pg_catalog.pg_database
WHERE datname NOT IN ('template0', 'template1') AND datconnlimit <> -2`;
const listShape = z.array(z.tuple([z.string(), z.boolean()]));
const DAMAGE_STATES = /^(XX|22|58P01)/;
/** An error at login has no SQLSTATE. */
const DAMAGE_TEXTS =
  /\b(base|global|pg_tblspc|pg_xact|pg_multixact)\/\w|^database ".*" does not exist|^index ".*" (contains|is not)/;

/**
 * psql's arguments for one database. Its name is quoted, because psql parses one with an equals
 * sign as connection settings, such as another host.
 */
export function psqlArgs(database: string, user: string): readonly string[] {
  return [
    "-XAtwq",
    "--set=VERBOSITY=verbose",
    "-U",
    user,
    "-d",
    `dbname='${database.replace(/['\\]/g, "\\$&")}'`,
  ];
}

export interface DatabaseFacts {
  readonly things: readonly RestoredItem[];
  /** For the questions `whole` and `enough`. */
  readonly findings: readonly BackupFinding[];
  /** Null when a database could not be opened. */
  readonly amounts: readonly Amount[] | null;
  /** Includes databases without tables. */
  readonly databases: readonly string[];
}

interface DatabaseRead {
  readonly name: string;
  /** Rows by table; null when the database could not be opened. */
  readonly rows: ReadonlyMap<string, number> | null;
  readonly problems: readonly BackupFinding[];
  readonly checksums: boolean;
}

/**
 * Reads every table of every database, runs the user's query, and tries a write, so `psql` must
 * lead to a copy. Its failure becomes a finding, so check your signal afterwards.
 */
export async function inspectDatabases(psql: Psql, check: DatabaseCheck): Promise<DatabaseFacts> {
  let listed: z.output<typeof listShape>;
  try {
    listed = listShape.parse(
      parseJson(
        await psql("template1", LIST_DATABASES).catch(() => psql("postgres", LIST_DATABASES)),
      ),
    );
  } catch (error) {
    const problem = unreadableFinding("postgres", toSqlError(error));
    return {
      things: missingItems("Database", [problem]),
      findings: [problem],
      amounts: null,
      databases: [],
    };
  }
  const reads: DatabaseRead[] = [];
  for (const [name, isOpen] of listed) if (isOpen) reads.push(await readDatabase(psql, name));
  const amounts = reads.flatMap(({ name: database, rows }) =>
    [...(rows ?? [])].map(
      ([name, count]): Amount => ({
        part: databasePart(database),
        name,
        unit: "rows",
        count,
        live: null,
      }),
    ),
  );
  const closed = listed
    .filter(([, isOpen]) => !isOpen)
    .map(([name]) =>
      unreadFinding(
        "whole",
        databasePart(name),
        say`database "${name}" was not read because it does not allow connections`,
        say`allow connections to it`,
      ),
    );
  const problems = reads.flatMap((read) => read.problems);
  const [fullest] = reads.toSorted((a, b) => (b.rows?.size ?? 0) - (a.rows?.size ?? 0));
  const empty =
    problems.length === 0 && amounts.length === 0
      ? [finding("enough", "no", say`no database has a table`)]
      : [];
  const asks = check.query !== "" && amounts.length > 0 && problems.length === 0;
  const answers = asks
    ? [await runQuery(psql, check.database ?? fullest?.name ?? "postgres", check)]
    : [];
  return {
    things: [
      ...reads.flatMap(databaseItems),
      ...missingItems("Database", empty),
      ...answers.map(({ answer, message, note }) =>
        restoredItem("Query", answer === "yes" ? "back" : "missing", message ?? note),
      ),
    ],
    findings: [
      ...(problems.length === 0 ? [fullReadFinding(reads, amounts)] : problems),
      ...(problems.length === 0 ? await tryWrites(psql, reads) : []),
      ...closed,
      ...empty,
      ...answers,
    ],
    amounts: reads.some(({ rows }) => rows === null) ? null : amounts,
    databases: listed.map(([name]) => name),
  };
}

async function tryWrites(
  psql: Psql,
  reads: readonly DatabaseRead[],
): Promise<readonly BackupFinding[]> {
  const used = reads.filter(({ rows }) => rows !== null && rows.size > 0);
  const problems: BackupFinding[] = [];
  for (const { name } of used) {
    try {
      problems.push(...judgeWrite(name, writeShape.parse(parseJson(await psql(name, TRY_WRITE)))));
    } catch (error) {
      problems.push(judgeFailedWrite(name, toSqlError(error)));
    }
  }
  if (problems.filter(({ isReadOnly }) => isReadOnly).length === used.length) return problems;
  // Beside databases that take writes, a read-only one is usually an archive.
  if (problems.length > 0)
    return problems.map((each) => (each.isReadOnly ? { ...each, answer: "warning" } : each));
  return [finding("whole", "yes", say`the restored PostgreSQL accepted a test write`)];
}

export function databasePart(name: string): string {
  return `Database ${name}`;
}

/** Converts the findings that fail a backup into missing items. */
export function missingItems(
  what: string,
  findings: readonly BackupFinding[],
): readonly RestoredItem[] {
  return findings
    .filter(({ answer }) => answer === "no")
    .map(({ message, note }) => restoredItem(what, "missing", message ?? note));
}

async function readDatabase(psql: Psql, name: string): Promise<DatabaseRead> {
  try {
    const { tables, problems, checksums } = tablesShape.parse(
      parseJson(await psql(name, READ_TABLES)),
    );
    const rows = new Map<string, number>();
    for (const [table, count] of tables.toSorted(([a], [b]) => (a < b ? -1 : 1)))
      rows.set(table, (rows.get(table) ?? 0) + count);
    for (const [, , , table] of problems) rows.delete(table);
    const found = problems.map(([relation, sqlState, text]) =>
      unreadableFinding(`${name}.${relation}`, { sqlState, text }),
    );
    const damageFirst = found.toSorted(
      (a, b) => Number(b.answer === "no") - Number(a.answer === "no"),
    );
    return { name, rows, problems: damageFirst.slice(0, MAX_PROBLEMS), checksums };
  } catch (error) {
    return {
      name,
      rows: null,
      problems: [unreadableFinding(name, toSqlError(error))],
      checksums: false,
    };
  }
}

/**
 * Connection errors start with the command, which contains our SQL, so only the end of their text
 * is used.
 */
function toSqlError(error: unknown): SqlError {
  const output = errorText(error);
  const text = messageText(output);
  const { sqlState = "", text: reason = text.slice(-MAX_FAILURE_CHARS) } =
    parseSqlError(text) ?? {};
  return {
    sqlState,
    text: [reason, /DETAIL: +(The database was initialized with .*)/.exec(text)?.[1] ?? ""]
      .join(" ")
      .trim(),
  };
}

function unreadableFinding(name: string, error: SqlError): BackupFinding {
  const isOtherUser =
    /^role ".*" (does not exist|is not permitted)/.test(error.text) || error.sqlState === "42501";
  const advice = isOtherUser
    ? say`set the "user" parameter to the superuser of the backed-up database`
    : suggestLocalFix(error.text);
  const isDamage =
    advice === null && (DAMAGE_STATES.test(error.sqlState) || DAMAGE_TEXTS.test(error.text));
  // Reading calls no function on a value, so internal errors can't contain row data.
  const why = /^(XX000)?$/.test(error.sqlState) ? error.text : describeSqlError(error);
  return isDamage
    ? finding("whole", "no", say`"${name}" is damaged: ${why}`)
    : finding("whole", "unknown", say`"${name}" could not be read: ${why}`, advice);
}

function fullReadFinding(
  reads: readonly DatabaseRead[],
  amounts: readonly Amount[],
): BackupFinding {
  const rows = amounts.reduce((sum, { count }) => sum + count, 0);
  const read = say`every table was read in full: ${counted(amounts.length, "table")}, ${counted(rows, "row")}`;
  const hasChecksums = reads.every(({ checksums }) => checksums);
  return finding(
    "whole",
    "yes",
    hasChecksums
      ? read
      : say`${read}; data checksums are off, so damage inside a row can go unnoticed`,
  );
}

function databaseItems({ name, rows, problems }: DatabaseRead): readonly RestoredItem[] {
  if (rows === null || rows.size === 0 || problems.length > 0)
    return missingItems(databasePart(name), problems);
  const total = [...rows.values()].reduce((sum, count) => sum + count, 0);
  return [
    restoredItem(
      databasePart(name),
      "back",
      say`${counted(rows.size, "table")}, ${counted(total, "row")}`,
    ),
  ];
}

async function runQuery(
  psql: Psql,
  database: string,
  { query, prints }: DatabaseCheck,
): Promise<BackupFinding> {
  try {
    const answer = await psql(database, query);
    const seen = say`"${query}" returned "${answer.slice(0, MAX_ANSWER_CHARS)}"`;
    if (prints === "" && answer.trim() === "")
      return finding(
        "enough",
        "unknown",
        say`"${query}" returned NULL or no row`,
        say`make the query return a value, such as a count or a comparison`,
      );
    if (prints === "") return finding("enough", FALSE_FIELD.test(answer) ? "no" : "yes", seen);
    return answer === prints
      ? finding("enough", "yes", seen)
      : finding("enough", "no", say`${seen}, ${`"${prints}"`} expected`);
  } catch (error) {
    const failure = parseSqlError(messageText(errorText(error)));
    if (failure === null) return finding("enough", "unknown", say`"${query}" did not complete`);
    const advice = suggestLocalFix(failure.text);
    const why = failure.sqlState === "" ? failure.text : describeSqlError(failure);
    return finding(
      "enough",
      advice === null ? "no" : "unknown",
      say`"${query}" failed: ${why}`,
      advice,
    );
  }
}
