// A CI runner that wipes its workspace takes a target's folder with it. No command can find that target again, so its supervisor has to notice.
import { closeSync, fstatSync, openSync, statSync } from "node:fs";
import { systemCode } from "../../../util/files/write-error.ts";
import type { TargetPaths } from "../target-file.ts";

export interface FolderWatch extends Disposable {
  /** "replaced": another folder has the path now, and with it the path of the control socket. */
  readonly state: () => "kept" | "deleted" | "replaced";
}

export function watchFolder({ dir, targetFile }: TargetPaths): FolderWatch {
  // An open folder keeps its inode number from being given to its successor.
  const handle = openSync(dir, "r");
  const own = fstatSync(handle, { bigint: true });
  return {
    state: () => {
      try {
        statSync(targetFile);
        const now = statSync(dir, { bigint: true });
        return now.ino === own.ino && now.dev === own.dev ? "kept" : "replaced";
      } catch (error) {
        // A disk that fails to answer is no reason to end a cluster.
        return systemCode(error) === "ENOENT" ? "deleted" : "kept";
      }
    },
    [Symbol.dispose]: () => closeSync(handle),
  };
}
