// Drafts the stand-ins for all that rendered sources would lack on a new cluster.

import { abbreviateList } from "../../../text/lists.ts";
import { say, type Text } from "../../../text/say.ts";
import { listEntries, listPods } from "../deploy/missing/manifests.ts";
import type { SetUpProblem } from "../deploy/problems.ts";
import type { Rendered } from "../deploy/render.ts";
import { isOnlyForTests } from "../deploy/test-hooks.ts";
import { draftComposeServers } from "./compose-servers.ts";
import { listDatabaseSettings } from "./database-settings.ts";
import { draftDatabases } from "./databases.ts";
import { draftKinds } from "./kinds.ts";
import { draftObjects, listOpenGaps } from "./objects.ts";
import { listOutsideHosts } from "./outside-hosts.ts";
import { type DraftPart, writeComment, writeObjects } from "./part.ts";
import type { Repository } from "./repository.ts";
import { draftStorage } from "./storage.ts";
import { listHints, listVariables } from "./variables.ts";

export interface StandIns {
  readonly files: readonly { readonly name: string; readonly text: string }[];
  readonly guesses: readonly Text[];
  readonly problems: readonly SetUpProblem[];
}

const HEADER = writeComment(
  "Drafted by firedrill init, with test values. Never put a real secret or a real host's login here.",
);

export function draftStandIns(sources: readonly Rendered[], repository: Repository): StandIns {
  const entries = listEntries(sources);
  // An upgrade's hooks need their Secrets too, but a chart's tests run only on request.
  const pods = listPods(entries).filter(({ object }) => !isOnlyForTests(object));
  const gaps = listOpenGaps(
    entries,
    pods.map((pod) => ({ ...pod, isInstalled: true })),
  );
  const variables = listVariables(entries, pods, gaps, repository);
  const around = { entries, repository, namespace: pods.at(-1)?.namespace ?? "default" };
  const servers = [
    ...draftComposeServers(variables, around),
    ...draftDatabases(listDatabaseSettings(variables, repository), around),
  ];
  const wired = new Map(servers.flatMap(({ values }) => [...values]));
  const parts: Readonly<Record<string, readonly DraftPart[]>> = {
    "servers.yaml": servers,
    "settings.yaml": [draftObjects(gaps, variables, { wired, hints: listHints(repository) })],
    "kinds.yaml": [draftKinds(entries)],
    "storage.yaml": [draftStorage(entries, pods)],
  };
  const answered = new Set(servers.flatMap(({ hosts = [] }) => hosts));
  const blocked = listOutsideHosts(entries, pods).filter((host) => !answered.has(host));
  const outside = {
    what: say`pods are set up to call ${abbreviateList(blocked, 10)}, which the seal will block`,
    advice: say`add a stand-in for each that the application needs`,
  };
  return {
    files: Object.entries(parts).flatMap(([name, own]) => {
      const objects = own.flatMap((each) => each.objects);
      return objects.length === 0 ? [] : { name, text: `${HEADER}${writeObjects(objects)}` };
    }),
    guesses: Object.values(parts).flatMap((own) => own.flatMap(({ guesses }) => guesses)),
    problems: [
      ...Object.values(parts).flatMap((own) => own.flatMap(({ problems = [] }) => problems)),
      ...(blocked.length > 0 ? [outside] : []),
    ],
  };
}
