// Finds the paths that a commit changes, to select cluster suites.
import { spawnSync } from "node:child_process";

export interface Changes {
  readonly commit: string;
  /** Base revision; null if there is no earlier commit, as in a shallow clone. */
  readonly base: string | null;
  readonly paths: readonly string[];
}

/** Compares HEAD with `wantedBase`, else with its merge base with origin/main, else with its parent. */
export function findChanges(checkout: string, wantedBase: string | undefined): Changes {
  const git = (...args: readonly string[]): string => {
    const { status, stdout } = spawnSync("git", args, { cwd: checkout, encoding: "utf8", maxBuffer: 2 ** 26 });
    return status === 0 ? stdout.trim() : "";
  };
  const commit = git("rev-parse", "HEAD") || "0";
  for (const base of [wantedBase ?? "", git("merge-base", "HEAD", "origin/main"), "HEAD^"]) {
    const hash = base === "" ? "" : git("rev-parse", "--verify", "--quiet", `${base}^{commit}`);
    // On main itself the merge base is HEAD, which would hide the commit's own changes.
    if (hash === "" || hash === commit) continue;
    const paths = git("diff", "--name-only", "--no-renames", "-z", hash, commit).split("\0");
    return { commit, base, paths: paths.filter((path) => path !== "") };
  }
  return { commit, base: null, paths: [] };
}
