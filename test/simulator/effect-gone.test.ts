// An undo counts only if the fault's effect is gone afterwards.
import { expect, test } from "vitest";
import { createError } from "../../src/core/errors.ts";
import { openIntents } from "../../src/core/records/open-intents.ts";
import { say } from "../../src/text/say.ts";
import { crashAt, recordCrashPoints } from "./crash-points.ts";
import { at, drill, listEvents } from "./drill.ts";
import type { World } from "./model/world.ts";

const step = (name: string, effect = "") =>
  `{ name: ${name}, drill: command, with: { argv: [break, ${name}], undo: [fix, ${name}], effect: { argv: [check, ${name}]${effect} } } }`;
const playbook = (...steps: string[]) => `apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: own }
spec:
  objectives: [{ rto: 30s }, { rpo: 0 writes }]
  after: { recoverWithin: 20s }
  method: [${steps.join(", ")}]
`;

function spoilUndo({ world }: { world: World }): void {
  world.intercept = (op) =>
    op.op === "command.run" && op.argv.join(" ") === "fix keys" ? { exitCode: 0 } : undefined;
}

test.each([
  ["alone", [step("keys")]],
  ["under another fault", [step("other"), step("keys")]],
  ["before another fault", [step("keys"), "{ name: Undo, undo: keys }", step("other")]],
])("an undo that brings nothing back leaves the run broken: %s", async (_name, steps) => {
  const text = playbook(...steps);
  expect((await drill("custom/command", { text })).outcome).toBe("passed");
  const run = await drill("custom/command", { text, before: spoilUndo });
  expect([run.exitCode, run.reasons[0]]).toEqual([4, expect.stringContaining("still there")]);
  expect(openIntents(run.events).map(({ name }) => name)).toEqual(["keys"]);
  expect(listEvents(run, "observed").findLast(({ what }) => what === "normalRestored")?.ok).toBe(
    false,
  );
});

test("an effect that is declared to stay may stay", async () => {
  const text = playbook(step("keys", ", stays: true"));
  expect((await drill("custom/command", { text, before: spoilUndo })).outcome).toBe("passed");
});

test("a check that can't run doesn't verify the undo", async () => {
  const onEvent = at("effect.checked", ({ world }) => {
    world.intercept = (op) => {
      if (op.op !== "command.run" || op.argv[0] !== "check") return undefined;
      throw createError("TOOL_FAILED", say`killed`);
    };
  });
  expect((await drill("custom/command", { text: playbook(step("keys")), onEvent })).exitCode).toBe(
    4,
  );
});

test("DNS pods may be slow to return, but must return", async () => {
  expect((await drill("workloads/dns-outage", { traits: { podStartMs: 90_000 } })).exitCode).toBe(
    1,
  );
  const run = await drill("workloads/dns-outage", { traits: { podsPerNode: 0 } });
  expect([run.exitCode, run.reasons[0]]).toEqual([4, expect.stringContaining("still there")]);
});

test("recover repeats the proof, and closes the run once the effect is gone", async () => {
  using run = await recordCrashPoints("custom/command", { text: playbook(step("keys")) });
  const point = run.points.find(({ after }) => after === "effect.checked");
  if (point === undefined) throw new Error("no fault was proved");
  const { world, recover } = await crashAt(run, point);
  spoilUndo({ world });
  expect((await recover())[0]).toContain("still there");
  world.intercept = () => undefined;
  expect(await recover()).toEqual([]);
});

test("recover undoes both faults before it looks for either one's effect", async () => {
  const text = playbook(step("first"), step("second"), "{ undo: second }", "{ undo: first }");
  using run = await recordCrashPoints("custom/command", { text });
  const point = run.points.findLast(({ after }) => after === "effect.checked");
  if (point === undefined) throw new Error("no fault was proved");
  const { world, recover } = await crashAt(run, point);
  const commands: string[] = [];
  world.intercept = (op) => void (op.op === "command.run" && commands.push(op.argv.join(" ")));
  expect(await recover()).toEqual([]);
  expect(commands).toEqual(["fix second", "fix first", "check first", "check second"]);
});
