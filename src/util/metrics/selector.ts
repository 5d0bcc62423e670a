// A metric's name with matchers for its labels, written as in PromQL:
// apiserver_request_total{code=~"5..",verb!="WATCH"}.
import type { Labels, Sample, Scrape } from "./text.ts";

interface Matcher {
  readonly label: string;
  readonly matches: (value: string) => boolean;
}

export interface Selector {
  /** The original text. */
  readonly text: string;
  readonly name: string;
  readonly matchers: readonly Matcher[];
}

const SELECTOR = /^\s*([a-zA-Z_:][a-zA-Z0-9_:]*)\s*(?:\{(.*)\})?\s*$/s;
const MATCHER =
  /^\s*([a-zA-Z_][a-zA-Z0-9_]*)\s*(=~|!~|!=|=)\s*(?:"((?:[^"\\]|\\.)*)"|'((?:[^'\\]|\\.)*)')\s*(?:,|$)/s;

/** Parses a selector. Returns a string on error. */
export function parseSelector(text: string): Selector | string {
  const parsed = SELECTOR.exec(text);
  if (parsed === null) return "it is not a metric name with optional labels in braces";
  const matchers: Matcher[] = [];
  for (let rest = parsed[2] ?? ""; rest.trim() !== "";) {
    const one = MATCHER.exec(rest);
    if (one === null)
      return `${JSON.stringify(rest.trim())} is not a label matcher such as code=~"5.."`;
    const [all, label = "", operator = "=", double, single = ""] = one;
    const value = (double ?? single).replace(/\\(["'\\n])/g, (_, next: string) =>
      next === "n" ? "\n" : next,
    );
    const matches = compileMatcher(operator, value);
    if (matches === null) return `${JSON.stringify(value)} is not a regular expression`;
    matchers.push({ label, matches });
    rest = rest.slice(all.length);
  }
  return { text: text.trim(), name: parsed[1] ?? "", matchers };
}

/** The samples that match a selector. `suffix` selects a part of a histogram, e.g. "_bucket". */
export function selectSamples(
  { samples }: Scrape,
  { name, matchers }: Selector,
  suffix = "",
): readonly Sample[] {
  const found = samples.get(name + suffix) ?? [];
  return matchers.length === 0 ? found : found.filter(({ labels }) => isMatch(labels, matchers));
}

/** A missing label counts as empty, as in PromQL. */
function isMatch(labels: Labels, matchers: readonly Matcher[]): boolean {
  return matchers.every(({ label, matches }) => matches(labels.get(label) ?? ""));
}

function compileMatcher(operator: string, value: string): Matcher["matches"] | null {
  if (operator === "=") return (found) => found === value;
  if (operator === "!=") return (found) => found !== value;
  try {
    const pattern = new RegExp(`^(?:${value})$`, "su");
    return operator === "=~" ? (found) => pattern.test(found) : (found) => !pattern.test(found);
  } catch {
    return null;
  }
}
