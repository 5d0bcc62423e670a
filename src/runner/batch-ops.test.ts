import { expect, test } from "vitest";
import type { Op } from "../core/operations/index.ts";
import { batchOps } from "./batch-ops.ts";

const batchIndexes = (ops: readonly Op[]): readonly (readonly number[])[] =>
  batchOps(ops).map((batch) => batch.map(({ index }) => index));
const start = (member: string): Op => ({ op: "member.start", member });
const kill = (member: string): Op => ({ op: "member.stop", member, how: "kill" });

test("the same operation on several members runs concurrently, but the wait does not", () => {
  expect(
    batchIndexes([
      kill("a"),
      kill("b"),
      start("a"),
      start("b"),
      { op: "wait.answers", members: ["a", "b"], withLeader: true },
    ]),
  ).toEqual([[0, 1], [2, 3], [4]]);
});

test("two operations on the same member run in sequence", () => {
  expect(batchIndexes([start("a"), start("b"), start("a")])).toEqual([[0, 1], [2]]);
});

test("graceful stops and joins run one at a time", () => {
  const term = (member: string): Op => ({ op: "member.stop", member, how: "term" });
  const join = (member: string): Op => ({ ...start(member), joining: true }) as Op;
  expect(batchIndexes([term("a"), term("b"), join("a"), join("b")])).toEqual([[0], [1], [2], [3]]);
});

test("components stop gracefully layer by layer, but are killed together", () => {
  const stop = (how: "term" | "kill", component: string): Op => ({
    op: "component.stop",
    component,
    how,
  });
  const components = [
    "controller-manager-1",
    "controller-manager-2",
    "scheduler-1",
    "apiserver-1",
    "apiserver-2",
    "kubelet-1",
  ];
  expect(batchIndexes(components.map((each) => stop("term", each)))).toEqual([
    [0, 1, 2],
    [3, 4],
    [5],
  ]);
  expect(batchIndexes(components.map((each) => stop("kill", each)))).toEqual([
    [0, 1, 2, 3, 4],
    [5],
  ]);
  const up = components.toReversed().map((component): Op => ({ op: "component.start", component }));
  expect(batchIndexes(up)).toEqual([[0], [1, 2], [3, 4, 5]]);
});

test("the machines of a zone stop together and start together", () => {
  const power = (how: "stop" | "start", node: string): Op => ({ op: "node.power", node, how });
  expect(
    batchIndexes([
      power("stop", "a"),
      power("stop", "b"),
      power("start", "a"),
      power("start", "b"),
    ]),
  ).toEqual([
    [0, 1],
    [2, 3],
  ]);
});

test("batching neither drops nor duplicates operations", () => {
  const ops = [start("a"), kill("a"), start("b"), start("c"), kill("c"), kill("b"), kill("b")];
  expect(batchOps(ops).flat()).toEqual(ops.map((op, index) => ({ index, op })));
  expect(batchOps([])).toEqual([]);
});
