// Quantiles and rates over the sample between two scrapes, rather than since process start.
import { counterIncrease, sumSamples } from "../../util/metrics/increase.ts";
import { otherNames } from "../../util/metrics/names.ts";
import { histogramQuantile, mergeBuckets } from "../../util/metrics/quantile.ts";
import { parseSelector, type Selector, selectSamples } from "../../util/metrics/selector.ts";
import { metricValue, PROCESS_START, type Sample, type Scrape } from "../../util/metrics/text.ts";

/** Two scrapes of one process. */
export interface ScrapePair {
  readonly process: string;
  readonly before: Scrape;
  readonly after: Scrape;
}

/** The scrapes of all processes of one component. */
export interface Component {
  readonly processes: readonly ScrapePair[];
  /** Processes that could not be scraped, e.g. "m3: HTTP 500". */
  readonly unread: readonly { readonly unchecked: string; readonly isUnread: boolean }[];
}

/** A p99 of fewer observations is meaningless. */
const MIN_OBSERVATIONS = 10;

/** The p99 of a histogram of seconds, in ms; null with fewer than ten observations. */
export function p99Ms(counted: ScrapePair, selector: string): number | null {
  const buckets = mergeBuckets(increasedSamples(counted, selector, "_bucket"));
  const found =
    (buckets.at(-1)?.count ?? 0) < MIN_OBSERVATIONS ? null : histogramQuantile(buckets, 0.99);
  return found === null ? null : found.value * 1000;
}

/** A counter's increase, summed over its series. */
export function growth(counted: ScrapePair, selector: string): number {
  return sumSamples(increasedSamples(counted, selector, ""));
}

/** The number of new observations of at most `le`, which must be one of the histogram's bounds. */
export function growthUpTo(counted: ScrapePair, selector: string, le: number): number {
  return (
    mergeBuckets(increasedSamples(counted, selector, "_bucket")).find((bucket) => bucket.le === le)
      ?.count ?? 0
  );
}

/** A gauge at the second scrape, or at the first. */
export function gauge(
  { before, after }: ScrapePair,
  selector: string,
  when: "before" | "after" = "after",
): readonly Sample[] {
  return findSamples(when === "after" ? after : before, requireSelector(selector), "");
}

function increasedSamples(
  { before, after }: ScrapePair,
  text: string,
  suffix: string,
): readonly Sample[] {
  const selector = requireSelector(text);
  const restarted = metricValue(before, PROCESS_START) !== metricValue(after, PROCESS_START);
  return counterIncrease(
    findSamples(before, selector, suffix),
    findSamples(after, selector, suffix),
    restarted,
  );
}

/** Selects samples under whichever name this version uses. */
function findSamples(scrape: Scrape, selector: Selector, suffix: string): readonly Sample[] {
  const name =
    otherNames(selector.name).find((each) => scrape.names.has(each + suffix)) ?? selector.name;
  return selectSamples(scrape, { ...selector, name }, suffix);
}

function requireSelector(text: string): Selector {
  const selector = parseSelector(text);
  if (typeof selector === "string") throw new Error(`${text}: ${selector}`);
  return selector;
}
