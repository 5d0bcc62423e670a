// Decides whether harm (such as an outage or lost data) fails a run, makes it inconclusive, or only
// adds a caveat to its headline. settle.ts has already matched each harm to an objective.

import { ETCD_STORE, type SettledHarm } from "../../core/harm.ts";
import { declaredProbe } from "../../core/records/customers.ts";
import { asClause, sentence, storedEnglish } from "../../text/layout.ts";
import { counted, oneOrMany, say, type Text } from "../../text/say.ts";
import { type Checked, type CheckResult, results } from "../checkers/checker.ts";
import type { Collected } from "../fold/collect.ts";
import { joinSentences } from "../fold/words.ts";
import { dataLedgerSentence } from "../ledgers.ts";

type Settled = SettledHarm<Text>;

export function checkHarms({ harms, collected }: Checked): readonly CheckResult[] {
  const failed = harms.filter(({ status }) => status === "failed").map(({ summary }) => summary);
  const open = harms.filter(blocksPass);
  const data = open
    .filter(({ step }) => step === undefined)
    .map(
      (harm): CheckResult => ({
        verdict: "inconclusive",
        text: describeUnjudgedData(harm, collected),
        ...(harm.kind === "lost-data" && harm.subject === ETCD_STORE && { lostWrites: harm.count }),
      }),
    );
  return [
    ...results("missed", failed),
    ...data,
    ...results("inconclusive", describeUnjudgedProbes(open, collected)),
  ];
}

export function blocksPass({ status }: Settled): boolean {
  return status === "not-judged";
}

function describeUnjudgedData(
  { kind, subject, count, summary }: Settled,
  { ledgers }: Collected,
): Text {
  if (kind !== "lost-data") return summary;
  const dataLedger = ledgers.find(({ probe }) => probe === subject);
  const lost = say`${counted(count, "acknowledged write")} ${oneOrMany(count, "was", "were")} lost, and no objective sets a limit`;
  const fact = dataLedger === undefined ? sentence(lost) : dataLedgerSentence(dataLedger, lost);
  const objective =
    dataLedger === undefined ? "{ rpo: LIMIT }" : `{ rpo: LIMIT, probes: [${subject}] }`;
  return joinSentences(fact, describeAdvice(objective, `lostWrites: ${subject}`));
}

function describeUnjudgedProbes(open: readonly Settled[], { run }: Collected): readonly Text[] {
  const harms = worstFirst(open.filter(({ step }) => step !== undefined));
  const [worst] = harms;
  if (worst === undefined) return [];
  const isBeyond = run.accept?.some(({ probe }) => probe === declaredProbe(worst.subject)) === true;
  const probes = [...new Set(harms.map(({ subject }) => declaredProbe(subject)))];
  const key = worst.kind === "outage" ? "rto" : "failedRequests";
  const advice = describeAdvice(
    `{ ${key}: LIMIT, probes: [${probes.join(", ")}] }`,
    `probe: ${declaredProbe(worst.subject)}`,
  );
  return [
    [
      describeUnjudged(worst, harms.length - 1),
      ...(isBeyond ? [say`This impact exceeds what "spec.accept" allows.`] : []),
      advice,
    ].reduce(joinSentences),
  ];
}

function describeAdvice(objective: string, accepted: string): Text {
  return say`Add ${objective} to spec.objectives, or ${`{ ${accepted}, reason: WHY }`} to spec.accept.`;
}

function describeUnjudged({ summary }: Settled, more: number): Text {
  const fact = say`Not judged: ${asClause(summary)}`;
  return more === 0 ? fact : joinSentences(fact, say`The report lists ${more} more.`);
}

function worstFirst(harms: readonly Settled[]): readonly Settled[] {
  const isData = ({ step }: Settled): number => Number(step === undefined);
  return harms.toSorted((a, b) => isData(b) - isData(a) || b.durationMs - a.durationMs);
}

/** For the headline: the worst harm that the playbook accepts. */
export function harmCaveats(harms: readonly Settled[]): readonly Text[] {
  return worstFirst(harms.filter(({ status }) => status === "accepted"))
    .slice(0, 1)
    .map(({ summary, by = "" }) => say`Accepted (${storedEnglish(by)}): ${asClause(summary)}`);
}
