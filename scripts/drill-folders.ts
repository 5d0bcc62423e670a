import { basename, dirname, join } from "node:path";
import { globSync } from "tinyglobby";

/** The folder of each drill, in the core or a feature, by its id. Paths start at the repository. */
export const DRILL_FOLDERS: ReadonlyMap<string, string> = new Map(
  globSync(["src/drills/*/index.ts", "src/features/*/drills/*/index.ts"], {
    cwd: join(import.meta.dirname, ".."),
  })
    .toSorted()
    .map((file) => [basename(dirname(file)), dirname(file)]),
);
