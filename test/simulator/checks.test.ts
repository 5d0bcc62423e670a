// Checks in whole runs.
import { expect, test } from "vitest";
import type { Expectation, Playbook } from "../../src/core/playbook.ts";
import type { Target } from "../../src/core/target/target.ts";
import { sleep } from "../../src/util/clock.ts";
import { drill, listEvents } from "./drill.ts";

const expectation = (assertion: string, params = {}): Expectation => ({
  assertion,
  params,
  withinMs: 0,
});

function checkFirst(check: Expectation) {
  return (playbook: Playbook): Playbook => ({
    ...playbook,
    after: { ...playbook.after, expect: [check, ...playbook.after.expect] },
  });
}

test.each([
  expectation("command", { argv: ["smoke"], timeout: "4m" }),
  expectation("etcd-leader-stable", { for: "3m" }),
])(
  "a final $assertion check may take minutes, and those after it get their turn",
  async (check) => {
    const slowCommands = (target: Target): Target => ({
      ...target,
      perform: (op, signal) =>
        op.op === "command.run"
          ? sleep(180_000, signal).then(() => null)
          : target.perform(op, signal),
    });
    const run = await drill("etcd/leader-crash", {
      edit: checkFirst(check),
      before: ({ target }) => ({ target: slowCommands(target) }),
    });
    expect(run.outcome, run.summary).toBe("passed");
  },
);

test("a restore keeps the keys", async () => {
  const run = await drill("etcd/snapshot-restore", { edit: checkFirst(expectation("keys-kept")) });
  expect(listEvents(run, "assertion.checked")).toContainEqual(
    expect.objectContaining({ assertion: "keys-kept", ok: true }),
  );
});
