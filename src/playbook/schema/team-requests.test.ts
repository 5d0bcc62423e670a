import { expect, test } from "vitest";
import { listTeamSources } from "../../core/application/team-requests.ts";
import { readSuite } from "../suite.ts";

function read(workload: string) {
  const head = "apiVersion: firedrill.dev/v1\nkind: Suite\nmetadata: { name: a, title: A }";
  const suite = readSuite(
    `${head}\nspec: { playbooks: [a], workloads: { web: ${workload} } }`,
    "s",
  );
  if (suite === null) throw new Error("not a suite");
  return "problems" in suite
    ? { problems: suite.problems.map(({ message }) => message) }
    : { web: suite.workloads["web"], sources: listTeamSources(suite.workloads) };
}

test.each([
  ["", { method: "GET", isWrite: false, everyMs: 200 }],
  ["method: DELETE", { isWrite: true, everyMs: 1000 }],
  ["json: {}", { method: "POST", isWrite: true, everyMs: 1000 }],
  ["body: q, writes: false", { method: "POST", isWrite: false, everyMs: 200 }],
  ["writes: true, every: 2s, timeout: 3s", { isWrite: true, everyMs: 2000, timeoutMs: 3000 }],
])("a request with { %s } is %j", (fields, request) => {
  expect(read(`{ requests: [{ path: /, ${fields} }] }`).web?.requests).toMatchObject([request]);
});

test.each([
  ["status: 302", "add redirectsTo"],
  ["redirectsTo: /*", "write a path without a query"],
  ["redirectsTo: /a, status: 200", "must be a redirect"],
  ["method: PUT, writes: false", "always counts as a write"],
  ["method: POST, every: 100ms", "every 250ms to 5s"],
  ["every: 1m", "every 50ms to 5s"],
  ["body: a, json: {}", "either body or json"],
  ["method: HEAD, expectText: a", "has no text"],
  ["json: { a: [{ secret: login, key: k }] }", "NAMESPACE/NAME"],
  ["json: { a: { file: a.txt } }", "write { env: NAME }"],
])("a request with { %s } is rejected", (fields, message) => {
  expect(read(`{ requests: [{ path: /, ${fields} }] }`).problems).toEqual([
    expect.stringContaining(message),
  ]);
});

test.each([
  ["{ login: { path: / } }", "needs requests"],
  ["{ login: { path: /, token: {} }, requests: [{ path: / }] }", "either fromField or fromHeader"],
])("%s is rejected", (workload, message) => {
  expect(read(workload).problems).toEqual([expect.stringContaining(message)]);
});

test("secrets are found at any depth, and a field's name is no source", () => {
  const login = "{ path: /, json: { a: [{ b: { secret: shop/login, key: k } }] } }";
  const requests = "[{ path: /, form: { env: test } }, { path: /, bearerToken: { env: T } }]";
  expect(read(`{ login: ${login}, requests: ${requests} }`).sources).toEqual([
    { secret: "shop/login", key: "k" },
    { env: "T" },
  ]);
});
