// Paths of the cluster's own clients that broke, and those that a run could not check.

import type { Harm } from "../../core/harm.ts";
import {
  type BrokenPath,
  CLIENT_PATHS,
  type PathGroup,
  type PathsChecked,
} from "../../core/records/client-paths.ts";
import { advisedSentences } from "../../text/advised.ts";
import { sentence } from "../../text/layout.ts";
import { joinNames, joinTexts } from "../../text/lists.ts";
import { say, type Text } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
import type { Collected } from "../fold/collect.ts";
import { faultText } from "../fold/fault-text.ts";
import { joinSentences } from "../fold/words.ts";
import type { Evidence } from "../recovery.ts";

export function listBrokenPaths(
  checks: readonly PathsChecked[],
  { windows }: Evidence,
): readonly Harm<Text>[] {
  return checks.flatMap(({ step, phase, broken, undecided }) => {
    const window = windows.find(({ stepId }) => stepId === step);
    const when =
      phase === "after" || window === undefined
        ? say`after the drill`
        : say`after ${faultText(window)}`;
    return broken.map((each): Harm<Text> => {
      const what = describeBroken(each, when);
      // The DNS pods learn of new names through the Service "kubernetes", as other pods do.
      const lostApi = [...broken, ...undecided].find(({ path }) => path === "api");
      const parts =
        each.path === "dns" && lostApi !== undefined
          ? {
              what: joinSentences(
                say`Pods lost their way to the API ${when}, and DNS needs it.`,
                what,
              ),
              advice: advise(lostApi, phase),
            }
          : { what, advice: advise(each, phase) };
      return {
        kind: "broken-path",
        subject: CLIENT_PATHS,
        path: each.path,
        step,
        durationMs: each.brokenMs,
        count: each.names.length,
        ...(each.isStillBroken && (phase === "after" ? { lasts: true } : { untilUndo: true })),
        summary: advisedSentences(parts),
        parts,
      };
    });
  });
}

function describeBroken({ path, names, brokenMs }: BrokenPath, when: Text): Text {
  const [where, time] = [joinNames(names), formatDuration(brokenMs)];
  switch (path) {
    case "token":
      return say`Pods could not use the API server on ${where} for ${time} ${when}.`;
    case "api":
      return say`Some of the pods' connections to the API failed on ${where} for ${time} ${when}.`;
    case "route":
      return say`Services were frozen on ${where}: a changed Service was not routed for ${time} ${when}.`;
    case "dns":
      return say`A Service's new name did not resolve in pods on ${where} for ${time} ${when}.`;
  }
}

function advise({ path }: PathGroup, phase: PathsChecked["phase"]): Text {
  switch (path) {
    case "token":
      return phase === "after"
        ? say`Check that pods can reach that server, and compare the API servers' service account keys, issuers and serving certificates.`
        : say`Compare the API servers' service account keys, issuers and serving certificates.`;
    case "api":
      return say`Check that the Service "kubernetes" lists every API server, and drops a dead one. Each server needs its own --advertise-address, and --endpoint-reconciler-type=lease.`;
    case "route":
      return phase === "after"
        ? say`Check the log of kube-proxy, or of the network plugin that replaces it, and restart it.`
        : say`Check that kube-proxy, or the network plugin that replaces it, reaches the API through a load balancer.`;
    case "dns":
      return phase === "after"
        ? say`Check the logs of the cluster's DNS pods, and restart them.`
        : say`Check where the cluster's DNS pods run, and which API server they use.`;
  }
}

export function namePaths({ path, names }: PathGroup): Text {
  const where = joinNames(names);
  switch (path) {
    case "token":
      return say`pods' tokens at the API server on ${where}`;
    case "api":
      return say`pods' connections to the API on ${where}`;
    case "route":
      return say`Service routes on ${where}`;
    case "dns":
      return say`new DNS names on ${where}`;
  }
}

/** Null if the fault was long enough to decide every path. */
export function describeUndecided({
  undecided,
}: PathsChecked): { readonly what: Text; readonly neededHoldMs: number } | null {
  if (undecided.length === 0) return null;
  const neededHoldMs = Math.max(...undecided.map((each) => each.neededHoldMs));
  const time = formatDuration(Math.max(...undecided.map(({ brokenMs }) => brokenMs)));
  const what = joinSentences(
    sentence(say`${nameAllPaths(undecided)} had not worked for ${time} when the fault ended`),
    say`To see whether they recover without the undo, hold the fault for ${formatDuration(neededHoldMs)}.`,
  );
  return { what, neededHoldMs };
}

/** Null unless the check itself got no answer for some paths. */
export function describeUnanswered(check: PathsChecked): Text | null {
  const { phase, unknown, working, broken, undecided } = check;
  if (unknown.length === 0) return null;
  const isAll = [...working, ...broken, ...undecided].length === 0;
  const what = isAll ? say`pods' tokens, Service routes and DNS` : nameAllPaths(unknown);
  return phase === "after"
    ? say`not measured: ${say`${what} after the drill, because no answer came`}`
    : say`not measured: ${say`${what} during the fault, because no answer came`}`;
}

/** What was left out before the fault, and what a hold could not be expected to show. */
export function pathCaveats({ paths, skippedPaths }: Collected): readonly Text[] {
  return [
    ...paths.flatMap((check) => (check.isDue ? [] : (describeUndecided(check)?.what ?? []))),
    ...skippedPaths.map((what) => sentence(say`not checked: ${what}`)),
  ];
}

export function nameAllPaths(groups: readonly PathGroup[]): Text {
  return joinTexts(groups.map(namePaths), ";");
}
