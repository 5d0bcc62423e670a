// SQL that fully reads every table of one PostgreSQL database in one round trip.
import { z } from "zod";

/** TimescaleDB chunks inherit from their table, and compression empties them one by one. */
const isPart = (row: string): string =>
  `(${row}.relispartition OR ${row}.relnamespace = to_regnamespace('_timescaledb_internal'))`;

/**
 * A partition counts under its root, so that dropping last year's doesn't look like a lost table.
 * `c` is a row of pg_class, `n` its schema.
 */
export const ROOT_NAME = `(WITH RECURSIVE up(id, depth) AS (
    SELECT c.oid, 0 UNION ALL
    SELECT i.inhparent, depth + 1 FROM up JOIN pg_class p ON p.oid = up.id AND ${isPart("p")} JOIN pg_inherits i ON i.inhrelid = up.id)
  SELECT s.nspname || '.' || r.relname FROM up JOIN pg_class r ON r.oid = up.id JOIN pg_namespace s ON s.oid = r.relnamespace
  ORDER BY depth DESC LIMIT 1)`;

/** Excludes extension tables: PostGIS alone adds 8,500 rows, which would hide an empty backup. */
export const IS_USER_TABLE = `(c.relkind IN ('r', 'm') AND n.nspname NOT IN ('pg_catalog', 'information_schema') AND NOT EXISTS (
  SELECT FROM pg_depend d WHERE d.classid = 'pg_class'::regclass AND d.objid = c.oid AND d.deptype = 'e'))`;

/** Overrides the backup's own defaults, some of which hide damage or rows. */
const SESSION = [
  "role = none",
  "search_path = pg_catalog",
  "client_encoding = 'UTF8'",
  "client_min_messages = error",
  "statement_timeout = 0",
  "lock_timeout = 0",
  "row_security = off",
  "ignore_checksum_failure = off",
  "zero_damaged_pages = off",
  "session_replication_role = replica",
  "enable_seqscan = on",
  "enable_indexscan = off",
  "enable_indexonlyscan = off",
  "enable_bitmapscan = off",
];
export const SET_SESSION = SESSION.map((setting) => `SET ${setting};`).join(" ");

/**
 * Each relation is read in a subtransaction that is rolled back, or thousands of them would exhaust
 * the lock table. `count(t.*)` fetches every TOAST value. A file that was cut at a page boundary
 * reads without an error, so one that is shorter than the catalog remembers is counted again
 * through an index. Indexes and sequences are read by pg_prewarm's library, where it is installed.
 */
export const READ_TABLES = `${SET_SESSION}
DO $read$
DECLARE
  rel record; total bigint; indexed bigint; prewarms boolean := true; tables json[] := '{}'; problems json[] := '{}';
BEGIN
  PERFORM set_config(name, '0', true) FROM pg_settings WHERE name IN ('jit', 'transaction_timeout');
  BEGIN
    CREATE FUNCTION pg_temp.read_pages(regclass, text, text, int8, int8) RETURNS int8 AS '$libdir/pg_prewarm', 'pg_prewarm' LANGUAGE C;
  EXCEPTION WHEN OTHERS THEN prewarms := false;
  END;
  FOR rel IN
    SELECT c.oid, c.relkind IN ('r', 'm') AS is_table, c.relpages, c.reltoastrelid, c.relpersistence = 'u' AS is_unlogged,
      n.nspname || '.' || c.relname AS name, CASE WHEN ${isPart("c")} THEN ${ROOT_NAME} END AS root, ${IS_USER_TABLE} AS is_users
    FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
    WHERE c.relpersistence <> 't' AND c.relispopulated AND (c.relkind IN ('r', 'm') OR prewarms AND c.relkind IN ('i', 'S'))
  LOOP
    BEGIN
      IF NOT rel.is_table THEN
        PERFORM pg_temp.read_pages(rel.oid, 'buffer', 'main', NULL, NULL);
      ELSE
        EXECUTE format('SELECT count(%s) FROM ONLY %s t',
          CASE WHEN pg_relation_size(rel.reltoastrelid) > 0 THEN 't.*' ELSE '*' END, rel.oid::regclass) INTO total;
        IF NOT rel.is_unlogged AND rel.relpages > pg_relation_size(rel.oid) / current_setting('block_size')::int THEN
          SET LOCAL enable_seqscan = off; SET LOCAL enable_indexscan = on; SET LOCAL enable_indexonlyscan = on;
          EXECUTE format('SELECT count(*) FROM ONLY %s', rel.oid::regclass) INTO indexed;
          IF indexed > total THEN RAISE data_corrupted USING MESSAGE = format('%s of %s rows', total, indexed); END IF;
        END IF;
        IF rel.is_users AND (total > 0 OR NOT rel.is_unlogged) OR rel.oid = 'pg_largeobject_metadata'::regclass AND total > 0 THEN
          tables := array_append(tables, json_build_array(coalesce(rel.root, rel.name), total));
        END IF;
      END IF;
      RAISE SQLSTATE 'FD000';
    EXCEPTION
      WHEN SQLSTATE 'FD000' THEN NULL;
      WHEN OTHERS THEN problems := array_append(problems, json_build_array(rel.name, SQLSTATE, SQLERRM, coalesce(rel.root, rel.name)));
    END;
  END LOOP;
  PERFORM set_config('firedrill.read', json_build_object('tables', tables, 'problems', problems,
    'checksums', current_setting('data_checksums') = 'on')::text, false);
END $read$;
SELECT current_setting('firedrill.read')`;

export const tablesShape = z.object({
  /** Name and row count; a partitioned table appears once per partition. */
  tables: z.array(z.tuple([z.string(), z.number()])),
  /** Relation, SQLSTATE, message, and the name that it counts under. */
  problems: z.array(z.tuple([z.string(), z.string(), z.string(), z.string()])),
  checksums: z.boolean(),
});
