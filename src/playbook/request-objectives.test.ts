import { expect, test } from "vitest";
import { smallRegistry } from "../../test/support/small-registry.ts";
import { probes } from "../probes/index.ts";
import { parsePlaybook } from "./parse.ts";

function parse(objective: string): ReturnType<typeof parsePlaybook> {
  const text = `apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: p, title: P }
spec:
  probes: { shop: { type: http, url: "http://127.0.0.1/" } }
  objectives: [{ id: goal, probes: [shop], ${objective} }]
  method: [{ name: Crash, drill: crash }]
`;
  return parsePlaybook(text, "p.yaml", { ...smallRegistry, probes }, { set: {} });
}

test.each([
  ["failedRequests: 0", { promise: { kind: "failed-requests", limit: 0 } }],
  [
    "failedRequests: 2.5%, optional: true",
    { promise: { kind: "failed-share", atMost: 0.025 }, optional: true },
  ],
  ["latency: 300ms", { promise: { kind: "latency", limitMs: 300, percentile: 99 } }],
  [
    "latency: 1s, percentile: 99.9",
    { promise: { kind: "latency", limitMs: 1000, percentile: 99.9 } },
  ],
])("parses %s", (objective, spec) => {
  expect(parse(objective)).toMatchObject({ playbook: { objectives: [spec] } });
});

test.each([
  ["failedRequests: -1", "a whole number or a percentage"],
  ["failedRequests: 0.05", "a whole number or a percentage"],
  ["failedRequests: 120%", "a whole number or a percentage"],
  ["latency: 1s, percentile: 0.99", "from 50 to 100"],
  ["latency: 1s, percentile: p99", "from 50 to 100"],
])("%s is refused with a hint", (objective, advice) => {
  expect(JSON.stringify(parse(objective))).toContain(advice);
});
