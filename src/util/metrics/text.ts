// Parses the Prometheus text format 0.0.4 and OpenMetrics 1.0.

/** Labels by name. A Map, since a label may have any name, even "__proto__". */
export type Labels = ReadonlyMap<string, string>;

export interface Sample {
  readonly labels: Labels;
  readonly value: number;
}

/** One metrics page. A histogram appears as its `_bucket`, `_sum` and `_count`. */
export interface Scrape {
  /** Every name on the page. */
  readonly names: ReadonlySet<string>;
  /** By name, for the names that were wanted. */
  readonly samples: ReadonlyMap<string, readonly Sample[]>;
}

/** Thrown for a page without metrics; the message describes what it has instead. */
export class MetricsTextError extends Error {
  constructor(message: string) {
    super(message);
    this.name = "MetricsTextError";
  }
}

/** Every process exports this. A different value means a new process, whose counters start at 0. */
export const PROCESS_START = "process_start_time_seconds";

const NAME = /^[a-zA-Z_:][a-zA-Z0-9_:]*$/;
const MAX_SHOWN_CHARS = 60;

/**
 * Parses a page. Skipping the labels of names that aren't `wanted` saves most of the time on a 10
 * MB page.
 */
export function parseMetrics(text: string, wanted: (name: string) => boolean = () => true): Scrape {
  if (/^\uFEFF?\s*<(?:!doctype|html|\?xml|head|body)/i.test(text.slice(0, 1000))) {
    throw new MetricsTextError("it is a web page, not metrics");
  }
  const names = new Set<string>();
  const samples = new Map<string, Sample[]>();
  let last = "";
  let list: Sample[] | null = null;
  let number = 0;
  for (let start = 0; start < text.length;) {
    const newline = text.indexOf("\n", start);
    const end = newline === -1 ? text.length : newline;
    const from = start;
    start = end + 1;
    number += 1;
    // Lines with the same name are consecutive.
    if (
      last !== "" &&
      text.startsWith(last, from) &&
      isNameEnd(text.charCodeAt(from + last.length))
    ) {
      if (list !== null) list.push(parseSample(text.slice(from + last.length, end), number));
      continue;
    }
    const line = text.slice(from, end).trim();
    if (line === "" || line.startsWith("#")) continue;
    const { name, rest } = parseName(line, number);
    last = name;
    list = null;
    names.add(name);
    if (!wanted(name)) continue;
    list = samples.get(name) ?? [];
    samples.set(name, list);
    list.push(parseSample(rest, number));
  }
  if (names.size === 0) throw new MetricsTextError("the page holds no metrics");
  return { names, samples };
}

/** Value of an unlabelled metric, such as PROCESS_START; undefined if the page lacks it. */
export function metricValue({ samples }: Scrape, name: string): number | undefined {
  return samples.get(name)?.find(({ labels }) => labels.size === 0)?.value;
}

/** Canonical text of labels, independent of their order. */
export function labelsText(labels: Labels): string {
  const pairs = [...labels]
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, value]) => `${name}=${JSON.stringify(value)}`);
  return pairs.length === 0 ? "" : `{${pairs.join(",")}}`;
}

function isNameEnd(code: number): boolean {
  return code === 0x7b || code === 0x20 || code === 0x09;
}

/**
 * Parses the leading name, or the quoted name inside braces that Prometheus 3 uses for special
 * characters.
 */
function parseName(line: string, number: number): { readonly name: string; readonly rest: string } {
  const quoted = /^\{\s*"((?:[^"\\]|\\.)*)"\s*,?/.exec(line);
  if (quoted !== null)
    return { name: unescape(quoted[1] ?? ""), rest: `{${line.slice(quoted[0].length)}` };
  const name = /^[^\s{]*/.exec(line)?.[0] ?? "";
  if (!NAME.test(name) || name.length === line.length) throw invalidLineError(line, number);
  return { name, rest: line.slice(name.length) };
}

/** Parses the rest of a line: labels, value, and an optional timestamp and exemplar. */
function parseSample(rest: string, number: number): Sample {
  const labels = new Map<string, string>();
  let at = skipBlanks(rest, 0);
  if (rest[at] === "{") {
    at = skipBlanks(rest, at + 1);
    while (rest[at] !== "}") {
      const equals = rest.indexOf("=", at);
      const open = skipBlanks(rest, equals + 1);
      if (equals === -1 || rest[open] !== '"') throw invalidLineError(rest, number);
      const close = closingQuote(rest, open + 1);
      if (close === -1) throw invalidLineError(rest, number);
      const value = rest.slice(open + 1, close);
      labels.set(
        rest.slice(at, equals).trim().replaceAll('"', ""),
        value.includes("\\") ? unescape(value) : value,
      );
      at = skipBlanks(rest, close + 1);
      if (rest[at] === ",") at = skipBlanks(rest, at + 1);
      else if (rest[at] !== "}") throw invalidLineError(rest, number);
    }
    at = skipBlanks(rest, at + 1);
  }
  const word = /^\S+/.exec(rest.slice(at, at + 64))?.[0] ?? "";
  const value = parseNumber(word);
  if (value === null) throw invalidLineError(rest, number);
  return { labels, value };
}

/** NaN is a valid value; null means that the word is not a number. */
function parseNumber(word: string): number | null {
  if (/^[+-]?inf(inity)?$/i.test(word))
    return word.startsWith("-") ? Number.NEGATIVE_INFINITY : Number.POSITIVE_INFINITY;
  if (/^nan$/i.test(word)) return Number.NaN;
  const value = word === "" ? Number.NaN : Number(word);
  return Number.isNaN(value) ? null : value;
}

function skipBlanks(text: string, from: number): number {
  let at = from;
  while (text[at] === " " || text[at] === "\t") at += 1;
  return at;
}

function closingQuote(text: string, from: number): number {
  for (let at = text.indexOf('"', from); at !== -1; at = text.indexOf('"', at + 1)) {
    let slashes = 0;
    while (text[at - 1 - slashes] === "\\") slashes += 1;
    if (slashes % 2 === 0) return at;
  }
  return -1;
}

function unescape(value: string): string {
  return value.replace(/\\(.)/g, (_, next: string) => (next === "n" ? "\n" : next));
}

function invalidLineError(line: string, number: number): MetricsTextError {
  const shown = line.length > MAX_SHOWN_CHARS ? `${line.slice(0, MAX_SHOWN_CHARS)}…` : line;
  return new MetricsTextError(`line ${number} is not a metric: ${JSON.stringify(shown)}`);
}
