import type { Registry } from "../core/playbook.ts";

/** Lazily loads all drills, assertions and probes. */
export async function loadRegistry(): Promise<Registry> {
  const [{ drills }, { assertions }, { probes }] = await Promise.all([
    import("../drills/index.ts"),
    import("../assertions/index.ts"),
    import("../probes/index.ts"),
  ]);
  return { drills, assertions, probes };
}
