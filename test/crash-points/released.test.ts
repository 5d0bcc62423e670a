// The v1 playbooks that 0.4.0 shipped keep their meaning.

import { expect, test } from "vitest";
import { readReleasedPlaybooks } from "../../src/app/playbooks/released.ts";
import { currentName } from "../../src/core/playbook-names.ts";
import { drill } from "../simulator/drill.ts";
import { NOT_SIMULATED } from "../simulator/playbooks.ts";

const released = new Map(
  [...readReleasedPlaybooks("0.4.0")].map(([name, text]) => [currentName(name), text]),
);
/**
 * It switches its node on again 10 s after Kubernetes has noticed, so pods have to move faster than
 * that.
 */
const HASTY = "nodes/power-loss";

test.each([...released].filter(([name]) => !(name in NOT_SIMULATED)))(
  "%s passes on a healthy cluster",
  async (name, text) => {
    const { outcome, summary } = await drill(name, {
      text,
      traits: name === HASTY ? { tolerationMs: 5000 } : {},
    });
    expect(outcome, summary).toBe("passed");
  },
);

test("pods that only the undo brought back no longer pass", async () => {
  expect((await drill(HASTY, { text: released.get(HASTY) ?? "" })).outcome).toBe("inconclusive");
});
