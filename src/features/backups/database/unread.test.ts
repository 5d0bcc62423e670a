import { expect, test } from "vitest";
import { type DatabaseFacts, databasePart, inspectDatabases } from "../core/data/database-check.ts";
import { notCompared } from "../operations/cnpg/findings.ts";
import { findDumpGaps } from "./dump-gaps.ts";
import { compareWithLive, type LiveServer } from "./live-original.ts";

const fail = () => Promise.reject(new Error("connection lost"));
const facts = {
  databases: ["shop"],
  findings: [],
  amounts: [{ part: databasePart("shop"), name: "orders", unit: "rows", count: 1, live: null }],
} as unknown as DatabaseFacts;

test("a failed query for a dump's gaps is reported", async () => {
  expect(await findDumpGaps(fail, facts, [])).toMatchObject([
    { answer: "unknown", part: "Database shop" },
  ]);
});

test("an unreadable live database could not be checked, unless it is the provider's", async () => {
  const live = {
    databases: { crm: 1, rdsadmin: 2, shop: 3 },
    createdAt: {},
    readEstimates: fail,
  } as unknown as LiveServer;
  const { findings } = await compareWithLive(facts, { live, holds: "cluster", dataAt: null });
  expect(findings.map(({ note }) => note).join()).toContain("connection lost");
  const unread = findings.filter(({ answer }) => answer === "unknown");
  expect(unread.flatMap(({ part }) => part ?? [])).toEqual(["Database crm", "Database shop"]);
  expect(notCompared("shop")).toMatchObject({ answer: "unknown", part: "Database shop" });
});

test("a database that allows no connections could not be checked", async () => {
  const check = { query: "", prints: "" };
  const { findings } = await inspectDatabases(async () => '[["crm", false]]', check);
  expect(findings).toContainEqual(
    expect.objectContaining({ answer: "unknown", part: "Database crm" }),
  );
});
