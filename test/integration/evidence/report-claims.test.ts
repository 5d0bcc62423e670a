// Statements that the pages of real runs must and must not contain.

import { readdirSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { readJournal } from "../../../src/journal/journal.ts";
import { renderHtml } from "../../../src/report/run/document.ts";
import { printedRun } from "../../support/printed-run.ts";
import { crashRun, runStarted } from "../../support/synthetic-run.ts";

const samples = fileURLToPath(new URL("../../fixtures/recorded/", import.meta.url));

test.each([
  {
    run: "apiserver-crashed",
    says: /after the API server on \S+ was killed/,
    never: "Data verified",
  },
  {
    run: "backup-and-certificates",
    says: /snapshot was verified, then deleted\. Checked: \d+\scertificates/,
    never: "Fault confirmed",
  },
  { run: "nothing-happened", says: /Fault attempted/, never: 'class="band"' },
  {
    run: "promise-missed",
    says: /Next: Lower --election-timeout|Next: Read etcd/,
    never: "Data verified",
  },
])("$run", ({ run, says, never }) => {
  const folder = readdirSync(samples, { recursive: true, encoding: "utf8" })
    .toSorted()
    .find((name) => name.includes(run));
  const { events } = readJournal(join(samples, folder ?? "", "events.jsonl"));
  // These short runs sent too few requests for today's rule on availability.
  for (const { type, data } of events)
    if (type === "run.started")
      Object.assign(data, {
        objectives: data.objectives.filter(({ promise }) => promise.kind !== "availability"),
      });
  const page = renderHtml(printedRun(events, { head: "", problem: null }), {});
  expect(page).toMatch(says);
  expect(page).not.toContain(never);
});

test("the first screen names the cluster and both people", () => {
  const signer = (name: string) => ({ name, key: name, signature: "" });
  const approved = { plan: "", playbook: "", cluster: "", notBefore: "", notAfter: "", nonce: "" };
  const events = crashRun({
    started: {
      target: { ...runStarted().target, type: "cluster", name: "prod-eu", throwAway: false },
    },
    more: [
      [
        2,
        {
          type: "approval.used",
          data: { approved, approver: signer("ada"), operator: signer("bob") },
        },
      ],
    ],
  });
  const page = renderHtml(printedRun(events, { head: "", problem: null }), {});
  expect(page).toMatch(/cluster:prod-eu.*run by bob.*approved by ada.*<\/header>/s);
  expect(page).not.toMatch(/(?<!clock, which )was not verified/);
});
