import { expect, test } from "vitest";
import { loadRegistry } from "../../../app/registry.ts";
import { WRITE } from "../../../core/probe.ts";
import { parsePlaybook } from "../../../playbook/parse.ts";
import { reasonText } from "../../../text/advised.ts";
import { messageText } from "../../../text/say.ts";
import type { Answers } from "../core/records.ts";
import { openBook } from "../probes/book.ts";
import { logAnswers } from "./answers.ts";
import { findUnsafeSteps } from "./guards.ts";
import { judgeWriters } from "./writers.ts";

const registry = await loadRegistry();
const argv = ["true"];
const STEPS: Record<string, object> = {
  cut: { drill: "site-outage" },
  fence: { drill: "site-fence", with: { argv, check: argv, lift: argv } },
  promote: { drill: "site-switch", with: { argv } },
  follow: { drill: "site-switch", with: { argv, becomes: "standby" } },
  command: { drill: "command", with: { argv, undo: argv, effect: { argv } } },
};

test.each([
  ["cut a, fence a, promote b", /^$/],
  ["fence a, promote b, follow a, fence b, promote a", /^$/],
  ["promote b", /while "a" can still write/],
  ["fence b, promote b", /while "a" can still write/],
  ["cut a, command b", /while "a" can still write/],
  ["fence a, promote b, follow a, promote a", /while "b" can still write/],
  ["fence a, promote b, fence b, promote a, promote b", /while "a" can still write/],
  ["fence b, promote a", /"a" will be the writer at that point/],
  ["follow a", /"a" will be the writer at that point/],
  ["cut b, fence a, promote b", /an earlier step cuts off/],
  ["fence c", /no site "c"/],
  ["fence", /"site" is missing/],
])("with the writer at a: %s", (steps, problem) => {
  const method = steps.split(", ").map((step, index) => ({
    name: `step ${index}`,
    ...STEPS[step.split(" ")[0] ?? ""],
    site: step.split(" ")[1],
  }));
  const spec = {
    sites: { a: {}, b: {} },
    probes: { rows: { type: "site-ledger", database: "app" } },
    method,
  };
  const parsed = parsePlaybook(
    JSON.stringify({
      apiVersion: "firedrill.dev/v2",
      kind: "Playbook",
      metadata: { name: "p", title: "p" },
      spec,
    }),
    "p.yaml",
    registry,
    { set: {} },
  );
  const found =
    "playbook" in parsed
      ? findUnsafeSteps(parsed.playbook, registry, "a")
      : parsed.problems.map(({ message }) => message);
  expect(found.map((each) => messageText(reasonText(each))).join()).toMatch(problem);
});

test.each([
  ["readOnly", "writable", "b", "Firedrill did not see the other site replicating"],
  ["fenced", "writable", "b", "Firedrill did not see the other site replicating"],
  ["readOnly", "readOnly", null, 'lift the fence at "a" (./unfence)'],
  ["writable", "writable", null, "Both sites"],
  ["unknown", "writable", null, 'whether "a" accepts writes'],
] as const)("a is %s and b is %s", (a, b, writer, text) => {
  const found = judgeWriters(
    [
      { site: "a", state: a },
      { site: "b", state: b },
    ],
    new Map([["a", { check: argv, lift: ["./unfence"] }]]),
    undefined,
    true,
  );
  expect([found.writer, found.isSafe, messageText(found.text)]).toEqual([
    writer,
    writer !== null,
    expect.stringContaining(text),
  ]);
});

test("only rows that customers could have written and that were acknowledged are lost", () => {
  const book = openBook();
  for (const ms of [1, 2, 3, 4, 5])
    Object.assign(book.add("a", ms < 5, ms), { code: WRITE.acked, doneMs: ms });
  book.add("a", true, 6);
  book.see("a", [1, 2, 3]);
  book.see("b", [1]);
  expect([book.behindSinceMs("a"), book.behindSinceMs("b")]).toEqual([null, 2]);
  expect(book.listLost([1])).toMatchObject([{ site: "a", fromMs: 2, lost: 3, stranded: 2 }]);
});

test("an answer belongs to a site only if it fits no other", () => {
  const written: Answers[] = [];
  const sites = [
    { name: "a", addresses: ["10.1.0.0/16"] },
    { name: "b", addresses: ["10.2.0.1", "us-east"] },
  ];
  const log = logAnswers(
    sites,
    [{ id: "p", type: "dns", everyMs: 1, deadlineMs: 1, params: {} }],
    (each) => written.push(each),
  );
  for (const answer of ["10.1.0.9", "10.1.0.9", "10.1.0.9,10.2.0.1", "us-east", "10.3.0.1"])
    log.add("p", answer, 0);
  log.flush();
  expect(written.map(({ site, count }) => `${count} ${site}`)).toEqual([
    "2 a",
    "1 null",
    "1 b",
    "1 null",
  ]);
});
