// Fills in the subject (what a run drilled, such as a backup) where a bucket's records lack it,
// by reading the runs' own files.

import type { RunRecord } from "../../core/records/record.ts";
import { isObject, parseJson } from "../../util/json.ts";
import { mapAtOnce } from "../../util/map-at-once.ts";
import type { Bucket } from "../buckets/clients/bucket.ts";
import { type Attempt, type SubjectFields, subjectFields } from "./core/records/bucket-records.ts";

/** Kept low because several clusters are also read concurrently. */
const MAX_CONCURRENT = 4;
/** Cached because `overdue --listen` rereads the same bucket, and a run's start never changes. */
const knownByBucket = new WeakMap<Bucket, Map<string, SubjectFields>>();

/**
 * Adds the subject to attempts that lack one. Each old run costs a request, so this reads only
 * playbooks that failed or restored a backup, where a pass could hide another subject. A fleet runs
 * each playbook on one subject, so only its newest result is read.
 */
export async function withSubjects(
  bucket: Bucket,
  attempts: readonly Attempt[],
  signal: AbortSignal,
): Promise<readonly Attempt[]> {
  const known = knownByBucket.get(bucket) ?? new Map<string, SubjectFields>();
  knownByBucket.set(bucket, known);
  const playbooks = new Set(
    attempts
      .filter(({ outcome, restoredBackup }) => outcome === "failed" || restoredBackup === true)
      .map(({ playbook }) => playbook),
  );
  const unnamed = attempts.filter(
    ({ playbook, subject, hasFolder, exercise }) =>
      playbooks.has(playbook) && subject === undefined && hasFolder && exercise === undefined,
  );
  const newestOfFleet = new Map(
    unnamed
      .filter(({ round, hasResult }) => round !== undefined && hasResult)
      .map((each) => [each.playbook, each]),
  );
  const wanted = [
    ...unnamed.filter(({ round }) => round === undefined),
    ...newestOfFleet.values(),
  ].filter(({ run }) => !known.has(run));
  await mapAtOnce(wanted, MAX_CONCURRENT, async ({ run }) => {
    const record = await readRunStart(bucket, run, signal);
    if (record !== null) known.set(run, subjectFields(record));
  });
  return attempts.map((attempt) => ({ ...known.get(attempt.run), ...attempt }));
}

/** A run that was killed has only its journal. */
async function readRunStart(
  bucket: Bucket,
  run: string,
  signal: AbortSignal,
): Promise<Pick<RunRecord, "run" | "plan"> | null> {
  const read = async (name: string): Promise<string> =>
    (await bucket.get(`${run}/${name}`, signal))?.body.toString("utf8") ?? "";
  const record = parseJson(await read("run.json"));
  const first = isObject(record)
    ? undefined
    : parseJson((await read("events.jsonl")).split("\n", 1)[0] ?? "");
  const [started, plan] = isObject(record)
    ? [record["run"], record["plan"]]
    : [isObject(first) ? first["data"] : null, null];
  if (!isObject(started) || !isObject(started["parameters"]) || !isObject(started["target"]))
    return null;
  return {
    run: started,
    plan: isObject(plan) && Array.isArray(plan["steps"]) ? plan : null,
  } as unknown as RunRecord;
}
