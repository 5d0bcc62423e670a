// The simulator inside a test.
import { onTestFailed, onTestFinished } from "vitest";
import type { RunEvent } from "../../src/core/records/event.ts";
import { type Scenario, SEED, type SimulatedRun, type Stage, simulate } from "./simulate.ts";

type EventOf<Type> = Extract<RunEvent, { type: Type }>;

export function nameSeedOnFailure(): void {
  onTestFailed(({ task }) => {
    for (const error of task.result?.errors ?? [])
      error.message += `\nReplay: FIREDRILL_SEED=${SEED} npx --no vitest run ${task.file.name}`;
  });
}

/** Simulates a run, and cleans up after the test. `summary` holds all its reasons. */
export async function drill(
  name: string,
  scenario: Scenario = {},
): Promise<SimulatedRun & { summary: string }> {
  nameSeedOnFailure();
  const run = await simulate(name, scenario);
  onTestFinished(() => run[Symbol.dispose]());
  return { ...run, summary: run.reasons.join(" ") };
}

export function listEvents<Type extends RunEvent["type"]>(
  { events }: Pick<Stage, "events">,
  type: Type,
) {
  return events
    .filter((event) => event.type === type)
    .map(({ data }) => data) as EventOf<Type>["data"][];
}

/**
 * A scenario's `onEvent` that acts once, at the first event of a type, and of a step if it names
 * one.
 */
export function at(
  moment: RunEvent["type"] | `${RunEvent["type"]} s${number}`,
  act: (stage: Stage) => void,
): NonNullable<Scenario["onEvent"]> {
  let hasActed = false;
  return ({ type, data }, stage) => {
    if (hasActed || ![type, `${type} ${"step" in data ? data.step : ""}`].includes(moment)) return;
    hasActed = true;
    act(stage);
  };
}
