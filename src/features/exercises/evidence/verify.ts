// Verifies an exercise: its own files, the approved plan, and every run in its journal.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { errorSummary } from "../../../core/errors.ts";
import type { KnownKey } from "../../../evidence/known-keys.ts";
import { attestedResult } from "../../../evidence/statement.ts";
import type { Check, CheckResults } from "../../../evidence/verify/check.ts";
import { checkFiles, checkRebuilt, findDoubt } from "../../../evidence/verify/files.ts";
import { withLineEnds } from "../../../evidence/verify/folder.ts";
import { concludeChecks, LIMITS, type VerifyResult } from "../../../evidence/verify/result.ts";
import { checkSignatures } from "../../../evidence/verify/signatures.ts";
import { exerciseDigest } from "../../../runner/plan/rule.ts";
import { distinctTexts } from "../../../text/lists.ts";
import { counted, ENGLISH, say, type Text } from "../../../text/say.ts";
import { version } from "../../../util/version.ts";
import { drillProgress, type ExerciseEvents } from "../core/records/exercise.ts";
import { readExercise } from "../journal/exercise-journal.ts";
import type { Runs } from "../measure/fold.ts";
import { computeDigests } from "../runner/compute-digests.ts";
import { exerciseFiles, exerciseReader, findVersion, siblingRunDir } from "./files.ts";
import { NOT_REVIEWED, verifyReview } from "./review/verify.ts";
import { exerciseStatement } from "./statement.ts";

const RUN_LOST = say`a drill's journal is missing or was changed`;

/** The folders of an exercise's runs; empty if its journal is damaged. */
export function exerciseRunFolders(dir: string): readonly string[] {
  try {
    const folders = drillProgress(readExercise(dir).events).flatMap(({ runs }) =>
      runs.map((run) => siblingRunDir(dir, run)),
    );
    return folders.filter((folder) => existsSync(join(folder, "events.jsonl")));
  } catch {
    return [];
  }
}

/**
 * Runs every check on an exercise's folder. `verified` holds the `verifyFolder` result for each of
 * `exerciseRunFolders`.
 */
export function verifyExercise(
  dir: string,
  keys: readonly KnownKey[],
  verified: readonly VerifyResult[],
): VerifyResult {
  let run: string | null = null;
  let parts: readonly CheckResults[];
  let doubt: Text | null = null;
  try {
    const { events } = readExercise(dir);
    run = events[0].data.id;
    ({ parts, doubt } = checkExercise(dir, events, keys, verified));
  } catch (error) {
    // A journal with an intact hash chain can still contain invalid data.
    parts = [
      { checks: [{ name: "journal", ok: false, detail: errorSummary(error) }], notChecked: [] },
    ];
  }
  const checks = parts.flatMap((part) => part.checks);
  const unconfirmed = verified.find((each) => each.unconfirmed === true);
  if (unconfirmed !== undefined)
    doubt ??= say`${unconfirmed.run ?? ""}: ${unconfirmed.firstProblem ?? ""}`;
  const notChecked = distinctTexts([
    ...parts.flatMap((part) => part.notChecked),
    say`notes, answers and the scenario (entered by participants)`,
    ...LIMITS,
  ]);
  return withLineEnds(dir, { run, ...concludeChecks(checks, doubt), notChecked });
}

function checkExercise(
  dir: string,
  events: ExerciseEvents,
  keys: readonly KnownKey[],
  verified: readonly VerifyResult[],
): { readonly parts: readonly CheckResults[]; readonly doubt: Text | null } {
  const read = exerciseReader(dir);
  const { record, runs } = read(ENGLISH);
  const rebuilt = exerciseFiles(dir, ENGLISH, read);
  const versions = { ran: findVersion(events), now: version() };
  const files = checkFiles(dir, rebuilt, record.state !== "open", versions);
  // Without one of its runs, the exercise folds to a result that it never had.
  const isRunLost = record.drills.some(({ run }) => run !== null && !runs.has(run));
  const compared = isRunLost
    ? {
        checks: [],
        notChecked: [say`whether exercise.json and the reports match the journals (${RUN_LOST})`],
        reworded: [],
      }
    : checkRebuilt(dir, rebuilt, versions);
  const signatures = checkSignatures(dir, {
    keys,
    finishedAt: Date.parse(record.endedAt),
    listed: files.listed,
    statement:
      versions.ran === versions.now
        ? (keyId) => exerciseStatement(record, files.listed, keyId)
        : null,
    result: isRunLost ? RUN_LOST : attestedResult(record),
  });
  const parts: readonly CheckResults[] = [
    {
      checks: [
        {
          name: "journal",
          ok: true,
          detail: say`exercise.jsonl: ${counted(events.length, "line")}, hash chain intact`,
        },
      ],
      notChecked: [],
    },
    checkPlan(events),
    {
      checks: checkRuns(events, runs, verified),
      notChecked: verified
        .flatMap(({ notChecked }) => notChecked)
        .filter((what) => what !== NOT_REVIEWED),
    },
    files,
    { ...compared, checks: compared.checks.filter(({ name }) => name !== "run.json") },
    signatures,
    verifyReview(dir, keys),
  ];
  return { parts, doubt: findDoubt(files, compared, signatures.checks) };
}

function checkPlan([{ data }]: ExerciseEvents): CheckResults {
  const ok = exerciseDigest(computeDigests(data.plan)) === data.digest;
  if (!ok && JSON.stringify(data.plan).includes("[redacted"))
    return {
      checks: [],
      notChecked: [
        say`whether the plan in the journal exactly matches the approved plan (secrets were redacted from the journal's copy)`,
      ],
    };
  const detail = ok
    ? say`matches digest ${data.digest}`
    : say`the plan in exercise.jsonl does not match its digest`;
  return { checks: [{ name: "plan", ok, detail }], notChecked: [] };
}

function checkRuns(
  events: ExerciseEvents,
  runs: Runs,
  verified: readonly VerifyResult[],
): readonly Check[] {
  const { id, digest } = events[0].data;
  const findProblem = (run: string, drill: number): Text | null => {
    const [record, result] = [runs.get(run), verified.find((each) => each.run === run)];
    if (record === undefined || result === undefined)
      return say`The journal of run ${run} is missing or was changed.`;
    const part = record.run.exercise;
    if (part?.id !== id || part.drill !== drill || exerciseDigest(part) !== digest)
      return say`run ${run} doesn't match this exercise's record of drill ${drill}`;
    return result.unconfirmed === true
      ? null
      : result.firstProblem && say`${run}: ${result.firstProblem}`;
  };
  const runChecks = drillProgress(events).flatMap(({ drill, runs: ids }) =>
    ids.map((run): Check => {
      const problem = findProblem(run, drill);
      return { name: "run", ok: problem === null, detail: problem ?? run };
    }),
  );
  // Each run holds the approval; equal results are shown once.
  const approvals = verified.flatMap(({ checks }) =>
    checks.filter(({ name }) => ["approval", "approver", "operator"].includes(name)),
  );
  return [
    ...runChecks,
    ...new Map(approvals.map((check) => [JSON.stringify(check), check])).values(),
  ];
}
