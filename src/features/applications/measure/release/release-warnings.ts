// Builds the report's warnings about the volume claims, Secrets and Services that an upgrade or
// rollback changed. Alone they change no verdict.

import type { Draft } from "../../../../measure/findings/draft.ts";
import type { Collected } from "../../../../measure/fold/collect.ts";
import { abbreviateList } from "../../../../text/lists.ts";
import { say, type Text } from "../../../../text/say.ts";
import type {
  ClaimChange,
  ReleaseChanges,
  RouteChange,
  SecretChange,
} from "../../core/release-records.ts";
import { listReleaseSteps, listRetiredProbes } from "./release-steps.ts";

interface Warning {
  readonly subject: Text;
  readonly figure: Text;
  readonly what: Text;
  readonly advice: Text;
}

/** Lists the claims, Secrets and routes that each step changed, for the record. */
export function listReleaseChanges(collected: Collected): readonly ReleaseChanges[] {
  return listReleaseSteps(collected).flatMap(({ to, compared }) => {
    if (compared === undefined) return [];
    const { claims, secrets, routes = [] } = compared;
    return [{ to, claims, secrets, ...(routes.length > 0 && { routes }) }];
  });
}

/** Describes each changed claim and Secret and each narrowed route, with advice. */
export function listWarnings(changes: readonly ReleaseChanges[]): readonly Warning[] {
  return [
    ...changes.flatMap(({ claims }) => claims.map(describeClaim)),
    ...changes.flatMap(({ secrets }) => secrets.map(describeSecret)),
    ...changes.flatMap(({ routes = [] }) => routes.flatMap(describeNarrowing)),
  ];
}

/**
 * Builds the findings about changed claims and Secrets, and about addresses that are no longer
 * served.
 */
export function listReleaseDrafts(collected: Collected): readonly Draft[] {
  const retired = listRetiredProbes(collected);
  const subjects = new Set(
    collected.placed.filter(({ probe }) => retired.includes(probe)).map(({ subject }) => subject),
  );
  const notes = [
    ...(subjects.size > 0
      ? [
          say`The release stopped serving the probed address of ${abbreviateList([...subjects])}, so later requests there don't count. Clients that still send them will fail.`,
        ]
      : []),
    ...(listReleaseSteps(collected).some(({ compared }) => compared === undefined)
      ? [say`Firedrill could not check whether the release changed volume claims or Secrets.`]
      : []),
  ];
  return [
    // A note may not fit on the first screen, but a row of this kind is shown even for a suite.
    ...listWarnings(listReleaseChanges(collected)).map(
      (warning): Draft => ({ ...warning, kind: "harm", verdict: null }),
    ),
    ...notes.map((what): Draft => ({ kind: "caveat", subject: say`Note`, what, verdict: null })),
  ];
}

function describeClaim({ claim, change, successor }: ClaimChange): Warning {
  const about = {
    subject: say`Claim ${claim}`,
    advice: say`If you need the data in ${claim}, keep that claim mounted, or copy the data before you release.`,
  };
  if (change === "deleted")
    return {
      ...about,
      figure: say`deleted{@claim}`,
      what: say`Volume claim ${claim} was deleted.`,
    };
  if (change === "orphaned")
    return {
      ...about,
      figure: say`orphaned{@claim}`,
      what: say`No pod uses volume claim ${claim} any more.`,
    };
  return {
    ...about,
    figure: say`replaced{@claim}`,
    what:
      successor === undefined
        ? say`Volume claim ${claim} was replaced by another of the same name.`
        : say`Volume claim ${claim} was replaced by ${successor}.`,
  };
}

function describeSecret({ secret, keys }: SecretChange): Warning {
  return {
    subject: `Secret ${secret}`,
    figure: say`${abbreviateList(keys)} changed{@secret}`,
    what: say`Secret ${secret} has a new value for ${abbreviateList(keys, 20)}.`,
    advice: say`Unless you meant to change ${secret}, keep its value across releases, for example with Helm's lookup.`,
  };
}

function describeNarrowing({ route, narrowed }: RouteChange): readonly Warning[] {
  if (narrowed.length === 0) return [];
  const paths = abbreviateList(narrowed);
  return [
    {
      subject: route,
      figure: say`no pages below ${paths}`,
      what: say`${route} now matches only ${paths} itself, and no longer the pages below it.`,
      advice: say`Unless you meant that, match ${paths} as a prefix again in ${route}.`,
    },
  ];
}
