import { expect, test } from "vitest";
import { tableRows } from "../../../../test/support/inspections.ts";
import { saying } from "../../../../test/support/message-values.ts";
import { messageText } from "../../../text/say.ts";
import { judgeContents } from "./contents.ts";
import { type Amount, findingText } from "./inspection.ts";

const BIG = tableRows("big", 100_000);
const rows = (count: number, more: Partial<Amount> = {}) => tableRows("t", count, more);
const objects = (count: number) => rows(count, { unit: "objects" });
const volume = (
  part: string,
  unit: "files" | "bytes",
  count: number,
  live: number | null = null,
): Amount => ({
  part,
  name: "",
  unit,
  count,
  live,
});
const OBJECTS = { ...BIG, unit: "objects" } as const;
const CRM = { part: "Database crm" };

function judge(
  now: Amount[] | null,
  before: Amount[] = [],
  ignore: string[] = [],
): readonly string[] {
  const { findings } = judgeContents(now, judgeContents(before, [], []).rows, ignore);
  return findings.map(
    (each) => `${each.question} ${each.answer}: ${messageText(findingText(each))}`,
  );
}

test.each<[string, now: Amount[], before: Amount[], string[]]>([
  ["two thirds of last time", [BIG, rows(20)], [BIG, rows(30)], []],
  ["less", [BIG, rows(19)], [BIG, rows(30)], ["warning: t in"]],
  ["half of the original", [BIG, rows(15, { live: 30 })], [], []],
  ["less than half", [BIG, rows(14, { live: 30 })], [], ["warning: t in"]],
  ["half of a database is left", [rows(50)], [rows(100)], ["warning"]],
  ["less of it is left", [rows(49)], [rows(100)], ['--ignore "t"', "warning"]],
  ["most of the original is gone", [rows(3, { live: 41_000 })], [], ["enough no", "warning"]],
  ["most files are gone", [volume("v", "files", 3, 100)], [], ['--ignore "v"', "warning"]],
  ["a tiny table shrinks", [BIG, rows(1)], [BIG, rows(9)], []],
  ["a small table shrinks", [BIG, rows(1)], [BIG, rows(10)], ["warning"]],
  ["a tiny table is emptied", [BIG, rows(0)], [BIG, rows(1)], ["warning"]],
  ["99 rows are gone", [BIG, rows(0)], [BIG, rows(99)], ["warning"]],
  ["100 rows are gone", [BIG, rows(0)], [BIG, rows(100)], ["enough no"]],
  ["a few objects are gone", [OBJECTS, objects(0)], [OBJECTS, objects(9)], []],
  ["many objects are gone", [OBJECTS, objects(0)], [OBJECTS, objects(100)], ["warning"]],
  ["a kind of object is gone", [OBJECTS], [OBJECTS, objects(100)], []],
  [
    "the original had the table",
    [BIG, rows(0, { lost: "table", live: 5 })],
    [],
    ["enough no: t in Database shop is missing"],
  ],
  [
    "the original had rows",
    [BIG, rows(0, { lost: "rows", live: 5 })],
    [],
    ["enough no: t in Database shop is empty"],
  ],
  ["an empty table is dropped", [BIG], [BIG, rows(0)], []],
  [
    "the main table of 99 is dropped",
    [rows(1)],
    [rows(1), tableRows("main", 99)],
    ["warning: Database shop has", "warning: main"],
  ],
  [
    "the main table of 100 is dropped",
    [rows(1)],
    [rows(1), tableRows("main", 100)],
    ['--ignore "main"', "warning: Database shop has"],
  ],
  ["a third is dropped", [rows(200)], [rows(200), tableRows("main", 100)], ["warning: main"]],
  ["one of two databases is gone", [BIG], [BIG, rows(5, CRM)], ['--ignore "Database crm"']],
  ["the only database is renamed", [BIG], [rows(5, CRM)], ["warning: Database crm"]],
  [
    "a database is empty, and its original is not",
    [BIG, rows(0, { ...CRM, live: 5 })],
    [],
    ["enough no"],
  ],
  [
    "a database was always empty",
    [BIG, rows(0, { ...CRM, live: 0 })],
    [BIG, rows(0, CRM)],
    ["warning"],
  ],
  [
    "a volume is gone",
    [BIG],
    [BIG, volume("v", "files", 5), volume("v", "bytes", 5)],
    ["warning: v is missing"],
  ],
  ["a volume has only empty files", [volume("v", "files", 5), volume("v", "bytes", 0)], [], []],
  [
    "a volume has shrunk",
    [volume("v", "files", 1, 99), volume("v", "bytes", 1, 65_536)],
    [],
    ["warning"],
  ],
  ["a small volume has shrunk", [volume("v", "bytes", 1, 65_535)], [], []],
])("%s", (_name, now, before, expected) => {
  expect(judge(now, before)).toEqual(saying(...expected, "enough yes"));
});

const kind = (name: string, count: number, live: number | null = null, part = "etcd"): Amount => ({
  part,
  name,
  unit: "objects",
  count,
  live,
});
const keys = (total: number, durable: number): Amount[] => [
  { ...kind("", total), unit: "keys" },
  { ...kind("durable keys", durable), unit: "keys" },
];
const namespace = (name: string): Amount => kind("Secret", 60, null, `Namespace ${name}`);
const FEW = kind("services", 5, 5);

test.each<[string, now: Amount[], before: Amount[], ignore: string | null]>([
  ["most keys are gone", keys(900, 49), keys(900, 100), "durable keys"],
  ["only keys that expire are gone", keys(100, 100), keys(900, 100), null],
  ["the last rehearsal had an API server", keys(9, 9), [kind("secrets", 500)], null],
  ["most objects are gone", [kind("secrets", 49)], [kind("secrets", 100)], "secrets"],
  ["half of the objects are left", [kind("secrets", 50)], [kind("secrets", 100)], null],
  ["the main kind is gone", [FEW], [FEW, kind("secrets", 100)], "secrets"],
  ["another kind replaced it", [kind("configmaps", 100)], [kind("secrets", 100)], null],
  ["Jobs were pruned", [FEW, kind("Job", 1)], [FEW, kind("Job", 900)], null],
  ["reports were pruned", [FEW], [FEW, kind("policyreports.wgpolicyk8s.io", 900)], null],
  ["the cluster has far more", [kind("secrets", 3, 100)], [], "secrets"],
  [
    "the cluster has a kind that it lacks",
    [FEW, kind("deployments.apps", 0, 100)],
    [],
    "deployments.apps",
  ],
  [
    "that kind has a long group",
    [FEW, kind("ingresses.networking.k8s.io", 0, 100)],
    [],
    "ingresses.networking.k8s.io",
  ],
  ["that kind is an add-on's", [FEW, kind("packagemanifests.coreos.com", 0, 400)], [], null],
  ["most namespaces are gone", [namespace("a")], ["b", "c", "a"].map(namespace), "Namespace b"],
  [
    "namespaces were replaced",
    ["a", "d", "e"].map(namespace),
    ["a", "b", "c"].map(namespace),
    null,
  ],
])("a cluster's backup: %s", (_name, now, before, ignore) => {
  const failures = (ignored: string[]) =>
    judge(now, before, ignored).filter((line) => line.startsWith("enough no"));
  expect(failures([])).toEqual(ignore === null ? [] : saying(`--ignore "${ignore}"`));
  expect(failures([ignore ?? ""])).toEqual([]);
});

test("an empty or uncounted backup has that as its only finding", () => {
  expect(judge([rows(0)], [rows(500)])).toEqual(saying("enough no: no table has a row"));
  expect(judge(null)).toEqual(saying("enough unknown"));
});

test("ignore excuses only what it names", () => {
  expect(judge([rows(3)], [rows(500)], ["t"])).toEqual(saying("warning", "enough yes"));
  expect(judge([BIG], [BIG, rows(5, CRM)], [CRM.part])).toEqual(saying("enough yes"));
  expect(judge([BIG, volume("a", "bytes", 0), volume("b", "bytes", 0)], [], ["a"])).toEqual(
    saying("enough no"),
  );
});

test.each([
  [9, []],
  [11, ["enough warning: 2 more"]],
])("%i warnings don't push a failure off the list", (count, more) => {
  const shrunk = Array.from({ length: count }, (_each, index) =>
    tableRows(`s${index}`, 1, { live: 99 }),
  );
  const listed = shrunk.slice(0, 9).map(({ name }) => name);
  expect(judge([...shrunk, rows(0, { lost: "rows" })])).toEqual(
    saying("enough no", ...listed, ...more, "enough yes"),
  );
});

test("totals come first, then the largest tables", () => {
  expect(judgeContents([rows(1), BIG, volume("v", "files", 5)], [], []).rows).toMatchObject([
    { name: "", count: 100_001, live: null },
    { part: "v" },
    { name: "big" },
    { name: "t" },
  ]);
});
