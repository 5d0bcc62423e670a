import { expect, test } from "vitest";
import { printedRun } from "../../../../test/support/printed-run.ts";
import {
  type CrashOptions,
  crashRun,
  down,
  heldRequests,
  RTO_5S,
  row,
  runStarted,
} from "../../../../test/support/synthetic-run.ts";
import { toGateRun } from "./gate-run.ts";

const fold = (options: CrashOptions) => printedRun(crashRun(options), { head: "", problem: null });
const read = (options: CrashOptions) => toGateRun(fold(options));

test.each<readonly [string, CrashOptions, unknown]>([
  ["a pass", {}, expect.closeTo(1240, -2)],
  ["a missed limit", { behave: heldRequests(10_000, 18_000) }, expect.closeTo(8000, -2)],
  ["a time at the limit", { behave: heldRequests(10_000, 14_999) }, expect.closeTo(5000, -2)],
  ["a service that stayed down", { behave: down(10_000, 99_000) }, "never"],
  ["a fault without effect", { proved: false }, "unmeasured"],
  ["a runner that died", { seal: false }, "unmeasured"],
])("reads %s", (_name, options, value) => {
  expect(read(options).readings[0]?.value).toEqual(value);
});

test("a missed limit that was voided, as on a starved machine, is not a measurement", () => {
  const record = fold({ behave: heldRequests(10_000, 18_000) });
  const objectives = record.objectives.map((each) => ({
    ...each,
    verdict: "inconclusive" as const,
  }));
  expect(toGateRun({ ...record, outcome: "inconclusive", objectives }).readings[0]?.value).toBe(
    "unmeasured",
  );
});

test("a service that only the undo brought back never recovered, even if the hold was short", () => {
  const record = fold({});
  const undone = { verdict: "inconclusive", measuredValue: null, recoveredBy: "undo" } as const;
  const objectives = record.objectives.map((each) => ({ ...each, ...undone }));
  expect(toGateRun({ ...record, objectives }).readings[0]?.value).toBe("never");
});

test("each service's share of failed requests is read, unless an objective counts them", () => {
  const rows = [
    { row: row(), behave: heldRequests(10_000, 11_000) },
    {
      row: row({ row: 1, probe: "customers@shop/web", type: "service" }),
      behave: down(10_000, 14_000),
    },
  ];
  expect(read({ rows }).readings[1]).toMatchObject({
    objective: "failed-share:customers@shop/web",
    value: 0.1,
  });
  expect(read({ rows, proved: false }).readings[1]?.value).toBe("unmeasured");
  const promise = { kind: "failed-requests", limit: 0 } as const;
  const objectives = [{ ...RTO_5S, promise, probes: ["customers"] }];
  expect(read({ rows, started: { objectives } }).readings).toHaveLength(1);
});

test("names of disposable clusters, their nodes and pods, and digests make no difference", () => {
  const on = (name: string, node: string, pod: string, digit: string) =>
    read({
      started: {
        target: { ...runStarted().target, type: "kind", name, throwAway: false },
        parameters: {
          node: `${name}-${node}`,
          pod: `web-${pod}`,
          image: `web@sha256:${digit.repeat(64)}`,
          service: "shop/ci",
        },
      },
    });
  const one = on("ci", "worker", "79bc779d6f-8dlx4", "a");
  const { parameters, target } = on("run-0a1b2c", "worker2", "5d4f8b7c9-x2k7p", "b");
  expect(one).toMatchObject({ parameters, target });
  expect(on("ci", "control-plane", "", "a").parameters["node"]).not.toBe(parameters["node"]);
});
