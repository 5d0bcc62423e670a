import { expect, test } from "vitest";
import { listNewErrors, readShape, weighLine } from "./error-lines.ts";

test.each([
  [
    "2027-01-08T10:00:01.123Z error: job 17 took 20 ms",
    "2027-01-09T03:10:59Z error: job 4 took 1.5 s",
  ],
  ["Fri, 08 Jan 2027 9:00:01 AM failed", "Sat, 06 Feb 2027 11:00:01 PM failed"],
  ["dial tcp 10.96.0.7:5432: refused", "dial tcp 10.244.12.130:5432: refused"],
  [
    "error in 3f2b8a1c-77aa-4e0b-9f00-0242ac120002",
    "error in abcdefab-cdef-abcd-efab-cdefabcdefab",
  ],
  ["error on web-7d9f8b6c5-xkcdq", "error on web-59cc4d7fb-2hz4w"],
  ['{"err":"lost","requestId":"VhQxkT"}', '{"err":"lost","requestId":"p0Zr_a"}'],
])("%s has the shape of %s", (one, other) => {
  expect(readShape(one)).toBe(readShape(other));
});

test("errors about different things have different shapes", () => {
  expect(readShape('table "feeds" is missing')).not.toBe(readShape('table "users" is missing'));
});

test.each([
  "Listening on :8080",
  '10.0.0.1 - - "GET /errors HTTP/1.1" 200 12',
  '{"level":"info","msg":"done","error":null}',
  "level=info msg=migrated errors=0 timeout=30s",
  "INFO: no such file, using the defaults",
  "Finished with 0 errors",
  "    at failRequest (/app/error.js:3:9)",
  '  throw new Error("boom");',
])("%s is no error", (line) => {
  expect(weighLine(line)).toBe(0);
});

test("a line that gives a reason tells more than one that only complains", () => {
  const lines = [
    "FATAL:  database files are incompatible with server",
    'level=ERROR msg="Unable to fetch" error="pq: relation \\"feeds\\" does not exist"',
    "Error: connect ECONNREFUSED 10.96.0.7:5432",
    "TypeError: fetch aborted",
    '10.0.0.1 - - "GET / HTTP/1.1" 500 12',
  ];
  const weights = lines.map(weighLine);
  expect(weights).toEqual([...new Set(weights)].toSorted((a, b) => b - a));
  expect(weights.at(-1)).toBe(1);
  expect(weighLine("FATAL:  terminating connection due to administrator command")).toBe(1);
});

test.each([
  [
    '{"time":1,"level":"error","msg":"query failed","err":{"message":"no such table"}}',
    "query failed: no such table",
  ],
  ['time=2027-01-08T10:00:01.123Z level=ERROR msg="lost"', 'level=ERROR msg="lost"'],
  [String.raw`{"error":"denied for sword\u0066ish\nagain"}`, "denied for [redacted] again"],
])("%s is quoted as %s", (text, line) => {
  const error = { container: "app", atMs: 1, text, shape: "", weight: 3 };
  const mask = (output: string) => output.replaceAll("swordfish", "[redacted]");
  expect(listNewErrors([error], new Set(), mask)).toMatchObject([{ line }]);
});
