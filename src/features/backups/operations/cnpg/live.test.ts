import { expect, test } from "vitest";
import { estimateTables } from "./live.ts";

test("an unreadable live database is told from an empty one", async () => {
  const psql = (database: string) =>
    database === "empty" ? Promise.resolve("[]") : Promise.reject(new Error("connection lost"));
  expect(await estimateTables(psql, ["empty", "shop"])).toEqual({ tables: [], unread: ["shop"] });
});
