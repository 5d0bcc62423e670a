// Makes a run inconclusive if a StatefulSet lost all its pods with a node, and no probe sent it
// requests. Kubernetes doesn't move such pods off a lost node, and nothing else would show that
// they stayed down.

import { isDataLedgerProbe } from "../../core/data/data-ledger.ts";
import { isApplicationProbe } from "../../core/records/customers.ts";
import { say } from "../../text/say.ts";
import { quotedList } from "../fold/words.ts";
import { type Checked, type CheckResult, doubtWithAdvice } from "./checker.ts";

export function checkStranded({
  collected: { steps, rows, placed },
}: Checked): readonly CheckResult[] {
  const asking = new Set(
    rows
      .filter(({ type }) => isApplicationProbe(type) || isDataLedgerProbe(type))
      .map(({ probe }) => probe),
  );
  const isAsked = (name: string): boolean =>
    [...asking].some(
      (id) => placed.find(({ probe }) => probe === id)?.workloads?.includes(name) ?? true,
    );
  const stranded = steps.flatMap(({ intent }) =>
    intent?.goal === "survive" ? (intent.reach?.stranded ?? []) : [],
  );
  const names = stranded.filter((name) => !isAsked(name));
  if (names.length === 0) return [];
  const doubt = {
    what: say`${quotedList(names)} lost all pods, and no probe shows a recovery while the node was down.`,
    advice: say`To measure the recovery, add a probe that sends requests, or watch StatefulSets too.`,
  };
  return [doubtWithAdvice(doubt)];
}
