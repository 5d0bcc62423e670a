// Tracks whether each client path (token, API, Service route, DNS) works from each of Firedrill's
// client pods, and sums the readings up for the journal.

import {
  type BrokenPath,
  type ClientPath,
  PATHS,
  type PathGroup,
  type PathsChecked,
} from "../../core/records/client-paths.ts";
import type { PathState } from "../../probes/client-paths/protocol.ts";
import { MAX_HOLD_MS, minAllowedMs } from "./allowance.ts";

/** Added to a suggested hold, for the API to take the change and the pods to be asked. */
const HOLD_MARGIN_MS = 15_000;

export interface PathCheck {
  readonly path: ClientPath;
  /** The node of the pod that tries it. */
  readonly node: string;
  /** The API server for a token, otherwise the node. */
  readonly subject: string;
  /** The last reading that showed something. */
  state: PathState;
  /** The longest that it was broken without a break. */
  brokenMs: number;
  /** The failed readings since it last worked, and the time that they stand for. */
  failures?: { readonly count: number; readonly forMs: number } | undefined;
}

export function listChecks(nodes: readonly string[], servers: readonly string[]): PathCheck[] {
  return nodes.flatMap((node) =>
    PATHS.flatMap((path) =>
      (path === "token" ? servers : [node]).map((subject) => resetCheck({ path, node, subject })),
    ),
  );
}

export function resetCheck({
  path,
  node,
  subject,
}: Pick<PathCheck, "path" | "node" | "subject">): PathCheck {
  return { path, node, subject, state: "unknown", brokenMs: 0 };
}

/**
 * Updates a check with a reading that stands for `spanMs`. A path that has worked must fail twice
 * in a row, because a change may take a moment to reach its node.
 */
export function noteReading(check: PathCheck, state: PathState, spanMs: number): void {
  if (state === "unknown") return;
  const { count = 0, forMs = 0 } = check.failures ?? {};
  check.failures = state === "ok" ? undefined : { count: count + 1, forMs: forMs + spanMs };
  if (check.state === "ok" && check.failures?.count === 1) return;
  check.state = state;
  check.brokenMs = Math.max(check.brokenMs, check.failures?.forMs ?? 0);
}

/**
 * Whether the baseline lets a check be judged. A token that one server accepts is valid, so another
 * server that rejects it is at fault.
 */
export function isJudgeable(check: PathCheck, baseline: readonly PathCheck[]): boolean {
  if (check.path !== "token" || check.state !== "broken") return check.state === "ok";
  return baseline.some(
    ({ path, node, state }) => path === "token" && node === check.node && state === "ok",
  );
}

/** Whether keeping a fault in could still decide a path. */
export function needsLongerHold(checks: readonly PathCheck[], heldMs: number): boolean {
  return (
    checks.every(({ path, brokenMs }) => brokenMs < minAllowedMs(path)) &&
    checks.some(({ state }) => state !== "ok" && heldMs < MAX_HOLD_MS[state])
  );
}

export function summarizeChecks(
  all: readonly PathCheck[],
  allowedMs: number,
  phase: PathsChecked["phase"],
): Omit<PathsChecked, "step"> {
  const checks = all.filter((check) => !followsFromRoute(check, all));
  const limitMs = (path: ClientPath): number => Math.max(allowedMs, minAllowedMs(path));
  const overdue = checks.filter(({ path, brokenMs }) => brokenMs >= limitMs(path));
  // The first overdue check ends the wait, while others of its path may be one reading behind.
  const broken = checks.filter(
    (check) =>
      overdue.includes(check) ||
      (check.state === "broken" && overdue.some(({ path }) => path === check.path)),
  );
  const others = checks.filter((check) => !broken.includes(check));
  const working = others.filter(({ state }) => state === "ok");
  // After the undo, a check stays undecided only if its pod stopped answering.
  const undecided = others.filter(({ state }) => state === "broken" && phase === "fault");
  const unknown = others.filter((check) => !working.includes(check) && !undecided.includes(check));
  return {
    phase,
    working: groupChecks(working),
    broken: groupBroken(broken),
    undecided: groupBroken(undecided).map((group) => ({
      ...group,
      neededHoldMs: limitMs(group.path) + HOLD_MARGIN_MS,
    })),
    unknown: groupChecks(withoutShown(unknown, working)),
  };
}

/** Whether the API path is broken only because its node's routes are frozen. */
function followsFromRoute({ path, node, state }: PathCheck, all: readonly PathCheck[]): boolean {
  return (
    path === "api" &&
    state === "broken" &&
    all.some((each) => each.path === "route" && each.node === node && each.state === "broken")
  );
}

/**
 * Drops the checks whose path and subject another pod has shown to work. One pod's token is enough
 * to show that a server accepts tokens.
 */
export function withoutShown(
  checks: readonly PathCheck[],
  shown: readonly PathCheck[],
): readonly PathCheck[] {
  return checks.filter(
    ({ path, subject }) => !shown.some((each) => each.path === path && each.subject === subject),
  );
}

/** The server that rejects most tokens comes first: the others reject only those that it signed. */
export function groupChecks(checks: readonly PathCheck[]): readonly PathGroup[] {
  return PATHS.flatMap((path) => {
    const own = checks.filter((check) => check.path === path);
    const names = [...Map.groupBy(own, ({ subject }) => subject)]
      .toSorted(([, a], [, b]) => b.length - a.length)
      .map(([name]) => name);
    return names.length === 0 ? [] : [{ path, names }];
  });
}

function groupBroken(checks: readonly PathCheck[]): readonly BrokenPath[] {
  return groupChecks(checks).map((group) => {
    const own = checks.filter(({ path }) => path === group.path);
    return {
      ...group,
      brokenMs: Math.round(Math.max(...own.map(({ brokenMs }) => brokenMs))),
      isStillBroken: own.some(({ state }) => state === "broken"),
    };
  });
}
