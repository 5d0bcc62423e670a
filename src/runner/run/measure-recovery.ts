import { openIntents } from "../../core/records/open-intents.ts";
import { readJournal } from "../../journal/journal.ts";
import { watchDeadlock } from "../down/deadlock.ts";
import type { Baseline } from "../down/read.ts";
import { reportStillDown } from "../down/still-down.ts";
import { checkAfter, lastDataCheck } from "../finish.ts";
import { awaitEnoughRequests } from "../guards/enough-requests.ts";
import type { Measuring } from "../measuring/measuring.ts";
import type { RunOptions } from "../run-options.ts";
import { listExcusedProbes, settleDown } from "../settle.ts";
import type { StepContext } from "../steps/context.ts";

interface MethodEnd {
  readonly endedEarly: boolean;
  readonly broken: boolean;
  readonly baseline: Baseline | null;
}

/** After the undo: waits for recovery, stops the probes, and checks the steady state and data. */
export async function measureRecovery(
  options: RunOptions,
  context: StepContext,
  measure: Measuring,
  { endedEarly, broken, baseline }: MethodEnd,
  signal: AbortSignal,
): Promise<void> {
  const { playbook, watch, journal } = context;
  const settledByMs = journal.nowMs() + playbook.after.recoverWithinMs + playbook.after.soakMs;
  using deadlock = watchDeadlock(context.target.kube, baseline);
  const hopeless = deadlock.signal;
  await settleDown({
    playbook,
    watch,
    live: measure.live,
    journal,
    aborted: endedEarly || broken,
    hopeless,
  });
  if (!endedEarly && !broken && !hopeless.aborted)
    await awaitEnoughRequests(playbook.objectives, journal, settledByMs, signal);
  // Stop before the data checks: etcd serves no writes while a member hashes its data, which takes
  // seconds for gigabytes.
  await measure.stop();
  // An undo that failed in the middle of the method is known only to the journal.
  const isFaultLeft = broken || openIntents(readJournal(journal.file).events).length > 0;
  await checkAfter(options, context, journal, isFaultLeft, hopeless);
  await lastDataCheck(context, measure);
  await context.nodeLeases?.finish(!endedEarly && !broken, signal);
  const isAccepted = listExcusedProbes(playbook).size > 0;
  const leftMs = (): number | null => {
    if (endedEarly || broken) return null;
    return isAccepted || hopeless.aborted || signal.aborted ? 0 : settledByMs - journal.nowMs();
  };
  await reportStillDown(context, { leftMs, isAccepted });
}
