// Counts in English, as every report writes them.

/** "12 345" with narrow no-break spaces, so that long counts can be read. */
export function formatCount(count: number): string {
  return Math.abs(count) < 10_000 ? String(count) : String(count).replace(/\B(?=(\d{3})+$)/g, "\u202f");
}

/** "1 write", "3 writes", "12 345 writes". */
export function plural(count: number, one: string, many = `${one}s`): string {
  return `${formatCount(count)} ${count === 1 ? one : many}`;
}

/** The same without spaces within long counts, as the record has it: "12345 writes". */
export function countText(count: number, one: string): string {
  return `${count} ${count === 1 ? one : `${one}s`}`;
}
