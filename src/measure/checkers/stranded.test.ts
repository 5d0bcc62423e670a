import { expect, test } from "vitest";
import { mentions } from "../../../test/support/message-values.ts";
import { inEnglish, runWith, type Some, some } from "../../../test/support/run-facts.ts";
import type { Collected } from "../fold/collect.ts";
import { checkStranded } from "./stranded.ts";

const reach = { stranded: ["shop/db"] };
const SURVIVE = { goal: "survive" } as const;
const rows = (...types: string[]) => ({ rows: types.map((type) => ({ type, probe: type })) });
const asks = (...workloads: string[]) => ({
  placed: [{ probe: "other" }, { probe: "service", workloads }],
});

test.each<[string, Some<Collected>, boolean]>([
  ["no probe", {}, true],
  ["a probe of etcd", rows("etcd-write"), true],
  ["a probe that may ask it", rows("http"), false],
  ["a ledger", rows("command-ledger"), false],
  ["a probe that asks it", { ...rows("service"), ...asks("shop/db") }, false],
  ["one that asks another", { ...rows("service"), ...asks("shop/web") }, true],
  ["that, and one that may ask it", { ...rows("service", "http"), ...asks("shop/web") }, false],
  [
    "a fault that it need not survive",
    { steps: [{}, { intent: { reach } }, { intent: SURVIVE }] },
    false,
  ],
])("whether a stranded workload is a doubt with %s", (_name, facts, isDoubt) => {
  const steps = [{ intent: { ...SURVIVE, reach } }];
  const collected = runWith({ steps, ...facts });
  expect(inEnglish(checkStranded(some({ collected })))).toMatchObject(
    isDoubt ? [{ verdict: "inconclusive", text: mentions("shop/db") }] : [],
  );
});
