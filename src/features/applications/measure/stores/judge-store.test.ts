import { expect, test } from "vitest";
import { countedStore, uncountedStore } from "../../../../../test/support/application-facts.ts";
import { inEnglish, type Some, some } from "../../../../../test/support/run-facts.ts";
import type { DataLedgerCheck } from "../../../../core/data/data-ledger.ts";
import type { ClaimChange, ReleaseCompared } from "../../core/release-records.ts";
import type { StoreChecked, StoreSigns } from "../../core/store-records.ts";
import { judgeStore } from "./judge-store.ts";

const RESTARTED: StoreSigns = {
  isRedis: false,
  hasVolume: true,
  hasEmptyDir: false,
  wasReplaced: true,
  wasRestarted: true,
  keptClaims: true,
  wasPromoted: false,
  hasReplicas: false,
};
const EMPTY_DIR = { hasVolume: false, hasEmptyDir: true };

function judge(lost: string, signs: Partial<StoreSigns>, claims: readonly ClaimChange[] = []) {
  const numbers = { acked: "1-9", lost };
  const check = {
    acked: 9,
    lost: 2,
    lostMs: 200,
    replication: "asynchronous",
    numbers,
  } as DataLedgerCheck;
  const rules = { rpoMs: 60_000, changesRelease: true };
  const { likely, verdict } = judgeStore(
    { workload: "shop/db", kind: "counted", check, signs: { ...RESTARTED, ...signs }, ...rules },
    [{ step: "s1", claims, secrets: [] }],
  );
  return [likely?.id, verdict];
}

test.each([
  ["8-9", { wasPromoted: true }, "asynchronous-replica", "met"],
  ["8-9", { hasReplicas: true, isRedis: true }, undefined, "met"],
  ["1-2", { hasReplicas: true }, undefined, "inconclusive"],
  ["1-2", {}, "outside-volume", "missed"],
  ["8-9", { isRedis: true, rollsOver: true as const }, "two-servers", "met"],
  ["1-2", EMPTY_DIR, "no-volume", "missed"],
  ["1-2", { ...EMPTY_DIR, wasReplaced: false, isRedis: true }, "no-persistence", "inconclusive"],
])("losing rows %s with %o has the cause %s, and a long RPO is %s", (lost, signs, ...expected) => {
  expect(judge(lost, signs)).toEqual(expected);
});

test.each([
  ["shop/db", "claim-replaced"],
  ["shop/web", "outside-volume"],
])("a replaced claim of %s gives the cause %s", (owner, id) => {
  expect(
    judge("1-2", {}, [{ claim: "shop/data", change: "replaced", workloads: [owner] }])[0],
  ).toBe(id);
});

const judged = (store: StoreChecked, release: Some<ReleaseCompared> = {}) =>
  inEnglish(judgeStore(store, [some({ claims: [], secrets: [], ...release })]));
const matching = (pattern: string | RegExp): unknown => expect.stringMatching(pattern);

test.each([
  ["cache", true, "declared a cache"],
  ["added", false, "new store"],
  ["removed", false, "store removed"],
] as const)("a store of the kind %s has no verdict", (kind, isClean, figure) => {
  const store = some<StoreChecked>({ workload: "shop/db", kind });
  expect(judged(store)).toMatchObject({ verdict: null, isClean, figure: matching(figure) });
});

test.each<[string, Some<StoreChecked>, string | null, string | undefined, RegExp]>([
  ["no RPO", {}, "missed", "0", /8-9\)\.$/],
  ["an RPO that is as long", { rpoMs: 200 }, "met", "200 ms", /8-9\)\.$/],
  ["a shorter RPO", { rpoMs: 199 }, "missed", "199 ms", /8-9\)\.$/],
  ["an earlier name", { formerly: "shop/old" }, "missed", "0", /formerly shop\/old/],
  ["an unread drill before", { followsGap: true }, "missed", "0", /earlier drill/],
])("a loss over 200 ms with %s", (_name, rules, verdict, limit, what) => {
  const result = judgeStore(countedStore(2, rules), []);
  expect([result.verdict, result.limit, result.isClean]).toEqual([verdict, limit, false]);
  expect(result.remark !== undefined).toBe("followsGap" in rules);
  expect(inEnglish(result)).toMatchObject({
    figure: "2 of 9 writes lost",
    what: matching(what),
    cause: matching("not found"),
  });
});

test("a loss within the RPO says why it doesn't pass if the oldest row is gone", () => {
  const store = countedStore(2, { rpoMs: 200 }, { numbers: { acked: "1-9", lost: "1-2" } });
  expect(judged(store)).toMatchObject({ verdict: "inconclusive", what: matching("oldest row") });
});

test("a loss of no measurable length still misses an RPO of 0", () => {
  expect(judgeStore(countedStore(1, { rpoMs: 0 }, { lostMs: 0 }), []).verdict).toBe("missed");
});

test.each([
  [true, 3000, "no write for 3 s"],
  [true, 2999, undefined],
  [false, 3000, undefined],
])("a store that lost nothing (release: %s) and paused for %i ms", (changesRelease, ms, remark) => {
  const result = judgeStore(countedStore(0, { changesRelease }, { longestPauseMs: ms }), []);
  expect([result.verdict, result.isClean]).toEqual(["met", true]);
  expect(inEnglish(result.remark) ?? undefined).toBe(remark);
});

const restarted = (isStore: boolean, keptVolume: boolean) => ({
  restarted: [
    { workload: "shop/other", isStore: true, keptVolume: false },
    { workload: "shop/db", isStore, keptVolume },
  ],
});
const newSecret = (workload: string) => ({ secrets: [{ secret: "pw", workloads: [workload] }] });
const [UNREAD, EXEMPT] = [{ kind: "unread" }, { isExempt: true }] as const;

test.each<[string, Some<StoreChecked>, Some<ReleaseCompared>, boolean, string | null]>([
  ["is left alone", {}, {}, true, null],
  ["is exempt", EXEMPT, {}, false, null],
  ["is exempt, but has an RPO", { ...EXEMPT, rpoMs: 0, changesRelease: false }, {}, true, null],
  ["is unread", UNREAD, newSecret("shop/other"), true, null],
  ["is unread after a fault", { ...UNREAD, changesRelease: false }, {}, true, null],
  ["is unread with a new password", UNREAD, newSecret("shop/db"), true, "Secret pw"],
  ["is exempt, and has a new password", EXEMPT, newSecret("shop/db"), false, null],
  ["is exempt, and restarted on its volume", EXEMPT, restarted(true, true), false, null],
  ["restarted on its volume", {}, restarted(true, true), true, "nothing shows"],
  ["restarted without its volume", EXEMPT, restarted(true, false), true, "probably gone"],
  ["did so, but is no known store", EXEMPT, restarted(false, false), false, null],
])("an uncounted store that %s", (_name, facts, release, isInDoubt, cause) => {
  const store = uncountedStore({ changesRelease: true, ...facts });
  const result = judgeStore(store, [some({ secrets: [], ...release })]);
  expect([result.verdict, result.isClean]).toEqual([isInDoubt ? "inconclusive" : null, false]);
  expect(inEnglish(result.cause)).toEqual(cause && matching(cause));
  expect(inEnglish(result.what)).toMatch(store.kind === "unread" ? "read back" : "not counted");
});
