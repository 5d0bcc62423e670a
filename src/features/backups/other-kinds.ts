// Refuses a file or folder that may be a sound backup, but not of the kind that this rehearsal restores.
import { createError, type FiredrillError } from "../../core/errors.ts";
import { abbreviateList } from "../../text/lists.ts";
import { type Message, say } from "../../text/say.ts";
import type { Content } from "./content.ts";
import type { BackupKind, FoundBackup } from "./found.ts";
import { NOTE_NAME, UNFINISHED_NAME } from "./newest.ts";

export const OTHER_KINDS: Message = say`name an etcd snapshot or a PostgreSQL dump; for another kind of PostgreSQL backup, restore it with a program of your own: command://PROGRAM`;

/**
 * The error that says what the file is, and how to rehearse it if there is a way. `name` is the
 * file or an archive's entry, and `address` is what the user can rehearse.
 */
export function wrongKindError({ kind }: Content, name: string, address = name): FiredrillError {
  const refuse = (what: Message, advice: Message = OTHER_KINDS): FiredrillError =>
    createError("BACKUP_UNREACHABLE", what, advice);
  if (kind === "mysql") return refuse(say`"${name}" is a MySQL dump`);
  if (kind === "sqlite") return refuse(say`"${name}" is a SQLite database`);
  if (kind === "snapshot")
    return refuse(
      say`"${name}" is an etcd snapshot`,
      say`run: firedrill rehearse-backup ${address}`,
    );
  if (kind === "dump")
    return refuse(
      say`"${name}" is a PostgreSQL dump`,
      say`run: firedrill rehearse-backup ${`dump://${address}`}`,
    );
  return refuse(say`Firedrill does not know the format of "${name}"`);
}

/**
 * The error for a location in which no backup was recognized. One with nothing but notes and
 * unfinished files has no backup. Any other may hold a sound one that another program wrote.
 */
export function unrecognizedPlaceError(
  from: string,
  files: readonly FoundBackup[],
  kind: BackupKind,
): FiredrillError {
  const none =
    kind === "etcd" ? say`there is no snapshot in "${from}"` : say`there is no dump in "${from}"`;
  const names = files
    .filter(
      ({ file, sizeBytes }) =>
        sizeBytes > 0 && !NOTE_NAME.test(file) && !UNFINISHED_NAME.test(file),
    )
    .map(({ file }) => file.slice(from.length).replace(/^\//, "") || file);
  if (names.length === 0)
    return createError(
      "SNAPSHOT_INVALID",
      none,
      say`check the path, and whether the backup job ran`,
    );
  return createError(
    "BACKUP_UNREACHABLE",
    say`${none}, and Firedrill does not know the layout of its files: ${abbreviateList(names)}`,
    OTHER_KINDS,
  );
}
