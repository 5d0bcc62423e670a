// Drills one cluster of a fleet, in one pod of a wave (the Job for a group of clusters). It
// recovers after a dead pod, then runs the playbooks that remain in this round, or scheduled pass.

import { join } from "node:path";
import { emit } from "../../../app/io.ts";
import { recover } from "../../../app/recover/recover.ts";
import { noteRefused } from "../../../app/run/refused.ts";
import { createError, errorAndAdvice, errorLine, FiredrillError } from "../../../core/errors.ts";
import { EXIT } from "../../../core/outcome.ts";
import { CONFIG_FILE } from "../../../targets/profile/profile.ts";
import { say, type Text } from "../../../text/say.ts";
import { monoMs } from "../../../util/clock.ts";
import { writeFileAtomic } from "../../../util/files/atomic-file.ts";
import { makeFolder } from "../../../util/files/make-folder.ts";
import { waitWhile } from "../../../util/poll.ts";
import { readHistory } from "../../audit/app/history.ts";
import { writeIndex } from "../../audit/evidence/reports-index.ts";
import { rehearse } from "../../backups/app/rehearse/rehearse.ts";
import { type Bucket, openBucket } from "../../buckets/clients/bucket.ts";
import { canContinue } from "../../exercises/app/current-exercise.ts";
import { listExercises } from "../../exercises/journal/exercise-journal.ts";
import { findLiveRunner } from "../../offsite/app/open-runs.ts";
import { asBucket, readFromBucket } from "../../offsite/app/read-from-bucket.ts";
import { writeToBucket } from "../../offsite/app/write-to-bucket.ts";
import { type Attempt, mergeAttempts } from "../../offsite/core/records/bucket-records.ts";
import type { Outbox } from "../../offsite/outbox.ts";
import { readAttempts, readFleetRecord } from "../../offsite/records.ts";
import { profileText, REBUILD_FOLDER, sparesName } from "../credentials.ts";
import { resolveSettings } from "../settings.ts";
import { findTries, needsTry, roundExit, snapshotPlaybook, withSnapshot } from "../tries.ts";
import { type Assignment, type DrillPod, podFor, readAssignment } from "./pod.ts";
import { approvedExercise, runPlaybooks } from "./run-playbooks.ts";

/** A dead runner's lock on a node looks live for a minute. */
const DEAD_AFTER_MS = 100_000;

export async function drillCluster(outer: DrillPod): Promise<number> {
  const assignment = readAssignment(outer);
  const { cluster, round } = assignment;
  const { fleet } = outer;
  const pod = podFor(outer, cluster.name);
  const signal = pod.io.interrupted;
  makeFolder(pod.playbooks);
  writeFileAtomic(join(pod.playbooks, CONFIG_FILE), profileText(fleet, cluster, pod));
  using bucket = openBucket(fleet.reports, pod.io.env);
  const expected = (await readFleetRecord(bucket, fleet.name, signal))?.clusters.find(
    ({ name }) => name === cluster.name,
  );
  const names = withSnapshot(fleet, cluster.name, expected?.playbooks ?? []);
  const recovered =
    assignment.problem === null ? await finishOpenRuns(pod, bucket, assignment) : EXIT.passed;
  if (expected === undefined && recovered !== EXIT.leftBroken)
    throw createError(
      "USAGE",
      say`the fleet record in "${bucket.url}" does not list "${cluster.name}"`,
      say`start a new round`,
    );
  const earlier = await readAttempts(bucket, cluster.name, signal);
  const tries = (attempts: readonly Attempt[]): readonly (readonly Attempt[])[] =>
    names.map((name) => findTries(attempts, round, name));
  const todo = new Map(
    names
      .map((name) => [name, findTries(earlier, round, name)] as const)
      .filter(([, each]) => needsTry(each)),
  );
  const writing = { cluster: cluster.name, round, exercise: approvedExercise(pod) };
  const code = await writeToBucket(pod.io, bucket, writing, async (writer, outbox) => {
    const worked = await asBucket(writer, outbox.reportsDir, bucket.url, (io) =>
      runPending({ ...pod, io }, outbox, assignment, todo, recovered),
    );
    if (worked !== EXIT.passed) return worked;
    const attempts = mergeAttempts(
      earlier,
      outbox.attempts().map(({ attempt }) => attempt),
    );
    // An approval is single-use, unless its exercise was interrupted.
    const isSpent = attempts.some((each) => each.round === round && each.approval !== undefined);
    return roundExit(
      tries(attempts),
      !isSpent || listExercises(outbox.reportsDir).some(canContinue),
    );
  });
  if (!signal.aborted) {
    await readFromBucket(
      pod.io,
      bucket,
      { clusters: [cluster.name], summariesOnly: true },
      (io, dir) => writeClusterPage({ ...pod, io }, dir),
    ).catch((error: unknown) => emit(pod.io, { type: "warning", text: errorLine(error) }));
  }
  return code;
}

async function writeClusterPage({ io, language, print }: DrillPod, dir: string): Promise<number> {
  const history = { ...(await readHistory(io, dir)), cluster: await io.bucket?.readSchedule?.() };
  print.index(io, writeIndex(dir, history, language), history);
  return EXIT.passed;
}

/**
 * Returns the exit code of `recover`. A sweep starts everything that is down, so it runs only if
 * recovery from the journal was not enough.
 */
async function finishOpenRuns(
  { io, language, print }: DrillPod,
  bucket: Bucket,
  { cluster, round }: Assignment,
): Promise<number> {
  const attempts = await readAttempts(bucket, cluster.name, io.interrupted);
  const open = attempts.find(({ openOn }) => openOn?.type === "cluster");
  // An exercise also holds the cluster between its runs.
  const held =
    open ?? attempts.findLast((each) => each.exercise !== undefined && each.round === round);
  if (held === undefined) return EXIT.passed;
  emit(io, {
    type: "result",
    text: say`run ${held.run} has not ended; checking whether the Firedrill process that started it is still alive`,
  });
  const untilMs = monoMs() + DEAD_AFTER_MS;
  await waitWhile(
    async () =>
      (await findLiveRunner(io, held.run, { type: "cluster", name: cluster.name })) !== null &&
      monoMs() < untilMs,
    { everyMs: 5_000, signal: io.interrupted },
  );
  const asked = {
    bucketUrl: bucket.url,
    target: { type: "cluster", name: cluster.name },
    language,
  };
  const attempt = (sweep: boolean): Promise<number> =>
    recover(io, { ...asked, sweep }, (inner) => print.recovery(inner, sweep)).then(
      ({ exitCode }) => exitCode,
      (error: unknown) => print.error(io, error),
    );
  const code = await attempt(false);
  return code === EXIT.leftBroken ? attempt(true) : code;
}

/**
 * Writes a ledger entry for each playbook in `todo`, even on failure. Returns 0 if those entries
 * hold the outcome.
 */
async function runPending(
  pod: DrillPod,
  outbox: Outbox,
  { cluster, problem }: Assignment,
  todo: ReadonlyMap<string, readonly Attempt[]>,
  recovered: number,
): Promise<number> {
  const { io, language, print } = pod;
  const before = new Set(outbox.attempts().map(({ attempt }) => attempt.run));
  const where = { target: { type: "cluster", name: cluster.name }, reportsDir: outbox.reportsDir };
  const runOrRecord = async (
    names: readonly string[],
    step: () => Promise<unknown>,
  ): Promise<number> => {
    if (names.length === 0 || io.interrupted.aborted) return EXIT.passed;
    const [why, exitCode] = await step().then(
      (): readonly [Text, number] => [
        say`this playbook was not in the plan, or the exercise ended before the playbook could run`,
        EXIT.inconclusive,
      ],
      (error: unknown): readonly [Text, number] => [
        error instanceof FiredrillError ? errorAndAdvice(error) : errorLine(error),
        print.error(io, error),
      ],
    );
    const tried = new Set(
      outbox
        .attempts()
        .flatMap(({ attempt }) => (before.has(attempt.run) ? [] : [attempt.playbook])),
    );
    const rest = io.interrupted.aborted
      ? []
      : names.filter((name) => !tried.has(name)).map((name) => ({ name }));
    // A broken cluster is recorded against the run that broke it.
    await noteRefused(
      io,
      rest,
      where,
      why,
      exitCode === EXIT.refused ? undefined : { outcome: "error", exitCode: EXIT.inconclusive },
    );
    return exitCode === EXIT.leftBroken || exitCode === EXIT.bug ? exitCode : EXIT.passed;
  };
  const { snapshot } = resolveSettings(pod.fleet, cluster.name);
  const drills = new Map(
    [...todo].filter(([name]) => snapshot === null || name !== snapshotPlaybook(snapshot)),
  );
  const drilled = await runOrRecord([...drills.keys()], async () => {
    if (problem !== null)
      throw createError("TARGET_UNREACHABLE", say`the pod could not be prepared: ${problem}`);
    if (recovered !== EXIT.passed)
      throw createError(
        "TARGET_UNREACHABLE",
        say`an earlier run could not be undone`,
        say`see: firedrill overdue`,
      );
    await runPlaybooks(pod, cluster, drills);
  });
  if (recovered === EXIT.leftBroken) return recovered;
  if (snapshot !== null && todo.has(snapshotPlaybook(snapshot)) && drilled === EXIT.passed) {
    const { rebuild } = snapshot;
    const onSpares = {
      rebuild: true,
      target: `standalone:${sparesName(cluster.name)}`,
      kit: join(pod.credentials, REBUILD_FOLDER, "kit.tar.gz"),
    };
    const how =
      rebuild === undefined
        ? { etcdOnly: true }
        : { ...onSpares, mirror: rebuild.mirror, ignore: rebuild.ignore };
    const asked = {
      backup: snapshot.from,
      maxAge: snapshot.maxAge,
      ...how,
      reportsDir: outbox.reportsDir,
      language,
    };
    await runOrRecord([snapshotPlaybook(snapshot)], async () =>
      print.rehearsal(io, await rehearse(io, asked)),
    );
  }
  return drilled || (io.interrupted.aborted ? EXIT.interrupted : EXIT.passed);
}
