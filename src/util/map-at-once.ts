/** Like Promise.all over `items`, with limited concurrency. Starts no new work after a failure. */
export async function mapAtOnce<T, R>(
  items: readonly T[],
  concurrency: number,
  work: (item: T) => Promise<R>,
): Promise<readonly R[]> {
  const results: R[] = [];
  const queue = [...items.entries()].toReversed();
  const lane = async (): Promise<void> => {
    for (let next = queue.pop(); next !== undefined; next = queue.pop()) {
      results[next[0]] = await work(next[1]).catch((error: unknown) => {
        queue.length = 0;
        throw error;
      });
    }
  };
  const lanes = await Promise.allSettled(
    Array.from({ length: Math.min(concurrency, items.length) }, lane),
  );
  for (const each of lanes) if (each.status === "rejected") throw each.reason;
  return results;
}
