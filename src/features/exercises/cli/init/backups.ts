// Asks where a team keeps its etcd backups, for `init --for`.

import type { Io } from "../../../../app/io.ts";
import { askIfTerminal } from "../../../../cli/init/write-draft.ts";
import { createError } from "../../../../core/errors.ts";
import { say } from "../../../../text/say.ts";
import { findBackups, resolveBackupsPath } from "../../../readiness/app/inputs.ts";
import { expandHome } from "../../app/signer.ts";

const QUESTION = "Where are your etcd backups? (a folder or s3://BUCKET/PREFIX/; Enter: skip)";

/** Returns an absolute path or a URL. Throws if it holds no backup, long before the exercise. */
export async function chooseBackups(io: Io, flag: string | undefined): Promise<string | undefined> {
  const path = expandHome(io, (flag ?? (await askIfTerminal(io, QUESTION))).trim());
  if (path === "") return undefined;
  if (path.startsWith("pvc://"))
    throw createError(
      "USAGE",
      say`--backups takes a file, a folder or a bucket, not a volume claim`,
      say`leave --backups out, and run: firedrill rehearse-backup ${path}`,
    );
  const [newest] = await findBackups(io, path);
  if (newest?.newestAt == null)
    throw createError(
      "USAGE",
      say`There is no etcd snapshot in ${path}.`,
      say`give the location of your etcd backups`,
    );
  return resolveBackupsPath(io, path);
}
