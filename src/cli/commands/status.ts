// The command `firedrill status`: show targets, open runs and anything left behind.

import type { Io } from "../../app/io.ts";
import { describedClusters } from "../../app/target/described-clusters.ts";
import { createTargetHost, isOutOfReach, openTarget } from "../../app/target/open-target.ts";
import { parseNamed } from "../../app/target/use-target.ts";
import { errorLine, FiredrillError } from "../../core/errors.ts";
import type { KubeComponentView } from "../../core/kube/client.ts";
import { EXIT } from "../../core/outcome.ts";
import type { WeakSpot } from "../../core/records/weak-spot.ts";
import { withSites } from "../../core/sites/site-names.ts";
import { SITES_TYPE } from "../../core/sites/sites.ts";
import { recordableResidue } from "../../core/target/recordable-residue.ts";
import { harmfulResidue, type Residue, type UndoTimerState } from "../../core/target/target.ts";
import type { ListedTarget, TargetName } from "../../core/target/target-type.ts";
import type { ClusterView } from "../../core/target/view.ts";
import { featureCommandParts } from "../../features/joined/command-parts.ts";
import { plainText } from "../../report/html/escape.ts";
import {
  type LeftDown,
  leftDownFile,
  listLeftDown,
  recheckLeftDown,
} from "../../runner/down/remembered.ts";
import { findResidue, readCluster } from "../../runner/recheck.ts";
import { type ActiveRun, isRunnerAlive, listActive, lockHolder } from "../../runner/state.ts";
import type { Aftermath, SafetyReading } from "../../runner/undo/aftermath.ts";
import { assessDeadRun } from "../../runner/undo/dead-run.ts";
import { requireType, targetText, targetTypes } from "../../targets/index.ts";
import { abbreviateList } from "../../text/lists.ts";
import { messageText, say } from "../../text/say.ts";
import { orUnknown } from "../../util/attempt.ts";
import { deadline } from "../../util/clock.ts";
import { formatSize } from "../../util/size.ts";
import { type CommandHelp, parseOptions } from "../command.ts";
import type { RunActivity } from "../command-part.ts";
import { paint } from "../paint.ts";
import { expectPositionals } from "../parse-flags.ts";

export const help: CommandHelp = {
  name: "status",
  usage: "[options] [NAME]",
  intro:
    "Shows open runs, and the health and leftovers of the targets that Firedrill created. To " +
    "check another cluster, name it as cluster:NAME or kind:NAME.",
  details:
    'A run whose runner died is "broken now", "undone by the timer", "nothing was broken" or ' +
    '"may be broken". With --json, see runs[].state. All four exit with 4 until `firedrill ' +
    "recover` closes the run. A workload or node that a run left down also exits with 4, until it is back.",
  options: [{ flag: "json", description: "print JSON" }],
  examples: [
    { line: "firedrill status", what: "is anything broken?" },
    { line: "firedrill status kind:lab", what: "one target" },
  ],
  exitCodes: [
    [0, "nothing is left broken"],
    [3, "a cluster could not be reached"],
    [4, "something is left broken, or a dead runner's run is still open: run firedrill recover"],
  ],
};

interface TargetStatus extends TargetName {
  /** Short description for the target's first line. */
  readonly about: string;
  readonly throwAway: boolean;
  readonly runningDrill: string | null;
  readonly view: ClusterView | null;
  readonly residue: readonly Residue[];
  /** Workloads and nodes that a run left down, and that are down now. */
  readonly stillDown?: readonly string[];
  readonly weakSpots?: readonly WeakSpot[];
  /** Null if they could not be read. */
  readonly timers: readonly UndoTimerState[] | null;
  readonly problem: string | null;
  /** Set if the problem is our access to the cluster, not the cluster itself. */
  readonly unreachable?: true;
}

interface RunStatus {
  readonly run: string;
  readonly playbook: string;
  readonly target: string;
  readonly type: string;
  readonly pid: number;
  readonly alive: boolean;
  readonly state: Aftermath["state"] | "running";
  readonly detail?: string;
  readonly hasNoUndo?: true;
  readonly activities?: readonly RunActivity[];
}

const AFTERMATH = {
  broken: { style: "red", label: "BROKEN NOW", next: "undo it" },
  unknown: { style: "yellow", label: "may be broken", next: "undo it" },
  "undone-by-timer": {
    style: "green",
    label: "undone by the timer",
    next: "verify that and close the run",
  },
  "nothing-broken": { style: "green", label: "nothing was broken", next: "close it" },
} as const;

/** Generous, because logins through a hung jump host time out a few at a time. */
const INSPECT_TIMEOUT_MS = 90_000;

type LiveStatus = Pick<
  TargetStatus,
  | "view"
  | "residue"
  | "stillDown"
  | "weakSpots"
  | "timers"
  | "problem"
  | "unreachable"
  | "runningDrill"
>;

export async function run(args: readonly string[], io: Io): Promise<number> {
  const options = parseOptions(help, args);
  expectPositionals(help, options, 0, 1);
  const wanted = options.positionals[0] === undefined ? null : parseNamed(options.positionals[0]);
  const isWanted = ({ type, name }: TargetName): boolean =>
    wanted === null || (wanted.name === name && (wanted.type === null || wanted.type === type));
  const targets: TargetStatus[] = [];
  const print = (lines: readonly string[]): void => {
    if (!options.on("json")) io.stdout.write(lines.map((line) => `${line}\n`).join(""));
  };
  const addTarget = async (type: string, listed: ListedTarget): Promise<void> => {
    const { name, about, throwAway } = listed;
    print([
      `${paint(io, "bold", targetText({ type, name }))}  ${about}${throwAway ? ", deleted after its run" : ""}`,
    ]);
    const target = await readTargetStatus(io, type, listed);
    targets.push(target);
    print(targetLines(io, target, hasOpenRun(io, target)));
  };
  for (const { type, list } of targetTypes) {
    const listed = (await list(createTargetHost(io), io.interrupted)).filter(({ name }) =>
      isWanted({ type, name }),
    );
    for (const each of listed) await addTarget(type, each);
  }
  const described = await describedClusters(io);
  if (wanted !== null && targets.length === 0) {
    const found = await findUnlisted(io, wanted, described);
    if (found !== null) await addTarget(found.type, found.listed);
  }
  const isShown = (one: string): boolean => targets.map(targetText).includes(one);
  // A cluster that a run left down is checked even if it isn't named.
  const unchecked: LeftDown[] = [];
  for (const left of listLeftDown(io.home).filter(({ target }) => isWanted(target))) {
    if (isShown(targetText(left.target))) continue;
    const { type, find, maker } = requireType(left.target);
    const found =
      find && (await orUnknown(find(createTargetHost(io), left.target.name, io.interrupted)));
    if (found !== null) await addTarget(type, found);
    else if (maker === null) unchecked.push(left);
  }
  const open = listActive(io.home).filter((active) => withSites(active.target).some(isWanted));
  const runs = await Promise.all(open.map((active) => runStatus(io, active, open, targets)));
  // Faults are expected while a drill is running.
  const broken =
    runs.some(({ alive }) => !alive) ||
    targets.some(
      ({ residue, problem, runningDrill, unreachable, stillDown }) =>
        stillDown !== undefined ||
        (problem !== null && unreachable !== true) ||
        (harmfulResidue(residue).length > 0 && runningDrill === null),
    );
  if (options.on("json"))
    io.stdout.write(
      `${JSON.stringify({ targets: targets.map(({ timers: _timers, ...shown }) => shown), runs: runs.map(runJson), broken, ...(unchecked.length > 0 && { unchecked }) })}\n`,
    );
  const rest = [
    ...unchecked.map((left) => describeUnchecked(io, left)),
    ...runLines(io, wanted === null ? described.filter((one) => !isShown(one)) : [], runs),
  ];
  print(targets.length + rest.length === 0 ? ["no targets; start one with: firedrill up"] : rest);
  if (broken) return EXIT.leftBroken;
  const isUnsure = unchecked.length > 0 || targets.some(({ unreachable }) => unreachable === true);
  return isUnsure ? EXIT.inconclusive : EXIT.passed;
}

function hasOpenRun(io: Io, target: TargetName): boolean {
  return listActive(io.home).some((active) =>
    withSites(active.target).map(targetText).includes(targetText(target)),
  );
}

function describeUnchecked(io: Io, { run: id, target, working }: LeftDown): string {
  const names = messageText(abbreviateList(working.map(({ name }) => name)));
  return `${paint(io, "yellow", "may be broken:")} a run left ${names} down on ${targetText(target)}. Run this command where that target is configured; if it is gone, delete ${leftDownFile(io.home, id)}`;
}

async function runStatus(
  io: Io,
  active: ActiveRun,
  open: readonly ActiveRun[],
  targets: readonly TargetStatus[],
): Promise<RunStatus> {
  const { type, name, fingerprint } = active.target;
  const alive = isRunnerAlive(io.home, active);
  const listed = {
    run: active.run,
    playbook: active.playbook,
    target: name,
    type,
    pid: active.pid,
    alive,
  };
  if (alive) {
    const reads = featureCommandParts.flatMap(({ readActivity }) => readActivity?.(active) ?? []);
    return { ...listed, state: "running", activities: await Promise.all(reads) };
  }
  // An exercise has no faults of its own, so it shares the state of the drill that died with it.
  const drill = open.find(
    ({ isExercise, pid, target }) =>
      isExercise !== true && pid === active.pid && target.fingerprint === fingerprint,
  );
  const seen = targets.find((each) => each.type === type && each.name === name);
  const now = seen === undefined || seen.view === null ? null : { ...seen, view: seen.view };
  using budget = deadline(
    say`looking at ${targetText(active.target)}`,
    INSPECT_TIMEOUT_MS,
    io.interrupted,
  );
  const reading = await readSafety(io, active, budget.signal);
  return {
    ...listed,
    ...assessDeadRun(active.isExercise === true ? (drill ?? active) : active, now, reading),
  };
}

async function readSafety(
  io: Io,
  active: ActiveRun,
  signal: AbortSignal,
): Promise<SafetyReading | null> {
  for (const part of featureCommandParts) {
    const reading = (await part.readSafety?.(io, active, signal)) ?? null;
    if (reading !== null) return reading;
  }
  return null;
}

async function readTargetStatus(
  io: Io,
  type: string,
  { name, about, throwAway, there, info }: ListedTarget,
): Promise<TargetStatus> {
  const nothing: LiveStatus = {
    view: null,
    residue: [],
    timers: [],
    problem: null,
    runningDrill: null,
  };
  return {
    ...info,
    type,
    name,
    about,
    throwAway,
    ...(there ? await inspectTarget(io, { type, name }) : nothing),
  };
}

async function inspectTarget(io: Io, name: TargetName): Promise<LiveStatus> {
  using budget = deadline(say`looking at ${targetText(name)}`, INSPECT_TIMEOUT_MS, io.interrupted);
  try {
    await using target = await openTarget(
      io,
      { ...name, inAnyState: true, needsMachines: true, isHurried: true },
      budget.signal,
    );
    // Run these in sequence, because the residue search is heavy and would make members look
    // unresponsive.
    const view = await readCluster(target, budget.signal);
    const residue = await findResidue(target, budget.signal);
    const weakSpots = (await target.weakSpots?.(budget.signal)) ?? [];
    const stillDown = await recheckLeftDown(io.home, target, budget.signal);
    return {
      view,
      ...(stillDown.length > 0 && { stillDown }),
      weakSpots: weakSpots.map(({ message: _message, ...spot }) => spot),
      residue: recordableResidue(residue).map(({ message: _message, ...left }) => left),
      timers: await orUnknown(target.undoTimers(budget.signal)),
      problem: null,
      runningDrill: lockHolder(io.home, target.fingerprint)?.run ?? null,
    };
  } catch (error) {
    const advice =
      error instanceof FiredrillError && error.hint !== undefined ? `; ${error.hint}` : "";
    return {
      view: null,
      residue: [],
      timers: [],
      problem: `${errorLine(error)}${advice}`,
      runningDrill: null,
      ...(isOutOfReach(error) && { unreachable: true }),
    };
  }
}

function targetLines(io: Io, target: TargetStatus, isRunOpen: boolean): readonly string[] {
  const lines = (target.stillDown ?? []).map(
    (what) => `  ${paint(io, "red", "since a drill:")} ${plainText(what)}`,
  );
  if (target.runningDrill !== null) lines.push(`  drill running: ${target.runningDrill}`);
  if (target.problem !== null) lines.push(`  ${paint(io, "red", "problem:")} ${target.problem}`);
  lines.push(...memberLines(target), ...kubernetesLines(target), ...machineLines(target));
  for (const residue of target.residue)
    lines.push(`  ${residueLabel(io, target, residue)} ${residue.what}`);
  for (const { kind, what } of target.weakSpots ?? [])
    if (!target.residue.some((each) => each.kind === kind))
      lines.push(
        `  ${kind === "unchecked" ? "remark:" : paint(io, "yellow", "fragile:")} ${plainText(what)}`,
      );
  // An open run has its own advice: its journal is exact, and a sweep only searches.
  if (
    !isRunOpen &&
    target.runningDrill === null &&
    target.residue.some(({ fix }) => fix.length > 0)
  )
    lines.push(`  ${describeCleanUp(target)}`);
  return lines;
}

function residueLabel(
  io: Io,
  { runningDrill }: TargetStatus,
  { harmless, untraced }: Residue,
): string {
  if (runningDrill !== null) return "in:";
  if (untraced !== undefined) return paint(io, "yellow", "down:");
  return harmless === true ? "remark:" : paint(io, "red", "left behind:");
}

type Member = ClusterView["members"][number];

function memberLines({ view }: TargetStatus): readonly string[] {
  if (view === null) return [];
  const width = Math.max(6, ...view.members.map(({ name }) => name.length));
  return view.members.map((member) => {
    const state = memberState(member, view).padEnd(13);
    const figures = member.answers ? `  ${memberFigures(member)}` : "";
    const alarms = member.alarms.length > 0 ? `  ALARM ${member.alarms.join(", ")}` : "";
    const identity = `${member.name.padEnd(width)} ${member.clientUrl.padEnd(26)}`;
    return `  ${identity} ${state}${figures}${alarms}`;
  });
}

function memberState(member: Member, { leader }: ClusterView): string {
  // A learner refuses some of our calls, and without its machine we can't tell that it runs.
  if (member.learner && (member.machine === null || (member.running && !member.paused)))
    return "learner";
  if (!member.running) return "down";
  if (member.paused) return "paused";
  if (!member.answers) return "not answering";
  if (member.separate) return "other cluster";
  return leader === member.name ? "leader" : "follower";
}

function memberFigures({ term, raftIndex, revision, dbSizeBytes }: Member): string {
  return [
    `term ${term ?? "?"}`,
    `raft index ${raftIndex ?? "?"}`,
    `revision ${revision ?? "?"}`,
    `db ${dbSizeBytes === null ? "?" : formatSize(dbSizeBytes)}`,
  ].join(", ");
}

/** All that a standalone target can be left with is a rebuilt copy. */
function describeCleanUp(target: TargetStatus): string {
  const sweep = `firedrill recover --target ${targetText(target)} --sweep`;
  if (target.type !== "standalone") return `to repair it: ${sweep}`;
  return `delete it: ${target.throwAway ? `firedrill down ${target.name}` : sweep}`;
}

function runLines(
  io: Io,
  unchecked: readonly string[],
  runs: readonly RunStatus[],
): readonly string[] {
  const lines: string[] = [];
  for (const target of unchecked) {
    const isQuiet = !runs.some((run) =>
      withSites({ type: run.type, name: run.target }).map(targetText).includes(target),
    );
    lines.push(
      `${paint(io, "bold", target)}  ${isQuiet ? "no open run on this machine; " : ""}check the cluster: firedrill status ${target}`,
    );
  }
  let lastVerdict = "";
  for (const run of runs) {
    const where = `${run.run} on ${run.type}:${run.target}`;
    if (run.state === "running")
      lines.push(
        `run ${where} (pid ${run.pid})`,
        ...(run.activities ?? []).flatMap((each) => each.lines),
      );
    else {
      const { style, label, next } = AFTERMATH[run.state];
      const verdict = `${paint(io, style, `${label}:`)} ${plainText(run.detail ?? "")}`;
      // An exercise and its drill share a verdict, so print it once.
      if (verdict !== lastVerdict) lines.push(verdict);
      lastVerdict = verdict;
      // A switch or a change has no undo, and stays open also when its runner ended in good order.
      if (run.type === SITES_TYPE || run.hasNoUndo === true)
        lines.push(`  run ${where} is still open; check and close it: firedrill recover`);
      else lines.push(`  the runner of ${where} has exited; ${next}: firedrill recover`);
    }
  }
  return lines;
}

function runJson({ activities = [], ...run }: RunStatus): object {
  return Object.assign(run, ...activities.map(({ fields }) => fields));
}

/** Lines for machines in any state other than running. */
function machineLines({ view }: TargetStatus): readonly string[] {
  return (view?.machines ?? [])
    .filter(({ power }) => power !== "running")
    .map(
      ({ name, power, address }) =>
        `  node ${name} ${address ?? ""} ${power === "silent" ? "does not answer" : power}`,
    );
}

function kubernetesLines({ view }: TargetStatus): readonly string[] {
  const { components, leases } = view?.kube ?? { components: [], leases: [] };
  const width = Math.max(0, ...components.map(({ name }) => name.length)) + 2;
  return components.map((component) => {
    const holds = leases
      .filter(({ holder }) => holder === component.name)
      .map(({ name, transitions }) => `  holds ${name} (transitions ${transitions})`);
    const times = component.restarts ?? 0;
    const restarts = times === 0 ? "" : `  restarted ${times === 1 ? "once" : `${times} times`}`;
    const where =
      component.url ??
      component.nodes.slice(0, 3).join(", ") +
        (component.nodes.length > 3 ? ` and ${component.nodes.length - 3} more` : "");
    const state = `${componentState(component).padEnd(9)}${holds.join("")}${restarts}`;
    return `  ${component.name.padEnd(width)} ${where.padEnd(26)} ${state}`.trimEnd();
  });
}

function componentState(component: KubeComponentView): string {
  if (!component.running) return "down";
  if (component.paused) return "paused";
  if (component.ready === null) return "running";
  return component.ready ? "ready" : "not ready";
}

/** A team's cluster is in no list of targets, and is read only on request. */
async function findUnlisted(
  io: Io,
  { type: given, name }: ReturnType<typeof parseNamed>,
  described: readonly string[],
): Promise<{ readonly type: string; readonly listed: ListedTarget } | null> {
  const type = given ?? described.map(parseNamed).find((each) => each.name === name)?.type ?? null;
  if (type === null) return null;
  const listed = await requireType({ type, name }).find?.(
    createTargetHost(io),
    name,
    io.interrupted,
  );
  return listed === undefined ? null : { type, listed };
}
