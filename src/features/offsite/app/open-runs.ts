// Adopts runs that another machine left open in a bucket, so that `recover` treats them as local.

import { join } from "node:path";
import { emit, type Io } from "../../../app/io.ts";
import type { OpenRunsRequest } from "../../../app/report-store.ts";
import { openTarget } from "../../../app/target/open-target.ts";
import { errorDetails, FiredrillError } from "../../../core/errors.ts";
import { EXIT } from "../../../core/outcome.ts";
import type { TargetName } from "../../../core/target/target-type.ts";
import { takeOver } from "../../../runner/claim.ts";
import { closeActive, listActive, openActive } from "../../../runner/state.ts";
import { say, type Text } from "../../../text/say.ts";
import { DeadlineError, deadline } from "../../../util/clock.ts";
import { mapAtOnce } from "../../../util/map-at-once.ts";
import { type Bucket, openBucket } from "../../buckets/clients/bucket.ts";
import type { Attempt } from "../core/records/bucket-records.ts";
import { adoptWriter, openOutbox, outboxReports, waitingOutboxes } from "../outbox.ts";
import { MAX_CONCURRENT, readAttempts, recordNames } from "../records.ts";
import { rewriteOutput, withAddress } from "./read-from-bucket.ts";
import { sendWaiting, sendWithinMs } from "./write-to-bucket.ts";

const FIRST_ANSWER_MS = 15_000;

/**
 * Runs `recover` on the bucket's open runs as well as the local ones, then uploads the results. An
 * unresponsive bucket delays the undo of local runs by only seconds.
 */
export async function withOpenRuns<
  Result extends { readonly exitCode: number; readonly running: readonly string[] },
>(
  io: Io,
  url: string | null,
  request: OpenRunsRequest,
  recover: (io: Io) => Promise<Result>,
): Promise<Result> {
  const adopted: string[] = [];
  const running: string[] = [];
  const warn = (text: Text): void => emit(io, { type: "warning", text });
  let unread = false;
  const orWarn = (error: unknown): void => {
    if (!(error instanceof FiredrillError || error instanceof DeadlineError)) throw error;
    unread = true;
    warn(errorDetails(error));
  };
  const adopt = async (address: string): Promise<void> => {
    using bucket = openBucket(address, io.env);
    using limit = deadline(say`waiting for the bucket`, FIRST_ANSWER_MS, io.interrupted);
    await bucket.list("fleets/", limit.signal);
    for (const [run, holder] of await adoptOpenRuns(io, bucket, request, adopted)) {
      running.push(run);
      warn(holder);
    }
  };
  try {
    if (url !== null) await adopt(url).catch(orWarn);
    const outboxes = waitingOutboxes(io.home);
    const shown = (text: string): string =>
      outboxes.reduce(
        (done, { writer, bucket }) => withAddress(io, done, outboxReports(io.home, writer), bucket),
        text,
      );
    const result = await recover(rewriteOutput(io, shown));
    const exitCode =
      result.exitCode === EXIT.passed && unread ? EXIT.inconclusive : result.exitCode;
    return { ...result, exitCode, running: [...result.running, ...running] };
  } finally {
    // A stale copy must not be undone a second time, weeks later.
    for (const run of adopted) closeActive(io.home, run);
    await sendWaiting(io, sendWithinMs(io)).catch(orWarn);
  }
}

/** Appends each adopted run to `runs`. Returns the live runner of each run that was skipped. */
async function adoptOpenRuns(
  io: Io,
  bucket: Bucket,
  request: OpenRunsRequest,
  runs: string[],
): Promise<ReadonlyMap<string, Text>> {
  const { home, interrupted: signal } = io;
  const own = new Set(listActive(home).map(({ run }) => run));
  const isWanted = ({ run, openOn }: Attempt): boolean =>
    openOn !== undefined &&
    !own.has(run) &&
    (request.run === undefined ? openOn.type === "cluster" : run.endsWith(request.run));
  const names =
    request.cluster === null ? await recordNames(bucket, "clusters", signal) : [request.cluster];
  const found = await mapAtOnce(names, MAX_CONCURRENT, async (name) => ({
    name,
    open: (await readAttempts(bucket, name, signal)).find(isWanted),
  }));
  const alive = new Map<string, Text>();
  for (const { name, open } of found) {
    if (open?.openOn === undefined) continue;
    const holder = request.asksCluster ? await findLiveRunner(io, open.run, open.openOn) : null;
    if (holder !== null) alive.set(open.run, holder);
    // Read again: the run may have ended while we waited for a sign of life.
    const attempts = holder === null ? await readAttempts(bucket, name, signal) : [];
    for (const { run, writer, playbook, openOn } of attempts.filter(isWanted)) {
      using outbox = openOutbox(home, bucket, { writer, cluster: name, round: null });
      if (outbox === null || openOn === undefined) continue;
      await adoptWriter(bucket, outbox, writer, attempts, signal);
      const journal = join(outbox.reportsDir, run, "events.jsonl");
      openActive(home, {
        run,
        pid: 0,
        startTime: "",
        bootId: "",
        journal,
        playbook,
        target: { ...openOn, throwAway: false },
      });
      runs.push(run);
    }
  }
  return alive;
}

/**
 * Describes the run's live runner, based on the cluster's lock, or returns null. A cluster that
 * can't be opened is left for `recover` to report.
 */
export async function findLiveRunner(
  io: Io,
  run: string,
  where: TargetName & { readonly fingerprint?: string },
): Promise<Text | null> {
  try {
    await using target = await openTarget(io, { ...where, inAnyState: true }, io.interrupted);
    await using _claim = await takeOver(target, run, io.user);
    return null;
  } catch (error) {
    if (!(error instanceof FiredrillError)) throw error;
    return error.code === "LOCKED" ? error.said : null;
  }
}
