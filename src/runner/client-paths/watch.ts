// Checks that pods can use their token, the API, Services and DNS (the client paths): before the
// first fault, during each fault to survive, and after the last undo. Firedrill's own kubeconfig
// uses none of these paths.

import { createError } from "../../core/errors.ts";
import type { PathsChecked } from "../../core/records/client-paths.ts";
import type { StepIntent } from "../../core/records/event.ts";
import { recordField } from "../../core/records/recorded.ts";
import type { Journal } from "../../journal/journal.ts";
import { nameAllPaths, namePaths } from "../../measure/harms/client-paths.ts";
import { joinNames } from "../../text/lists.ts";
import { say, type Text } from "../../text/say.ts";
import { bestEffort } from "../../util/attempt.ts";
import { sleep } from "../../util/clock.ts";
import { formatDuration } from "../../util/duration.ts";
import type { ResourceStack } from "../../util/resource-stack.ts";
import { appendIfPossible } from "../acts.ts";
import { refuse } from "../guards/guards.ts";
import { noPods, type ServiceContext } from "../measuring/service-probes.ts";
import { isHeldUntilDecided, listRiskySteps, listVictimNodes } from "../node-leases/scope.ts";
import type { Watch } from "../watch/watch.ts";
import { AFTER_UNDO_MS, allowedDuringMs } from "./allowance.ts";
import {
  groupChecks,
  isJudgeable,
  listChecks,
  needsLongerHold,
  type PathCheck,
  resetCheck,
  summarizeChecks,
  withoutShown,
} from "./checks.ts";
import { type Clients, startClients } from "./clients.ts";
import { findCheckedCluster, refusePaths, surveyCluster } from "./survey.ts";

const BASELINE_MS = 15_000;
/** For a path that works on no node yet, which would refuse the run. */
const LONG_BASELINE_MS = 45_000;
/** During a fault, the pause after every path has worked. */
const ROUND_PAUSE_MS = 8000;
/** After the undo, the wait for a pod or a server that gives no answer at all. */
const MAX_SILENCE_MS = 60_000;

interface Run {
  readonly watch: Pick<Watch, "lastView">;
  readonly open: readonly StepIntent[];
}

export interface PathWatch extends AsyncDisposable {
  readonly onInjected: (run: Run, intent: StepIntent) => void;
  /** Whether a longer hold would tell more. */
  readonly needsTime: () => boolean;
  /** Journals what the last fault has shown. Call it before an undo, and before the next fault. */
  readonly endTrial: () => void;
  /** Checks that every path works again. */
  readonly finish: (mayWait: boolean, signal: AbortSignal) => Promise<void>;
}

interface Watching extends ServiceContext {
  readonly runId: string;
  readonly journal: Journal;
}

/**
 * Starts the pods and takes the baseline. Undefined if the check doesn't apply. Refuses the run if a
 * pod can't start, or if a path works nowhere.
 */
export async function watchClientPaths(
  context: Watching,
  instruments: ResourceStack,
  signal: AbortSignal,
): Promise<PathWatch | undefined> {
  const { journal } = context;
  const kube = findCheckedCluster(context);
  if (kube === null) return undefined;
  const leaveOut = (what: Text): void =>
    void journal.append({ type: "paths.skipped", data: recordField("what", what) });
  try {
    const survey = await surveyCluster(context, kube, signal);
    if (survey === null) {
      leaveOut(say`pods' tokens, Service routes and DNS: ${noPods().said}`);
      return undefined;
    }
    noteEvidence(
      journal,
      say`starting pods on ${joinNames(survey.nodes)}, to check their tokens, Service routes and DNS`,
    );
    const clients = await startClients({ ...context, kube, survey, instruments }, signal);
    const full = survey.nodes.filter((node) => !clients.nodes.includes(node));
    const podless = [...survey.otherNodes, ...full];
    if (podless.length > 0)
      leaveOut(say`Service routes and DNS on ${joinNames(podless)}, which got no pod`);
    if (survey.servers.length === 0)
      leaveOut(say`pods' tokens, because the Service "kubernetes" has no endpoints`);
    const servers = survey.servers.map(({ name }) => name);
    const checks = listChecks(clients.nodes, servers);
    const judged = await takeBaseline(clients, checks, journal, signal);
    for (const group of groupChecks(withoutShown(checks, judged)))
      leaveOut(say`${namePaths(group)}, which didn't work before the drill`);
    return instruments.use(followFaults(context, clients, judged));
  } catch (error) {
    const finding = refusePaths(context, error, signal);
    journal.append({ type: "guard.checked", data: finding });
    refuse([finding]);
    throw error;
  }
}

/** Returns the checks that can be judged. Throws if one of the paths has none. */
async function takeBaseline(
  clients: Clients,
  checks: readonly PathCheck[],
  journal: Journal,
  signal: AbortSignal,
): Promise<readonly PathCheck[]> {
  const listJudged = (): readonly PathCheck[] => checks.filter((each) => isJudgeable(each, checks));
  const listDead = (): readonly PathCheck[] => {
    const alive = new Set(listJudged().map(({ path }) => path));
    return checks.filter(({ path }) => !alive.has(path));
  };
  const startedMs = journal.nowMs();
  const goesOn = (): boolean =>
    journal.nowMs() - startedMs < (listDead().length > 0 ? LONG_BASELINE_MS : BASELINE_MS);
  await clients.follow(checks, "baseline", goesOn, signal);
  if (listDead().length === 0) return listJudged();
  throw createError(
    "GUARD_REFUSED",
    say`${nameAllPaths(groupChecks(listDead()))} already fail before any fault is injected`,
    say`repair that, or let your network policies admit Firedrill's pods in spec.canaries`,
  );
}

function noteEvidence(journal: Journal, text: Text): void {
  appendIfPossible(journal, {
    type: "note",
    data: { kind: "evidence", ...recordField("text", text) },
  });
}

interface Trial {
  readonly step: string;
  readonly checks: readonly PathCheck[];
  readonly allowedMs: number;
  readonly isDue: boolean;
  readonly startedAtMs: number;
  readonly ending: AbortController;
}

/** Tries every path again and again, because one may break late, as when a lost node's pods go. */
async function followFault(
  clients: Clients,
  checks: readonly PathCheck[],
  signal: AbortSignal,
): Promise<void> {
  while (!signal.aborted) {
    await clients.follow(checks, "fault", () => !signal.aborted, signal);
    await sleep(ROUND_PAUSE_MS, signal);
  }
}

function followFaults(
  { playbook, registry, journal }: Watching,
  clients: Clients,
  baseline: readonly PathCheck[],
): PathWatch {
  const risky = listRiskySteps(playbook, registry);
  let trial: Trial | null = null;
  let lastStep: string | null = null;
  let following: Promise<void> = Promise.resolve();
  const record = (data: PathsChecked): void => {
    appendIfPossible(journal, { type: "paths.checked", data });
    if (data.working.length === 0) return;
    const paths = nameAllPaths(data.working);
    noteEvidence(
      journal,
      data.phase === "fault"
        ? say`working during the fault: ${paths}`
        : say`working after the drill: ${paths}`,
    );
  };
  const endTrial = (): void => {
    if (trial === null) return;
    trial.ending.abort();
    const summary = summarizeChecks(trial.checks, trial.allowedMs, "fault");
    record({ step: trial.step, ...summary, ...(trial.isDue && { isDue: true }) });
    trial = null;
  };
  return {
    onInjected: (run, intent) => {
      lastStep = intent.step;
      const faults = run.open.filter(({ name }) => risky.has(name));
      const isKnown = faults.every(({ name }) => risky.get(name) === "known");
      if (intent.goal !== "survive" || !risky.has(intent.name) || !isKnown) return;
      const down = faults.flatMap(({ victims }) => victims);
      const view = run.watch.lastView()?.view;
      const victims = listVictimNodes(down, view);
      const checks = baseline
        .filter(({ node, subject }) => !victims.has(node) && !victims.has(subject))
        .map(resetCheck);
      const ending = new AbortController();
      const allowedMs = allowedDuringMs(faults, view);
      const isDue = isHeldUntilDecided(playbook, intent, faults);
      trial = { step: intent.step, checks, allowedMs, isDue, startedAtMs: journal.nowMs(), ending };
      // A pod's link takes one question at a time.
      following = following.then(() => bestEffort(followFault(clients, checks, ending.signal)));
    },
    needsTime: () =>
      trial !== null && needsLongerHold(trial.checks, journal.nowMs() - trial.startedAtMs),
    endTrial,
    finish: async (mayWait, signal) => {
      endTrial();
      await following;
      if (!mayWait || lastStep === null || baseline.length === 0) return;
      noteEvidence(
        journal,
        say`waiting up to ${formatDuration(AFTER_UNDO_MS)} for pods' tokens, Service routes and DNS to work`,
      );
      const checks = baseline.map(resetCheck);
      const startedAtMs = journal.nowMs();
      const isOpen = ({ state, brokenMs }: PathCheck): boolean => {
        const waitedMs = journal.nowMs() - startedAtMs;
        if (state === "unknown") return waitedMs < MAX_SILENCE_MS;
        return (
          state === "broken" &&
          brokenMs < AFTER_UNDO_MS &&
          waitedMs < AFTER_UNDO_MS + MAX_SILENCE_MS
        );
      };
      // A stop only ends the wait: what is still open was not measured.
      await bestEffort(clients.follow(checks, "after", () => checks.some(isOpen), signal));
      record({ step: lastStep, ...summarizeChecks(checks, AFTER_UNDO_MS, "after") });
    },
    [Symbol.asyncDispose]: async () => {
      trial?.ending.abort();
      await following;
    },
  };
}
