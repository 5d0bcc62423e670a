import { expect, test } from "vitest";
import { mentions } from "../../../test/support/message-values.ts";
import { inEnglish, runWith, type Some, some } from "../../../test/support/run-facts.ts";
import { ETCD_STORE, type SettledHarm } from "../../core/harm.ts";
import type { Collected } from "../fold/collect.ts";
import { checkHarms, harmCaveats } from "./judge.ts";

type Harm = SettledHarm;

const LOSS: Harm = {
  kind: "lost-data",
  subject: ETCD_STORE,
  status: "not-judged",
  count: 3,
  durationMs: 1,
  summary: "loss",
};
const outage = (subject: string, durationMs: number, more: Partial<Harm> = {}): Harm => ({
  ...LOSS,
  kind: "outage",
  step: "s1",
  subject,
  durationMs,
  summary: `${subject} failed`,
  ...more,
});
const UNFINISHED: Harm = { ...LOSS, kind: "unfinished-check", summary: "unfinished" };

const check = (facts: Some<Collected>, ...harms: Harm[]) =>
  inEnglish(checkHarms(some({ harms, collected: runWith(facts) })));
const doubt = (text: RegExp, more = {}) => ({
  verdict: "inconclusive",
  text: expect.stringMatching(text),
  ...more,
});

test("failed harm comes first, then each store's, with the objective that would judge it", () => {
  const ledgers = ["other", "db"].map((probe) => ({ probe, replication: null }));
  const harms = [
    LOSS,
    { ...LOSS, subject: "db" },
    UNFINISHED,
    outage("web", 1, { status: "failed" }),
  ];
  expect(check({ ledgers }, ...harms)).toEqual([
    { verdict: "missed", text: "web failed" },
    doubt(/^3 ack.*\{ rpo: LIMIT \}.*lostWrites: etcd,/, { lostWrites: 3 }),
    doubt(/^In "db".*probes: \[db\].*lostWrites: db,/),
    doubt(/^unfinished$/),
  ]);
});

test.each<[Harm[], string[], RegExp]>([
  [[outage("a", 1)], [], /a failed Add \{ rto: LIMIT, probes: \[a\] \}.*probe: a,/],
  [[outage("a", 1, { kind: "failed-requests" })], ["b"], /a failed Add \{ failedRequests:/],
  [
    [outage("a", 1), outage("b", 3), outage("a", 2)],
    ["a", "b"],
    /b failed.* 2 more.*exceeds.*\[b, a\]/,
  ],
])("unjudged probes are one doubt, about the longest harm (%#)", (harms, accepted, text) => {
  const accept = accepted.map((probe) => ({ probe }));
  expect(check({ run: { accept } }, ...harms)).toEqual([doubt(text)]);
});

test("the only caveat is the worst accepted harm", () => {
  const accepted = [1, 3, 2].map((ms) => outage(`p${ms}`, ms, { status: "accepted", by: "known" }));
  const harms = [outage("a", 9), UNFINISHED, outage("b", 99), LOSS, ...accepted];
  expect(inEnglish(harmCaveats(harms))).toEqual([mentions("known", "p3")]);
  expect(harmCaveats([LOSS, outage("a", 1, { status: "judged" })])).toEqual([]);
});
