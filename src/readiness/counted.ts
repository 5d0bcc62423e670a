// Quantiles and rates over the sample between two scrapes, rather than since process start.
import { increaseOf, sumOf } from "../util/metrics/increase.ts";
import { otherNames } from "../util/metrics/names.ts";
import { bucketsOf, quantileOf } from "../util/metrics/quantile.ts";
import { parseSelector, type Selector, selectSamples } from "../util/metrics/selector.ts";
import { PROCESS_START, type Sample, type Scrape, valueOf } from "../util/metrics/text.ts";

/** Two scrapes of one process. */
export interface Counted {
  readonly process: string;
  readonly before: Scrape;
  readonly after: Scrape;
}

/** The scrapes of all processes of one component. */
export interface Component {
  readonly processes: readonly Counted[];
  /** Processes that could not be scraped, e.g. "m3: HTTP 500". */
  readonly unread: readonly string[];
}

/** A p99 of fewer observations is meaningless. */
const FEWEST = 10;

/** The p99 of a histogram of seconds, in ms; null with fewer than ten observations. */
export function p99Ms(counted: Counted, selector: string): number | null {
  const buckets = bucketsOf(grown(counted, selector, "_bucket"));
  const found = (buckets.at(-1)?.count ?? 0) < FEWEST ? null : quantileOf(buckets, 0.99);
  return found === null ? null : found.value * 1000;
}

/** A counter's increase, summed over its series. */
export function growth(counted: Counted, selector: string): number {
  return sumOf(grown(counted, selector, ""));
}

/** The number of new observations of at most `le`, which must be one of the histogram's bounds. */
export function growthUpTo(counted: Counted, selector: string, le: number): number {
  return bucketsOf(grown(counted, selector, "_bucket")).find((bucket) => bucket.le === le)?.count ?? 0;
}

/** A gauge at the second scrape, or at the first. */
export function gauge({ before, after }: Counted, selector: string, when: "before" | "after" = "after"): readonly Sample[] {
  return samplesOf(when === "after" ? after : before, parsed(selector), "");
}

function grown({ before, after }: Counted, text: string, suffix: string): readonly Sample[] {
  const selector = parsed(text);
  const restarted = valueOf(before, PROCESS_START) !== valueOf(after, PROCESS_START);
  return increaseOf(samplesOf(before, selector, suffix), samplesOf(after, selector, suffix), restarted);
}

/** Selects samples under whichever name this version uses. */
function samplesOf(scrape: Scrape, selector: Selector, suffix: string): readonly Sample[] {
  const name = otherNames(selector.name).find((each) => scrape.names.has(each + suffix)) ?? selector.name;
  return selectSamples(scrape, { ...selector, name }, suffix);
}

function parsed(text: string): Selector {
  const selector = parseSelector(text);
  if (typeof selector === "string") throw new Error(`${text}: ${selector}`);
  return selector;
}
