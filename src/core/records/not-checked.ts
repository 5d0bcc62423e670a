// The parts of a verdict's subject that nothing checked. Each kind of verdict lists its own.

import { abbreviateList, joinTexts } from "../../text/lists.ts";
import { say, type Text } from "../../text/say.ts";

/** The most serious first, because a short line shows only the first groups. */
export const NOT_CHECKED_KINDS = [
  "data",
  "table",
  "changed-work",
  "work",
  "workload",
  "image",
  "stand-in",
  "outside",
  "policy",
  "request",
  "object",
  "stored-object",
  "key",
  "file",
  "block",
  "probe",
] as const;

export interface NotChecked {
  readonly kind: (typeof NOT_CHECKED_KINDS)[number];
  /** For an `object`, its Kubernetes kind, such as "CronJob". For a `table`, its store. */
  readonly of?: string;
  readonly names: readonly string[];
}

const MAX_GROUPS_SHOWN = 6;

/** Joins the entries of one kind, and drops empty ones. */
export function groupNotChecked(all: readonly NotChecked[]): readonly NotChecked[] {
  return NOT_CHECKED_KINDS.flatMap((kind) => {
    const own = all.filter((each) => each.kind === kind && each.names.length > 0);
    return [...Map.groupBy(own, ({ of }) => of)].map(([of, same]) => ({
      kind,
      ...(of !== undefined && { of }),
      names: [...new Set(same.flatMap(({ names }) => names))],
    }));
  });
}

/** The line for a first screen. Empty if everything was checked. */
export function summarizeNotChecked(all: readonly NotChecked[] = []): readonly Text[] {
  const groups = groupNotChecked(all);
  if (groups.length === 0) return [];
  const shown = groups.slice(0, MAX_GROUPS_SHOWN).map((group) => describeGroup(group, 3));
  const more = groups.slice(MAX_GROUPS_SHOWN).flatMap(({ names }) => names).length;
  const list = joinTexts([...shown, ...(more > 0 ? [say`${more} more in the report`] : [])], ";");
  return [say`Not checked: ${list}.`];
}

/** One sentence for each group, with all of its names. */
export function listNotChecked(groups: readonly NotChecked[]): readonly Text[] {
  return groups.map((group) => say`Not checked: ${describeGroup(group, group.names.length)}.`);
}

/** Says how to test the rolled-out workloads that got no request. Null if there are none. */
export function adviseOnUncheckedWork(all: readonly NotChecked[]): Text | null {
  const names = groupNotChecked(all)
    .filter(({ kind }) => kind === "changed-work" || kind === "work")
    .flatMap((group) => group.names);
  return names.length === 0
    ? null
    : say`To test the work of ${abbreviateList([...new Set(names)])}, let your own check (--set check=COMMAND) start a task and wait for its result.`;
}

/** Whether this is only the shipped playbooks' probe of the team's application. */
export function isApplicationGap({ kind, names }: NotChecked): boolean {
  return kind === "probe" && names.every((name) => name === "customers");
}

function describeGroup(group: NotChecked, shown: number): Text {
  if (isApplicationGap(group)) return say`requests to ${say`your application`}{@unchecked}`;
  const { kind, of = "", names } = group;
  const list = abbreviateList(names, shown);
  return {
    data: say`the data of ${list}`,
    table: of === "" ? say`the tables of ${list}` : say`table ${list} in ${of}`,
    "changed-work": say`the work of ${list}, which got no request and has a changed command or env`,
    work: say`the work of ${list}, which got no request`,
    workload: say`workload ${list}{@unchecked}`,
    image: say`image ${list}, which no pod uses`,
    "stand-in": say`the real ${list}, for which stand-ins ran`,
    outside: say`calls to ${list}, which the seal blocked`,
    policy: say`network policy ${list}, which let Firedrill's requests through`,
    request: say`requests to ${list}{@unchecked}`,
    object: say`the change to ${of} ${list}`,
    "stored-object": say`the Kubernetes objects under ${list}`,
    key: say`the values under ${list}`,
    file: say`the contents of ${list}`,
    block: say`the runbook's commands at ${list}`,
    probe: say`what probe ${list} measures`,
  }[kind];
}
