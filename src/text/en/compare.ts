// Runs and quarters held against each other, and objectives over time, for a terminal.
import { countText, plural } from "../../text/count.ts";

export const compare = {
  first: "first",
  second: "second",
  outcomeChanged: (a: string, b: string): string => `The outcome changed: ${a}, then ${b}.`,
  notComparable: (why: string): string => `Not comparable: ${why}.`,
  objectives: "Objectives",
  nothingElse: "Nothing else differs in what the runs recorded.",
  differs: "What else differs",
  /** A single pair of runs shows a difference between those two; why is another question. */
  caveat: "Each run is one measurement: what differs beyond the resolution may still be chance.",
  kind: {
    playbook: "playbook",
    parameter: "parameter",
    plan: "plan",
    probe: "probe",
    version: "version",
    constant: "constant",
    tool: "tool",
    rule: "rule",
  },
  noAttemptIn: (a: string, b: string): string => `No attempt in ${a} or ${b}.`,
  noAttempt: "no attempt",
  attempts: (count: number, outcomes: string): string => `${plural(count, "attempt")}: ${outcomes}`,
  outcomeCount: (count: number, outcome: string): string => `${count} ${outcome}`,
  unclosed: "not closed",
  range: (low: string, high: string, runs: number): string => `${low} to ${high} (${runs} runs)`,
  missed: (values: string, missed: number): string => `${values}; ${missed} missed`,

  trend: {
    title: (playbook: string, objective: string): string => `${playbook}: ${objective}`,
    none: "No run in this folder has an objective.",
    limit: (value: string): string => `limit ${value}`,
    changed: (what: string): string => `not comparable with the one above: ${what} changed`,
    metrics: (file: string, playbooks: number): string => `${file}: ${countText(playbooks, "playbook")}`,
  },
};
