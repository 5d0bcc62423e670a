// Recognizes well-known kinds of errors in an application's log. A cause names only the kind,
// because it is journaled with the verdict, where a redacted copy could not drop the log's words.

/** The first that matches a line wins: a store's "Access denied" is not about a file. */
const PATTERNS = [
  [
    "schema",
    /unknown column|no such (?:column|table)|has no column named|\b(?:column|relation|table)\b.{1,160} does(?: not|n't) exist|invalid (?:column|object) name|Undefined(?:Column|Table)|PendingMigration|migrations are pending|Schema-validation: missing|\bER_(?:BAD_FIELD_ERROR|NO_SUCH_TABLE)\b|SQLSTATE\W{1,3}(?:42703|42P01|42S22|42S02)\b/i,
  ],
  [
    "store-login",
    /password authentication failed|Access denied for user|no pg_hba\.conf entry|\b(?:WRONGPASS|NOAUTH)\b|Login failed for user '|ACCESS_REFUSED - Login|Mongo\w*Error: Authentication failed/,
  ],
  [
    "module",
    /No module named|ImportError|cannot find (?:module|package)|ClassNotFoundException|NoClassDefFoundError|cannot load such file/i,
  ],
  [
    "setting",
    /ImproperlyConfigured|KeyError: '[A-Z\d]+_[A-Z\d_]+'|\b[A-Z\d]+_[A-Z\d_]+\W{1,3}(?:is not set|must be set|is required)|[Mm]issing (?:required )?(?:env|setting|config)/,
  ],
  ["permission", /\b(?:EACCES|EROFS)\b|permission denied|read-only file system|command denied to/i],
  [
    "file",
    /\bENOENT\b|no such file or directory|FileNotFound|TemplateDoesNotExist|TemplateNotFound/i,
  ],
] as const;

export type ErrorKind = (typeof PATTERNS)[number][0];

/** A line that came once or twice may only be a complaint at the start. */
const MIN_COUNT = 3;

/** Finds the kind of the first error that a log repeats, and that is of a known kind. */
export function findErrorKind(
  errors: readonly { readonly line: string; readonly count: number }[],
): ErrorKind | undefined {
  return errors
    .filter(({ count }) => count >= MIN_COUNT)
    .map(({ line }) => PATTERNS.find(([, pattern]) => pattern.test(line))?.[0])
    .find((kind) => kind !== undefined);
}
