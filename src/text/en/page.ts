// The report from its top to the recoveries: what a reader sees first.
import { countText, plural } from "../../text/count.ts";

export const page = {
  skip: "Skip to the content",
  contents: "On this page",
  result: "Result",
  /** In the title of the window. */
  windowTitle: (sign: string, outcome: string, title: string): string => `${sign} ${outcome}: ${title}`,
  windowTitleIncomplete: (sign: string, outcome: string, title: string): string => `${sign} ${outcome}, incomplete record: ${title}`,

  head: {
    report: "Firedrill report",
    run: (id: string): string => `run ${id}`,
    started: (at: string, time: string, who: string, where: string): string => `${at} · took ${time} · run by ${who} on ${where}`,
    startedOnly: (at: string, time: string, who: string, where: string): string =>
      `${at} · recorded for ${time}, never finished · run by ${who} on ${where}`,
    incomplete: "Incomplete record",
    incompleteBecause: (why: string): string => `${why}. This report covers the run up to that point; the verdict is not final.`,
    noSeal: "the runner died, or is still running",
    leftBroken: (outcome: string): string => `Still broken · ${outcome}`,
    leftBrokenHow: (command: string): string => `Repair it now: ${command}`,
    leftBrokenIfDead: (command: string): string => `If this drill is no longer running, repair it now: ${command}`,
    stoppedBy: (by: string, why: string): string => `Stopped by ${by}: ${why}`,
    putBack: "Don't compare these times with those of an undisturbed run.",
  },

  objectives: {
    title: "Objectives",
    /** What a promise is about, by its kind. */
    writesLost: "Data loss",
    timeLost: "Data loss",
    availability: "Requests answered",
    /** How far an alarm has to get. */
    alarm: {
      pending: "Outage noticed by an alerting rule",
      firing: "Alarm firing",
      received: "Alarm delivered",
      acknowledged: "Alarm acknowledged",
    },
    sources: "Where these limits come from",
    promise: "Objective",
    setBy: "Source",
    measured: "Measured",
    verdict: "Verdict",
    why: "Why",
    noSource: "no source given",
  },

  method: {
    title: "What was done and undone",
    steps: (count: number): string => plural(count, "fault"),
    span: (from: string, to: string): string => `${from} to ${to}`,
    notFinished: "not finished",
    head: (what: string, when: string): string => `${what}, ${when}`,
    headOn: (what: string, victims: string, when: string): string => `${what} on ${victims}, ${when}`,
    problem: "Problem:",
    caption: (step: string): string => `Commands and calls of “${step}”`,
    what: "What",
    at: "At",
    took: "Took",
    command: "Command",
    result: "Result",
    inJson: (count: number, file: string): string =>
      `${plural(count, "more command")} of this step ${count === 1 ? "is" : "are"} in ${file}.`,
    done: "done",
    failed: "failed",
    proved: "Fault confirmed",
    provedAt: (at: string): string => `Fault confirmed at ${at}`,
    notAccomplished: "Not accomplished",
    notAccomplishedAt: (at: string): string => `Not accomplished at ${at}`,
    unproved: "Fault not confirmed",
    unprovedAt: (at: string): string => `Fault not confirmed at ${at}`,
    because: (badge: string, why: string): string => `${badge}: ${why}`,
    fingerprint: "The target before and after the fault",
    when: "When",
    seen: "Observed",
    before: "before",
    after: "after",
    unfold: "The target before and after",
    takenBack: "Undone and verified",
    notTakenBack: "Undo not verified",
  },

  recoveries: {
    title: "Recovery times",
    rules: (held: string, waited: string): string =>
      `Recovered means working for ${held} without a break; the time is when that stretch began. Firedrill waits up to ${waited} for it. Limits are compared with the measured time plus its error.`,
    recovery: "Recovery",
    fromFault: "After the fault",
    fromRepair: "After the repair began",
    known: "How it was measured",
    beforeRepair: "before the repair",
    faults: (count: number): string => countText(count, "fault"),
  },
};
