// Exercise failures that need a fake clock or machine.

import { expect, test } from "vitest";
import { reports } from "../../../../test/support/message-values.ts";
import { virtualClock } from "../../../../test/support/virtual-clock.ts";
import type { Plan } from "../../../core/plan.ts";
import type { EventBody, RunEvent } from "../../../core/records/event.ts";
import type { Target } from "../../../core/target/target.ts";
import type { Journal } from "../../../journal/journal.ts";
import { checkRule } from "../../../runner/plan/rule.ts";
import { stopConditions } from "../../../runner/watch/stop-conditions.ts";
import { sleep, withClock } from "../../../util/clock.ts";
import { watchBystanders } from "./bystanders.ts";

const signal = new AbortController().signal;

test("a suspend voids the run, but elapsed time alone does not", async () => {
  const clock = virtualClock();
  const events: EventBody[] = [];
  const journal = {
    append: (event: EventBody) => events.push(event),
    diskFull: () => false,
    nowMs: () => 0,
  } as unknown as Journal;
  using stop = withClock(clock, () =>
    stopConditions(
      { home: "/nonexistent", runId: "r", maxDurationMs: 1, stopWhen: [], journal },
      signal,
    ),
  );
  await clock.run(() => sleep(60_000, signal));
  expect(stop.signal.aborted).toBe(false);
  clock.suspend(120_000);
  await clock.run(() => sleep(1000, signal));
  expect(events).toMatchObject([
    { type: "aborted", data: { voidsResult: true, reason: reports("slept", "2 min") } },
  ]);
});

test.each([
  ["a bystander is an incident, and no leftover", ["w-2"], ["w-2"]],
  ["a victim is the drill's, and so is the machine of a member", ["w-1", "store"], []],
  ["all machines at once is our way in", ["w-1", "w-2", "store"], []],
])("unresponsive machines: %s", (_title, silent, incidents) =>
  virtualClock().run(async () => {
    const machines = ["w-1", "w-2", "store"].map((name) => ({
      name,
      power: silent.includes(name) ? "silent" : "running",
    }));
    const cluster = {
      readState: async () => ({ members: [{ name: "etcd1", machine: "store" }], machines }),
      residue: async () =>
        silent.map((machine) => ({ kind: "node-off", machine, what: machine, fix: [] })),
    } as unknown as Target;
    const lost = new Set<string>();
    const { target, event } = watchBystanders(cluster, (name) => lost.add(name));
    event({ type: "probes.started" } as RunEvent);
    event({
      type: "step.intent",
      data: { victims: ["w-1", "etcd1"], breaks: [] },
    } as unknown as RunEvent);
    await target.readState(signal);
    expect([...lost]).toEqual([]);
    await sleep(20_000, signal);
    const excused = (await target.residue([], signal))
      .filter(({ harmless }) => harmless)
      .map(({ machine }) => machine);
    expect([[...lost], excused]).toEqual([incidents, incidents]);
  }),
);

test("a rule may pick other victims than were planned, but not more, and not with other parameters", () => {
  const plan = (victims: string[], zone = "a") =>
    ({
      playbook: {},
      seed: 1,
      target: { fingerprint: "f" },
      parameters: { zone },
      steps: [{ name: "Cut", victims }],
    }) as unknown as Plan;
  expect(
    [plan(["w-2"]), plan(["w-1", "w-2"]), plan(["w-1"], "b")].map(
      (now) => checkRule(plan(["w-1"]), now).ok,
    ),
  ).toEqual([true, false, false]);
});
