// The upgrade comes first on its cluster and happens once, and the other drills need its release.

import type { LoadedPlaybook } from "../../../app/playbooks/load-playbooks.ts";
import type { EndedRun, Group } from "../../../app/run/run-preparer.ts";
import { readReleaseChanged } from "../../../core/application/release.ts";
import { createError } from "../../../core/errors.ts";
import { say, type Text } from "../../../text/say.ts";
import { stableStringify } from "../../../util/json.ts";
import { isReleaseChange, RELEASE_DRILL } from "../core/release-acts.ts";
import {
  changesRelease,
  isRollback,
  isUpgrade,
  missingOldRelease,
  namesOldRelease,
} from "./release-playbooks.ts";

/** An upgrade or rollback without releases of its own joins each cluster that gets an old release. */
export function putUpgradeFirst(
  playbooks: readonly LoadedPlaybook[],
  group: (playbooks: readonly LoadedPlaybook[]) => readonly Group[],
): readonly Group[] {
  const placed = playbooks.filter((each) => !changesRelease(each) || namesOldRelease(each));
  const hosts = placed.length > 0 ? placed : playbooks.slice(0, 1);
  const guests = playbooks.filter((each) => !hosts.includes(each));
  const groups = group(hosts);
  const change = playbooks.find(changesRelease);
  if (change !== undefined && groups.every(({ deploy }) => deploy?.upgradeFrom === undefined))
    throw missingOldRelease(change.file);
  return groups.map((each) => orderGroup(each, guests));
}

function orderGroup(group: Group, guests: readonly LoadedPlaybook[]): Group {
  const { deploy, playbooks } = group;
  if (deploy?.upgradeFrom === undefined) return group;
  // --deploy may have replaced a playbook's sources with fewer.
  if (deploy.upgradeFrom.length > deploy.sources.length)
    throw createError(
      "USAGE",
      say`each --upgrade-from needs a --deploy to upgrade to`,
      say`add --deploy PATH with the new release`,
    );
  const host = playbooks.find(namesOldRelease);
  const all = [
    ...playbooks,
    ...guests.map((each) => ({ ...each, ...(host && { targetFrom: host.file }) })),
  ];
  const upgrades = dropCopies(all.filter(isUpgrade));
  // A second one would change nothing, and pass.
  if (upgrades.length !== 1)
    throw createError(
      "USAGE",
      say`a cluster with an old release needs exactly one playbook that upgrades it, not ${upgrades.length}`,
      say`run each upgrade with a command of its own`,
    );
  const others = all.filter((each) => !changesRelease(each));
  return { ...group, playbooks: [...upgrades, ...dropCopies(all.filter(isRollback)), ...others] };
}

/** One file can be reached by its name and by its path. */
function dropCopies(playbooks: readonly LoadedPlaybook[]): readonly LoadedPlaybook[] {
  return [
    ...new Map(
      playbooks.map((each) => [stableStringify([each.sha256, each.parameters]), each]),
    ).values(),
  ];
}

/** Null only if the records show that the new release runs, or if no run was to change it. */
export function findWrongRelease(done: readonly EndedRun[]): Text | null {
  const runs = done.filter(({ playbook }) => changesRelease(playbook));
  if (runs.length === 0) return null;
  const step = runs
    .flatMap(({ record }) => record?.steps ?? [])
    .findLast(({ drill }) => drill === RELEASE_DRILL);
  const act = step?.acts.findLast(({ op }) => isReleaseChange(op));
  const changed = act?.ok === true ? readReleaseChanged(act.evidence) : null;
  const isNew = runs.at(-1)?.record !== null && changed?.to === "new" && changed.status === "done";
  return isNew ? null : say`the new release is not in place`;
}
