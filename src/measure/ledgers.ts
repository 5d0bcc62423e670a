// Describes the results of data ledger probes.
import { type DataLedgerCheck, isDataLedgerProbe } from "../core/data/data-ledger.ts";
import type { ObjectiveSpec } from "../core/objective.ts";
import { recordedProblem } from "../core/records/recorded.ts";
import { asClause, sentence } from "../text/layout.ts";
import { counted, oneOrMany, say, type Text } from "../text/say.ts";
import type { Collected } from "./fold/collect.ts";

/** Keyed by probe; null if its rows were never read back. */
export type DataLedgers = ReadonlyMap<string, DataLedgerCheck | null>;

const REPLICATION = {
  synchronous: say`synchronous replication`,
  "semi-synchronous": say`semi-synchronous replication`,
  asynchronous: say`no synchronous replica`,
};

export function dataLedgersByProbe({
  rows,
  ledgers,
}: Pick<Collected, "rows" | "ledgers">): DataLedgers {
  const probes = rows.filter(({ type }) => isDataLedgerProbe(type));
  return new Map(
    probes.map(({ probe }) => [probe, ledgers.find((check) => check.probe === probe) ?? null]),
  );
}

/** The data ledgers that an RPO objective names, or all if it names no probe. */
export function boundDataLedgers({ probes }: ObjectiveSpec, dataLedgers: DataLedgers): DataLedgers {
  return new Map(
    [...dataLedgers].filter(([probe]) => probes.length === 0 || probes.includes(probe)),
  );
}

/** A limit that names its databases says nothing about etcd. */
export function limitsEtcdLoss(spec: ObjectiveSpec, dataLedgers: DataLedgers): boolean {
  return spec.probes.length === 0 || boundDataLedgers(spec, dataLedgers).size === 0;
}

export function lostRows(checks: readonly DataLedgerCheck[]): number {
  return checks.reduce((sum, { lost }) => sum + lost, 0);
}

/** Prefixes a sentence with the data ledger's name and its database's replication mode. */
export function dataLedgerSentence(
  { probe, replication }: Pick<DataLedgerCheck, "probe" | "replication">,
  text: Text,
): Text {
  const where =
    replication === null
      ? say`in "${probe}"`
      : say`in "${probe}", with ${REPLICATION[replication]}`;
  return sentence(say`${where}, ${asClause(text)}{@scope}`);
}

export function dataLedgerFinding(check: DataLedgerCheck): Text {
  const { complete, acked, lost } = check;
  if (!complete)
    return dataLedgerSentence(
      check,
      say`the data check did not finish: ${recordedProblem(check) ?? say`no reason given`}`,
    );
  return dataLedgerSentence(
    check,
    lost === 0
      ? say`none of ${counted(acked, "acknowledged write")} was lost`
      : say`${lost} of ${counted(acked, "acknowledged write")} ${oneOrMany(lost, "was", "were")} lost`,
  );
}

/** The first few of "1-40, 52, …". */
export function truncateRanges(numbers: string): string {
  const ranges = numbers.split(", ", 6);
  return [...ranges.slice(0, 5), ...(ranges.length > 5 ? ["…"] : [])].join(", ");
}

export function dataLedgerFailures(check: DataLedgerCheck): readonly Text[] {
  const { doubled, reordered, numbers } = check;
  const twice = say`${counted(doubled, "write")} appeared more than once when read back: ${truncateRanges(numbers.doubled)}`;
  const early = say`${counted(reordered, "write")} appeared out of order: ${truncateRanges(numbers.reordered)}`;
  return [...(doubled > 0 ? [twice] : []), ...(reordered > 0 ? [early] : [])].map((text) =>
    dataLedgerSentence(check, text),
  );
}
