// Watches the leases of nodes and leaders through a run. Kubernetes takes most of a minute to notice
// a silent node, so a shorter fault would otherwise hide it.

import { createError } from "../../core/errors.ts";
import type { Playbook, Registry } from "../../core/playbook.ts";
import type { StepIntent } from "../../core/records/event.ts";
import { recordField } from "../../core/records/recorded.ts";
import type { Target } from "../../core/target/target.ts";
import type { Journal } from "../../journal/journal.ts";
import { say } from "../../text/say.ts";
import { bestEffort } from "../../util/attempt.ts";
import { waitWhile } from "../../util/poll.ts";
import { appendIfPossible } from "../acts.ts";
import type { Live } from "../live.ts";
import type { Watch } from "../watch/watch.ts";
import { allowedMs, type Bystander, isBeating, updateBystander } from "./bystander.ts";
import { findOnlyServer, listStayingNodes } from "./causes.ts";
import { awaitsTakeOver, type Leader, listLeaders, updateLeader } from "./leaders.ts";
import { pauseMs, pollLeases } from "./poll.ts";
import { isOverdue, type LeaseReading } from "./renewals.ts";
import {
  closesConnections,
  isHeldUntilDecided,
  listRiskySteps,
  listServerNodes,
  listVictimNodes,
  watchesLeases,
} from "./scope.ts";
import { trackWrites } from "./track-writes.ts";
import { isGivenUp, isOpen, noteUndo, summarizeTrial, type Trial } from "./trial.ts";

const WAIT_STEP_MS = 100;
const MAX_BASELINE_MS = 25_000;
const MAX_RETURN_MS = 75_000;
/** Beyond two renewals. Together they stay below the 40 s in which a node may turn NotReady. */
const MAX_EXTRA_SILENCE_MS = 16_000;
/** Reading a kubelet's settings takes a login to its machine. */
const MAX_LOGINS = 8;
/** A reading that is this much later than planned says nothing about the present. */
const STALE_MS = 10_000;

type Poller = ReturnType<typeof pollLeases>;

interface Run {
  readonly live: Live;
  readonly watch: Pick<Watch, "lastView">;
  readonly open: readonly StepIntent[];
}

export interface LeaseWatch extends AsyncDisposable {
  /** Waits until it is known which nodes renew their lease. */
  readonly baseline: (signal: AbortSignal) => Promise<void>;
  readonly beforeFault: (run: Run, intent: StepIntent) => void;
  readonly onInjected: () => void;
  /**
   * Whether a longer hold would tell more. It stops asking after two missed renewals, so that the
   * wait itself doesn't turn a node NotReady.
   */
  readonly needsTime: () => boolean;
  readonly beforeUndo: (intent: StepIntent) => void;
  /** Gives silent nodes time to come back, and journals the results. The probes have stopped. */
  readonly finish: (mayWait: boolean, signal: AbortSignal) => Promise<void>;
}

/** Starts the watch. Undefined if no fault of this playbook could silence a node. */
export function watchNodeLeases(
  playbook: Playbook,
  registry: Registry,
  target: Target,
  journal: Journal,
): LeaseWatch | undefined {
  const { kube } = target;
  const risky = listRiskySteps(playbook, registry);
  if (kube === null || !watchesLeases(playbook, registry, target)) return undefined;
  const trials: Trial[] = [];
  /** A victim is a bystander of a later fault only if it has renewed since this time. */
  const hitAtMs = new Map<string, number>();
  let current: { readonly trial: Trial; readonly run: Run } | null = null;
  let { probes } = playbook;

  const update = createTrialUpdater(target, () => poller.signal);
  const poller: Poller = pollLeases(kube, journal, (reading) => {
    if (current !== null) update(current.trial, current.run, reading, probes);
  });
  const hasLease = ({ name }: Bystander): boolean => poller.last()?.nodes.has(name) === true;
  const someNode = (holds: (trial: Trial, node: Bystander) => boolean): boolean => {
    const trial = current?.trial;
    return trial?.nodes.some((node) => hasLease(node) && holds(trial, node)) === true;
  };
  const someLeader = (holds: (trial: Trial, leader: Leader) => boolean): boolean => {
    const trial = current?.trial;
    return trial?.leaders.some((leader) => holds(trial, leader)) === true;
  };
  const nodeNeedsTime = (trial: Trial, node: Bystander): boolean =>
    isOpen(trial, node) &&
    node.missedMs < allowedMs(node, false) &&
    journal.nowMs() - node.renewal.seenAtMs < allowedMs(node, false) + MAX_EXTRA_SILENCE_MS;
  let hasBaseline = false;

  return {
    baseline: async (signal) => {
      hasBaseline = await awaitRenewals(poller, journal, signal);
      if (!poller.isForbidden()) return;
      const text = say`the nodes' heartbeats are not watched, because the kubeconfig's user may not list leases in kube-node-lease. To print a role that allows it, run \`firedrill rbac PLAYBOOK\``;
      // A team that is confined to its namespaces was never promised the nodes' heartbeats.
      if (playbook.namespaces === undefined) throw createError("GUARD_REFUSED", text);
      journal.append({ type: "note", data: { kind: "warning", ...recordField("text", text) } });
    },
    beforeFault: (run, intent) => {
      if (!risky.has(intent.name)) return;
      const faults = run.open.filter(({ name }) => risky.has(name));
      // A node that the last fault has silenced stays under watch.
      const watched = new Set(current?.trial.nodes.map(({ name }) => name));
      current = null;
      if (poller.isForbidden() || faults.some(({ name }) => risky.get(name) === "unknown")) return;
      const isWatched = (node: Bystander): boolean =>
        watched.has(node.name) || isBeating(node, hitAtMs.get(node.name) ?? 0);
      const trial = openTrial(run, intent, faults, poller.last(), isWatched);
      trial.isUnchecked = !hasBaseline;
      trial.isDue = isHeldUntilDecided(playbook, intent, faults);
      trials.push(trial);
      current = { trial, run };
    },
    onInjected: () => {
      if (current?.trial.injectedAtMs !== Infinity) return;
      current.trial.injectedAtMs = journal.nowMs();
      for (const name of current.trial.victims) hitAtMs.set(name, journal.nowMs());
    },
    needsTime: () =>
      current?.trial.undoAtMs === null &&
      !someNode((_, { lostMs }) => lostMs !== undefined) &&
      (someNode(nodeNeedsTime) ||
        someLeader(({ injectedAtMs }, leader) =>
          awaitsTakeOver(leader, injectedAtMs, journal.nowMs()),
        )),
    beforeUndo: (intent) => {
      if (current?.trial.intent !== intent || current.trial.undoAtMs !== null) return;
      const { trial } = current;
      noteUndo(trial, journal.nowMs());
      const ageMs = journal.nowMs() - (poller.last()?.atMs ?? 0);
      trial.isUnchecked ||= intent.goal === "survive" && ageMs > pauseMs(poller.last()) + STALE_MS;
    },
    finish: async (mayWait, signal) => {
      probes = [];
      const isWaiting = (): boolean =>
        someNode(mayReturn) ||
        someLeader(
          ({ injectedAtMs }, { gap, renewedAfterMs }) =>
            gap !== undefined && renewedAfterMs < injectedAtMs,
        );
      // A stop only ends the wait: nodes that are still open were not measured.
      if (mayWait) await bestEffort(waitAtMostWhile(journal, isWaiting, MAX_RETURN_MS, signal));
      const staying = trials.some(hasLostNode) ? await listStayingNodes(kube, poller.signal) : null;
      const stays = (node: Bystander): boolean => staying?.has(node.name) ?? hasLease(node);
      for (const trial of trials.filter(({ injectedAtMs }) => Number.isFinite(injectedAtMs))) {
        const data = summarizeTrial(trial, stays, mayWait && trial === current?.trial);
        if (data.watched > 0 || data.leaderless !== undefined || data.isUnchecked === true)
          appendIfPossible(journal, { type: "leases.checked", data });
      }
    },
    [Symbol.asyncDispose]: () => poller[Symbol.asyncDispose](),
  };
}

/** Returns whether it is known of every node if it renews its lease. */
async function awaitRenewals(
  poller: Poller,
  journal: Journal,
  signal: AbortSignal,
): Promise<boolean> {
  await waitAtMostWhile(
    journal,
    () => !poller.isForbidden() && poller.last() === null,
    STALE_MS,
    signal,
  );
  // Nodes that join from here on are not waited for.
  const names = [...(poller.last()?.nodes.keys() ?? [])];
  const isWaiting = (): boolean => names.some((name) => isUnseen(poller.last(), name));
  await waitAtMostWhile(journal, isWaiting, MAX_BASELINE_MS, signal);
  return poller.last() !== null && !isWaiting();
}

function openTrial(
  run: Run,
  intent: StepIntent,
  faults: readonly StepIntent[],
  reading: LeaseReading | null,
  isWatched: (node: Bystander) => boolean,
): Trial {
  const down = faults.flatMap(({ victims }) => victims);
  const victims = listVictimNodes(down, run.watch.lastView()?.view);
  const { atMs = 0, nodes = [] } = reading ?? {};
  const servers = listServerNodes(down);
  const needsLeaders = intent.goal === "survive" && servers.length > 0;
  return {
    intent,
    victims,
    nodes: [...nodes]
      .filter(([name]) => !victims.has(name))
      .map(([name, renewal]) => ({ name, renewal, readAtMs: atMs, missedMs: 0 }))
      .filter(isWatched),
    leaders: needsLeaders ? listLeaders(run.watch.lastView(), down) : [],
    servers,
    mayHang: !faults.every(closesConnections),
    isUnchecked: false,
    injectedAtMs: Infinity,
    undoAtMs: null,
  };
}

/** Returns the function that applies each reading to a trial's nodes and leaders. */
function createTrialUpdater(
  target: Target,
  readSignal: () => AbortSignal,
): (trial: Trial, run: Run, reading: LeaseReading, probes: Playbook["probes"]) => void {
  const logins = new Map<string, Promise<string | null>>();
  const findWritableSince = trackWrites();
  const explainSilence = async (trial: Trial, run: Run, node: Bystander): Promise<void> => {
    const view = run.watch.lastView()?.view;
    if (!logins.has(node.name) && logins.size < MAX_LOGINS)
      logins.set(node.name, findOnlyServer(target, view, node.name, readSignal()));
    const server = await logins.get(node.name);
    if (server != null && trial.servers.includes(server)) node.tiedTo = server;
  };
  return (trial, run, reading, probes) => {
    const seen = run.watch.lastView();
    const view = seen?.view;
    const unready = listServerNodes(
      (view?.kube?.components ?? []).flatMap(({ name, ready }) => (ready === false ? name : [])),
    );
    const sinceMs = Math.max(
      trial.undoAtMs ?? trial.injectedAtMs,
      findWritableSince(reading, view, probes, run.live),
    );
    if (seen !== null)
      for (const leader of trial.leaders) updateLeader(leader, seen, reading.atMs - sinceMs);
    const isFaultIn = trial.intent.goal === "survive" && trial.undoAtMs === null;
    for (const node of trial.nodes) {
      const renewal = reading.nodes.get(node.name);
      if (renewal === undefined) continue;
      updateBystander(node, renewal, {
        atMs: reading.atMs,
        writableSinceMs: unready.includes(node.name) ? Infinity : sinceMs,
        mayHang: trial.mayHang || !isFaultIn,
        isFaultIn,
      });
      if (isFaultIn && trial.servers.length > 0 && isOverdue(renewal, reading.atMs))
        void explainSilence(trial, run, node);
    }
  };
}

function mayReturn(trial: Trial, node: Bystander): boolean {
  return isOpen(trial, node) || (!isBeating(node, 0) && !isGivenUp(node));
}

function hasLostNode({ nodes }: Trial): boolean {
  return nodes.some(({ lostMs }) => lostMs !== undefined);
}

async function waitAtMostWhile(
  journal: Journal,
  holds: () => boolean,
  maxMs: number,
  signal: AbortSignal,
): Promise<void> {
  const untilMs = journal.nowMs() + maxMs;
  await waitWhile(() => holds() && journal.nowMs() < untilMs, { everyMs: WAIT_STEP_MS, signal });
}

/** Whether a lease has neither moved nor missed its turn. */
function isUnseen(reading: LeaseReading | null, name: string): boolean {
  const renewal = reading?.nodes.get(name);
  return reading !== null && renewal?.afterMs === null && !isOverdue(renewal, reading.atMs);
}
