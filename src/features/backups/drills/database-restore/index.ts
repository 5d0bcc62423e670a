import { z } from "zod";
import { databaseCheck } from "../../../../core/backup/restore-options.ts";
import { backupSubject } from "../../../../core/backup/subject.ts";
import { defineDrill } from "../../../../core/drill.ts";
import { parsePgBackRestPlace } from "../../core/pgbackrest-address.ts";
import { fetchField, omitEmpty, proveBackup, verdictFields } from "../shared/backup.ts";
import { withinField } from "../shared/restored.ts";

const PGBACKREST = "pgbackrest://";

export const databaseRestore = defineDrill({
  id: "database-restore",
  scenario: "backup",
  title: "Restore a PostgreSQL backup",
  summary:
    "Restores a backup into a temporary PostgreSQL server on the runner's machine, then queries it. The source can be a dump, pgBackRest's latest backup, or your own program.",
  needs: ["backup"],
  blastRadius: "none",
  restoresBackup: true,
  backupOf: "database",
  backupSubject: ({ from, database = "" }) => `${backupSubject(from)} ${database}`.trim(),
  runsCommand: ({ from, fetch = "" }) => fetch !== "" || from.startsWith("command:"),
  params: z.strictObject({
    from: z
      .string()
      .regex(/^(dump:\/\/(\/|\w+:\/\/)|command:\/\/\/|pgbackrest:\/\/\w)/, {
        error:
          "write dump:///PATH, dump://s3://BUCKET/KEY, pgbackrest://STANZA or command:///PROGRAM",
      })
      .refine(
        (from) =>
          !from.startsWith(PGBACKREST) ||
          parsePgBackRestPlace(from.slice(PGBACKREST.length)) !== null,
        {
          error:
            "write pgbackrest://STANZA, or with a repository and a backup pgbackrest://STANZA?repo=2&set=20260101-020000F",
        },
      )
      .meta({ examples: ["dump:///var/backups/shop.dump"] })
      .describe(
        "dump:///PATH or dump://s3://BUCKET/KEY restores a dump, or the latest one in a folder or prefix. pgbackrest://STANZA restores from pgBackRest; add ?repo=NUMBER&set=LABEL to pick a backup. command:///PROGRAM runs your program, which must fill the folder named by PGDATA.",
      ),
    user: z.string().min(1).default("postgres").describe("The superuser in the backup."),
    ...databaseCheck,
    database: z
      .string()
      .optional()
      .describe(
        "The database to query, which also selects the dumps in a shared folder. Defaults to the database with the most tables.",
      ),
    fetch: fetchField,
    against: z
      .string()
      .refine((text) => !/password\s*=|:\/\/[^/@]*:[^/@]*@/i.test(text), {
        error: "leave the password out, and put it into PGPASSWORD or ~/.pgpass",
      })
      .optional()
      .meta({ examples: ["postgres://backup@db.internal/shop"] })
      .describe(
        "A psql connection string for the live database, without a password. Firedrill only reads it, to compare its tables with the backup's.",
      ),
    ...verdictFields,
    within: withinField,
  }),
  effect:
    "The backup is the expected one, and is recent, intact and complete. A server starts on it, every table can be read in full, and the query returns the expected result.",
  undoes: "Stops that server and deletes its data. The backup is only read.",
  proveAfter: "break",
  proves: "event",
  effectWithinMs: 1_000,
  prepare: async ({ tag }) => ({ tag }),
  plan: (
    { tag },
    { within, database, fetch, against, maxAge: _maxAge, ignore: _ignore, ...rest },
  ) => ({
    breaks: [
      {
        op: "backup.restoreDatabase",
        tag,
        ...rest,
        ...omitEmpty({ database, fetch, against }),
        timeoutMs: within,
      },
    ],
    recovers: [],
    undo: [{ op: "backup.discard", tag }],
    cleanup: [],
    membersDown: [],
  }),
  fingerprint: async () => null,
  prove: (_before, _after, _state, evidence, params, history) =>
    proveBackup(evidence, params, history),
});
