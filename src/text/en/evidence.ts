// What `report verify`, `report pack`, `report review` and the ledger's commands print around what was found.
import { countText, plural } from "../../text/count.ts";

export const evidence = {
  ok: "ok",
  fail: "FAIL",
  of: (what: string, why: string): string => `${what}: ${why}`,
  notChecked: (what: string): string => `not checked: ${what}`,

  /** What is checked, by the name that JSON has. */
  checks: {
    complete: "complete",
    "files present": "files present",
    "files unchanged": "files unchanged",
    "nothing added": "nothing added",
    journal: "journal",
    sealed: "sealed",
    "run.json": "run.json",
    reports: "reports",
    identity: "identity",
    ledger: "ledger",
    signature: "signature",
    key: "key",
    envelope: "envelope",
    attestation: "attestation",
    approval: "approval",
    approver: "approver",
    operator: "operator",
    review: "review",
    "reviewed run": "reviewed run",
    "review signature": "review signature",
    "review key": "review key",
    original: "original",
  },

  verify: {
    holds: "holds, as far as checked",
    doesNotHold: (why: string): string => `DOES NOT HOLD: ${why}`,
    allHold: (runs: number): string => `${runs} runs: all hold`,
    someDoNot: (runs: number, failed: number): string => `${runs} runs: ${failed} ${failed === 1 ? "does" : "do"} not hold`,
  },

  ledger: {
    holds: (file: string, scope: string): string => `✓ holds: ${file}: ${scope}`,
    doesNotHold: (file: string, scope: string): string => `✗ does not hold: ${file}: ${scope}`,
    scope: (lines: number, attempts: number, folders: number): string =>
      `${plural(lines, "line")}, ${plural(attempts, "attempt")}, held against ${plural(folders, "run folder")}`,
    open: (run: string): string => `not closed: ${run} (still running, or its runner died: firedrill status)`,
    head: (digest: string): string => `head ${digest}`,
    merged: (file: string, lines: number, sources: number): string =>
      `${file}: ${countText(lines, "line")} of ${countText(sources, "source")}`,
  },

  pack: {
    written: (file: string, runs: number, quarter: string, holding: number): string =>
      `${file}: ${plural(runs, "run")} of ${quarter}, ${holding} ${holding === 1 ? "holds" : "hold"} as far as checked`,
    doesNotHold: (folder: string, why: string): string => `does not hold: ${folder}: ${why}`,
    leftOut: (folder: string, why: string): string => `left out: ${folder}: ${why}`,
    salts: (file: string): string => `${file}: removed values and their salts; keep it, and do not hand it out`,
  },

  review: {
    none: (run: string): string => `${run}: not reviewed`,
    decision: { accepted: "accepted", "accepted-with-findings": "accepted-with-findings", rejected: "rejected" },
    severity: { critical: "critical", high: "high", medium: "medium", low: "low" },
    title: (run: string, decision: string, by: string, at: string): string => `${run}: ${decision} by ${by}, ${at}`,
    ranIt: (name: string): string => `${name}, who also ran the drill`,
    reported: (title: string, to: string): string => `${title}, reported to ${to}`,
    revision: (revision: number, key: string): string =>
      `revision ${revision}, ${key} (signatures are checked by: firedrill report verify)`,
    notSigned: "not signed",
    signed: (key: string): string => `signed by key ${key}`,
    signedOwn: (key: string): string => `signed by key ${key}, which signed the run, too`,
    retestOf: (run: string): string => `retest of ${run}`,
    counts: (findings: number, open: number, overdue: number): string => `${plural(findings, "finding")}, ${open} open, ${overdue} overdue`,
    finding: (id: string, severity: string, title: string, parts: string): string => `${id}  ${severity}  ${title}: ${parts}`,
    openFor: (days: number): string => `open for ${plural(days, "day")}`,
    closed: {
      fixed: (days: number): string => `fixed after ${plural(days, "day")}`,
      accepted: (days: number): string => `accepted after ${plural(days, "day")}`,
    },
    closedBy: (closed: string, who: string): string => `${closed} by ${who}`,
    due: (day: string): string => `due ${day}`,
    overdue: (days: number): string => `OVERDUE by ${plural(days, "day")}`,
    owner: (name: string): string => `owner ${name}`,
    retestedBy: (run: string): string => `retested by ${run}`,
  },
};
