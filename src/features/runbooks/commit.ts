import { readFileSync } from "node:fs";
import { dirname } from "node:path";
import { runTool } from "../../system/exec.ts";
import { sha256 } from "../../util/digest.ts";

/**
 * The last commit that changed a file. Null outside git, or unless that commit holds the text with
 * this digest.
 */
export async function findCommit(
  path: string,
  digest: string,
  signal: AbortSignal,
): Promise<string | null> {
  const git = async (...args: readonly string[]): Promise<string> =>
    (
      await runTool(
        "git",
        ["--no-optional-locks", "--literal-pathspecs", ...args, "--", path],
        { cwd: dirname(path), timeoutMs: 3000 },
        signal,
      )
    ).stdout.trim();
  try {
    const [changes, commit] = await Promise.all([
      git("status", "--porcelain", "--ignored"),
      git("rev-list", "-1", "HEAD"),
    ]);
    return changes === "" && commit !== "" && sha256(readFileSync(path)) === digest ? commit : null;
  } catch {
    return null;
  }
}
