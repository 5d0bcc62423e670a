// Writes to a restored PostgreSQL, and finds what would keep an application from doing so.
import { z } from "zod";
import { abbreviateList } from "../../../../text/lists.ts";
import { say } from "../../../../text/say.ts";
import {
  describeSqlError,
  type SqlError,
  suggestLocalFix,
} from "../../../databases/core/database-errors.ts";
import { type BackupFinding, finding, readOnlyFinding } from "../inspection.ts";
import { SET_SESSION } from "./database-tables.ts";

/** A server in recovery, transaction ID wraparound, and damage. */
const BLOCKING_STATES = /^(0A000|25006|54000|XX00[12])$/;

/**
 * The default of a session of the database's owner. Our own sessions override it, so it is read from
 * where it is stored, in PostgreSQL's order of precedence.
 */
const IS_READ_ONLY = `coalesce(
  (SELECT split_part(entry, '=', 2) FROM pg_db_role_setting, unnest(setconfig) entry
    WHERE setdatabase IN (0, db.oid) AND setrole IN (0, db.datdba) AND entry LIKE 'default_transaction_read_only=%'
    ORDER BY setrole = 0, setdatabase = 0 LIMIT 1),
  (SELECT setting FROM pg_file_settings WHERE lower(name) = 'default_transaction_read_only' ORDER BY seqno DESC LIMIT 1),
  'off')::boolean`;

/**
 * The write is a large object: it fires no trigger, and Citus doesn't send it on to live workers, as
 * it would a new table. A sequence is stuck if it is used up, or its next value is taken.
 */
export const TRY_WRITE = `SET TRANSACTION READ WRITE; ${SET_SESSION}
SET enable_indexscan = on;
DO $write$
DECLARE
  seq record; upcoming numeric; is_stuck boolean; stuck text[] := '{}';
BEGIN
  PERFORM lo_unlink(lo_from_bytea(0, 'firedrill'));
  FOR seq IN
    SELECT s.seqrelid::regclass AS name, s.seqincrement, s.seqmin, s.seqmax, d.refobjid::regclass AS owner, a.attname
    FROM pg_sequence s
    JOIN pg_depend d ON d.classid = 'pg_class'::regclass AND d.objid = s.seqrelid AND d.refclassid = d.classid AND d.deptype IN ('a', 'i')
    JOIN pg_attribute a ON a.attrelid = d.refobjid AND a.attnum = d.refobjsubid AND a.atttypid = ANY ('{int2,int4,int8}'::regtype[])
    JOIN pg_class c ON c.oid = d.refobjid AND c.relpersistence = 'p'
    WHERE NOT s.seqcycle AND EXISTS (SELECT FROM pg_index i WHERE i.indrelid = c.oid AND i.indisunique AND i.indnatts = 1 AND i.indkey[0] = a.attnum)
  LOOP
    BEGIN
      EXECUTE format('SELECT last_value::numeric + is_called::int * $1 FROM %s', seq.name) INTO upcoming USING seq.seqincrement;
      is_stuck := upcoming NOT BETWEEN seq.seqmin AND seq.seqmax;
      IF NOT is_stuck THEN
        EXECUTE format('SELECT EXISTS (SELECT FROM %s WHERE %I = $1)', seq.owner, seq.attname) INTO is_stuck USING upcoming::int8;
      END IF;
      IF is_stuck THEN stuck := array_append(stuck, seq.name::text); END IF;
      RAISE SQLSTATE 'FD000'; -- Releases the locks.
    EXCEPTION WHEN SQLSTATE 'FD000' THEN NULL;
    END;
  END LOOP;
  PERFORM set_config('firedrill.stuck', to_json(stuck)::text, false);
END $write$;
SELECT json_build_object('isReadOnly', ${IS_READ_ONLY}, 'isClosed', db.datconnlimit = 0,
  'hasPrepared', EXISTS (SELECT FROM pg_prepared_xacts WHERE database = db.datname),
  'stuckSequences', current_setting('firedrill.stuck')::json)
FROM pg_database db WHERE datname = current_database()`;

export const writeShape = z.object({
  isReadOnly: z.boolean(),
  isClosed: z.boolean(),
  hasPrepared: z.boolean(),
  stuckSequences: z.array(z.string()),
});

export function judgeWrite(
  database: string,
  { isReadOnly, isClosed, hasPrepared, stuckSequences }: z.output<typeof writeShape>,
): readonly BackupFinding[] {
  return [
    isReadOnly &&
      readOnlyFinding(
        "no",
        say`database "${database}" has default_transaction_read_only on`,
        say`turn that setting off and take a new backup, or accept it with --ignore read-only`,
      ),
    isClosed &&
      finding(
        "whole",
        "warning",
        say`database "${database}" has a connection limit of 0, so only superusers can connect`,
      ),
    hasPrepared &&
      finding(
        "whole",
        "warning",
        say`database "${database}" has prepared transactions, which keep their locks after a restore`,
        say`after a restore, commit or roll back each entry of pg_prepared_xacts`,
      ),
    stuckSequences.length > 0 &&
      finding(
        "whole",
        "warning",
        say`inserts into database "${database}" will fail, because these sequences are used up or behind their tables: ${abbreviateList(stuckSequences)}`,
        say`advance them with setval(), or widen their type`,
      ),
  ].filter((one) => one !== false);
}

export function judgeFailedWrite(database: string, error: SqlError): BackupFinding {
  const note = say`a test write to database "${database}" failed: ${describeSqlError(error)}`;
  return finding(
    "whole",
    BLOCKING_STATES.test(error.sqlState) ? "no" : "unknown",
    note,
    suggestLocalFix(error.text),
  );
}
