import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { createError } from "../../core/errors.ts";
import { say } from "../../text/say.ts";
import { didYouMean } from "../../util/did-you-mean.ts";
import { packageFile } from "../../util/files/package-files.ts";

/** Firedrill's own layouts; each is a file in kind-configs/. */
export const LAYOUTS = [
  "single",
  "ha",
  "ha-disks",
  "ha-upgrade",
  "ci-small",
  "application",
] as const;

/** Path of a layout or of the user's own configuration. Throws USAGE if it doesn't exist. */
export function configFile(config: string, cwd: string): string {
  if (LAYOUTS.some((layout) => layout === config))
    return packageFile(`kind-configs/${config}.yaml`);
  const file = resolve(cwd, config);
  if (existsSync(file)) return file;
  const meant = didYouMean(config, LAYOUTS);
  throw createError(
    "USAGE",
    say`"${config}" is neither a built-in cluster layout nor a file`,
    say`${meant === undefined ? "" : say`did you mean "${meant}"? `}layouts: ${LAYOUTS.join(", ")}`,
  );
}
