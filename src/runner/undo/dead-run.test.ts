import { expect, test } from "vitest";
import type { ClusterView } from "../../core/target/view.ts";
import type { ActiveRun } from "../state.ts";
import { assessDeadRun } from "./dead-run.ts";

const run = { run: "r", journal: "/nowhere/events.jsonl" } as ActiveRun;
const withLeftover = (kind: string) => ({ view: {} as ClusterView, timers: [], residue: [{ kind, what: kind, fix: [] }] });

test("an exercise that died at its prompt broke nothing, unless the cluster shows otherwise", () => {
  const states = ["claim", "network-cut"].map((kind) => assessDeadRun({ ...run, isExercise: true }, withLeftover(kind)).state);
  expect(states).toEqual(["nothing-broken", "unknown"]);
});

test("a run without a journal gets no all-clear", () => {
  expect(assessDeadRun(run, withLeftover("claim")).state).toBe("unknown");
});
