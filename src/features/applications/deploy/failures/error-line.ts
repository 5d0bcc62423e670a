// Picks the line of a failed container's log that says why it failed, and tells from that line
// whether waiting for other pods could help.

export interface ErrorLine {
  readonly line: string;
  /**
   * - `statement`: a database rejected a statement, as in a migration that the rows don't fit.
   * - `schema`: a table or column is missing, which a migration may still add.
   * - `program`: the program or its settings are broken.
   * - `dependency`: something that it calls did not answer.
   */
  readonly type: "statement" | "schema" | "program" | "dependency" | "unknown";
}

/** Stack frames, and what PostgreSQL says about IF EXISTS. */
const NOISE = /^\s*(?:at |File "|from \S+:\d)|\bNOTICE\b|, skipping\b/;
const STATEMENT =
  /violates [\w -]*constraint|constraint fail|duplicate (?:key|entry|column)|is duplicated|could not create unique index|contains null values|syntax error at|error in your SQL syntax|cannot be cast|invalid input (?:syntax|value)|value too long for|data (?:too long|truncated) for|invalid use of NULL|cannot drop \w+ .* because|can't DROP|(?:relation|column|table|index|type|constraint) .* already exists|dirty database version/i;
const SCHEMA =
  /(?:relation|column|table|index|type|function|constraint|operator)\b.* (?:does not|doesn't) exist|unknown column|no such (?:table|column)/i;
const DEPENDENCY =
  /refused|ECONN|ENOTFOUND|EAI_AGAIN|ETIMEDOUT|timed? ?out\b|deadline exceeded|unreachable|unavailable|no such host|no route to host|EHOSTUNREACH|name or service not known|name resolution|unknown (?:MySQL )?server host|resolve|translate host|UnknownHost|(?:not|n't|unable to|failed to) (?:connect|reach)|connection (?:error|fail|reset|closed|lost|terminated)|link failure|fetch failed|starting up|shutting down|not ready|waiting for|pending migration|\block(?:ed)?\b|(?:status|HTTP|code)\D{0,12}(?:404|50\d)\b/i;
const PROGRAM =
  /\b(?:Syntax|Reference|Import|ModuleNotFound|NoClassDefFound)Error\b|ClassNotFound|cannot find (?:module|package)|command not found|exec format error|unknown (?:flag|option|command)|flag provided but not defined/i;
/** The words with which drivers and clients mark any other error of a database. */
const DATABASE = /SQLSTATE|\bpq: |\bERROR(?: \d{4} \(\w{5}\)|: {2})|SQL\w*Exception/;
const ANY_ERROR = /error|fatal|panic|exception|fail|denied|refused|does not exist|timed out/i;

/** Returns the most telling line, or undefined if no line looks like an error. */
export function findErrorLine(all: readonly string[]): ErrorLine | undefined {
  const lines = all.filter((line) => !NOISE.test(line)).map((line) => line.trim());
  const findLast = (pattern: RegExp): number => lines.findLastIndex((line) => pattern.test(line));
  const at = (index: number, type: ErrorLine["type"]) => ({ line: lines[index] ?? "", type });
  // A program that has reached its database since is no longer waiting for it.
  const dependency = lines.findLastIndex((line) => DEPENDENCY.test(line) && !isSql(line));
  const sql = lines.findLastIndex(isSql);
  const error = findLast(ANY_ERROR);
  const isOutage = dependency > sql && ANY_ERROR.test(lines[dependency] ?? "");
  if (sql >= 0 && !isOutage)
    return at(sql, STATEMENT.test(lines[sql] ?? "") ? "statement" : "schema");
  if (dependency >= 0 && error >= 0) return at(isOutage ? dependency : error, "dependency");
  const [program, database] = [findLast(PROGRAM), findLast(DATABASE)];
  if (program >= 0) return at(program, "program");
  if (database >= 0) return at(database, "unknown");
  return error >= 0 ? at(error, "unknown") : undefined;
}

function isSql(line: string): boolean {
  return STATEMENT.test(line) || SCHEMA.test(line);
}

/** Whether a database wrote this error. */
export function isSqlError({ line }: ErrorLine): boolean {
  return isSql(line) || DATABASE.test(line);
}
