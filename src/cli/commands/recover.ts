import { existsSync } from "node:fs";
import { join } from "node:path";
import type { Io } from "../../app/io.ts";
import { closeLost, recoverInAnyCase } from "../../app/recover/recover-run.ts";
import { KEY_OPTION, signerIfUsable } from "../../app/signing.ts";
import { describedClusters } from "../../app/target/described-clusters.ts";
import { openTarget } from "../../app/target/open-target.ts";
import { namedTarget, parseTarget } from "../../app/target/use-target.ts";
import { errorOf, errorText, FiredrillError } from "../../core/errors.ts";
import { EXIT } from "../../core/outcome.ts";
import { filedUnder } from "../../core/records/bucket-records.ts";
import { recordedText } from "../../core/records/recorded.ts";
import type { TargetName } from "../../core/target/target-type.ts";
import { type ActiveRun, listActive, runnerLives } from "../../runner/state.ts";
import type { Recovered } from "../../runner/undo/sweep.ts";
import { targetText, targetTypes } from "../../targets/index.ts";
import { printLines } from "../../text/layout.ts";
import { joinTexts } from "../../text/lists.ts";
import { type Language, type Message, messageJson, messageText, say, type Text } from "../../text/say.ts";
import { deadline } from "../../util/clock.ts";
import { bucketNamed } from "../bucket/options.ts";
import { type CommandHelp, type ParsedOptions, parseOptions } from "../command.ts";
import { LANG_OPTION, languageFor } from "../lang.ts";
import { expectPositionals } from "../parse-flags.ts";

export const help: CommandHelp = {
  name: "recover",
  usage: "[options] [RUN]",
  details:
    "Reads the journal of every run that ended without undoing (or of RUN), restores the recorded state, last fault first, and looks whether it\n" +
    "worked. With --target and --sweep no journal is needed: everything of ours that is found on the target is removed, and what is down is\n" +
    "started, API servers before anything else. Safe to repeat. A run whose target is not found stays open, unless it is certain that its machines\n" +
    "were deleted, or you close it with --forget.",
  options: [
    { flag: "target", short: "t", value: "TARGET", description: "only runs on this target, e.g. local:NAME or kind:NAME" },
    { flag: "sweep", description: "with --target: look at the target instead of reading a journal" },
    {
      flag: "forget",
      description: "close RUN without putting anything back: its machines are gone for good, or you have repaired them by hand",
    },
    { flag: "dry-run", description: "only say what would be done; exits 4 when there is something" },
    {
      flag: "reports",
      value: "BUCKET",
      description: "also finish runs that other machines left open in this bucket",
      default: "FIREDRILL_REPORTS, if it names a bucket",
    },
    KEY_OPTION,
    LANG_OPTION,
    { flag: "json", description: "print one JSON object for each run; with --dry-run also for each leftover" },
  ],
  examples: [
    { line: "firedrill recover", what: "after a kill -9 or a crash of the runner" },
    { line: "firedrill recover --target local:lab --sweep", what: "without the journal" },
    { line: "firedrill recover --reports s3://drills/fleet", what: "runs of a pod or a CI job that is gone" },
    { line: "firedrill recover --target kind:lab --sweep", what: "the same on every node of a kind cluster" },
  ],
  exitCodes: [
    [0, "nothing is left broken"],
    [3, "the cluster could not be reached: the run stays open"],
    [4, "something is left broken (with --dry-run: something would have to be put back)"],
  ],
};

export async function run(args: readonly string[], io: Io): Promise<number> {
  const options = parseOptions(help, args);
  expectPositionals(help, options, 0, 1);
  const request = options.text("target") === undefined ? null : parseTarget(options.text("target"));
  if (request !== null && request.name === null)
    throw errorOf("USAGE", say`firedrill recover --target needs a name`, say`for example: --target local:lab`);
  if (options.on("sweep") && request === null)
    throw errorOf("USAGE", say`--sweep needs --target`, say`for example: --target local:lab --sweep`);
  const named = request === null ? null : namedTarget(request);
  const [wanted] = options.positionals;
  const url = bucketNamed(help, options, io);
  if (url === null && options.on("reports"))
    throw errorOf("USAGE", say`recover finds runs in folders by itself`, say`leave out --reports, or name s3://BUCKET/PREFIX`);
  if (url === null && !existsSync(join(io.home, "outbox"))) return recover(io, options, named);
  const { withOpenRuns } = await import("../../app/bucket/open-runs.ts");
  const asksCluster = !options.on("dry-run") && !options.on("forget");
  const cluster = named === null ? null : filedUnder(targetText(named));
  return withOpenRuns(io, url, { cluster, run: wanted, asksCluster }, (inner) => recover(inner, options, named));
}

async function recover(io: Io, options: ParsedOptions, named: TargetName | null): Promise<number> {
  const [wanted] = options.positionals;
  const all = listActive(io.home).filter(
    (active) =>
      (wanted === undefined || active.run === wanted || active.run.endsWith(wanted)) &&
      (named === null || targetText(active.target) === targetText(named)),
  );
  if (wanted !== undefined && all.length === 0)
    throw errorOf("RUN_UNKNOWN", say`no open run "${wanted}"`, say`nothing is recorded as left broken by it; see: firedrill status`);
  const dead = all.filter((active) => !runnerLives(io.home, active));
  const language = await languageFor(io, help, options);
  const print = (line: Text): void => {
    if (!options.on("json")) io.stdout.write(`${messageText(line, language)}\n`);
  };
  for (const active of all.filter((each) => !dead.includes(each)))
    print(say`${active.run} is still running (pid ${active.pid}); end it with: firedrill stop ${active.run}`);
  if (options.on("dry-run")) return dryRun(io, dead, named, options.on("sweep"), options.on("json"), language);
  const signer = signerIfUsable(io, options.text("key"));
  if (options.on("forget")) {
    if (wanted === undefined) throw errorOf("USAGE", say`--forget needs a run`, say`see: firedrill status`);
    for (const active of dead) {
      await closeLost(io, active, say`forgotten by ${io.user}`, signer, language);
      print(say`${active.run} is closed; nothing was put back on ${targetText(active.target)}`);
    }
    return EXIT.passed;
  }
  const sweeping = options.on("sweep") ? named : null;
  const recoverRuns = async (runs: readonly ActiveRun[]): Promise<readonly Recovered[]> => {
    const done: Recovered[] = [];
    for (const active of runs) done.push(await recoverInAnyCase(io, active, signer, print, language));
    return done;
  };
  const results = sweeping === null ? await recoverRuns(dead) : await recoverAndSweep(io, sweeping, dead, recoverRuns, print);
  for (const result of results) {
    if (options.on("json")) io.stdout.write(`${messageJson({ type: "recovered", ...result })}\n`);
    for (const line of result.restored) print(say`restored: ${line}`);
    for (const line of result.left) print(result.unreachable === true ? line : say`STILL BROKEN: ${line}`);
  }
  if (results.length === 0) print(say`nothing to recover`);
  if (all.length === 0 && sweeping === null) {
    for (const target of await describedClusters(io)) {
      if (named !== null && target !== targetText(named)) continue;
      const hint = say`If a run on ${target} died on another machine or in a wiped workspace: firedrill recover --target ${target} --sweep`;
      io.stderr.write(printLines([hint], language));
    }
  }
  return advise(results, sweeping !== null, print);
}

/** Says what to do about what is left, and gives the exit code. */
function advise(results: readonly Recovered[], hasSwept: boolean, print: (line: Text) => void): number {
  const broken = new Set(results.filter(({ left, unreachable }) => left.length > 0 && unreachable !== true).map(({ target }) => target));
  for (const target of broken) {
    print(say`The cluster is still broken. See what is wrong: firedrill status ${target}`);
    if (!hasSwept)
      print(
        say`To repair what the journal does not know of, such as API servers that are down: firedrill recover --target ${target} --sweep`,
      );
    if (targetTypes.some(({ type, maker }) => maker !== null && target.startsWith(`${type}:`)))
      print(say`If the cluster is disposable, delete it: firedrill down ${target}`);
  }
  const unseen = results.flatMap(({ run, unreachable }) => (unreachable === true && run !== null ? [run] : []));
  for (const id of unseen)
    print(say`The run stays open, and its fault may still be in. If the machines are gone for good: firedrill recover --forget ${id}`);
  if (broken.size > 0) return EXIT.leftBroken;
  return unseen.length > 0 ? EXIT.inconclusive : EXIT.passed;
}

/**
 * The journals first, because what they record is exact: a look takes data that was set aside for old where a member runs without it. API servers
 * before the journals, or each of their undos waits minutes for one. A journal that could not be followed may be after the sweep.
 */
async function recoverAndSweep(
  io: Io,
  name: TargetName,
  dead: readonly ActiveRun[],
  recoverRuns: (runs: readonly ActiveRun[]) => Promise<readonly Recovered[]>,
  print: (line: Text) => void,
): Promise<readonly Recovered[]> {
  const { startApiServers, sweepTarget } = await import("../../runner/undo/sweep.ts");
  const options = { home: io.home, operator: io.user, onEvent: () => undefined, onProgress: print };
  const repaired: string[] = [];
  const repair = (what: string): void => void repaired.push(what);
  const begin = async (): Promise<readonly Text[]> => {
    await using target = await openTarget(io, { ...name, repair, inAnyState: true, needsMachines: true }, io.interrupted);
    return [...repaired.splice(0), ...(await startApiServers(target, options))];
  };
  const restored = await (dead.length === 0 ? Promise.resolve([]) : begin()).catch(() => {
    // What is wrong with the target is told by the journals, which are not held up by it.
    io.interrupted.throwIfAborted();
    return [];
  });
  const results: readonly Recovered[] =
    restored.length === 0 ? [] : [{ run: null, target: targetText(name), restored, left: [], dir: null }];
  const first = await recoverRuns(dead);
  const wasLeft = (index: number): boolean => (first[index]?.left.length ?? 0) > 0;
  await using target = await openTarget(io, { ...name, repair, inAnyState: true, needsMachines: true }, io.interrupted).catch(
    (error: unknown) => {
      // A throw-away target goes with its last run.
      if (dead.length > 0 && error instanceof FiredrillError && error.code === "TARGET_UNKNOWN") return null;
      throw error;
    },
  );
  if (target === null) return [...results, ...first];
  const found = await sweepTarget(target, null, options);
  const swept = { ...found, restored: [...repaired, ...found.restored] };
  const again = await recoverRuns(dead.filter((_run, index) => wasLeft(index)));
  const before = first.map((done, index) => (wasLeft(index) ? { ...done, left: [] } : done));
  // Whoever looked last says what is left.
  return [...results, ...before, again.length === 0 ? swept : { ...swept, left: [] }, ...again];
}

async function dryRun(
  io: Io,
  dead: readonly ActiveRun[],
  name: TargetName | null,
  sweeping: boolean,
  json: boolean,
  language: Language,
): Promise<number> {
  const { pendingOf } = await import("../../runner/undo/recover.ts");
  let found = 0;
  const print = (line: Text, object: object | null): void => {
    if (!json) io.stdout.write(printLines([line], language));
    else if (object !== null) io.stdout.write(`${messageJson(object)}\n`);
  };
  for (const active of dead) {
    const pending = pendingOf(active);
    found += 1;
    const where = targetText(active.target);
    const todo = pending.length === 0 ? say`was not closed; nothing is left to undo` : joinTexts(pending, ";");
    print(say`${active.run} on ${where}: ${todo}`, {
      type: "pending",
      run: active.run,
      target: where,
      pending,
    });
  }
  if (sweeping && name !== null) {
    await using opened = await openTarget(io, { ...name, inAnyState: true, needsMachines: true }, io.interrupted).catch(
      (error: unknown) => {
        const unseen: Message = say`could not look at ${targetText(name)}: ${errorText(error)}`;
        throw errorOf("TARGET_UNREACHABLE", unseen, say`see: firedrill status`, error);
      },
    );
    using budget = deadline(say`looking for leftovers`, 60_000, io.interrupted);
    for (const residue of await opened.residue([], budget.signal)) {
      found += 1;
      const fix = residue.fix.map(opened.describe);
      print(say`${recordedText(residue.what, residue.message)}: ${joinTexts(fix, ";") || say`by hand`}`, {
        type: "residue",
        kind: residue.kind,
        what: residue.what,
        fix,
      });
    }
  }
  if (found === 0) print(say`nothing to recover`, null);
  return found === 0 ? EXIT.passed : EXIT.leftBroken;
}
