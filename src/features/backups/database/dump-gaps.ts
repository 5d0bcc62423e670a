// Finds signs that a restored PostgreSQL dump lacks a section (`pg_dump --section`): no indexes, or
// sequences that were never set. Such a dump loads without errors.

import { z } from "zod";
import { abbreviateList } from "../../../text/lists.ts";
import { say } from "../../../text/say.ts";
import { orUnknown } from "../../../util/attempt.ts";
import { parseJson } from "../../../util/json.ts";
import { type DatabaseFacts, databasePart, type Psql } from "../core/data/database-check.ts";
import { IS_USER_TABLE } from "../core/data/database-tables.ts";
import { type BackupFinding, finding, unreadFinding } from "../core/inspection.ts";

const READ_GAPS = `SET role = none; SET search_path = pg_catalog; SELECT json_build_object(
  'hasIndex', EXISTS (SELECT FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace WHERE ${IS_USER_TABLE} AND c.relhasindex),
  'unset', (SELECT coalesce(json_agg(seqrelid::regclass), '[]') FROM pg_sequence
    JOIN pg_depend ON classid = 'pg_class'::regclass AND objid = seqrelid AND refclassid = classid AND deptype IN ('a', 'i')
    WHERE pg_sequence_last_value(seqrelid) IS NULL AND pg_relation_size(refobjid) > 0))`;
const gapsShape = z.object({ hasIndex: z.boolean(), unset: z.array(z.string()) });

/**
 * Checks each restored database for signs of a missing section. `indexed` are the databases whose
 * live original has an index.
 */
export async function findDumpGaps(
  psql: Psql,
  facts: DatabaseFacts,
  indexed: readonly string[],
): Promise<readonly BackupFinding[]> {
  const findings: BackupFinding[] = [];
  const advice = say`check that the backup job dumps every section (pre-data, data and post-data)`;
  for (const database of facts.databases.filter((name) =>
    facts.amounts?.some(({ part }) => part === databasePart(name)),
  )) {
    const answer = await orUnknown(psql(database, READ_GAPS));
    const gaps = gapsShape.safeParse(parseJson(answer ?? "")).data;
    if (gaps === undefined) {
      const note = say`could not check the sequences and indexes of database "${database}"`;
      findings.push(unreadFinding("enough", databasePart(database), note, say`try again`));
      continue;
    }
    if (gaps.unset.length > 0)
      findings.push(
        finding(
          "enough",
          "warning",
          say`these sequences are unset although their tables have rows: ${abbreviateList(gaps.unset)}`,
          advice,
        ),
      );
    if (!gaps.hasIndex && indexed.includes(database))
      findings.push(
        finding(
          "enough",
          "warning",
          say`database "${database}" has no indexes or keys, but the live database does`,
          advice,
        ),
      );
  }
  return findings;
}
