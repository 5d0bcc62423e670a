// Finds the last rehearsal (test restore) to compare a backup with. Only passed ones count, so that
// repeating a failed rehearsal can't make it pass.
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { z } from "zod";
import type { BackupHistory, EarlierRehearsal } from "../../../core/drill.ts";
import { errorText } from "../../../core/errors.ts";
import { recordField } from "../../../core/records/recorded.ts";
import type { Target } from "../../../core/target/target.ts";
import type { Journal } from "../../../journal/journal.ts";
import type { OffsiteCopy } from "../../../runner/offsite.ts";
import { say } from "../../../text/say.ts";
import { ifMissing } from "../../../util/attempt.ts";
import { type Json, parseJson } from "../../../util/json.ts";
import { readInspection } from "../core/inspection.ts";
import { type BackupVerdict, readVerdict } from "../core/verdict.ts";

interface Context {
  readonly journal: Pick<Journal, "append">;
  readonly reportsDir: string;
  readonly runId: string;
  readonly target: Pick<Target, "type" | "name" | "kube" | "throwAway">;
  readonly offsite?: OffsiteCopy | undefined;
}

const recordShape = z.object({
  run: z.object({ run: z.string(), target: z.object({ type: z.string(), name: z.string() }) }),
  steps: z.array(
    z.object({
      effect: z.object({ proved: z.boolean(), backup: z.unknown().optional() }).nullable(),
    }),
  ),
});

export async function backupHistory(
  context: Context,
  subject: string,
  evidence: readonly Json[],
  signal: AbortSignal,
): Promise<BackupHistory> {
  const inspection = evidence.map(readInspection).find((each) => each !== null);
  const dataAtMs = Date.parse(inspection?.dataAt ?? "");
  // A snapshot's objects are counted with an API server, and its keys without one.
  const units = new Set(inspection?.amounts?.map(({ unit }) => unit));
  const isComparable = ({ contents }: BackupVerdict): boolean =>
    units.size === 0 || contents.some(({ unit }) => units.has(unit));
  for (const records of [localRecords(context), context.offsite?.earlierRehearsals?.(signal) ?? []])
    for await (const text of records) {
      signal.throwIfAborted();
      const earlier = passedRehearsals(text, context).find(
        ({ verdict }) =>
          verdict.subject === subject && isComparable(verdict) && isBaseline(verdict, dataAtMs),
      );
      if (earlier !== undefined) return { subject, earlier };
    }
  return { subject, earlier: null };
}

/**
 * A later backup is no baseline for this one. Nor is the same backup if it had a warning, which
 * comparing with itself would drop.
 */
function isBaseline({ dataAt, answers }: BackupVerdict, dataAtMs: number): boolean {
  const earlierMs = Date.parse(dataAt ?? "");
  if (earlierMs !== dataAtMs) return !(earlierMs > dataAtMs);
  return !answers.some(
    ({ question, findings }) =>
      question === "enough" && findings.some(({ answer }) => answer === "warning"),
  );
}

/**
 * Records of the same playbook, newest first. Ids are TIME-PLAYBOOK-RANDOM, so other playbooks'
 * runs need not be opened.
 */
async function* localRecords({ reportsDir, runId, journal }: Context): AsyncIterable<string> {
  const playbookName = (id: string): string => id.slice(id.indexOf("-"), id.lastIndexOf("-"));
  const runs = (await readdir(reportsDir)).filter(
    (id) => id !== runId && playbookName(id) === playbookName(runId),
  );
  for (const run of runs.toSorted().toReversed()) {
    try {
      yield await readFile(join(reportsDir, run, "run.json"), "utf8").catch(ifMissing(""));
    } catch (error) {
      const text = say`could not read earlier run ${run} to compare backups: ${errorText(error)}`;
      journal.append({ type: "note", data: { kind: "warning", ...recordField("text", text) } });
    }
  }
}

function passedRehearsals(text: string, { target }: Context): readonly EarlierRehearsal[] {
  const { data: record } = recordShape.safeParse(parseJson(text));
  if (record === undefined) return [];
  const { run, target: then } = record.run;
  // Two clusters may each have a schedule "nightly".
  if (
    target.kube !== null &&
    !target.throwAway &&
    (then.type !== target.type || then.name !== target.name)
  )
    return [];
  return record.steps.flatMap(({ effect }) => {
    const verdict = effect?.proved === true ? readVerdict(effect.backup) : null;
    return verdict === null ? [] : [{ run, verdict }];
  });
}
