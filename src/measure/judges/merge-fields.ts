/** Joins the fields that several features add to one object, in their order. */
export function mergeFields<T>(parts: readonly (Partial<T> | undefined)[]): Partial<T> {
  const merged: Partial<T> = {};
  for (const part of parts) Object.assign(merged, part);
  return merged;
}
