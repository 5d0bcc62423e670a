// Undoes faults left by dead runners, using local journals, a bucket's journals or a sweep of the
// target.

import { createError, errorText } from "../../core/errors.ts";
import { requireBuiltIn } from "../../core/missing-feature.ts";
import { EXIT } from "../../core/outcome.ts";
import { recordedText } from "../../core/records/recorded.ts";
import { historyName } from "../../core/records/subject.ts";
import { withSites } from "../../core/sites/site-names.ts";
import type { TargetName } from "../../core/target/target-type.ts";
import { featureReportStores } from "../../features/joined/report-stores.ts";
import { type ActiveRun, isRunnerAlive, listActive } from "../../runner/state.ts";
import { maskKeptSecrets } from "../../runner/undo/exact-undo.ts";
import type { Recovered } from "../../runner/undo/sweep.ts";
import { targetText } from "../../targets/index.ts";
import { joinTexts } from "../../text/lists.ts";
import { type Language, type Message, say, type Text } from "../../text/say.ts";
import { deadline } from "../../util/clock.ts";
import type { Io } from "../io.ts";
import { signerIfUsable } from "../signing.ts";
import { describedClusters } from "../target/described-clusters.ts";
import { openTarget } from "../target/open-target.ts";
import { closeLost, tryRecoverRun } from "./recover-run.ts";
import { recoverAndSweep } from "./sweep.ts";

export interface RecoverOptions {
  /** A run id or its suffix. Defaults to all open runs. */
  readonly run?: string | undefined;
  /** Null selects runs on all targets. */
  readonly target: TargetName | null;
  /** Also finishes the runs that other machines left open in this bucket. */
  readonly bucketUrl: string | null;
  /** Also looks for leftovers on `target`. */
  readonly sweep?: boolean;
  /** Closes `run` without undoing anything. */
  readonly forget?: boolean;
  readonly dryRun?: boolean;
  /** The key that signs the reports. */
  readonly keyFile?: string | undefined;
  readonly language: Language;
}

export interface Recovery {
  readonly exitCode: number;
  readonly results: readonly Recovered[];
  /** Runs whose runner is alive. */
  readonly running: readonly string[];
  /** Targets that are still broken. */
  readonly broken: readonly string[];
  /** Runs that stay open because their target was unreachable. */
  readonly unreached: readonly string[];
  /**
   * Configured clusters with no run recorded in this home; a runner may have died on another
   * machine.
   */
  readonly unknown: readonly string[];
}

/** Something that a dry run would undo. */
export type Leftover =
  | {
      readonly type: "pending";
      readonly run: string;
      readonly target: string;
      readonly pending: readonly Text[];
    }
  | {
      readonly type: "residue";
      readonly kind: string;
      readonly what: string;
      readonly fix: readonly Text[];
    };

export interface RecoveryListener {
  readonly onProgress: (line: Text) => void;
  readonly onLeftover: (leftover: Leftover, line: Text) => void;
  /** Called as soon as the undo is over, because sending reports to a bucket can take long. */
  readonly onRecovered: (recovery: Recovery) => void;
}

const NOTHING_UNDONE: Recovery = {
  exitCode: EXIT.passed,
  results: [],
  running: [],
  broken: [],
  unreached: [],
  unknown: [],
};

/**
 * Recovers the open runs. `listen` gets a context whose output shows the bucket URL instead of the
 * local copy's path.
 */
export async function recover(
  io: Io,
  options: RecoverOptions,
  listen: (io: Io) => RecoveryListener,
): Promise<Recovery> {
  const { bucketUrl, target, run, dryRun, forget } = options;
  maskKeptSecrets(io.home);
  const work = (inner: Io): Promise<Recovery> => recoverOpenRuns(inner, options, listen(inner));
  if (bucketUrl === null && featureReportStores.length === 0) return work(io);
  const cluster = target === null ? null : historyName(targetText(target));
  return await requireBuiltIn(featureReportStores, "--reports BUCKET").recover(
    io,
    bucketUrl,
    { cluster, run, asksCluster: dryRun !== true && forget !== true },
    work,
  );
}

async function recoverOpenRuns(
  io: Io,
  options: RecoverOptions,
  listener: RecoveryListener,
): Promise<Recovery> {
  const { run: wanted, target: named, language } = options;
  const print = listener.onProgress;
  const isNamed = (target: string): boolean => named === null || target === targetText(named);
  // A sweep refuses a site that is still being switched, and names the run.
  const namesOf = (target: TargetName): readonly string[] =>
    (options.sweep === true ? [target] : withSites(target)).map(targetText);
  const all = listActive(io.home).filter(
    ({ run, target }) => run.endsWith(wanted ?? "") && namesOf(target).some(isNamed),
  );
  if (wanted !== undefined && all.length === 0)
    throw createError(
      "RUN_UNKNOWN",
      say`no open run "${wanted}"`,
      say`there is nothing to undo for that run; see: firedrill status`,
    );
  const dead = all.filter((active) => !isRunnerAlive(io.home, active));
  const alive = all.filter((each) => !dead.includes(each));
  for (const active of alive)
    print(
      say`${active.run} is still running (pid ${active.pid}); end it with: firedrill stop ${active.run}`,
    );
  const sweeping = options.sweep === true ? named : null;
  if (options.dryRun === true) {
    if ((await listLeftovers(io, dead, sweeping, listener)) > 0)
      return { ...NOTHING_UNDONE, exitCode: EXIT.leftBroken };
    print(say`nothing to recover`);
    return NOTHING_UNDONE;
  }
  const signer = signerIfUsable(io, options.keyFile);
  if (options.forget === true) {
    if (wanted === undefined)
      throw createError("USAGE", say`--forget needs a run id`, say`see: firedrill status`);
    for (const active of dead) {
      await closeLost(io, active, say`forgotten by ${io.user}`, signer, language);
      print(say`${active.run} is closed; nothing was undone on ${targetText(active.target)}`);
    }
    return NOTHING_UNDONE;
  }
  const recoverRuns = async (runs: readonly ActiveRun[]): Promise<readonly Recovered[]> => {
    const done: Recovered[] = [];
    for (const active of runs) done.push(await tryRecoverRun(io, active, signer, print, language));
    return done;
  };
  const results =
    sweeping === null
      ? await recoverRuns(dead)
      : await recoverAndSweep(io, sweeping, dead, recoverRuns, print);
  const unknown =
    all.length === 0 && sweeping === null ? (await describedClusters(io)).filter(isNamed) : [];
  const recovery = {
    ...judgeResults(results),
    results,
    unknown,
    running: alive.map(({ run }) => run),
  };
  listener.onRecovered(recovery);
  return recovery;
}

function judgeResults(
  results: readonly Recovered[],
): Pick<Recovery, "exitCode" | "broken" | "unreached"> {
  const broken = [
    ...new Set(
      results
        .filter(({ left, unreachable }) => left.length > 0 && unreachable !== true)
        .map(({ target }) => target),
    ),
  ];
  const unreached = results.flatMap(({ run, unreachable }) =>
    unreachable === true && run !== null ? [run] : [],
  );
  if (broken.length > 0) return { broken, unreached, exitCode: EXIT.leftBroken };
  return { broken, unreached, exitCode: unreached.length > 0 ? EXIT.inconclusive : EXIT.passed };
}

/** Returns the number of leftovers. */
async function listLeftovers(
  io: Io,
  dead: readonly ActiveRun[],
  sweeping: TargetName | null,
  { onLeftover }: RecoveryListener,
): Promise<number> {
  const { describePending } = await import("../../runner/undo/recover.ts");
  for (const active of dead) {
    const [pending, target] = [describePending(active), targetText(active.target)];
    const todo =
      pending.length === 0
        ? say`the run never recorded that it ended, but nothing is left to undo`
        : joinTexts(pending, ";");
    onLeftover(
      { type: "pending", run: active.run, target, pending },
      say`${active.run} on ${target}: ${todo}`,
    );
  }
  if (sweeping === null) return dead.length;
  await using opened = await openTarget(
    io,
    { ...sweeping, inAnyState: true, needsMachines: true },
    io.interrupted,
  ).catch((error: unknown) => {
    const unseen: Message = say`could not check ${targetText(sweeping)}: ${errorText(error)}`;
    throw createError("TARGET_UNREACHABLE", unseen, say`see: firedrill status`, error);
  });
  using budget = deadline(say`looking for leftovers`, 60_000, io.interrupted);
  const found = await opened.residue([], budget.signal);
  for (const residue of found) {
    const fix = residue.fix.map(opened.describe);
    const todo = residue.untraced === undefined ? say`by hand` : say`a sweep leaves it alone`;
    const line = say`${recordedText(residue.what, residue.message)}: ${joinTexts(fix, ";") || todo}`;
    onLeftover({ type: "residue", kind: residue.kind, what: residue.what, fix }, line);
  }
  return dead.length + found.filter(({ untraced, harmless }) => !(untraced && harmless)).length;
}
