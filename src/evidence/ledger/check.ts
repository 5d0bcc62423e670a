// All checks of `ledger verify`: the hash chain, and the runs beside the ledger.

import { basename } from "node:path";
import { CRLF_PROBLEM } from "../../core/line-ends.ts";
import type { LedgerChecked } from "../../report/history/ledger-text.ts";
import { counted, type Message, say } from "../../text/say.ts";
import { isWithin } from "../../util/period.ts";
import { redactionCaveats } from "../verify/ledger.ts";
import { checkAgainstRuns, readAnchors } from "./anchors.ts";
import { readPackPeriod } from "./pack-period.ts";
import { isRedactedLedger, type LedgerRead, readLedgerFile } from "./read.ts";

export interface LedgerOptions {
  /** One line must have this digest. */
  readonly head?: string | undefined;
  /** The first day, as YYYY-MM-DD, whose attempts must still have their folders. */
  readonly since?: string | undefined;
  /** The user named the ledger's file, so it may be a copy without any of its runs. */
  readonly mayStandAlone?: boolean;
}

/** Checks a ledger file against the run folders in `reportsDir`. */
export function checkLedger(
  file: string,
  reportsDir: string,
  { head, since = "", mayStandAlone = false }: LedgerOptions,
): LedgerChecked {
  const ledger = readLedgerFile(file);
  const anchors = readAnchors(reportsDir, isRedactedLedger(file));
  const { problems, open, withoutFolder } = checkAgainstRuns(ledger, anchors);
  const all = [...ledger.problems, ...problems, ...headProblem(ledger, head)];
  const period = readPackPeriod(reportsDir);
  const hasFolders = !mayStandAlone || anchors.runs.length > 0 || period !== null;
  const groups = Map.groupBy(hasFolders ? withoutFolder : [], ({ startedAt }) => {
    if (period !== null && !isWithin(period, startedAt)) return "outside";
    return startedAt < since ? "earlier" : "missing";
  });
  const [outside = [], earlier = [], missing = []] = (
    ["outside", "earlier", "missing"] as const
  ).map((group) => groups.get(group));
  const excused = [
    outside.length > 0 &&
      say`${counted(outside.length, "finished attempt")} outside the pack's period, ${period?.name ?? ""}`,
    earlier.length > 0 &&
      say`${counted(earlier.length, "finished attempt")} without a run folder, from before ${since}`,
    !hasFolders &&
      say`whether lines were removed at the end of the ledger (there are no run folders next to the ledger to compare it with)`,
  ].filter((each) => each !== false);
  return {
    schema: "firedrill.dev/ledger-check/v1",
    ok: all.length === 0 && missing.length === 0,
    ...(all.length === 1 && all[0] === CRLF_PROBLEM ? { unreadable: true } : {}),
    lines: ledger.lines.length,
    attempts: new Set(ledger.entries.map(({ run }) => run)).size,
    runs: anchors.runs.length,
    head: ledger.head,
    problems: all,
    missing,
    open,
    notChecked: [
      ...redactionCaveats(basename(file), ledger.redactedLines),
      ...excused,
      ...listLimits(head),
    ],
  };
}

function headProblem(ledger: LedgerRead, head: string | undefined): readonly Message[] {
  if (head === undefined) return [];
  const wanted = head.toLowerCase().replace(/^sha256:/, "");
  if (ledger.head === wanted || ledger.lines.some(({ digest }) => digest === wanted)) return [];
  return [
    say`no entry has the digest ${head}: lines were removed or edited after you saved that digest, or this is a different ledger`,
  ];
}

function listLimits(head: string | undefined): readonly Message[] {
  return [
    ...(head === undefined
      ? [
          say`whether the ledger and its runs were all rewritten to match each other (to check, pass --head with a ledger digest that you saved elsewhere)`,
        ]
      : []),
    say`the runs' own files and signatures (use: firedrill report verify)`,
    say`the ledger's timestamps (they come from the runner's own clock)`,
  ];
}
