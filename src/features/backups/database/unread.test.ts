import { expect, test } from "vitest";
import { type DatabaseFacts, databasePart } from "../core/data/database-check.ts";
import { findDumpGaps } from "./dump-gaps.ts";
import { compareWithLive, type LiveServer } from "./live-original.ts";

const fail = () => Promise.reject(new Error("connection lost"));
const facts = {
  databases: ["shop"],
  findings: [],
  amounts: [{ part: databasePart("shop"), name: "orders", unit: "rows", count: 1, live: null }],
} as unknown as DatabaseFacts;

test("a failed query for a dump's gaps is reported", async () => {
  expect(await findDumpGaps(fail, facts, [])).toMatchObject([{ answer: "warning" }]);
});

test("an unreadable live database that the dump lacks is not taken for empty", async () => {
  const live = {
    databases: { crm: 1 },
    createdAt: {},
    readEstimates: fail,
  } as unknown as LiveServer;
  const { findings } = await compareWithLive(facts, { live, holds: "cluster", dataAt: null });
  expect(findings.map(({ note }) => note).join()).toContain("connection lost");
});
