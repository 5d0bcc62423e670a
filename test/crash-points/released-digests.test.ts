// 0.5.0 planned each of its playbooks in the simulator. Today's code has to arrive at the same
// digests, or it would void their approvals.

import { describe, expect, test } from "vitest";
import { readReleasedPlaybooks } from "../../src/app/playbooks/released.ts";
import { currentName } from "../../src/core/playbook-names.ts";
import digests from "../fixtures/released/plans/0.5.0-digests.json" with { type: "json" };
import { at, drill, listEvents } from "../simulator/drill.ts";

const released = readReleasedPlaybooks("0.5.0");

/** Their plans approved an undo that loses acknowledged writes, and have to be made again. */
const HAS_UNSAFE_UNDO =
  /^(control-plane-restore|demo|etcd-force-new-cluster|etcd-snapshot-restore|total-loss-restore)$/;

describe.each(["disposable", "staging"] as const)("on a %s cluster", (environment) => {
  test.each(Object.entries(digests[environment]))("the digest of %s", async (name, digest) => {
    const run = await drill(currentName(name), {
      text: released.get(name) ?? "",
      seed: 1,
      environment,
      before: () => ({ approvedPlan: digest }),
      onEvent: at("plan.resolved", ({ interrupt }) => interrupt()),
    });
    const kept = listEvents(run, "plan.resolved")[0]?.digest === digest;
    expect(kept, run.summary).toBe(!HAS_UNSAFE_UNDO.test(name));
  });
});
