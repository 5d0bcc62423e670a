import { cpSync } from "node:fs";
import { join } from "node:path";
import { packageDir, root } from "../../e2e/support/cli.ts";

/** Restores a folder's shipped limits: wide ones would allow the failures that tests plant. */
export function useShippedLimits(area = "application"): void {
  const folder = join("playbooks", area);
  cpSync(join(root, folder), join(packageDir, folder), { recursive: true });
}
