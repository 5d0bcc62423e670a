// Performs an upgrade or rollback: it runs each call of helm or kubectl, and waits for its
// rollouts. The cluster's objects then decide whether the change is done, rejected or stuck.

import type { ReleaseChanged } from "../../../../core/application/release.ts";
import type { KubeClient } from "../../../../core/kube/client.ts";
import { objectName } from "../../../../core/kube/objects.ts";
import { abbreviateList } from "../../../../text/lists.ts";
import { type Message, say } from "../../../../text/say.ts";
import { bestEffort } from "../../../../util/attempt.ts";
import { sleep } from "../../../../util/clock.ts";
import { formatDuration } from "../../../../util/duration.ts";
import { reportProgress } from "../../../../util/op-progress.ts";
import { holdsWithin } from "../../../../util/poll.ts";
import { OPERATOR_QUIET_MS } from "../deploy.ts";
import { countFailedPods } from "../failures/count-failures.ts";
import { createReminder, describeWait } from "../failures/describe-wait.ts";
import { readOutputMask } from "../output-mask.ts";
import { lastLines } from "../programs.ts";
import type { ClusterObjects, Waiting } from "../readiness.ts";
import type { Mask } from "../secrets.ts";
import {
  changesRouting,
  hasPods,
  listUnexercised,
  needsOperator,
  type ObjectChange,
} from "./changed-objects.ts";
import { collectUids, compareWorkloads, listHeldBack, listRetemplated } from "./compare.ts";
import { explainWaiting, summarizeRejection } from "./explain.ts";
import { isHook, type Reading, type ReleaseWatch, watchRelease } from "./watch.ts";

const POLL_MS = 250;
/** The time that helm gets to record that its hook has failed. */
const HELM_ENDS_MS = 10_000;
/** HAProxy's ingress controller applies changes every 5 s, and ingress-nginx within about 4 s. */
const ROUTING_MS = 10_000;
/** The time that an operator gets to start replacing pods. Flagger checks every 60 s. */
const OPERATOR_BEGINS_MS = 75_000;
/** The time for which a canary's pods serve before the run stops waiting for a manual promotion. */
const HALTED_MS = 5000;
/** The API server's words for a field that no update may change. */
const IMMUTABLE = /(?:is|are) immutable|updates to statefulset spec/;

/** A call of helm or kubectl. The next one starts once its rollouts are complete. */
export interface Stage {
  /** Returns the program's errors if the release was rejected, and throws for any other trouble. */
  readonly run: (signal: AbortSignal) => Promise<string | null>;
  /** The objects that `run` has changed. */
  readonly listChanges: () => readonly ObjectChange[];
}

export interface ChangeContext {
  readonly kube: KubeClient;
  /** Knows the secrets of both releases' sources. */
  readonly mask: Mask;
  /** The releases differ in a hook, which helm doesn't list among the installed objects. */
  readonly hasChangedHook?: boolean;
}

interface ChangeRequest extends Pick<ReleaseChanged, "to"> {
  readonly timeoutMs: number;
  readonly stayMs?: number | undefined;
}

interface Change extends ChangeContext {
  readonly op: ChangeRequest;
  readonly watch: ReleaseWatch;
  /** Knows the passwords that the change replaces, which a database may still accept. */
  readonly maskEarlier: Mask;
  readonly isReminderDue: (waitedMs: number) => boolean;
  readonly signal: AbortSignal;
}

interface Ending
  extends Pick<
    ReleaseChanged,
    | "status"
    | "tookMs"
    | "problem"
    | "sqlError"
    | "waited"
    | "lacksRoom"
    | "isImmutable"
    | "isHalted"
  > {
  readonly objects: ClusterObjects;
  /** The last one, if the stage is done. */
  readonly reading?: Reading;
  readonly stuck: readonly Waiting[];
}

/**
 * Runs the stages until one fails, waits for each one's rollouts, and reports what changed. A
 * release that is rejected or stuck is a result, not an error.
 */
export async function changeRelease(
  op: ChangeRequest,
  stages: readonly Stage[],
  context: ChangeContext,
  signal: AbortSignal,
): Promise<ReleaseChanged> {
  using watch = await watchRelease(context.kube, signal);
  const maskEarlier = await readOutputMask(context.kube, {}, [], signal);
  const change = { ...context, op, watch, maskEarlier, isReminderDue: createReminder(), signal };
  let ending: Ending = { status: "done", tookMs: 0, objects: watch.before, stuck: [] };
  for (const stage of stages)
    if (ending.status === "done") ending = await runStage(stage, stage === stages.at(-1), change);
  const { objects, stuck, reading, ...result } = ending;
  const workloads = compareWorkloads(watch.before, objects, stuck);
  const heldBack = listHeldBack(watch.before, objects);
  const isIdentical =
    result.status === "done" &&
    context.hasChangedHook !== true &&
    stages.every((stage) => stage.listChanges().length === 0);
  return {
    to: op.to,
    ...result,
    ...(heldBack.length > 0 && { heldBack }),
    ...(isIdentical && { isIdentical }),
    ...(reading && listGaps(stages, reading, watch)),
    workloads,
    jobs: watch.listJobs(),
  };
}

/** Names what a release that is done has changed without showing that it works. */
function listGaps(
  stages: readonly Stage[],
  { objects: after, owners, ignored }: Reading,
  { before, listJobs }: ReleaseWatch,
): Pick<ReleaseChanged, "idle" | "ignored" | "unexercised"> {
  const changes = stages.flatMap((stage) => stage.listChanges());
  const unexercised = listUnexercised(changes, { before, after, owners, jobs: listJobs() });
  const idle = listRetemplated(before, after).filter(
    (name) => !(hasPods(name, before, []) || hasPods(name, after, owners)),
  );
  return {
    ...(idle.length > 0 && { idle }),
    ...(ignored.length > 0 && { ignored }),
    ...(unexercised.length > 0 && { unexercised }),
  };
}

/** Runs one stage, and ends it early if its hooks can no longer succeed or its time is up. */
async function runStage(stage: Stage, isLast: boolean, change: Change): Promise<Ending> {
  const { op, watch, signal } = change;
  const over = new AbortController();
  const program = { hasEnded: false };
  const running = stage.run(AbortSignal.any([signal, over.signal]));
  const ended = bestEffort(running).finally(() => {
    program.hasEnded = true;
  });
  try {
    for (;;) {
      await Promise.race([ended, sleep(POLL_MS, signal)]);
      const reading = program.hasEnded ? null : await watch.read();
      if (reading === null || program.hasEnded) break;
      remindOfWait(reading, change);
      if (reading.hopeless.length === 0 && watch.elapsedMs() <= op.timeoutMs) continue;
      const ending = await endStuck(reading, change);
      await failHooks(reading.objects, change);
      await holdsWithin(HELM_ENDS_MS, () => program.hasEnded, signal);
      return ending;
    }
    const rejection = await running;
    if (rejection !== null) return await endRejected(rejection, change);
    return await awaitRollouts(stage.listChanges(), isLast, change);
  } finally {
    over.abort();
    await ended;
  }
}

/** Polls until the rollouts are done, stuck or halted. */
async function awaitRollouts(
  changes: readonly ObjectChange[],
  isLast: boolean,
  change: Change,
): Promise<Ending> {
  const { op, watch, signal } = change;
  const stayMs = isLast ? (op.stayMs ?? 0) : 0;
  const appliedAtMs = watch.elapsedMs();
  let readyAtMs = Infinity;
  let haltedAtMs = Infinity;
  let drainingAtMs = 0;
  let restarts = Infinity;
  for (;;) {
    const reading = await watch.read();
    remindOfWait(reading, change);
    const { unfinished, objects } = reading;
    const nowMs = watch.elapsedMs();
    const arePodsReady = reading.waiting.length === 0 && reading.restarts <= restarts;
    const isLate = nowMs > op.timeoutMs;
    restarts = reading.restarts;
    readyAtMs = since(readyAtMs, arePodsReady && unfinished.length === 0, nowMs);
    haltedAtMs = since(haltedAtMs, arePodsReady && waitsForPerson(reading), nowMs);
    if (reading.hopeless.length > 0 || (isLate && !arePodsReady))
      return await endStuck(reading, change);
    if (nowMs - haltedAtMs >= HALTED_MS || (isLate && unfinished.length > 0))
      return await endHalted(reading, change);
    if (isLast && reading.isDraining && !isLate) drainingAtMs = nowMs;
    const { afterApplyMs, afterReadyMs } = chooseQuiet(changes, reading);
    const endMs = Math.max(
      appliedAtMs + afterApplyMs,
      readyAtMs + Math.max(afterReadyMs, stayMs),
      // A pod that is draining now keeps the end at least 1 ms away.
      drainingAtMs + Math.max(stayMs, 1),
    );
    if (nowMs >= endMs) return { status: "done", tookMs: readyAtMs, objects, reading, stuck: [] };
    await sleep(POLL_MS, signal);
  }
}

/** Says what a change that takes long is waiting for, and how to wait less. */
function remindOfWait({ waiting, hopeless }: Reading, { op, watch, isReminderDue }: Change): void {
  if (waiting.length === 0 || hopeless.length > 0 || !isReminderDue(watch.elapsedMs())) return;
  reportProgress(
    say`waiting for ${describeWait(waiting)}; the limit is ${formatDuration(op.timeoutMs)}, and --set upgradeWithin=DURATION shortens it`,
  );
}

/** The time since which a condition has held, or Infinity. */
function since(earlierMs: number, holds: boolean, nowMs: number): number {
  return holds ? Math.min(earlierMs, nowMs) : Infinity;
}

function waitsForPerson({ unfinished }: Reading): boolean {
  return unfinished.length > 0 && unfinished.every(({ state }) => state === "halted");
}

/**
 * Chooses how long to keep watching for controllers that act late. A release of the operator itself
 * may replace the pods of resources that haven't changed.
 */
function chooseQuiet(changes: readonly ObjectChange[], { owners, ignored }: Reading) {
  const routingMs = changes.some(changesRouting) ? ROUTING_MS : 0;
  const hasOperator = changes.some(needsOperator) || (changes.length > 0 && owners.length > 0);
  return {
    afterApplyMs: ignored.length > 0 ? OPERATOR_BEGINS_MS : routingMs,
    afterReadyMs: hasOperator ? OPERATOR_QUIET_MS : 0,
  };
}

/**
 * Ends a change that stopped half-way. Every pod is ready, so nothing shows that the release is at
 * fault.
 */
async function endHalted({ objects, unfinished }: Reading, change: Change): Promise<Ending> {
  const { op, watch } = change;
  const tookMs = watch.elapsedMs();
  const owner = unfinished.find(({ state }) => state !== "halted") ?? unfinished[0];
  const name = owner === undefined ? "" : `${owner.object.kind} ${objectName(owner.object)}`;
  const [words = ""] = lastLines((await readMask(change))(owner?.message ?? ""), 1);
  const subject = words === "" ? name : say`${name} (${words})`;
  const problem =
    owner?.state === "halted"
      ? say`${subject} waits for a person, so the new release never took over; promote it automatically in the values that you test with`
      : say`${subject} was not done after ${formatDuration(op.timeoutMs)}, although its pods were ready; check its operator, shorten its pauses, or raise --set upgradeWithin=DURATION`;
  return { status: "stuck", tookMs, problem, isHalted: true, objects, stuck: [] };
}

async function endRejected(stderr: string, change: Change): Promise<Ending> {
  const { kube, watch, signal } = change;
  const tookMs = watch.elapsedMs();
  const [{ objects, waiting }, mask] = await Promise.all([watch.read(), readMask(change)]);
  const hook =
    waiting.find((each) => isHook(each.object) && hasFailed(each)) ?? watch.findFailedHook(stderr);
  const explained =
    hook === undefined
      ? { problem: say`${summarizeRejection(change.mask(stderr), mask)}` }
      : await explainWaiting(hook, { kube, mask }, signal);
  const isImmutable = hook === undefined && IMMUTABLE.test(stderr);
  return { status: "rejected", tookMs, ...explained, isImmutable, objects, stuck: [] };
}

async function endStuck({ objects, waiting, hopeless }: Reading, change: Change): Promise<Ending> {
  const { op, kube, watch, signal } = change;
  const tookMs = watch.elapsedMs();
  const limit = formatDuration(op.timeoutMs);
  const stuck = hopeless.length > 0 ? hopeless : waiting;
  const worst = stuck.toSorted((a, b) => rankCause(a) - rankCause(b))[0];
  const hooks = listNewHooks(objects, change).map(({ hook }) => objectName(hook));
  const { problem: cause, ...explained } =
    worst === undefined
      ? { problem: describeHooks(hooks) }
      : await explainWaiting(worst, { kube, mask: await readMask(change) }, signal);
  return {
    status: worst !== undefined && isHook(worst.object) && hasFailed(worst) ? "rejected" : "stuck",
    tookMs,
    ...explained,
    problem: hopeless.length > 0 ? cause : say`at the limit of ${limit}, ${cause}`,
    ...(hopeless.length === 0 &&
      waiting.length > 0 && {
        waited: say`Firedrill waited ${limit} for ${describeWait(waiting)}. To give up sooner, lower that limit with --set upgradeWithin=DURATION.`,
      }),
    isImmutable: false,
    ...(worst !== undefined && lacksRoom(worst) && { lacksRoom: true }),
    objects,
    stuck,
  };
}

function describeHooks(names: readonly string[]): Message {
  return names.length === 0
    ? say`the release had not settled`
    : say`helm was still waiting for its hooks: ${abbreviateList(names)}`;
}

function rankCause(each: Waiting): number {
  if (hasFailed(each)) return 0;
  if (lacksRoom(each)) return 2;
  return each.trouble === null ? 3 : 1;
}

function hasFailed(each: Waiting): boolean {
  const { trouble, pod } = each;
  return trouble?.type === "failed" || pod?.status?.phase === "Failed" || countFailedPods(each) > 0;
}

/**
 * Whether a larger cluster might take the pod. It would not bring a claim that is missing or in
 * use.
 */
function lacksRoom({ trouble }: Waiting): boolean {
  return trouble?.type === "placement" && !/persistentvolumeclaim/i.test(trouble.message);
}

/** Builds a mask that also knows the cluster's Secrets, because a chart may generate passwords. */
async function readMask({ kube, mask, maskEarlier, signal }: Change): Promise<Mask> {
  const maskCluster = await readOutputMask(kube, {}, [], signal);
  return (output) => maskEarlier(maskCluster(mask(output)));
}

function listNewHooks(objects: ClusterObjects, { watch: { before } }: Change) {
  const earlier = collectUids([...before.jobs, ...before.pods]);
  return (["jobs", "pods"] as const)
    .flatMap((resource) => objects[resource].map((hook) => ({ resource, hook })))
    .filter(({ hook }) => isHook(hook) && !earlier.has(hook.metadata.uid));
}

/**
 * Makes the running hooks fail. Killing helm instead would leave the release pending, and the hook
 * free to act later.
 */
async function failHooks(objects: ClusterObjects, change: Change): Promise<void> {
  const patch = { spec: { activeDeadlineSeconds: 1 } };
  for (const { resource, hook } of listNewHooks(objects, change)) {
    const { name, namespace = "" } = hook.metadata;
    await bestEffort(change.kube.patch(resource, name, patch, { namespace }, change.signal));
  }
}
