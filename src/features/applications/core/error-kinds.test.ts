import { expect, test } from "vitest";
import { findErrorKind } from "./error-kinds.ts";

test.each([
  [`OperationalError: (1054, "Unknown column 'a.b' in 'SELECT'")`, "schema"],
  ["Error 1146 (42S02): Table 'shop.carts' doesn't exist", "schema"],
  ['ERROR: relation "feeds" does not exist', "schema"],
  ['error: column "tier" of relation "users" does not exist', "schema"],
  ["SQLITE_ERROR: no such table: notes", "schema"],
  ["The column `User.tier` does not exist in the current database.", "schema"],
  ["ActiveRecord::PendingMigrationError", "schema"],
  ['FATAL: password authentication failed for user "shop"', "store-login"],
  ["ERROR 1045: Access denied for user 'shop'@'10.0.0.1'", "store-login"],
  ["ModuleNotFoundError: No module named 'yaml'", "module"],
  ["Error: STRIPE_KEY is not set", "setting"],
  ["Error: EACCES: permission denied, open '/data/a'", "permission"],
  ["open /etc/shop/theme.css: no such file or directory", "file"],
  ["error: no such package available", undefined],
  ["error: user Ada does not exist", undefined],
])("%s is of the kind %s", (line, kind) => {
  expect(findErrorKind([{ line, count: 3 }])).toBe(kind);
});

test("a single complaint has no kind", () => {
  expect(findErrorKind([{ line: "ENOENT: .env", count: 1 }])).toBeUndefined();
});
