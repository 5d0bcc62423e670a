// Says what an install or upgrade is still waiting for, and decides when to say so.

import { findCondition, type Pod } from "../../../../core/kube/objects.ts";
import { abbreviateList } from "../../../../text/lists.ts";
import { counted, type Message, say, type Text } from "../../../../text/say.ts";
import type { Waiting } from "../readiness.ts";
import { countFailures, isJob } from "./count-failures.ts";

/** A healthy pod is usually ready by then. */
const FIRST_REMINDER_MS = 15_000;
const REMIND_EVERY_MS = 60_000;

/** Returns a function that is true once a wait has become long, and then once a minute. */
export function createReminder(): (waitedMs: number) => boolean {
  let lastMs = 0;
  let dueMs = FIRST_REMINDER_MS;
  return (waitedMs) => {
    if (waitedMs < lastMs) dueMs = FIRST_REMINDER_MS;
    lastMs = waitedMs;
    if (waitedMs < dueMs) return false;
    dueMs = waitedMs + REMIND_EVERY_MS;
    return true;
  };
}

/** Names the objects, each with its state. It quotes no log or event, so it needs no mask. */
export function describeWait(waiting: readonly Waiting[]): Text {
  return abbreviateList(waiting.map((each) => say`${each.name} (${describeState(each)})`));
}

function describeState(each: Waiting): Message {
  const { pod } = each;
  const failures = countFailures(each);
  if (failures > 0) return say`${counted(failures, "failure")} so far`;
  if (pod === undefined) return say`it has no new pod yet`;
  if (pod.spec?.nodeName === undefined) return say`its pod has no node yet`;
  const isInitializing = findCondition(pod, "Initialized")?.status === "False";
  const container = findUnready(pod, isInitializing);
  if (container?.state?.running === undefined) return say`its pod has not started yet`;
  return isInitializing || isJob(each)
    ? say`container "${container.name}" has not finished`
    : say`container "${container.name}" runs, but is not ready`;
}

function findUnready({ status }: Pod, isInitializing: boolean) {
  const all = (isInitializing ? status?.initContainerStatuses : status?.containerStatuses) ?? [];
  return all.find(({ ready }) => !ready) ?? all.at(-1);
}
