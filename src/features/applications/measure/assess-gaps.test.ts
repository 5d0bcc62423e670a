import { expect, test } from "vitest";
import {
  compared,
  countedStore,
  released,
  uncountedStore,
  watched,
} from "../../../../test/support/application-facts.ts";
import { at } from "../../../../test/support/judged-run.ts";
import { inEnglish, runWith, type Some, some } from "../../../../test/support/run-facts.ts";
import type { Timed } from "../../../../test/support/synthetic-run.ts";
import type { Collected } from "../../../measure/fold/collect.ts";
import type { StoreChecked } from "../core/store-records.ts";
import { assessGaps } from "./assess-gaps.ts";

/** What was not checked, each as "KIND NAME". */
function listGaps(events: readonly Timed[], facts: Some<Collected> = {}): readonly string[] {
  const { notChecked = [] } = assessGaps(runWith(facts, events));
  return notChecked.flatMap(({ kind, of, names }) => names.map((name) => `${of ?? kind} ${name}`));
}

const checked = (store: StoreChecked) => at(9, "store.checked", store);
const plain = (kind: "cache" | "added" | "removed") => checked(some({ workload: "shop/db", kind }));
const restarted = (workload: string, isStore: boolean) =>
  compared(5, { restarted: [{ workload, isStore }] });
const leftOut = (name: string, stateSign: "store" | "none") =>
  watched(name, { role: "left-out", traits: { stateSign } });
const COUNTED = checked(countedStore(0));

test("a run without an application has no opinion", () => {
  expect(assessGaps(runWith())).toEqual({});
});

test.each<[string, Timed[], string[]]>([
  ["a selected workload", [watched("a", { traits: { stateSign: "store" } })], []],
  ["one that nothing asks", [watched("a", { unasked: "no port" })], ["workload a"]],
  ["one that is left out", [leftOut("a", "none")], ["workload a"]],
  ["a store that is left out", [leftOut("a", "store")], ["data a", "workload a"]],
  ["a route", [watched("a", { untested: [{ subject: "/x" }] })], ["request /x"]],
  ["a counted store", [COUNTED], []],
  ["a cache", [plain("cache")], []],
  ["a new store", [plain("added")], []],
  ["a removed store", [plain("removed")], ["data shop/db"]],
  ["an uncounted store", [COUNTED, checked(uncountedStore({ workload: "b" }))], ["data b"]],
  ["a restarted store", [plain("cache"), restarted("b", true)], ["data b"]],
  [
    "a counted store's replica",
    [plain("cache"), COUNTED, leftOut("a", "none"), restarted("b", true)],
    ["workload a"],
  ],
  ["other restarted data", [COUNTED, restarted("b", false)], ["data b"]],
  ["a renamed store", [checked(countedStore(0, { formerly: "b" })), restarted("b", false)], []],
  [
    "a restarted store that is left out",
    [COUNTED, leftOut("a", "none"), leftOut("b", "none"), restarted("b", true)],
    ["data b", "workload a", "workload b"],
  ],
])("what goes unchecked with %s", (_name, events, gaps) => {
  expect(listGaps([released(3), ...events])).toEqual(gaps);
});

test("an image is unchecked if no pod ran it, and no parameter names it", () => {
  const images = [
    { name: "used" },
    ...["idle", "probe"].map((name) => ({ name, isLoaded: true, isUnused: true as const })),
  ];
  const facts = { run: { parameters: { image: "probe" } }, facts: { deployed: { images } } };
  expect(listGaps([watched("a")], facts)).toEqual(["image idle"]);
  expect(listGaps([watched("a")], { facts: {} })).toEqual([]);
});

test("a changed Service or route is checked by a probe that asked it to the end", () => {
  const unexercised = ["Service a", "Service b", "Ingress c", "Service c"].map((each) => {
    const [kind = "", name = ""] = each.split(" ");
    return { kind, name };
  });
  const placed = [
    { probe: "a", subject: "a" },
    { probe: "b", subject: "b" },
    { probe: "c", subject: "c", route: { name: "Ingress c" } },
  ];
  const events = [released(3, { unexercised }), at(4, "probe.retired", some({ probe: "b" }))];
  expect(listGaps(events, { placed })).toEqual(["Service b", "Service c"]);
});

test.each<[Parameters<typeof released>[1] | null, string | undefined, string[]]>([
  [null, undefined, []],
  [{}, undefined, []],
  [{ idle: ["shop/a"] }, undefined, ["a pod.*=all,-shop/a"]],
  [{ idle: ["shop/a"] }, "", ["=all,-shop/a"]],
  [{ ignored: ["shop/a", "shop/b"] }, "all,-shop/a", ["operator.*=all,-shop/a,-shop/b\\.$"]],
])(
  "new pods that never ran (%j) are a doubt unless %j leaves them out",
  (changed, chosen, advice) => {
    const run = { parameters: chosen === undefined ? {} : { workloads: chosen } };
    const events = [watched("shop/a"), ...(changed === null ? [] : [released(3, changed)])];
    const results = assessGaps(runWith({ run }, events)).methodCheckers?.["new pods"]?.(some({}));
    expect(inEnglish(results)).toMatchObject(
      advice.map((each) => ({
        verdict: "inconclusive",
        text: expect.stringContaining("never ran"),
        finding: { advice: expect.stringMatching(each) },
      })),
    );
  },
);

test("a release whose objects could not be compared is a doubt", () => {
  const check = (more: object) =>
    assessGaps(runWith({}, [released(3), compared(5, more)])).methodCheckers?.[
      "release compared"
    ]?.(some({}));
  expect([check({}), check({ isUnread: true })]).toMatchObject([[], [{ verdict: "inconclusive" }]]);
});

test("the work of a rolled-out workload without requests is unchecked", () => {
  const workers = ["a", "b", "c", "kept"].map((name) => watched(name, { probes: [] }));
  const edited = [
    { workload: "a", hasNewCommand: true, variables: [] },
    { workload: "b", hasNewCommand: false, variables: [] },
  ];
  const workloads = { replaced: ["web", "a", "b"], added: ["c"] };
  const events = [watched("web"), ...workers, released(3, { workloads }), compared(5, { edited })];
  expect(listGaps(events)).toEqual(["changed-work a", "work b", "work c"]);
});
