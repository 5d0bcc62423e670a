// Answers "Does it hold enough data?" from counts: the backup's own, the live original's, and the
// last rehearsal's.
import { z } from "zod";
import { joinTexts } from "../../../text/lists.ts";
import { counted, say, type Text } from "../../../text/say.ts";
import { formatSize } from "../../../util/size.ts";
import { type Amount, amountShape, type BackupFinding, finding } from "./inspection.ts";
import { isVolatileKind } from "./volatile-kinds.ts";

/** A row without a name is its part's total. `earlier` is the last rehearsal's count. */
export const contentShape = amountShape.extend({ earlier: z.number().nullable() });
export type Content = z.output<typeof contentShape>;

/** Named rows beyond these count in the totals only. */
const MAX_ROWS = 2000;
const MAX_NOTED = 10;
/**
 * A count below these fractions has shrunk sharply. The live threshold is lower because the
 * original has had time to grow.
 */
const SHARE_OF_EARLIER = 2 / 3;
const SHARE_OF_LIVE = 1 / 2;
/** Smaller counts fluctuate that much every day. */
const MIN_COMPARED: Readonly<Record<Amount["unit"], number>> = {
  rows: 10,
  files: 10,
  objects: 10,
  keys: 10,
  bytes: 64 * 1024,
};
/** Smaller tables that become empty are usually queues or locks. */
const MIN_LOST_ROWS = 100;
/** Such as "widgets.example.com", but not "deployments.apps" or "ingresses.networking.k8s.io". */
const ADD_ON_KIND = /\..*\.[^.]+(?<!\.k8s\.io)$/;

/** Categories are judged separately: a namespace's objects don't make up for its empty volumes. */
const CATEGORIES: Readonly<Record<Amount["unit"], "tables" | "volumes" | "objects">> = {
  rows: "tables",
  files: "volumes",
  bytes: "volumes",
  objects: "objects",
  keys: "objects",
};
const ALL_EMPTY = {
  tables: say`no table has a row`,
  volumes: say`every volume is empty`,
  objects: say`the backup contains none of your objects`,
};

export interface Contents {
  readonly rows: readonly Content[];
  readonly findings: readonly BackupFinding[];
}

/**
 * Compares the backup's counts with the live ones and the earlier ones. `ignore` lists parts and
 * tables that may be empty or missing.
 */
export function judgeContents(
  amounts: readonly Amount[] | null,
  earlier: readonly Content[],
  ignore: readonly string[],
): Contents {
  if (amounts === null)
    return {
      rows: [],
      findings: [finding("enough", "unknown", say`its contents were not counted`)],
    };
  const before = new Map(earlier.map((row) => [rowKey(row), row.count]));
  const named = amounts.filter(({ name }) => name !== "").toSorted((a, b) => b.count - a.count);
  const rows = [...partTotals(amounts), ...named].map((row) => ({
    ...row,
    earlier: before.get(rowKey(row)) ?? null,
  }));
  const isJudged = ({ part, name }: Amount): boolean =>
    !ignore.includes(part) && !ignore.includes(name);
  const [judged, totals] = [rows.filter(isJudged), rows.filter(isTotal)];
  const empty = findEmptyCategories(totals, isJudged);
  const changes =
    empty.length > 0
      ? []
      : [...compareParts(judged), ...findMissing(rows, earlier.filter(isJudged), earlier)];
  const isExplained = empty.length > 0 || changes.some(({ answer }) => answer === "no");
  const problems = [
    ...empty,
    ...(isExplained ? [] : findMostlyLost(judged, listGoneKinds(rows, earlier).filter(isJudged))),
    ...changes.filter(({ answer }) => answer === "no"),
    ...changes.filter(({ answer }) => answer !== "no"),
  ];
  const more = problems.length - MAX_NOTED;
  return {
    rows: rows.slice(0, totals.length + MAX_ROWS),
    findings: [
      ...problems.slice(0, MAX_NOTED),
      ...(more > 0
        ? [finding("enough", "warning", say`${counted(more, "more difference")} not listed`)]
        : []),
      ...(empty.length === 0
        ? [finding("enough", "yes", say`it holds ${describeContents(rows)}`)]
        : []),
    ],
  };
}

function rowKey({ part, name, unit }: Amount): string {
  return JSON.stringify([part, name, unit]);
}

function isTotal({ name }: Amount): boolean {
  return name === "";
}

function sum(counts: readonly number[]): number {
  return counts.reduce((all, count) => all + count, 0);
}

function partTotals(amounts: readonly Amount[]): readonly Amount[] {
  return [...Map.groupBy(amounts, (row) => rowKey({ ...row, name: "" })).values()].flatMap(
    (group) => {
      const [first] = group;
      if (first === undefined) return [];
      const live = group.flatMap((row) => row.live ?? []);
      const count = sum(group.map((row) => row.count));
      return [
        group.find(isTotal) ?? {
          part: first.part,
          name: "",
          unit: first.unit,
          count,
          live: live.length === 0 ? null : sum(live),
        },
      ];
    },
  );
}

/** A completely empty backup fails regardless of `ignore`. */
function findEmptyCategories(
  totals: readonly Content[],
  isJudged: (row: Amount) => boolean,
): readonly BackupFinding[] {
  const advice = say`check that the backup job reads from the right source`;
  const isEmpty = (rows: readonly Content[]): boolean => rows.every(({ count }) => count === 0);
  if (totals.length === 0)
    return [finding("enough", "no", say`the backup contains none of your data`, advice)];
  return [...Map.groupBy(totals, ({ unit }) => CATEGORIES[unit])].flatMap(([sort, rows]) =>
    isEmpty(rows) && (isEmpty(totals) || rows.some(isJudged))
      ? [finding("enough", "no", ALL_EMPTY[sort], advice)]
      : [],
  );
}

/** The kinds of objects that the last rehearsal counted, and of which this backup has none. */
function listGoneKinds(rows: readonly Content[], earlier: readonly Content[]): readonly Content[] {
  // A rehearsal without an API server counts no objects.
  if (!rows.some(({ unit }) => unit === "objects")) return [];
  const held = new Set(rows.map(rowKey));
  return earlier
    .filter((row) => row.unit === "objects" && !held.has(rowKey(row)))
    .map((row) => ({ ...row, count: 0, live: null, earlier: row.count }));
}

/**
 * Fails a database, volume, namespace or etcd that has under half of what it should have, and a
 * backup that has under half of the objects of all its namespaces.
 */
function findMostlyLost(
  judged: readonly Content[],
  gone: readonly Content[],
): readonly BackupFinding[] {
  // Only a volume has no named rows. Other totals include what is ignored or volatile.
  const counts = [...judged, ...gone].filter((row) =>
    isTotal(row) ? row.unit === "files" : row.unit !== "objects" || !isVolatileKind(row.name),
  );
  const parts = new Set(judged.map(({ part }) => part));
  const held = counts.filter(({ part }) => parts.has(part));
  const lost = [...Map.groupBy(held, (row) => rowKey({ ...row, name: "" })).values()].flatMap(
    findLargestLoss,
  );
  if (lost.length > 0)
    return lost.map(({ part, name }) =>
      finding("enough", "no", say`${part} has lost most of its data`, ignoreAdvice(name || part)),
    );
  return findLargestLoss(counts.filter(({ unit }) => unit === "objects")).map(({ part }) =>
    finding("enough", "no", say`the backup has lost most of its objects`, ignoreAdvice(part)),
  );
}

/** The row that lost the most, if the rows together have lost over half. Otherwise empty. */
function findLargestLoss(rows: readonly Content[]): readonly Content[] {
  for (const source of ["earlier", "live"] as const) {
    const known = rows.filter((row) => isComparable(row, source));
    const wanted = sum(known.map((row) => row[source] ?? 0));
    const lost = (row: Content): number => (row[source] ?? 0) - row.count;
    if (wanted >= MIN_LOST_ROWS && sum(known.map(({ count }) => count)) < wanted / 2)
      return known.toSorted((a, b) => lost(b) - lost(a)).slice(0, 1);
  }
  return [];
}

function isComparable(row: Content, source: "earlier" | "live"): boolean {
  const isObjects = row.unit === "objects";
  // New namespaces and kinds make up for those that they replace.
  if (source === "earlier") return row.earlier !== null || isObjects;
  // An empty table or an add-on may be younger than the backup, or the add-on has its own store.
  return row.live !== null && (row.count > 0 || (isObjects && !ADD_ON_KIND.test(row.name)));
}

function compareParts(rows: readonly Content[]): readonly BackupFinding[] {
  return [...Map.groupBy(rows, ({ part }) => part)].flatMap(([part, own]) => {
    const totals = own.filter(isTotal);
    if (totals.every(({ count }) => count === 0)) {
      const other = totals.map(describeOther).find((text) => text !== null);
      return other === undefined
        ? [finding("enough", "warning", say`${part} is empty`)]
        : [finding("enough", "no", say`${part} is empty; ${other}`, ignoreAdvice(part))];
    }
    // Report a smaller total only if no individual table explains it.
    const inTables = own.filter((row) => !isTotal(row)).flatMap(compareRow);
    return inTables.length > 0 ? inTables : totals.flatMap(compareRow).slice(0, 1);
  });
}

function compareRow(row: Content): readonly BackupFinding[] {
  const { name, unit, count, earlier, live } = row;
  if (row.lost !== undefined) {
    const had = say`the live original has ${formatAmount(live ?? 0, unit)}`;
    const note =
      row.lost === "table"
        ? say`${rowName(row)} is missing; ${had}`
        : say`${rowName(row)} is empty; ${had}`;
    return [finding("enough", "no", note, ignoreAdvice(name))];
  }
  const hasShrunk = (other: number | null, share: number): boolean =>
    other !== null &&
    (other >= MIN_COMPARED[unit] || (unit === "rows" && count === 0)) &&
    count < other * share;
  const other = describeOther({
    ...row,
    earlier: hasShrunk(earlier, SHARE_OF_EARLIER) ? earlier : null,
    live: hasShrunk(live, SHARE_OF_LIVE) ? live : null,
  });
  if (other === null) return [];
  const note = say`${rowName(row)} has ${formatAmount(count, unit)}; ${other}`;
  // Only the last rehearsal shows that the rows are older than the backup.
  const isLost = unit === "rows" && count === 0 && (earlier ?? 0) >= MIN_LOST_ROWS;
  return [
    isLost ? finding("enough", "no", note, ignoreAdvice(name)) : finding("enough", "warning", note),
  ];
}

/**
 * Fails a backup that lost one of several databases, or a table that held much of its database.
 * Anything else is a warning, since it can change with a release.
 */
function findMissing(
  rows: readonly Content[],
  judged: readonly Content[],
  earlier: readonly Content[],
): readonly BackupFinding[] {
  const [keys, parts] = [new Set(rows.map(rowKey)), new Set(rows.map(({ part }) => part))];
  const gone = judged.filter((row) =>
    isTotal(row)
      ? !parts.has(row.part) && row.unit !== "files"
      : parts.has(row.part) && row.unit === "rows" && !keys.has(rowKey(row)),
  );
  const shrunk = new Set(
    rows
      .filter((row) => isTotal(row) && row.count < (row.earlier ?? 0) * SHARE_OF_EARLIER)
      .map(({ part }) => part),
  );
  const hadSeveral = earlier.filter(isTotal).length > 1;
  return gone
    .filter(({ count }) => count > 0)
    .map((row) => {
      const note = say`${rowName(row)} is missing; the last rehearsal had ${formatAmount(row.count, row.unit)}`;
      const isLost =
        row.unit === "rows" &&
        (isTotal(row) ? hadSeveral : row.count >= MIN_LOST_ROWS && shrunk.has(row.part));
      return isLost
        ? finding("enough", "no", note, ignoreAdvice(row.name || row.part))
        : finding("enough", "warning", note);
    });
}

function describeOther({ earlier, live, unit }: Content): Text | null {
  if (earlier !== null && earlier > 0)
    return say`the last rehearsal had ${formatAmount(earlier, unit)}`;
  return live !== null && live > 0 ? say`the live original has ${formatAmount(live, unit)}` : null;
}

function ignoreAdvice(name: string): Text {
  return say`check the backup job, or accept the difference with --ignore "${name}"`;
}

export function rowName({ part, name }: Amount): Text {
  return name === "" ? part : say`${name} in ${part}`;
}

export function formatAmount(count: number, unit: Amount["unit"]): Text {
  switch (unit) {
    case "rows":
      return say`${counted(count, "row")}`;
    case "files":
      return say`${counted(count, "file")}`;
    case "objects":
      return say`${counted(count, "object")}`;
    case "keys":
      return say`${counted(count, "key")}`;
    case "bytes":
      return formatSize(count);
  }
}

/** Words the totals, as in "1,204 rows" or "19 objects, 50 files, 1000 KiB". */
export function describeContents(rows: readonly Content[]): Text {
  const units = [...Map.groupBy(rows.filter(isTotal), ({ unit }) => unit)];
  return joinTexts(
    units.map(([unit, totals]) => formatAmount(sum(totals.map(({ count }) => count)), unit)),
    ",",
  );
}
