// What the fold says: measurements in words, verdicts, their reasons, and the limits of a run.

import { countText } from "../../text/count.ts";
import { detection } from "./detection.ts";

const was = (count: number): string => (count === 1 ? "was" : "were");

type Done = Readonly<
  Record<
    "networkRestarted" | "killed" | "stopped" | "frozen" | "switchedOff" | "rebooted" | "cutOff" | "drained" | "scaledDown",
    (who: string) => string
  >
>;

const done = (verb: string): Done => ({
  killed: (who) => `${who} ${verb} killed`,
  stopped: (who) => `${who} ${verb} stopped`,
  frozen: (who) => `${who} ${verb} frozen`,
  switchedOff: (who) => `${who} ${verb} switched off`,
  rebooted: (who) => `${who} ${verb} rebooted`,
  cutOff: (who) => `${who} ${verb} cut off`,
  networkRestarted: (who) => `the network service of ${who} ${verb} restarted`,
  drained: (who) => `${who} ${verb} drained`,
  scaledDown: (who) => `${who} ${verb} scaled to zero`,
});

export const fold = {
  twoSentences: (first: string, second: string): string => `${first} ${second}`,
  /** Between the names of a list. */
  comma: ", ",
  colon: ": ",
  semicolon: "; ",
  /** With a capital and a full stop; etcd writes itself small. */
  sentence: (text: string): string => {
    const capital = text.startsWith("etcd") ? text : text.slice(0, 1).toUpperCase() + text.slice(1);
    return /[.!?]$/.test(capital) ? capital : `${capital}.`;
  },
  quoted: (name: string): string => `"${name}"`,
  and: (names: string, last: string): string => `${names} and ${last}`,
  andMore: (names: string, more: number): string => `${names} and ${more} more`,

  /** What happened to the cluster, to stand after "after". */
  fault: {
    leader: (name: string): string => `etcd leader ${name}`,
    member: (name: string): string => `etcd member ${name}`,
    members: (names: string): string => `etcd members ${names}`,
    allDataDestroyed: "all etcd data was destroyed",
    apart: (one: string, other: string): string => `the network between ${one} and ${other} was cut`,
    oneWay: (from: string, to: string): string => `connections from ${from} to ${to} were cut`,
    apiFlooded: "simulated clients overloaded the API",
    webhookDown: "an admission webhook stopped answering",
    certificateExpired: (node: string): string => `the API server's certificate on ${node} expired`,
    etcdFull: "etcd ran out of space",
    namespaceDeleted: (name: string): string => `namespace ${name} was deleted`,
    labelRemoved: (label: string): string => `the node label ${label} was removed`,
    podsDeleted: (count: number, namespace: string): string => `${countText(count, "pod")} in ${namespace} ${was(count)} deleted`,
    step: (name: string): string => `step "${name}"`,
    stepOn: (name: string, victims: string): string => `step "${name}" (${victims})`,
    one: {
      destroyed: (who: string): string => `${who} lost its data`,
      unrouted: (who: string): string => `${who} lost its routes to pods`,
      ...done("was"),
    },
    many: {
      destroyed: (who: string): string => `${who} lost their data`,
      unrouted: (who: string): string => `${who} lost their routes to pods`,
      ...done("were"),
    },
  },
  noReason: "no reason given",

  words: {
    range: (value: string, low: string, high: string): string => `${value} (${low} to ${high})`,
    writes: (count: number): string => countText(count, "write"),
    availability: (share: string): string => `availability ≥ ${share}`,
    podsReached: (node: string): string => `pods on ${node} were reached again`,
    detection: {
      pending: (limit: string): string => `alarm noticed ≤ ${limit}`,
      firing: (limit: string): string => `alarm firing ≤ ${limit}`,
      received: (limit: string): string => `alarm delivered ≤ ${limit}`,
      acknowledged: (limit: string): string => `alarm acknowledged ≤ ${limit}`,
    },
    recovered: {
      writes: "writes recovered",
      reads: "reads recovered",
      service: "service recovered",
      data: "data was verified",
      redundancy: "full redundancy was back",
      normal: "normal operation was back",
    },
    notRecovered: {
      writes: "writes had not recovered",
      reads: "reads had not recovered",
      service: "service had not recovered",
      data: "data was not verified",
      redundancy: "full redundancy was not back",
      normal: "normal operation was not back",
    },
    /** Before how long that was so. */
    away: {
      writes: "writes failed",
      reads: "reads failed",
      service: "service was down",
      data: "data was not verified",
      redundancy: "redundancy was reduced",
      normal: "operation was not normal",
    },
    kept: {
      writes: "writes kept working",
      reads: "reads kept working",
      service: "service kept working",
      data: "data stayed whole",
      redundancy: "redundancy stayed full",
      normal: "operation stayed normal",
    },
    mismatched: (count: number): string => `${countText(count, "acknowledged write")} came back with another value or a lower revision`,
  },

  hold: {
    nextFaultCame: "the next fault came",
    samplingEnded: "sampling ended",
    theFaultOn: "the fault on",
    afterFault: (time: string): string => `${time} after the fault`,
    windowNotOver: (end: string, time: string, holdTime: string): string =>
      `${end} ${time} after the fault, before the hold window of ${holdTime} was over`,
    notBack: (probes: string, from: string, end: string, time: string): string =>
      `${probes} failed from ${from} and had not come back when ${end} ${time} after the fault`,
    notHeld: (probes: string, from: string, end: string, holdTime: string): string =>
      `${probes} succeeded again ${from}, but ${end} before that had held for ${holdTime}`,
    notKnownToHold: (probes: string, from: string, holdTime: string, lost: string): string =>
      `${probes} succeeded again ${from}, but ${lost} were not sampled since the fault, so nobody knows whether that held for ${holdTime}`,
    couldLast: (probes: string, lost: string): string =>
      `no interruption of ${probes} was seen, but one could have lasted to the end: ${lost} were not sampled`,
    held: (probes: string, holdTime: string): string => `${probes} held for ${holdTime} from then on`,
    heldToTheEnd: (probes: string): string => `${probes} held until sampling ended`,
    outage: (time: string, from: string): string => `${time} from ${from}`,
    more: (outages: string, more: number): string => `${outages} and ${more} more`,
    interrupted: (why: string, times: number, outages: string): string =>
      times === 1 ? `${why}; interrupted for ${outages}` : `${why}; interrupted ${times} times: ${outages}`,
    noOutage: "no outage",
    noProbe: "no probe measured it",
    noSamples: (probe: string): string => `probe "${probe}" has no samples after the fault`,
    notSampled: (probe: string): string => `probe "${probe}" was not sampled after the fault`,
    neverSucceeded: (probe: string): string => `probe "${probe}" never succeeded, not even before the fault`,
    couldHide: (probes: string, time: string): string =>
      `no interruption of ${probes} was seen, but one of up to ${time} could hide in what was not sampled`,
    neverLost: (probes: string, time: string): string =>
      `no request of ${probes} failed and no pause between answers was longer than ${time}`,
  },

  recovery: {
    noSamplesOf: (probes: string): string => `there are no samples of probe ${probes}`,
    nobodyLooked: "it was not sampled after the fault",
    notSeen: (time: string): string => `not seen in the ${time} after the fault`,
    notSeenBut: (time: string, detail: string): string => `not seen in the ${time} after the fault: ${detail}`,
    late: (detail: string): string => `${detail}; seen only after a later fault`,
    checkedAtEnd: (acked: number, lost: number): string =>
      `${countText(acked, "acknowledged write")} checked at the end of the run, ${lost} lost; members agree`,
    cachesNotChecked: "etcd's data was checked at the end of the run, the API servers' caches were not",
  },

  objective: {
    limit: (limit: string): string => `limit ${limit}`,
    atLeastWanted: (share: string): string => `objective ${share}`,
    exampleValue: "example value, not agreed with anybody",
    notMeasured: "not measured",
    notMeasuredBecause: (why: string): string => `not measured: ${why}`,
    moreThan: (time: string): string => `more than ${time}`,
    atLeast: (time: string): string => `at least ${time}`,
    noInterruption: (time: string): string => `no interruption seen (up to ${time})`,
    nothingBroken: "Nothing was broken, so nothing was measured.",
    stepBrokeNothing: (step: string): string => `The step "${step}" broke nothing, so nothing was measured.`,
    stillNot: (what: string, time: string, fault: string, limit: string): string => `${what} ${time} after ${fault} (${limit})`,
    stillNotFor: (fact: string, why: string): string => `${fact}: ${why}`,
    whyWithLimit: (why: string, limit: string): string => `${why} (${limit})`,
    unsure: (fault: string, time: string, limit: string): string =>
      `no interruption was seen after ${fault}, but one of up to ${time} may have gone unseen (${limit})`,
    unseen: (what: string, fault: string, time: string, limit: string): string =>
      `${what} after ${fault}; a pause of up to ${time} may have gone unseen (${limit})`,
    restored: (what: string, time: string, fault: string, limit: string): string => `${what} ${time} after ${fault} (${limit})`,
    lostLater: (what: string, time: string, from: string, fault: string, limit: string): string =>
      `${what} for ${time}, starting ${from} after ${fault} (${limit})`,
    othersShorter: (fact: string): string => `${fact}; other interruptions were shorter`,
    onBothSides: (fact: string, low: string, high: string): string => `${fact}; the true value lies between ${low} and ${high}`,
    dataNotChecked: "The data was not checked after the drill.",
    checkUnfinished: (why: string): string => `the data check did not finish: ${why}`,
    nothingAcknowledged: "No write was acknowledged, so none could be lost.",
    missing: (lost: number, acked: number, limit: string): string =>
      lost === 0
        ? `none of ${countText(acked, "acknowledged write")} was lost (${limit})`
        : `${lost} of ${countText(acked, "acknowledged write")} ${was(lost)} lost (${limit})`,
    missingOver: (lost: number, acked: number, time: string, limit: string): string =>
      `${time} of writes were lost, ${lost} of ${acked} acknowledged (${limit})`,
    lostTimeWithin: (time: string, limit: string): string => `${time} of writes were lost, within the ${limit} limit`,
    lostWithin: (lost: number, acked: number, limit: string): string =>
      `${lost} of ${countText(acked, "acknowledged write")} ${was(lost)} lost, within the limit of ${limit}`,
    provingLeftOut: (fact: string, time: string): string => `${fact}; the ${time} in which Firedrill proved the snapshot do not count`,
    noRequest: "No request was sampled after the fault.",
    answered: (share: string, requests: number, probe: string, fault: string, limit: string): string =>
      `${share} of ${countText(requests, "request")} of "${probe}" succeeded after ${fault} (${limit})`,
    undecided: (fact: string, requests: number): string => `${fact}; ${countText(requests, "request")} not sampled could decide either way`,
    unproved: "The fault was not confirmed, so nothing was measured.",
    incomplete: "The step was not completed, so this was not judged.",
  },

  detection,
  verdict: {
    word: {
      passed: "Passed",
      failed: "Failed",
      inconclusive: "Inconclusive",
      refused: "Refused",
      aborted: "Aborted",
      error: "Error",
    },
    says: (word: string, reason: string): string => `${word}: ${reason}`,
    leftBroken: (reason: string): string => `Still broken: ${reason}`,
    damaged: (journal: string, reason: string): string => `${journal}. What is left of it says: ${reason}`,
    noReason: "no reason was recorded.",
    /** A reason to go on with in a sentence. */
    goOn: (reason: string): string => reason.slice(0, 1).toLowerCase() + reason.slice(1),
  },

  reason: {
    runAgain: "Close other programs and run it again.",
    tooBusy: (time: string): string => `This machine was too busy to measure: ${time} were lost. Close other programs and run it again.`,
    busy: (time: string): string =>
      `This machine was busy: ${time} were not sampled, which may be why something took too long. Close other programs and run it again.`,
    noObjective: "No objective was set. Every check held, and every fault was shown to work.",
    stopped: (why: string): string => `the drill was stopped (${why})`,
    guardRefused: (detail: string): string => `the drill did not start: ${detail}`,
    notHealthyBefore: (title: string, seen: string): string =>
      `the cluster was unhealthy before the drill: check "${title}" failed: ${seen}`,
    guardStopped: (why: string): string => `a guard stopped the drill: ${why}`,
    couldNotGoOn: (why: string): string => `the drill stopped because of an error: ${why}`,
    lifelineDown: (name: string, failed: number, requests: number): string =>
      failed === requests
        ? `lifeline ${name} was down while the fault was in: nobody could have used it for the repair`
        : `lifeline ${name} failed ${failed} of ${countText(requests, "request")} while the fault was in`,
    leftBroken: (step: string, why: string): string => `"${step}" was not undone: ${why}`,
    faultLeftIn: (fault: string, why: string): string => `${fault}, and the undo failed: ${why}`,
    leftOpen: (step: string): string => `"${step}" was started, and no undo was recorded`,
    faultLeftOpen: (fault: string): string => `${fault}, and no undo was recorded`,
    leftBehind: (what: string): string => `the drill left something behind: ${what}`,
    leftBehindMore: (what: string, more: number): string => `the drill left something behind: ${what} and ${more} more`,
    hashesDiffer: (hashes: string): string => `Members hold different data at the same revision: ${hashes}.`,
    putBackLater: "The cluster was still broken when the run ended. Another process repaired it later.",
    notAccomplished: (step: string, why: string): string => `"${step}" could not be completed: ${why}`,
    notRedundant: (detail: string): string => `full redundancy was not back when the run ended: ${detail}`,
    checkFailedAfter: (title: string, seen: string): string => `check "${title}" failed after the drill: ${seen}`,
    checkFailedDuring: (title: string, seen: string): string => `check "${title}" failed during the drill: ${seen}`,
    checkUnclear: (title: string, seen: string): string => `check "${title}" could not be judged: ${seen}`,
    journalNotWhole: (problem: string): string => `the journal is damaged or incomplete: ${problem}`,
    sealMissing: "its seal is missing",
    runnerDied: "the firedrill process died during the drill, and a later one undid the faults",
    notFinished: "The run did not finish: its journal stops in the middle.",
    effectUnchecked: (step: string): string => `nobody checked whether "${step}" took effect`,
    effectUnproved: (step: string, why: string): string => `"${step}" had no confirmed effect: ${why}`,
    stepFailed: (step: string, why: string): string => `step "${step}" failed: ${why}`,
    neverBegan: (steps: string): string => `Never ran: ${steps}.`,
    nothingBroken: "Nothing was broken, so this run shows nothing.",
    lostWithoutObjective: (lost: number): string =>
      `${countText(lost, "acknowledged write")} ${was(lost)} lost, and no objective sets a limit`,
  },

  notShown: {
    clock:
      "All durations come from one monotonic clock on the runner; dates and times are those of its wall clock, which was not checked against another.",
    identity: "The operator's name is what the runner's system says; nobody's identity was checked.",
    effect: (step: string): string => `Whether "${step}" had its effect: it was not proved, so what followed may have other causes.`,
    noProbe: "No probe ran: nothing is known about service during the drill.",
    nothingSampled: (probes: string): string => `Nothing was sampled by probe ${probes}.`,
    resolution: (probes: string, every: string, deadline: string, threshold: string): string =>
      `Pauses up to ${threshold} without a failed request are not told from noise: asked every ${every}, waited up to ${deadline} (${probes}).`,
    anyEndpoint: (probes: string, endpoints: string): string =>
      `Service by ${probes} means that any of ${endpoints} answered; a client bound to one of them sees that one's row.`,
    rowAt: (probe: string, endpoint: string): string => `${probe} (${endpoint})`,
    stalled: (share: string, probe: string): string =>
      `What happened while the runner itself stood still: up to ${share} of the time was not sampled (probe "${probe}").`,
    noSentinel: "Loss of acknowledged writes: no sentinel was written during the drill.",
    sentinelUnchecked: "Loss of acknowledged writes: the sentinel's writes were not checked.",
    sentinelOnly:
      "Only the sentinel's own writes were compared one by one; other keys by each member's hash of the key space, which shows that members agree, not that nothing is missing.",
    checkUnfinished: (why: string): string => `Loss of acknowledged writes: the check did not finish (${why}).`,
    noScan: "Whether anything was left behind: no scan was made at the end.",
    oneMachine:
      "All members ran on one machine, sharing its disk, memory and clock: failures of real machines, disks and networks are not shown, and times may differ from yours.",
    containers:
      "All nodes were containers on one machine, sharing its kernel, disk, memory and clock: failures of real machines, disks and networks are not shown, and times may differ from yours.",
    oneSample: "One run is one sample: elections are timed at random, so another run will give another number.",
  },
};
