// Rehearses and judges a database backup in this process, to avoid starting a command for each of
// many backups.
import { chmodSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { OpOf } from "../../../src/core/operations/index.ts";
import type { BackupInspection } from "../../../src/features/backups/core/inspection.ts";
import { blockingAnswers, judgeBackup } from "../../../src/features/backups/core/verdict.ts";
import { restoreDatabase } from "../../../src/features/backups/database/restore.ts";
import { randomHex } from "../../../src/util/random.ts";
import type { Postgres } from "./postgres.ts";

export interface Rehearsal {
  /** "passes", or the first blocking question with its answer and reason: "whole no: …". */
  readonly outcome: string;
  readonly inspection: BackupInspection;
}

export async function rehearseDatabase(
  live: Postgres,
  from: string,
  {
    maxAgeMs = null,
    ...more
  }: Partial<OpOf<"backup.restoreDatabase">> & { readonly maxAgeMs?: number | null } = {},
): Promise<Rehearsal> {
  const op = {
    op: "backup.restoreDatabase",
    tag: "t",
    from,
    user: "postgres",
    query: "",
    prints: "",
    timeoutMs: 200_000,
    ...more,
  } as const;
  const { inspection } = await restoreDatabase(
    op,
    { note: join(live.dir, `note-${randomHex(4)}`), env: process.env },
    new AbortController().signal,
  );
  const blockers = blockingAnswers(
    judgeBackup(inspection, { subject: from, maxAgeMs, ignore: [], hasKit: false, earlier: null }),
  );
  // As in the headline, an unreadable backup leaves the other questions open.
  const blocking =
    blockers.find(({ question, answer }) => question === "whole" && answer === "unknown") ??
    blockers[0];
  const reasons = blocking?.findings
    .map(({ note, cure }) => (cure === null ? note : `${note}; ${cure}`))
    .join(" | ");
  return {
    outcome:
      blocking === undefined ? "passes" : `${blocking.question} ${blocking.answer}: ${reasons}`,
    inspection,
  };
}

/** Writes a shell script next to the live server and returns its address. */
export function commandAddress(live: Postgres, script: string): string {
  const file = join(live.dir, `fetch-${randomHex(4)}`);
  writeFileSync(file, `#!/bin/sh\n${script}\n`);
  chmodSync(file, 0o755);
  return `command://${file}`;
}

/** Switches the WAL segment, and returns the old one's name once it is archived. */
export function archiveSegment(live: Postgres): string {
  const name = live.sql("SELECT pg_walfile_name(pg_switch_wal())");
  const isArchived = `(SELECT left(last_archived_wal, 24) >= '${name}' FROM pg_stat_archiver)`;
  live.sql(
    `DO $$ BEGIN FOR i IN 1..1200 LOOP PERFORM pg_stat_clear_snapshot(); EXIT WHEN ${isArchived}; PERFORM pg_sleep(0.05); END LOOP; END $$`,
  );
  return name;
}
