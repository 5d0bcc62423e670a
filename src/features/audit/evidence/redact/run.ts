// Makes redacted copies of run folders and the ledger. See docs/verify.md for the
// design and its limits.

import { copyFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { RunStarted } from "../../../../core/records/run-started.ts";
import {
  type Aliases,
  addAliases,
  findTokens,
  REDACTION_FILE,
} from "../../../../evidence/aliases.ts";
import { readStoredRecord } from "../../../../evidence/other-version.ts";
import { DIGESTS_FILE } from "../../../../evidence/redacted-journal.ts";
import { renderAs, writeReports } from "../../../../evidence/reports.ts";
import { SUMS_FILE, SUMS_SIGNATURE_FILE, sha256Sums } from "../../../../evidence/sums.ts";
import { readJournal } from "../../../../journal/journal.ts";
import type { LedgerEntry } from "../../../../journal/ledger-chain.ts";
import type { Message } from "../../../../text/say.ts";
import { isObject, parseJson } from "../../../../util/json.ts";
import { version } from "../../../../util/version.ts";
import { isAmendment } from "../../../runbooks/measure/answers.ts";
import { filterMessage, PLAIN_FILTER } from "./filter.ts";
import { type LineRedaction, redactJournal, redactLedgerLine } from "./lines.ts";
import { redactRecord } from "./record.ts";
import { type RedactNames, type RedactRules, redactText } from "./rules.ts";
import type { Tokens } from "./tokens.ts";

/** The original's signed file list, which is copied unchanged. */
export const ORIGINAL_SUMS = `original.${SUMS_FILE}`;
export const ORIGINAL_SIGNATURE = `original.${SUMS_SIGNATURE_FILE}`;

export interface Redaction extends RedactRules, Pick<LineRedaction, "ledgerDigest"> {
  readonly tokens: Tokens;
  /** The same in every run of a pack. */
  readonly clusters: Aliases;
}

/** Letters for the clusters of these runs, in order. Those that outlive a run come first. */
export function nameClusters(
  folders: readonly string[],
  { fields, words, tokens }: Pick<Redaction, "fields" | "words" | "tokens">,
): Aliases {
  const names = folders
    .flatMap((folder) => {
      const [first] = readJournal(join(folder, "events.jsonl")).events;
      return first?.type === "run.started" ? first.data.target : [];
    })
    .filter(({ name }) => name !== "" && (fields.has("target") || words.includes(name)))
    .toSorted((a, b) => Number(a.throwAway) - Number(b.throwAway))
    .map(({ name }) => tokens.tokenOf(name));
  return addAliases({}, names);
}

/**
 * Collects names from all runs and the ledger up front, so that one run's operator is also redacted
 * in another run's note.
 */
export function collectNames(
  folders: readonly string[],
  ledger: readonly LedgerEntry[],
): RedactNames {
  const names = {
    operator: new Set<string>(),
    host: new Set<string>(),
    target: new Set<string>(),
    key: new Set<string>(),
  };
  const addresses = new Set<string>();
  for (const folder of folders) {
    for (const event of readJournal(join(folder, "events.jsonl")).events) {
      if (event.type === "run.started") {
        names.operator.add(event.data.operator);
        if (event.data.playbook.owner !== null) names.operator.add(event.data.playbook.owner);
        names.host.add(event.data.host.name).add(event.data.host.bootId);
        for (const name of listTargetNames(event.data)) names.target.add(name);
      }
      if (event.type === "approval.used")
        names.operator.add(event.data.approver.name).add(event.data.operator.name);
      if (event.type === "alarm.seen" && event.data.by !== undefined)
        names.operator.add(event.data.by);
      if (event.type === "recover.started") names.operator.add(event.data.by);
      if (
        (event.type === "remark" || event.type === "runbook.answered" || isAmendment(event)) &&
        event.data.by !== "firedrill"
      )
        names.operator.add(event.data.by);
      if (event.type === "probe.placed") addresses.add(event.data.host);
      if (event.type === "probes.started" && event.data.sentinel !== null)
        names.key.add(event.data.sentinel.prefix);
    }
  }
  for (const { operator, target } of ledger) {
    names.operator.add(operator);
    // "local:NAME"
    names.target.add(target.slice(target.indexOf(":") + 1));
  }
  return {
    operator: [...names.operator],
    host: [...names.host],
    target: [...names.target],
    key: [...names.key],
    address: [...addresses],
  };
}

function listTargetNames({ target, invocation }: RunStarted): readonly string[] {
  const contexts = (invocation?.flags ?? []).filter(([flag]) => flag === "context");
  return [target.name, ...contexts.map(([, name]) => name)];
}

/**
 * Writes a redacted copy of a run's folder to a new folder. Throws if a journal line is not a JSON
 * object.
 */
export function redactRun(from: string, to: string, redaction: Redaction): void {
  mkdirSync(to, { recursive: true });
  const rules = lineRules(redaction);
  const redacted = redactJournal(readFileSync(join(from, "events.jsonl"), "utf8"), rules);
  writeFileSync(join(to, "events.jsonl"), redacted.text);
  writeFileSync(join(to, DIGESTS_FILE), redacted.digests.map((digest) => `${digest}\n`).join(""));
  const originals = [
    [SUMS_FILE, ORIGINAL_SUMS],
    [SUMS_SIGNATURE_FILE, ORIGINAL_SIGNATURE],
  ] as const;
  for (const [name, kept] of originals)
    if (existsSync(join(from, name))) copyFileSync(join(from, name), join(to, kept));
  const used = new Set(findTokens(redacted.text));
  const marker = {
    schema: "firedrill.dev/redaction/v1",
    /** The Firedrill version that wrote these reports. */
    version: version(),
    fields: [...redaction.fields].sort(),
    words: redaction.words.length,
    lines: redacted.lines,
    redactedLines: redacted.redactedLines,
    values: redacted.values,
    clusters: Object.fromEntries(
      Object.entries(redaction.clusters).filter(([token]) => used.has(token)),
    ),
    leftOut:
      "attestation and review of the original: both name people or targets, and neither can be changed",
  };
  writeFileSync(join(to, REDACTION_FILE), `${JSON.stringify(marker, null, 1)}\n`);
  const stored = readStoredRecord(from, readJournal(join(from, "events.jsonl")));
  if (stored !== null)
    writeFileSync(join(to, "run.json"), renderAs(redactRecord(stored, to, rules), "json"));
  writeReports(to);
  writeFileSync(join(to, SUMS_FILE), sha256Sums(to));
}

/**
 * The ledger with only what may leave; its chain can be followed by the digests that redacted lines
 * state.
 */
export function redactLedger(text: string, redaction: Redaction): string {
  const rules = lineRules(redaction);
  return text
    .split("\n")
    .flatMap((line) => (isObject(parseJson(line)) ? `${redactLedgerLine(line, rules)}\n` : []))
    .join("");
}

/** A problem of the original ledger, without the names of files and sources. */
export function redactProblem(problem: Message, { tokens: { tokenOf } }: Redaction): Message {
  return filterMessage(problem, "masked", { ...PLAIN_FILTER, tokenOf });
}

function lineRules(redaction: Redaction): LineRedaction {
  return {
    replace: redactText(redaction),
    tokenOf: redaction.tokens.tokenOf,
    dropLostExamples: redaction.fields.has("key"),
    ledgerDigest: redaction.ledgerDigest,
  };
}
