import { expect, test } from "vitest";
import { findErrorLine, isSqlError } from "./error-line.ts";

const STACK = ["    at Socket.failed (/app/connection.js:1:1)", "  severity: 'ERROR',", "exiting"];

test.each([
  ['[Migration v122] pq: could not create unique index "entries_hash"', "statement"],
  ['error: column "mail" of relation "users" contains null values', "statement"],
  ["ERROR 1062 (23000) at line 1: Duplicate entry 'a' for key 'users.mail'", "statement"],
  ['ERROR:  column "lock" of relation "jobs" already exists', "statement"],
  ['psycopg.errors.UndefinedTable: relation "orders" does not exist', "schema"],
  ["ERROR 1205 (HY000): Lock wait timeout exceeded", "dependency"],
  ["pq: division by zero", "unknown"],
])("%s is found before a stack trace, as an SQL error", (line, type) => {
  const found = findErrorLine(["starting", line, ...STACK]);
  expect(found).toEqual({ line, type });
  expect(found && isSqlError(found)).toBe(true);
});

test.each([
  [["Error: Cannot find module 'pg'"], "program"],
  [["Error: connect ECONNREFUSED 10.0.0.1:5432"], "dependency"],
  [["waiting for the broker", "panic: gave up"], "dependency"],
  [["could not connect: connection refused", "ERROR:  syntax error at end of input"], "statement"],
  [['ERROR: relation "a" already exists', "FATAL: the server is shutting down"], "dependency"],
  [["socket.gaierror: [Errno -2] Name or service not known"], "dependency"],
  [["error: Temporary failure in name resolution"], "dependency"],
  [["ERROR 2005 (HY000): Unknown MySQL server host 'db' (-2)"], "dependency"],
  [["error: dial tcp 10.0.0.1:5432: no route to host"], "dependency"],
  [['WARN index "a" already exists', "timed out waiting for redis:6379"], "dependency"],
  [["Error: boom"], "unknown"],
  [['NOTICE: relation "a" already exists, skipping', "timeout: 30s"], undefined],
])("the error in %j is of type %s", (lines, type) => {
  const found = findErrorLine(lines);
  expect(found?.type).toBe(type);
  expect(found?.line).toBe(type && lines.at(-1));
});
