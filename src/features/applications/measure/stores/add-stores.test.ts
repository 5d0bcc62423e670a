import { expect, test } from "vitest";
import {
  compared,
  countedStore,
  uncountedStore,
  watched,
} from "../../../../../test/support/application-facts.ts";
import { at } from "../../../../../test/support/judged-run.ts";
import { saying } from "../../../../../test/support/message-values.ts";
import { inEnglish, runWith, some } from "../../../../../test/support/run-facts.ts";
import type { Timed } from "../../../../../test/support/synthetic-run.ts";
import type { Draft } from "../../../../measure/findings/draft.ts";
import type { Opinion } from "../../../../measure/judges/run-judge.ts";
import type { RestartedData } from "../../core/release-records.ts";
import { recordObstacle, type StoreChecked } from "../../core/store-records.ts";
import { addStores } from "./add-stores.ts";

const checked = (store: StoreChecked) => at(9, "store.checked", store);
const plain = (kind: "cache" | "removed") => checked(some({ workload: "shop/db", kind }));
const SKIPPED = at(9, "stores.skipped", recordObstacle("no store", "add one"));
const STARTED = at(1, "stores.started", { workloads: [] });

const add = (events: readonly Timed[], opinion: Opinion = {}, parameters = {}) =>
  addStores(opinion, runWith({ run: { parameters } }, events));
const check = (opinion: Opinion) => opinion.impactCheckers?.["stores"]?.(some({}));

test.each<[string, Timed, Draft["kind"], Draft["verdict"], Record<string, number>]>([
  ["no loss", checked(countedStore(0)), "check", "met", { ledgers: 1 }],
  ["a loss without an RPO", checked(countedStore(2)), "loss", "missed", { ledgers: 1, results: 2 }],
  [
    "an allowed loss",
    checked(countedStore(2, { rpoMs: 999 })),
    "loss",
    "met",
    { ledgers: 1, caveats: 1 },
  ],
  [
    "a larger loss",
    checked(countedStore(2, { rpoMs: 1 })),
    "loss",
    "missed",
    { ledgers: 1, results: 2 },
  ],
  [
    "an exempt store",
    checked(uncountedStore({ isExempt: true })),
    "check",
    null,
    { limitations: 1 },
  ],
  ["no count", checked(uncountedStore()), "doubt", "inconclusive", { limitations: 1, results: 1 }],
  ["a cache", plain("cache"), "check", null, { limitations: 1 }],
  ["a removed store", plain("removed"), "caveat", null, { limitations: 1 }],
  ["no store for an RPO", SKIPPED, "doubt", "inconclusive", { limitations: 1, results: 1 }],
])("where %s is reported", (_name, event, kind, verdict, counts) => {
  const opinion = add([event]);
  const { caveats, limitations, ledgers } = opinion;
  const results = check(opinion);
  expect(opinion.listDrafts?.([])).toMatchObject([{ kind, verdict }]);
  for (const [name, list] of Object.entries({ caveats, limitations, ledgers, results }))
    expect([name, list?.filter(Boolean).length]).toEqual([name, counts[name] ?? 0]);
  for (const result of results ?? []) expect(result).toMatchObject({ verdict, isItemized: true });
});

test.each<[Timed, string[]]>([
  [checked(countedStore(0)), ["limit"]],
  [checked(countedStore(2, { rpoMs: 999 })), ["isPartial", "limit", "cause", "advice"]],
  [checked(countedStore(2)), ["limit", "cause", "advice"]],
  [checked(uncountedStore({ isExempt: true })), ["cause", "advice"]],
  [checked(uncountedStore({ rpoMs: 1 })), ["advice"]],
  [plain("cache"), []],
])("a store's finding has only the fields that apply (%#)", (event, fields) => {
  const [draft = {}] = add([event]).listDrafts?.([]) ?? [];
  const { kind: _kind, verdict: _verdict, weight: _weight, event: name, ...rest } = draft as Draft;
  expect(name).toBe("store shop/db");
  expect(Object.keys(rest)).toEqual(["subject", "what", "figure", ...fields]);
  expect(Object.values(rest)).not.toContain(undefined);
});

test("rows that were written and never checked are a limitation", () => {
  const opinion = { limitations: ["other"], caveats: ["caveat"] };
  expect(add([watched("a")], opinion)).toBe(opinion);
  expect(inEnglish(add([watched("a"), STARTED], opinion))).toMatchObject({
    limitations: saying("other", "not checked"),
    caveats: ["caveat"],
  });
  expect(add([STARTED, checked(countedStore(0))]).limitations).toEqual([]);
});

test("a workload whose store is in doubt loses its full tick, under either name", () => {
  const drafts = ["shop/db met", "old met", "clean met", "shop/db missed"].map((each) => {
    const [subject, verdict] = each.split(" ");
    return { subject, verdict } as Draft;
  });
  const stores = [uncountedStore({ formerly: "old" }), countedStore(0, { workload: "clean" })];
  const all = add(stores.map(checked), { listDrafts: () => drafts }).listDrafts?.([]) ?? [];
  expect(all.slice(0, 4).map(({ isPartial }) => isPartial)).toEqual([
    true,
    true,
    undefined,
    undefined,
  ]);
});

test("the record has rows only if there is a workload or a store", () => {
  expect(add([SKIPPED]).recordFields?.([])).toEqual({});
  expect(add([plain("cache")]).recordFields?.([]).workloads).toMatchObject([{ name: "shop/db" }]);
});

const LEFT_OUT = watched("shop/db", { role: "left-out" });
const restarted = (more: Partial<RestartedData> = {}) =>
  compared(5, {
    restarted: [
      { workload: "a" },
      { workload: "shop/db", isStore: true, keptVolume: false, ...more },
    ],
  });
const OTHER = checked(countedStore(0, { workload: "b" }));

test.each<[string, Timed[], boolean]>([
  ["lost its volume", [LEFT_OUT, restarted(), OTHER], true],
  ["kept it", [LEFT_OUT, restarted({ keptVolume: true })], false],
  ["is no known store", [LEFT_OUT, restarted({ isStore: false })], false],
  ["was not the restarted one", [LEFT_OUT, restarted({ workload: "b" }), compared(6, {})], false],
  ["is a cache", [LEFT_OUT, restarted(), OTHER, plain("cache")], false],
  ["is selected after all", [watched("shop/db"), restarted()], false],
])("a workload that is left out, and %s", (_name, events, isInDoubt) => {
  const verdicts = (parameters: object) =>
    (check(add(events, {}, parameters)) ?? []).map(({ verdict }) => verdict);
  expect(verdicts({ caches: "" })).toEqual(isInDoubt ? ["inconclusive", "inconclusive"] : []);
  expect(verdicts({})).toEqual([]);
});
