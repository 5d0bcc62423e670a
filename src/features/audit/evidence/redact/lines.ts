// Redacts a hash-chained file (a journal or the ledger). Unaffected lines are kept verbatim. A
// changed line is marked with the original's digest, so the chain can still be verified. See
// docs/verify.md for the design and its limits.
import { PROTOCOLS } from "../../../../core/records/customers.ts";
import type { RedactionMark } from "../../../../core/records/redaction-mark.ts";
import { ENVIRONMENTS } from "../../../../core/target/environment.ts";
import { sha256 } from "../../../../util/digest.ts";
import { isObject, type Json, parseJson } from "../../../../util/json.ts";
import { ASSESSMENTS, STAGE_ANSWERS } from "../../../runbooks/core/records/runbook.ts";

export interface RedactedLines {
  readonly text: string;
  /** Digests of the original lines, in order. */
  readonly digests: readonly string[];
  readonly lines: number;
  readonly redactedLines: number;
  readonly values: number;
}

export interface LineRedaction {
  readonly replace: (text: string, tokenFor: (value: string) => string) => string;
  readonly tokenOf: (value: string) => string;
  /** Examples of lost keys are numbers, so they are dropped instead of replaced. */
  readonly dropLostExamples: boolean;
}

/**
 * Keys whose values the code compares with constants. Replacing one would change the event's
 * meaning.
 */
const RESERVED_KEYS: ReadonlySet<string> = new Set([
  "seq",
  "ts",
  "prev",
  "type",
  "phase",
  "stage",
  "kind",
  "op",
  "how",
  "outcome",
  "drill",
  "assertion",
  "run",
  "event",
  "sha256",
  "digest",
  "fingerprint",
  "ledgerHead",
  "journalHead",
  "controls",
  "schema",
]);
/** Keys where only these values are constants; in other events they hold a sentence or a name. */
const RESERVED_VALUES: Readonly<Record<string, ReadonlySet<string>>> = {
  what: new Set(["dataVerified", "redundancyRestored", "normalRestored", "redundancyLost"]),
  by: new Set(["signal", "stop", "guard", "error", "people", "firedrill"]),
  answer: new Set([...STAGE_ANSWERS, ...ASSESSMENTS, "failed"]),
  result: new Set(["repaired", "failed", "untested"]),
  connection: new Set(["new", "kept", "mixed"]),
  protocol: new Set(PROTOCOLS),
  // A cluster is often named like its environment.
  environment: new Set(ENVIRONMENTS),
};
/** Objects whose keys are user-supplied names. */
const OPEN_MAPS: ReadonlySet<string> = new Set([
  "hashes",
  "parameters",
  "with",
  "params",
  "state",
  "evidence",
  "before",
  "after",
  "sources",
]);

/**
 * Redacts every line of a file with an intact hash chain. Throws if a line is not a JSON object.
 */
export function redactLines(text: string, redaction: LineRedaction): RedactedLines {
  const out: string[] = [];
  const digests: string[] = [];
  let redactedLines = 0;
  let values = 0;
  for (const line of text.split("\n")) {
    if (line === "") continue;
    const digest = sha256(line);
    digests.push(digest);
    const copy = redactLine(line, digest, redaction);
    if (copy !== null) {
      redactedLines += 1;
      values += copy.values;
    }
    out.push(copy?.text ?? line);
  }
  return {
    text: out.map((line) => `${line}\n`).join(""),
    digests,
    lines: out.length,
    redactedLines,
    values,
  };
}

function redactLine(
  line: string,
  digest: string,
  redaction: LineRedaction,
): { readonly text: string; readonly values: number } | null {
  const value = parseJson(line);
  if (!isObject(value)) throw new Error("a line in a hash-chained file is not a JSON object");
  let values = 0;
  const tokenFor = (found: string): string => {
    values += 1;
    return redaction.tokenOf(found);
  };
  const text = (plain: string): string => redaction.replace(plain, tokenFor);
  const redactSourceLine = (inner: string): string => {
    if (!isObject(parseJson(inner))) return text(inner);
    const redacted = redactLine(inner, sha256(inner), redaction);
    values += redacted?.values ?? 0;
    return redacted?.text ?? inner;
  };
  const walk = (inner: Json, key: string, open: boolean): Json => {
    // "customers@shop.example.org" is not an e-mail address, and objectives find the probe by its
    // first part.
    if (typeof inner === "string" && key === "probe" && !open)
      return inner.split("@").map(text).join("@");
    // A page is not a file, although its path looks like one.
    if (typeof inner === "string" && key === "pagePath" && !open) return `/${text(inner.slice(1))}`;
    if (typeof inner === "string") return !open && isReserved(key, inner) ? inner : text(inner);
    if (Array.isArray(inner)) {
      if (!isDropped(key, redaction)) return inner.map((each: Json) => walk(each, key, open));
      values += inner.length;
      return [];
    }
    if (inner === null || typeof inner !== "object") return inner;
    if (key === "controls" || key === "tool") return inner;
    const free = open || OPEN_MAPS.has(key);
    // A database may quote a row's values in its error.
    const kept = Object.entries(inner).filter(([name]) => name !== "sqlError");
    values += Object.keys(inner).length - kept.length;
    return Object.fromEntries(
      kept.map(([name, each]) => [free ? text(name) : name, walk(each, name, free)]),
    );
  };
  // A merged ledger's line wraps a source line, which needs its own redaction mark to keep the
  // source's chain verifiable.
  const copy =
    typeof value["source"] === "string" && typeof value["line"] === "string"
      ? { ...value, line: redactSourceLine(value["line"]) }
      : walk(value as Json, "", false);
  if (values === 0) return null;
  // Drop the line's salt: with it, a recipient could guess the original from its digest.
  const { salt: _salt, ...rest } = copy as Readonly<Record<string, Json>>;
  return {
    text: JSON.stringify({ ...rest, redacted: { line: digest, values } satisfies RedactionMark }),
    values,
  };
}

/** An application's own output may hold names and data that no rule knows. */
function isDropped(key: string, { dropLostExamples }: LineRedaction): boolean {
  return (
    ["podLog", "podEvents", "podErrors"].includes(key) ||
    (key === "lostExamples" && dropLostExamples)
  );
}

function isReserved(key: string, value: string): boolean {
  return RESERVED_KEYS.has(key) || RESERVED_VALUES[key]?.has(value) === true;
}
