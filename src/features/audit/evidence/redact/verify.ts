// Verifies a redacted copy against the signed original: the signed file list, the line digests that
// it covers, and every line.

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { RunRecord } from "../../../../core/records/record.ts";
import { isMarked } from "../../../../core/records/redaction-mark.ts";
import { judgeKey, type KnownKey } from "../../../../evidence/known-keys.ts";
import { findOtherVersion } from "../../../../evidence/other-version.ts";
import {
  DIGESTS_FILE,
  parseDigests,
  type RedactedJournal,
  readRedactedJournal,
} from "../../../../evidence/redacted-journal.ts";
import { derivedFiles } from "../../../../evidence/reports.ts";
import { parseSums } from "../../../../evidence/sums.ts";
import type { Check, CheckResults } from "../../../../evidence/verify/check.ts";
import {
  checkFiles,
  checkRebuilt,
  findDoubt,
  NOTHING_COMPARED,
} from "../../../../evidence/verify/files.ts";
import { checkLedger, redactionCaveats } from "../../../../evidence/verify/ledger.ts";
import { concludeChecks, LIMITS, type VerifyResult } from "../../../../evidence/verify/result.ts";
import { checkStoredResult } from "../../../../evidence/verify/stored-result.ts";
import type { TrustedInputs } from "../../../../evidence/verify/verifier.ts";
import { digestResult } from "../../../../measure/fold/result-digest.ts";
import { counted, type Message, say } from "../../../../text/say.ts";
import { sha256 } from "../../../../util/digest.ts";
import { version } from "../../../../util/version.ts";
import { ORIGINAL_SIGNATURE, ORIGINAL_SUMS } from "./run.ts";

/** Checks a redacted copy of a run's folder. */
export function verifyRedacted(dir: string, { keys, ledger }: TrustedInputs): VerifyResult {
  const digests = parseDigests(readTextFile(dir, DIGESTS_FILE) ?? "none");
  const journal = readRedactedJournal(readTextFile(dir, "events.jsonl") ?? "", digests ?? []);
  const started = journal.events.find((event) => event.type === "run.started");
  const finished = journal.events.findLast((event) => event.type === "run.finished");
  const rebuilt = journal.problem === null && started !== undefined ? derivedFiles(dir) : null;
  const versions = {
    ran: findOtherVersion(dir, journal.events) ?? version(),
    now: version(),
  };
  const files = checkFiles(dir, rebuilt, true, versions);
  const compared = rebuilt === null ? NOTHING_COMPARED : checkRebuilt(dir, rebuilt, versions);
  const recordText = compared.reworded.length === 0 ? rebuilt?.get("run.json") : undefined;
  const attempts = checkLedger(ledger, {
    run: started?.data.run ?? null,
    ledgerHead: started?.data.ledgerHead ?? null,
    head: journal.head,
  });
  const signature = checkSignature(
    dir,
    keys,
    finished === undefined ? null : Date.parse(finished.ts),
  );
  const checks: readonly Check[] = [
    ...files.checks,
    checkOriginal(dir, digests !== null),
    ...journalChecks(journal),
    ...checkStoredResult(dir, finished?.data, compared),
    ...compared.checks,
    ...(recordText === undefined ? [] : [checkSealedResult(journal, recordText)]),
    ...attempts.checks,
    ...signature.checks,
  ];
  return {
    run: started?.data.run ?? null,
    // The signature covers the original's files, and none of the copy's.
    ...concludeChecks(checks, findDoubt(files, compared, [])),
    notChecked: [
      ...redactionCaveats("events.jsonl", journal.redactedLines),
      say`the original run's other files (a redacted copy omits these files and keeps only their digests, in ${ORIGINAL_SUMS})`,
      ...files.notChecked,
      ...compared.notChecked,
      ...attempts.notChecked,
      ...signature.notChecked,
      ...(journal.events.some(({ type }) => type === "approval.used")
        ? [say`who approved the run (a redacted copy leaves out the signed approval)`]
        : []),
      say`the attestation and the review (a redacted copy leaves them out)`,
      ...LIMITS,
    ],
  };
}

/**
 * No digest covers what a redacted line says. The seal is never redacted, so the result must be the
 * one that the seal holds.
 */
function checkSealedResult({ events }: RedactedJournal, recordText: string): Check {
  const seal = events.at(-1);
  const ok =
    seal?.type === "run.sealed" &&
    !isMarked({ ...seal }) &&
    // We just generated the record, so it needs no validation.
    seal.data.resultDigest === digestResult(JSON.parse(recordText) as RunRecord);
  const detail = ok
    ? say`the outcome, verdicts and figures are those of the original`
    : say`a redacted line was edited: the outcome, a verdict or a figure is not the original's`;
  return { name: "original", ok, detail };
}

/** The original's file list must match this exact list of line digests. */
function checkOriginal(dir: string, wellFormed: boolean): Check {
  const sums = readTextFile(dir, ORIGINAL_SUMS);
  const name = "original";
  if (sums === null)
    return {
      name,
      ok: false,
      detail: say`${ORIGINAL_SUMS} is missing: the original run was never sealed, or the file was left out`,
    };
  if (!wellFormed)
    return {
      name,
      ok: false,
      detail: say`${DIGESTS_FILE} is missing or damaged: expected one digest per line`,
    };
  const { digests, problem } = parseSums(sums, ORIGINAL_SUMS);
  if (problem !== null) return { name, ok: false, detail: problem };
  const ok = digests.get(DIGESTS_FILE) === sha256(readFileSync(join(dir, DIGESTS_FILE)));
  const files = { file: DIGESTS_FILE, sums: ORIGINAL_SUMS };
  return {
    name,
    ok,
    detail: ok
      ? say`${files.file} matches its digest in ${files.sums}`
      : say`${files.file} does not match its digest in ${files.sums}`,
  };
}

function journalChecks({
  problem,
  events,
  redactedLines,
  sealed,
}: RedactedJournal): readonly Check[] {
  if (problem !== null)
    return [{ name: "journal", ok: false, detail: say`${"events.jsonl"}: ${problem}` }];
  const lines = events.length;
  return [
    {
      name: "journal",
      ok: true,
      detail: say`events.jsonl: ${counted(lines - redactedLines, "line")} unchanged, ${redactedLines} redacted, hash chain intact`,
    },
    {
      name: "sealed",
      ok: sealed,
      detail: sealed
        ? say`sealed after ${counted(lines - 1, "line")}`
        : say`events.jsonl ends at line ${lines} without its final seal entry, so either the file was truncated or the run never finished`,
    },
  ];
}

function checkSignature(
  dir: string,
  keys: readonly KnownKey[],
  finishedAt: number | null,
): CheckResults {
  const isSigned = existsSync(join(dir, ORIGINAL_SIGNATURE));
  if (keys.length === 0)
    return {
      checks: [],
      notChecked: [
        isSigned
          ? say`who signed the run (no public key was given: use --key or --keys)`
          : say`the signature (the run is unsigned)`,
      ],
    };
  const check = (ok: boolean, detail: Message): CheckResults => ({
    checks: [{ name: "signature", ok, detail }],
    notChecked: [],
  });
  if (!isSigned) return check(false, say`${ORIGINAL_SIGNATURE} is missing: the run is not signed`);
  const sums = existsSync(join(dir, ORIGINAL_SUMS))
    ? readFileSync(join(dir, ORIGINAL_SUMS))
    : Buffer.alloc(0);
  const signature = readFileSync(join(dir, ORIGINAL_SIGNATURE));
  const signedBy = keys.find(({ publicKey }) => publicKey.verify(sums, signature));
  if (signedBy === undefined)
    return check(
      false,
      say`${ORIGINAL_SIGNATURE} does not match ${ORIGINAL_SUMS}: one of the files was changed, or the run was signed with an unknown key`,
    );
  const { problem } = judgeKey(keys, signedBy.keyId, "run", finishedAt);
  return check(
    problem === null,
    problem ?? say`"${signedBy.name}" signed ${ORIGINAL_SUMS} (key ${signedBy.keyId})`,
  );
}

function readTextFile(dir: string, name: string): string | null {
  const file = join(dir, name);
  return existsSync(file) ? readFileSync(file, "utf8") : null;
}
