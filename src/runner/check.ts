// Polls a playbook's checks of the cluster until they hold or time out.
import {
  type Assertion,
  type CheckContext,
  type Finding,
  isOwnFailure,
} from "../core/assertion.ts";
import { createError, errorText, FiredrillError, isTransient } from "../core/errors.ts";
import { retryRead } from "../core/patient-read.ts";
import type { Expectation, Registry } from "../core/playbook.ts";
import type { AssertionChecked } from "../core/records/event.ts";
import { recordField } from "../core/records/recorded.ts";
import { databaseBytes } from "../core/target/view.ts";
import { messageText, say } from "../text/say.ts";
import { orUnknown } from "../util/attempt.ts";
import { deadline, monoMs, sleep } from "../util/clock.ts";
import type { Json } from "../util/json.ts";
import { slowestPassMs } from "../util/size.ts";
import { RECHECK_AFTER_MS } from "./recheck.ts";

export const POLL_EVERY_MS = 200;
/** Time allowed for one poll, on top of what the assertion's parameters allow. */
const POLL_TIMEOUT_MS = 15_000;
/** Once no recovery can come, this still lets a check see the undo, such as an uncordoned node. */
const HOPELESS_WAIT_MS = 10_000;

/**
 * Polls an expectation until it holds or times out, at least twice before it fails. An assertion
 * that throws counts as not holding if the cluster is the cause, and as unclear otherwise.
 */
export async function checkExpectation(
  registry: Registry,
  expectation: Expectation,
  context: Omit<CheckContext, "signal">,
  phase: AssertionChecked["phase"],
  step: string | null,
  signal: AbortSignal,
  hopeless?: AbortSignal,
): Promise<AssertionChecked> {
  const assertion = findAssertion(registry, expectation.assertion);
  const check = assertion.bind(expectation.params);
  const startedMs = monoMs();
  let finding: Finding = { ok: false, observed: "" };
  let tookMs: number | null = null;
  const pollMs =
    POLL_TIMEOUT_MS +
    assertion.takesMs(expectation.params) +
    (assertion.readsAll ? await passMs(context, signal) : 0);
  for (let polls = 1; ; polls += 1) {
    const pollStartedMs = monoMs();
    const previous = finding;
    using budget = deadline(
      say`assertion ${assertion.id}`,
      Math.max(startedMs + expectation.withinMs - pollStartedMs, pollMs),
      signal,
    );
    try {
      finding = await check({ ...context, signal: budget.signal });
    } catch (error) {
      signal.throwIfAborted();
      // Before the drill, a refused canary is not a finding about the cluster, and retrying won't
      // help.
      if (phase === "before" && error instanceof FiredrillError && error.code === "CANARY_REFUSED")
        throw error;
      const unclear = !budget.expired() && isOwnFailure(error);
      // A poll that could not look doesn't take back a failure that an earlier one saw.
      if (!unclear || polls === 1)
        finding = {
          ok: false,
          unclear,
          isUnread: !budget.expired() && isTransient(error),
          ...recordField("observed", errorText(error)),
        };
    }
    if (finding.ok) {
      tookMs = Math.max(1, Math.round(monoMs() - startedMs));
      break;
    }
    const isLast = monoMs() - startedMs + POLL_EVERY_MS > patienceMs(expectation, hopeless);
    if (isLast && isConfirmed(finding, previous, polls)) break;
    await sleep(isLast ? RECHECK_AFTER_MS : POLL_EVERY_MS, signal);
  }
  return {
    phase,
    step,
    assertion: assertion.id,
    title: messageText(finding.title ?? assertion.title),
    ...(typeof finding.title === "object" ? { titleMessage: finding.title } : {}),
    params: expectation.params as Json,
    ...recordFinding(finding),
    tookMs,
    withinMs: expectation.withinMs,
  };
}

function recordFinding(finding: Finding) {
  const { ok, observed, unclear, shortfall, evidence, message, parts } = finding;
  return {
    ok,
    observed,
    ...(unclear === true && { unclear }),
    ...(shortfall && { shortfall }),
    ...(evidence !== undefined && { evidence }),
    ...(message && { message }),
    ...(parts && { parts }),
  };
}

/** A failure counts when it is seen twice, and a failed read after a good one is seen only once. */
function isConfirmed(finding: Finding, previous: Finding, polls: number): boolean {
  if (finding.certain === true) return true;
  return polls > 1 && (finding.isUnread !== true || previous.isUnread === true);
}

function patienceMs({ withinMs }: Expectation, hopeless: AbortSignal | undefined): number {
  return hopeless?.aborted === true ? Math.min(withinMs, HOPELESS_WAIT_MS) : withinMs;
}

/** The time that an expectation's parameters allow one poll. */
export function checkTimeMs(registry: Registry, { assertion, params }: Expectation): number {
  return findAssertion(registry, assertion).takesMs(params);
}

/** Maximum time to read all of etcd; 0 if its size is unknown. */
async function passMs(
  { target }: Omit<CheckContext, "signal">,
  signal: AbortSignal,
): Promise<number> {
  const view = await orUnknown(retryRead(() => target.readState(signal), signal));
  signal.throwIfAborted();
  return view === null ? 0 : slowestPassMs(databaseBytes(view));
}

function findAssertion(registry: Registry, id: string): Assertion {
  const assertion = registry.assertions.find((candidate) => candidate.id === id);
  if (assertion === undefined)
    throw createError(
      "PLAYBOOK_INVALID",
      say`there is no assertion "${id}"`,
      say`see: firedrill list assertions`,
    );
  return assertion;
}
