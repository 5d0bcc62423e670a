// The drill `release-change`, which the playbooks application/upgrade and application/rollback use
// to change the release while requests are sent to it.

import { z } from "zod";
import {
  describeReleaseChange,
  missingReleases,
  type ReleaseChanged,
  readReleaseChanged,
} from "../../../../core/application/release.ts";
import { defineDrill, type Proof } from "../../../../core/drill.ts";
import { createError } from "../../../../core/errors.ts";
import { duration } from "../../../../core/fields.ts";
import { recordField } from "../../../../core/records/recorded.ts";
import { unproved } from "../../../../drills/shared/unproved.ts";
import { abbreviateList } from "../../../../text/lists.ts";
import { type Message, say } from "../../../../text/say.ts";

/** Upgrades the application that the set-up installed, or rolls it back and forward again. */
export const releaseChange = defineDrill({
  id: "release-change",
  scenario: "change",
  title: "Upgrade or roll back a release",
  summary:
    "Upgrades from the release of `--upgrade-from` to that of `--deploy` with helm or kubectl, on a disposable cluster. It can also roll back, and go forward again.",
  needs: ["kube"],
  needsOldRelease: true,
  blastRadius: "none",
  watchers: ["customers"],
  params: z.strictObject({
    to: z
      .enum(["new", "old"])
      .default("new")
      .describe("`new` upgrades. `old` rolls an upgrade back, and then upgrades again."),
    stay: duration().prefault("5s").describe("How long a rollback stays on the old release."),
    timeout: duration()
      .prefault("5m")
      .describe("Time limit for hooks and rollouts, in each direction."),
  }),
  effect: "helm or kubectl succeeded, and every Job and rollout is complete.",
  undoes: "The new release stays. A rollback goes forward again, even if it failed.",
  proveAfter: "recover",
  proves: "event",
  // The operations' results are final, so polling could not change the proof.
  effectWithinMs: 200,
  prepare: async ({ target: { releases, environment }, ahead }, { to }) => {
    if (releases === undefined || environment !== "disposable") throw missingReleases();
    // An earlier step of the same playbook may still upgrade.
    const mayFollowUpgrade = ahead && to === "old" && releases.installed() === "old";
    if (!(mayFollowUpgrade || releases.canChange(to)))
      throw to === "old"
        ? createError(
            "GUARD_REFUSED",
            say`no upgrade has finished, so there is nothing to roll back`,
            say`run application/upgrade first, and fix what it finds`,
          )
        : createError(
            "GUARD_REFUSED",
            say`the old release no longer runs, so there is nothing to upgrade`,
            say`upgrade once in each command: --upgrade-from installs the old release at its start`,
          );
    return releases.names;
  },
  plan: (_names, { to, stay, timeout }) => {
    const upgrade = { op: "release.change", to: "new", timeoutMs: timeout } as const;
    const none = { undo: [], cleanup: [], membersDown: [] };
    if (to === "new") return { ...none, breaks: [upgrade], recovers: [] };
    // As an undo, the way forward would be left to timers and `recover`, which lack the sources.
    return {
      ...none,
      breaks: [{ ...upgrade, to, stayMs: stay }],
      recovers: [upgrade],
      recoverWithinMs: 2 * (timeout + stay),
    };
  },
  fingerprint: async ({ target }) => target.releases?.installed() ?? null,
  prove: (_before, _after, _names, evidence) => {
    const [first, forward] = evidence.map(readReleaseChanged);
    if (!first) return unproved(say`the release was not changed`);
    if (first.status !== "done") return disprove(first, describeFailure(first));
    if (forward && forward.status !== "done")
      return disprove(
        forward,
        say`the release can't be upgraded again after its rollback: ${forward.problem ?? ""}`,
      );
    if (first.heldBack !== undefined)
      return unproved(
        say`the changed pod template of ${abbreviateList(first.heldBack)} never ran; deploy it with RollingUpdate, and without a partition or pause`,
      );
    return { proved: true, ...recordField("because", describeReleaseChange(first)) };
  },
});

function describeFailure({ to, status, problem }: ReleaseChanged): Message {
  if (to === "old") return say`the release can't be rolled back: ${problem ?? ""}`;
  return status === "rejected"
    ? say`the upgrade failed: ${problem ?? ""}`
    : say`the upgrade is stuck: ${problem ?? ""}`;
}

/** A small cluster's lack of room, or a rollout that waits for a person, isn't the release's fault. */
function disprove({ lacksRoom, isHalted, problem }: ReleaseChanged, failure: Message): Proof {
  return (lacksRoom ?? isHalted)
    ? unproved(problem ?? failure)
    : { ...unproved(failure), failed: true };
}
