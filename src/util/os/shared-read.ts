import { bestEffort } from "../attempt.ts";

/**
 * Runs one read at a time. Each caller gets a read that began after its call, and shares it with
 * all who asked meanwhile; `read` gets what they asked for.
 */
export function shareReads<Ask, T>(
  read: (asked: readonly Ask[]) => Promise<T>,
): (...asked: readonly Ask[]) => Promise<T> {
  let inProgress: Promise<unknown> = Promise.resolve();
  let coming: Promise<T> | null = null;
  const wanted = new Set<Ask>();
  return (...asked) => {
    for (const each of asked) wanted.add(each);
    coming ??= inProgress.then(() => {
      const reading = read([...wanted]);
      wanted.clear();
      coming = null;
      inProgress = bestEffort(reading);
      return reading;
    });
    return coming;
  };
}
