// Drafts a report's findings for harm (such as an outage or lost data) that no objective judged.

import { ETCD_STORE, type SettledHarm } from "../../core/harm.ts";
import { declaredProbe } from "../../core/records/customers.ts";
import type { FaultImpact } from "../../core/records/fault-impact.ts";
import { sentence, storedEnglish } from "../../text/layout.ts";
import { abbreviateList } from "../../text/lists.ts";
import { counted, say, type Text } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
import { describeUntilUndo } from "../credit/until-undo.ts";
import type { Collected } from "../fold/collect.ts";
import { faultText } from "../fold/fault-text.ts";
import { restoresSnapshot } from "../fold/steps.ts";
import { findFirstAsker, findOwnSubject, nameProbe } from "../fold/words.ts";
import { blocksPass } from "../harms/judge.ts";
import { describeHarmTime, nameWatchedHarm } from "../harms/watched.ts";
import type { Evidence } from "../recovery.ts";
import type { Draft } from "./draft.ts";

type Settled = SettledHarm<Text>;

interface HarmedRun {
  readonly collected: Collected;
  readonly evidence: Evidence;
  readonly impacts: readonly FaultImpact[];
}

export function harmDrafts(harms: readonly Settled[], run: HarmedRun): readonly Draft[] {
  const { collected } = run;
  // An onlooker's workload has a finding of its own.
  const onlookers = new Set(
    collected.placed.flatMap(({ probe, isOnlooker }) => (isOnlooker === true ? [probe] : [])),
  );
  const open = harms.filter(
    ({ status, subject }) => status !== "judged" && status !== "fault" && !onlookers.has(subject),
  );
  // The pods that ask one Service share its name.
  const nameSufferer = ({ subject }: Settled): string =>
    findOwnSubject(findFirstAsker(subject, collected), collected) ?? declaredProbe(subject);
  // One outage reaches several probes.
  const events = Map.groupBy(
    open.toSorted((a, b) => b.durationMs - a.durationMs),
    (harm, index) => (isInterruption(harm) ? `${harm.step} ${harm.status}` : index),
  );
  return [...events.values()].flatMap((same) => {
    const [worst] = same;
    if (worst === undefined) return [];
    const subjects = [...new Set(same.map(({ subject }) => declaredProbe(subject)))];
    const draft: Draft = {
      kind: worst.kind === "lost-data" ? "loss" : "harm",
      what: worst.summary,
      verdict: null,
      sufferer: worst.subject,
      ...(worst.step !== undefined && { steps: [worst.step] }),
      ...describeHarm(worst, abbreviateList([...new Set(same.map(nameSufferer))], 1)),
      ...describeLongest(worst, run),
    };
    if (worst.status === "failed") return { ...draft, verdict: "missed", limit: say`none allowed` };
    if (worst.status === "accepted")
      return {
        ...draft,
        limit: say`accepted{@harm}`,
        cause: sentence(
          say`the playbook accepts "${draft.subject}": ${storedEnglish(worst.by ?? "")}`,
        ),
      };
    const verdict = blocksPass(worst) ? "inconclusive" : null;
    if (worst.kind === "unfinished-check") return { ...draft, verdict };
    return {
      ...draft,
      verdict,
      limit: say`none set`,
      advice: adviseOnLimit(worst, collected),
      remedy: {
        change: "playbook",
        under: "spec.objectives",
        line: suggestObjective(worst, subjects),
      },
    };
  });
}

function adviseOnLimit({ kind }: Settled, { steps }: Collected): Text {
  if (kind !== "lost-data") return say`No limit covers this harm. Choose one that you accept.`;
  return restoresSnapshot(steps)
    ? say`A restore loses every write since its snapshot. Set a limit that matches the interval of your backups.`
    : say`Find out why writes were lost. To get a verdict, set a limit.`;
}

/** A harm adds up a probe's interruptions, but the timeline shows each. This gives the longest. */
function describeLongest(harm: Settled, { evidence, impacts }: HarmedRun): Partial<Draft> {
  const own = (impacts.find(({ step }) => step === harm.step)?.interruptions ?? []).filter(
    ({ probe }) => probe === harm.subject,
  );
  const [longest] = own.toSorted((a, b) => b.durationMs - a.durationMs);
  const window = evidence.windows.find(({ stepId }) => stepId === harm.step);
  if (harm.kind !== "outage" || harm.lasts || longest === undefined || window === undefined)
    return {};
  const probe = nameProbe(harm.subject, evidence);
  const total = formatDuration(longest.durationMs);
  if (longest.toMs === null)
    return {
      what: say`Probe "${probe}" was down for at least ${total} after ${faultText(window)}.`,
      figure: say`at least ${total}`,
    };
  const what = describeUntilUndo(say`probe "${probe}" was down`, longest, evidence);
  if (what !== null) return { what, figure: say`${total}, ended by the undo` };
  if (own.length === 1) return {};
  return {
    what: say`Probe "${probe}" was interrupted ${own.length} times after ${faultText(window)}, for up to ${total}.`,
    figure: say`${total} (longest of ${own.length})`,
  };
}

function isInterruption({ kind }: Settled): boolean {
  return kind === "outage" || kind === "failed-requests";
}

function describeHarm(harm: Settled, names: Text): Partial<Draft> & Pick<Draft, "subject"> {
  const { kind, durationMs, count, parts } = harm;
  const [lasted, time] = [formatDuration(durationMs), describeHarmTime(harm)];
  const of = (figure: Text): Text => say`${figure}: ${names}`;
  switch (kind) {
    case "outage":
      return { subject: of(say`Outage`), figure: time };
    case "failed-requests":
      return { subject: of(say`Failed requests`), figure: say`${counted(count, "request")}` };
    case "lost-heartbeat":
    case "broken-path":
      return { subject: nameWatchedHarm(harm), figure: time, ...parts };
    case "lost-data":
      return {
        subject: of(say`Test writes lost`),
        figure: say`${say`${counted(count, "write")}`} (${lasted})`,
      };
    case "changed-data":
      return { subject: of(say`Data`), figure: say`damaged{@data}` };
    case "unfinished-check":
      return { subject: of(say`Data`), figure: say`not measured` };
  }
}

/** The limits are examples. One taken from the measurement would only make this run pass. */
function suggestObjective({ kind, subject }: Settled, probes: readonly string[]): string {
  if (kind === "lost-data")
    return subject === ETCD_STORE ? "- { rpo: 1m }" : `- { rpo: 1m, probes: [${subject}] }`;
  return `- { ${kind === "outage" ? "rto: 30s" : "failedRequests: 0"}, probes: [${probes.join(", ")}] }`;
}
