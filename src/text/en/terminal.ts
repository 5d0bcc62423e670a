// What a terminal shows: the run while it goes on, its summary, and what commands that run or put back say.
import { countText } from "../../text/count.ts";

export const terminal = {
  summary: {
    limits: "Limits of the programs on this machine",
    stillBroken: (outcome: string): string => `STILL BROKEN (${outcome})`,
    leftBroken: (run: string): string => `Repair it now: firedrill recover ${run}`,
    incomplete: (why: string): string => `Incomplete: ${why}`,
    recoveries: "Also measured, from the fault",
    recovery: (what: string, time: string): string => `${what.toLowerCase()} ${time}`,
    report: (file: string): string => `Report: ${file}`,
    playbooks: (count: number, outcomes: string): string => `${countText(count, "playbook")}: ${outcomes}`,
    outcomeCount: (count: number, outcome: string): string => `${count} ${outcome}`,
    rendered: (file: string, verdict: string): string => `${file}: ${verdict}`,
  },

  repeats: {
    title: (runs: number, playbook: string, outcomes: string): string => `${countText(runs, "run")} of ${playbook}: ${outcomes}`,
    min: "min",
    median: "median",
    max: "max",
    each: "each run",
    seeds: (seeds: string): string => `seeds: ${seeds}`,
  },

  /** After the demo. */
  next: {
    title: "Next:",
    list: "every playbook that comes with Firedrill",
    plan: "what a drill would do, and how it would be undone",
    up: "a cluster of your own to drill",
    init: "write your first playbook",
  },

  /** The state of each probe while a run goes on. */
  live: {
    up: "up",
    down: (time: string): string => `down for ${time}`,
    wasDown: (time: string): string => `up, was down for ${time}`,
    noAnswer: "no answer yet",
    legend: "█ up  ▒ some failed  ░ down  · not sampled",
  },

  /** What webhooks say, for whoever is on call. */
  notice: {
    started: (title: string, target: string, operator: string, host: string, run: string): string =>
      `Drill on ${target}: "${title}" begins, run by ${operator}. To stop and undo it, on ${host}: firedrill stop ${run}`,
    step: (target: string, step: string, victims: string): string => `Drill on ${target}: ${step}${victims === "" ? "" : ` (${victims})`}`,
    finished: (title: string, target: string, outcome: string, reason: string): string =>
      `Drill on ${target}: "${title}" is over: ${outcome}.${reason === "" ? "" : ` ${reason}`}`,
    leftBroken: (host: string): string => `The cluster is still broken. On ${host}, run: firedrill recover`,
  },

  /** The page where whoever was alarmed says so. */
  answer: {
    title: "Alarms of this drill",
    about: "Firedrill received these alarms. Say that you have seen them: that is what the drill waits for.",
    none: "No alarm has arrived yet.",
    name: "Your name",
    button: "Acknowledge",
    answered: (who: string): string => `acknowledged by ${who}`,
    nameless: "Say who you are: by=NAME.",
    unknown: "No such alarm has been raised.",
    notWebhook: "This is not an Alertmanager webhook (version 4).",
    tooLarge: "That is larger than any webhook.",
  },

  progress: {
    run: (run: string, seed: string): string => `run ${run} (seed ${seed})`,
    guard: (guard: string, detail: string): string => `guard ${guard}: ${detail}`,
    before: (assertion: string, seen: string): string => `steady state: ${assertion}: ${seen}`,
    during: (assertion: string, seen: string): string => `check: ${assertion}: ${seen}`,
    after: (assertion: string, seen: string): string => `after: ${assertion}: ${seen}`,
    probes: (rows: number): string => `${countText(rows, "probe row")} running`,
    probesAndSentinel: (rows: number): string => `${countText(rows, "probe row")} running, sentinel writing`,
    step: (name: string, drill: string): string => `${name} (${drill})`,
    undoRecorded: (operations: number, members: string): string => `undo recorded: ${countText(operations, "operation")}, on ${members}`,
    noMember: "no member",
    act: { break: "break", recover: "recover", undo: "undo", cleanup: "cleanup", "dead-man": "auto-undo timer" },
    acted: (phase: string, command: string, time: string): string => `${phase}: ${command} (${time})`,
    actFailed: (phase: string, command: string, evidence: string): string => `${phase} failed: ${evidence} (${command})`,
    proved: (why: string): string => `effect proved: ${why}`,
    notAccomplished: (why: string): string => `NOT accomplished: ${why}`,
    unproved: (why: string): string => `effect NOT proved: ${why}`,
    soaking: (time: string): string => `soaking for ${time}`,
    holding: (time: string): string => `holding for ${time}`,
    undone: "undone and verified",
    notUndone: (why: string): string => `UNDO NOT VERIFIED: ${why}`,
    observed: {
      dataVerified: (detail: string): string => `data verified: ${detail}`,
      redundancyRestored: (detail: string): string => `redundancy restored: ${detail}`,
      normalRestored: (detail: string): string => `steady state after: ${detail}`,
      redundancyLost: (detail: string): string => `redundancy lost: ${detail}`,
    },
    data: (acked: number, lost: number): string => `data: ${lost} of ${countText(acked, "acknowledged write")} lost`,
    nothingLeft: "nothing left behind",
    leftBehind: (what: string): string => `left behind: ${what}`,
    ended: (by: string, why: string): string => `ended early (${by}): ${why}`,
    stalled: (time: string): string => `this machine stalled for ${time}: not sampled`,
    recovering: (why: string): string => `recovering: ${why}`,
    deadManFired: "the auto-undo timer had already fired",
  },

  run: {
    title: (title: string, file: string): string => `${title} (${file})`,
    kept: (target: string): string => `kept: firedrill status, firedrill down ${target}`,
    todo: "next: ",
    takingDown: "deleting the disposable cluster",
    healthy: (time: string, why: string): string => `healthy again after ${time}: ${why}`,
    notHealthy: (time: string, why: string): string => `not healthy after ${time}, so the next playbook is not run: ${why}`,
    notWritten: (why: string, dir: string): string =>
      `cannot write the reports: ${why}; the journal is complete, so try again later: firedrill report render ${dir}`,
  },

  recover: {
    running: (run: string, pid: number): string => `${run} is still running (pid ${pid}); end it with: firedrill stop ${run}`,
    restored: (what: string): string => `restored: ${what}`,
    stillBroken: (what: string): string => `STILL BROKEN: ${what}`,
    nothing: "nothing to recover",
    leftBroken: "The cluster is still broken. See what is wrong: firedrill status. Delete a disposable cluster: firedrill down NAME",
    sweepNext: (target: string): string =>
      `To repair what the journal does not know of, such as API servers that are down: firedrill recover --target ${target} --sweep`,
    targetGone: (run: string, target: string): string => `${run}: its target ${target} no longer exists`,
    forgotten: (run: string, target: string): string => `${run} is closed; nothing was put back on ${target}`,
    takenDown: (target: string): string => `disposable cluster ${target} deleted`,
    pending: (run: string, target: string, what: string): string => `${run} on ${target}: ${what}`,
    notClosed: "was not closed; nothing is left to undo",
    residue: (what: string, fix: string): string => `${what}: ${fix}`,
    byHand: "by hand",
  },

  index: {
    written: (file: string, runs: number, attempts: number): string =>
      `${file}: ${countText(runs, "run")}, ${countText(attempts, "attempt")} in the ledger`,
  },
};
