import { distance } from "fastest-levenshtein";

/** The known name closest to `typed`; undefined if none is close enough to suggest. */
export function didYouMean(typed: string, known: readonly string[]): string | undefined {
  // Longer input is not a typo, and edit distance takes quadratic time.
  if (typed === "" || typed.length > 64) return undefined;
  const plain = normalize(typed);
  const scored = known
    .map((name) => ({ name, score: matchScore(plain, normalize(name)) }))
    .filter(({ score }) => score !== undefined)
    .toSorted((a, b) => (a.score ?? 0) - (b.score ?? 0) || (a.name < b.name ? -1 : 1));
  return scored[0]?.name;
}

function normalize(text: string): string {
  return text.toLowerCase().replaceAll(/[-_. ]/g, "");
}

function matchScore(typed: string, known: string): number | undefined {
  const edits = distance(typed, known);
  // Allow two edits per five letters, so that a swap (two edits) matches in a short word.
  if (edits <= Math.max(1, Math.floor(Math.min(typed.length, known.length) / 2.5))) return edits;
  // Also match an exact substring, such as "crash" for "etcd-member-crash".
  return typed.length >= 4 && known.includes(typed) ? 10 + edits : undefined;
}
