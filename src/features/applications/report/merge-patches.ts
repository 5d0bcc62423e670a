// Merges the patches that a report proposes for a failed workload, one for each likely cause. It
// reads only the YAML that Firedrill itself writes: three lines that name the object, and then one
// key to a line.

/**
 * The keys whose children are merged. Any other setting is taken whole from its first patch, since
 * halves of two would be invalid.
 */
const SHARED_PARENT = /^ *(?:spec:|template:|containers:|- name: .*)$/;

/** Merges YAML patches into one document for each Kubernetes object. */
export function mergePatches(patches: readonly string[]): readonly string[] {
  const documents = patches.filter((patch) => patch !== "").map((patch) => patch.split("\n"));
  return [...Map.groupBy(documents, (lines) => lines.slice(0, 3).join()).values()].map((own) =>
    mergeLines(own.flat()).join("\n"),
  );
}

function mergeLines(lines: readonly string[]): readonly string[] {
  const depth = lines[0]?.search(/\S/);
  const entries: { readonly head: string; readonly body: string[] }[] = [];
  for (const line of lines) {
    if (line.search(/\S/) === depth) entries.push({ head: line, body: [] });
    else entries.at(-1)?.body.push(line);
  }
  const byKey = Map.groupBy(entries, ({ head }) =>
    SHARED_PARENT.test(head) ? head : head.replace(/:.*/, ""),
  );
  return [...byKey].flatMap(([key, same]) =>
    SHARED_PARENT.test(key)
      ? [key, ...mergeLines(same.flatMap(({ body }) => body))]
      : same.slice(0, 1).flatMap(({ head, body }) => [head, ...body]),
  );
}
