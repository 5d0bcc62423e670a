// An upgrade from start to end: `firedrill run --upgrade-from OLD --deploy NEW PLAYBOOK...`.
// Paths in this file's comments start at the feature's folder.

import type { EndedRun, Group, TargetSession } from "../../../app/run/application-runner.ts";
import { readReleaseChanged } from "../../../core/application/release.ts";
import { withReleases } from "../../../targets/with-releases.ts";
import { say, type Text } from "../../../text/say.ts";
import { isReleaseChange, RELEASE_DRILL } from "../core/release-acts.ts";
import { maskReleaseLogs } from "../runner/mask-team-secrets.ts";
import { splitByNode } from "./by-node.ts";
import { deployAndOpen } from "./deploy.ts";
import { changesRelease, isRollback, isUpgrade } from "./release-playbooks.ts";
import { requireTeamChecks } from "./require-team-checks.ts";
import { shareInstruments } from "./share-instruments.ts";
import { requireKnownStores, requireWellFormedStores } from "./validate-stores.ts";

/**
 * Installs the old release, upgrades it under load, and then drills the new release.
 *
 * The group has exactly one playbook that upgrades: `app/add-playbooks.ts` has added
 * application/upgrade if the user named none, and `app/upgrade-order.ts` has refused a second.
 */
export async function runUpgrade(group: Group, session: TargetSession): Promise<void> {
  const { playbooks } = group;

  // 1. Refuse the mistakes in --set that show without a cluster.
  requireWellFormedStores(playbooks);

  // 2. Render both releases, create or reuse the cluster, and install the old release
  //    (targets/kind/deploy.ts). The new release waits in `releases`.
  const { target: cluster, releases } = await deployAndOpen(group, session);
  const target = withReleases(
    cluster,
    releases && maskReleaseLogs(releases, playbooks, session.io.env),
  );

  // 3. Check the set-up. The team's own checks must pass on the old release.
  await requireKnownStores(playbooks, target, session.io.interrupted);
  await requireTeamChecks(playbooks, target, session);

  // 4. Share one probing pod and the stores' test rows between all runs, so that rows written to
  //    the old release are read back from the new one.
  await using instruments = await shareInstruments(target, playbooks, session.io.interrupted);
  const setting = { ...instruments, split: splitByNode };

  // 5. Upgrade. This is an ordinary run (`runJournaled`), in which
  //    - probes/find-requests.ts chooses the requests that customers would send,
  //    - drills/release-change plans the operation `release.change`,
  //    - `releases.change` runs helm or kubectl, and awaits rollouts (deploy/release/change.ts),
  //    - runner/release compares the cluster before and after,
  //    - measure/release judges that, and report/release-changes.ts shows it.
  await session.run(playbooks.filter(isUpgrade), { ...setting, isOnce: true });

  // 6. Roll back and upgrade again, if the user asked for that and the upgrade has finished.
  const onNewRelease = { ...setting, findObstacle: findWrongRelease };
  await session.run(playbooks.filter(isRollback), { ...onNewRelease, isOnce: true });

  // 7. Run the other drills, as long as the new release is in place.
  const drills = playbooks.filter((playbook) => !changesRelease(playbook));
  await session.run(drills, onNewRelease);
}

/** Says that the new release is not in place, unless the records of these runs show that it is. */
function findWrongRelease(done: readonly EndedRun[]): Text | null {
  const runs = done.filter(({ playbook }) => changesRelease(playbook));
  const step = runs
    .flatMap(({ record }) => record?.steps ?? [])
    .findLast(({ drill }) => drill === RELEASE_DRILL);
  const act = step?.acts.findLast(({ op }) => isReleaseChange(op));
  const changed = act?.ok === true ? readReleaseChanged(act.evidence) : null;
  const isNew = runs.at(-1)?.record !== null && changed?.to === "new" && changed.status === "done";
  return isNew ? null : say`the new release is not in place`;
}
