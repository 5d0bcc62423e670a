// Lists the parts of an application and its release that a run did not check, so that its report
// claims no more than was tested. A gap in the release under test makes the run inconclusive.

import type { DeployedImage } from "../../../core/application/deploy.ts";
import { parseSelection } from "../../../core/application/selection.ts";
import { mayHoldData } from "../../../core/application/state-sign.ts";
import type { NotChecked } from "../../../core/records/not-checked.ts";
import { IMAGES } from "../../../core/versions.ts";
import type { CheckResult } from "../../../measure/checkers/checker.ts";
import type { Collected } from "../../../measure/fold/collect.ts";
import type { Opinion } from "../../../measure/judges/run-judge.ts";
import { abbreviateList } from "../../../text/lists.ts";
import { say, type Text } from "../../../text/say.ts";
import type { StoreChecked } from "../core/store-records.ts";
import { listCheckedByCronJobs } from "./cron-jobs/add-cron-jobs.ts";
import { leaveOut, readChosen } from "./leave-out.ts";
import { listReleaseSteps, listRetiredProbes } from "./release/release-steps.ts";
import { listWatched } from "./workload-facts.ts";

/** Lists the data, workloads, images, requests and objects that the run did not check. */
export function assessGaps(collected: Collected): Opinion {
  const watched = listWatched(collected);
  if (watched.length === 0 && listReleaseSteps(collected).length === 0) return {};
  const unasked = watched.filter(
    ({ role, unasked: why }) => role === "left-out" || why !== undefined,
  );
  return {
    methodCheckers: {
      "new pods": () => checkNewPods(collected),
      "new image": () => checkNewImage(collected),
      "release compared": () => checkCompared(collected),
    },
    notChecked: [
      { kind: "data", names: listUncheckedData(collected) },
      ...listUncheckedWork(collected),
      { kind: "workload", names: unasked.map(({ traits }) => traits.name) },
      {
        kind: "image",
        names: listLoadedImages(collected).flatMap(({ name, isUnused }) => (isUnused ? name : [])),
      },
      ...listSurroundings(collected),
      {
        kind: "request",
        names: watched.flatMap(({ untested = [] }) => untested.map(({ subject }) => subject)),
      },
      ...listUncheckedObjects(collected),
    ],
  };
}

/**
 * Makes the run inconclusive if a changed workload's new pods never ran, since they are under test.
 */
function checkNewPods(collected: Collected): readonly CheckResult[] {
  const selection = parseSelection(readChosen(collected));
  const doubt = (
    all: readonly string[],
    explain: (names: Text, flag: string) => readonly [what: Text, advice: Text],
  ): readonly CheckResult[] => {
    const names = all.filter((name) => !selection.leavesOut(name));
    if (names.length === 0) return [];
    return [doubtRelease(...explain(abbreviateList(names), leaveOut(collected, names)))];
  };
  const [first] = listReleaseSteps(collected);
  return [
    ...doubt(first?.idle ?? [], (names, flag) => [
      say`The release changed ${names}, which has no pod here, so its new version never ran.`,
      say`Give ${names} a pod in the values that you test with, or leave it out with ${flag}.`,
    ]),
    ...doubt(first?.ignored ?? [], (names, flag) => [
      say`The release asks for other pods of ${names}, but its operator replaced none, so the new version never ran.`,
      say`Check that the operator runs and accepts the change, or leave ${names} out with ${flag}.`,
    ]),
  ];
}

function doubtRelease(text: Text, advice: Text): CheckResult {
  return { verdict: "inconclusive", text, finding: { subject: say`Release`, advice } };
}

/**
 * Makes an upgrade inconclusive if it was given an image, yet replaced no pod. A release that
 * changes only settings needs its image loaded too, so a shared image is a doubt only if nothing
 * else differs.
 */
function checkNewImage(collected: Collected): readonly CheckResult[] {
  const [first] = listReleaseSteps(collected);
  if (first?.to !== "new" || first.status !== "done") return [];
  if (first.workloads.replaced.length + first.workloads.added.length > 0) return [];
  const images = listLoadedImages(collected);
  const unused = images.flatMap(({ name, isUnused }) => (isUnused ? name : []));
  if (unused.length > 0)
    return [
      doubtRelease(
        say`The upgrade replaced no pod, and no pod uses the loaded image ${abbreviateList(unused)}.`,
        say`Name exactly that image in the new release, or don't load it.`,
      ),
    ];
  // A replacing image runs under its digest, so both releases have the same build on purpose.
  const isOnPurpose = images.some(({ replaces }) => replaces !== undefined);
  if (first.isIdentical !== true || images.length === 0 || isOnPurpose) return [];
  return [
    doubtRelease(
      say`The upgrade changed nothing and replaced no pod, because both releases run ${abbreviateList(images.map(({ name }) => name))}.`,
      say`Give the old release its own image tag, for example with --from-helm-set.`,
    ),
  ];
}

/** Without the comparison, a store could have lost its volume unseen. */
function checkCompared(collected: Collected): readonly CheckResult[] {
  const isUnread = collected.entries.some(
    ({ type, data }) => type === "release.compared" && data.isUnread === true,
  );
  const text = say`Firedrill could not read the cluster around the release, so it did not compare volumes and Secrets.`;
  return isUnread ? [doubtRelease(text, say`Run the drill again.`)] : [];
}

/** Names the workloads whose data may exist, but was neither counted nor declared a cache. */
function listUncheckedData(collected: Collected): readonly string[] {
  const stores = collected.entries.flatMap(({ type, data }) =>
    type === "store.checked" ? [data] : [],
  );
  const leftOut = listWatched(collected).filter(({ role }) => role === "left-out");
  const isLeftOut = (name: string): boolean => leftOut.some(({ traits }) => traits.name === name);
  const hasCount = stores.some(({ kind }) => kind === "counted");
  const restarted = listReleaseSteps(collected)
    .flatMap(({ compared }) => compared?.restarted ?? [])
    // A store without a result of its own is a replica of a counted one.
    .filter(({ workload, isStore }) => !(isStore && hasCount) || isLeftOut(workload));
  const holders = leftOut.filter(({ traits }) => mayHoldData(traits));
  const names = [
    ...stores.map(({ workload }) => workload),
    ...restarted.map(({ workload }) => workload),
    ...holders.map(({ traits }) => traits.name),
  ];
  return names.filter((name) => !stores.some((store) => accountsFor(store, name)));
}

function accountsFor({ kind, workload, formerly }: StoreChecked, name: string): boolean {
  return ["counted", "cache", "added"].includes(kind) && [workload, formerly].includes(name);
}

/** Names the workloads that a release rolled out and no request reached, such as a queue's worker. */
function listUncheckedWork(collected: Collected): readonly NotChecked[] {
  const steps = listReleaseSteps(collected).filter(({ status }) => status === "done");
  const rolledOut = new Set(
    steps.flatMap(({ workloads }) => [...workloads.replaced, ...workloads.added]),
  );
  const changed = new Set(
    steps
      .flatMap(({ compared }) => compared?.edited ?? [])
      .filter(({ hasNewCommand, variables }) => hasNewCommand || variables.length > 0)
      .map(({ workload }) => workload),
  );
  return listWatched(collected)
    .filter(({ probes, role, unasked }) => probes.length === 0 && role !== "left-out" && !unasked)
    .map(({ traits }) => traits.name)
    .filter((name) => rolledOut.has(name))
    .map((name) => ({ kind: changed.has(name) ? "changed-work" : "work", names: [name] }));
}

/** Lists the images that the command loaded, without those of Firedrill's own pods. */
function listLoadedImages({ facts, run }: Collected): readonly DeployedImage[] {
  const own = new Set([IMAGES.serviceProbe, ...Object.values(run.parameters)]);
  return (facts?.deployed?.images ?? []).filter(({ name, isLoaded }) => isLoaded && !own.has(name));
}

/** Names the stand-ins, the calls that the seal blocked, and the policies that the probe bypassed. */
function listSurroundings({ facts, entries }: Collected): readonly NotChecked[] {
  const checked = entries.flatMap(({ type, data }) =>
    type === "surroundings.checked" ? [data] : [],
  );
  const sources = facts?.deployed?.sources ?? [];
  return [
    { kind: "stand-in", names: sources.flatMap(({ standsInFor = [] }) => standsInFor) },
    { kind: "outside", names: checked.flatMap(({ blocked }) => blocked) },
    { kind: "policy", names: checked.flatMap(({ policies }) => policies) },
  ];
}

function listUncheckedObjects(collected: Collected): readonly NotChecked[] {
  const retired = listRetiredProbes(collected);
  const asked = new Set(
    collected.placed
      .filter(({ probe }) => !retired.includes(probe))
      .map(({ route, subject }) => route?.name ?? `Service ${subject}`),
  );
  for (const { kind, name } of listCheckedByCronJobs(collected)) asked.add(`${kind} ${name}`);
  return listReleaseSteps(collected)
    .flatMap(({ unexercised = [] }) => unexercised)
    .filter(({ kind, name }) => !asked.has(`${kind} ${name}`))
    .map(({ kind, name }) => ({ kind: "object", of: kind, names: [name] }));
}
