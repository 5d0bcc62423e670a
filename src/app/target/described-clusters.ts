// An empty home proves nothing about a cluster: it records only its own runs, and a CI job may have wiped it.
import { FiredrillError } from "../../core/errors.ts";
import { targetText } from "../../targets/index.ts";
import type { Io } from "../io.ts";

/** The clusters in firedrill.config.yaml, as targets. An invalid file is left for the commands that use it to report. */
export async function describedClusters({ cwd, env }: Io): Promise<readonly string[]> {
  const { readConfig } = await import("../../targets/profile/profile.ts");
  const { describedTargets } = await import("../../targets/profile/standalone.ts");
  try {
    return describedTargets(readConfig({ cwd, env, configFile: undefined }))
      .filter(({ type }) => type === "cluster")
      .map(targetText);
  } catch (error) {
    if (error instanceof FiredrillError) return [];
    throw error;
  }
}
