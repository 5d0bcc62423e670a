// Turns what was found on a target into "residue": things that drills left behind, such as armed
// timers, set-aside data and keys, each with the operations that remove it. `status` shows residue
// and `recover` removes it. Pure functions, shared by all target types.

import { createError, type FiredrillError } from "../../core/errors.ts";
import { isKeptTag, staysForPeople } from "../../core/etcd/kept-data.ts";
import { repairCorrupted } from "../../core/operations/builders.ts";
import type { Op } from "../../core/operations/index.ts";
import { recordField } from "../../core/records/recorded.ts";
import type { Residue, UndoTimerState } from "../../core/target/target.ts";
import type { LinkView } from "../../core/target/view.ts";
import { printArgv } from "../../system/exec.ts";
import { say } from "../../text/say.ts";
import { KEY_PREFIX, type RunKeys } from "./run-keys.ts";

export interface AsideFound {
  readonly member: string;
  readonly tag: string;
  readonly path: string;
  /** The command that puts it in place of the data in use, which it keeps. */
  readonly swap: string;
}

/** Whether a tag belongs to something that a run in progress still needs. */
export function ignoreFilter(ignoreTags: readonly string[]): (tag: string) => boolean {
  return (tag) => ignoreTags.some((ignore) => tag === ignore || tag.startsWith(`${ignore}-`));
}

/** Undo timers that are armed, or that fired and did not complete. */
export function undoTimersResidue(
  undoTimers: readonly UndoTimerState[],
  ignoreTags: readonly string[],
): readonly Residue[] {
  const ignored = ignoreFilter(ignoreTags);
  return undoTimers.filter(({ id }) => !ignored(timerTag(id))).flatMap(undoTimerResidue);
}

/**
 * An undo timer's id is `<run>/<step>`, and the tag of that step's set-aside data is
 * `fd-<run>-<step>`.
 */
function timerTag(id: string): string {
  return `fd-${id.replace("/", "-")}`;
}

function undoTimerResidue(undoTimer: UndoTimerState): readonly Residue[] {
  // A timer that fired has undone everything, so nothing is left to repair.
  if (undoTimer.state === "fired") return [];
  const { id, state, detail: did, ops: fix } = undoTimer;
  const pending =
    state === "armed"
      ? say`the auto-undo timer ${id} is armed`
      : say`the auto-undo timer ${id} is firing now`;
  return [
    {
      kind: "dead-man",
      ...recordField(
        "what",
        state === "failed" ? say`the auto-undo timer ${id} fired and failed: ${did}` : pending,
      ),
      fix,
    },
  ];
}

/** Data folders that were set aside. */
export function asidesResidue(
  asides: readonly AsideFound[],
  isRunning: (member: string) => boolean,
  ignoreTags: readonly string[],
): readonly Residue[] {
  const ignored = ignoreFilter(ignoreTags);
  const found = asides.filter(({ tag }) => !ignored(tag));
  return [
    ...found
      .filter((aside) => !staysForPeople(aside))
      .map((aside) => asideResidue(aside, isRunning(aside.member))),
    ...[...Map.groupBy(found.filter(staysForPeople), ({ tag }) => tag)].map(([tag, copies]) =>
      keptResidue(tag, copies),
    ),
  ];
}

/** Only a person can choose between the two sets of data that a restore has left. */
function keptResidue(tag: string, copies: readonly AsideFound[]): Residue {
  const listByMember = (field: "path" | "swap"): string =>
    [...Map.groupBy(copies, (copy) => copy[field])]
      .map(([value, same]) => `${same.map(({ member }) => member).join(", ")}: ${value}`)
      .join("; ");
  const [where, swaps] = [listByMember("path"), listByMember("swap")];
  const what = isKeptTag(tag)
    ? say`etcd's data from before the restore is kept (${where}). Delete it when you no longer need it. The way back to it loses all newer writes: stop every API server and every member, swap the data (${swaps}), and start them again. Under Kubernetes, then restart every kubelet and your operators`
    : say`the data of the restored etcd, which failed, is kept (${where}). Delete it when you no longer need it`;
  return { kind: "data-kept", tag, ...recordField("what", what), fix: [], harmless: true };
}

/** The command that puts `old` in the place of `live`, which a member may lack, and keeps both. */
export function describeSwap(live: string, old: string, newer: string): string {
  const keep = `{ ${printArgv(["test", "!", "-e", live])} || ${printArgv(["mv", live, newer])}; }`;
  return `${keep} && ${printArgv(["mv", old, live])}`;
}

/** The error for a plain start of a member whose data is aside. It would found an empty cluster. */
export function refuseEmptyStart(member: string): FiredrillError {
  return createError(
    "DATA_DIR_UNUSABLE",
    say`member "${member}" stays down, because a drill has set its data aside`,
    say`finish that drill's repair: firedrill recover`,
  );
}

function asideResidue({ member, tag, path }: AsideFound, running: boolean): Residue {
  // A running member has its own data, so the set-aside copy is obsolete; one that is down may need
  // it back.
  const fix: readonly Op[] = running
    ? [{ op: "data.discardAside", member, tag }]
    : [
        { op: "data.bringBack", member, tag },
        { op: "member.start", member },
      ];
  return {
    kind: "data-aside",
    member,
    tag,
    ...recordField("what", say`original data of ${member}, moved by step ${tag}: ${path}`),
    fix,
  };
}

export function repairProcess(
  what: "member" | "component",
  name: string,
  how: "resume" | "start",
): readonly Op[] {
  return what === "member"
    ? [{ op: `member.${how}`, member: name }]
    : [{ op: `component.${how}`, component: name }];
}

/** Peer links that are cut or slowed. */
export function linkResidue(
  links: readonly Pick<LinkView, "from" | "to" | "cut" | "delayMs" | "jitterMs" | "rateBytes">[],
): readonly Residue[] {
  return links
    .filter((link) => link.cut || link.delayMs > 0 || link.jitterMs > 0 || link.rateBytes > 0)
    .map(({ from, to, cut, delayMs }) => ({
      kind: cut ? "link-cut" : "link-slow",
      ...recordField(
        "what",
        cut
          ? say`the link ${from}→${to} is cut`
          : say`the link ${from}→${to} is slowed (delay ${`${delayMs} ms`})`,
      ),
      fix: [
        {
          op: "links.set",
          links: [{ from, to, cut: false, delayMs: 0, jitterMs: 0, rateBytes: 0 }],
        },
      ],
    }));
}

/** Namespaces that drills deleted, found by their saved files: `<tag>.<namespace>.objects`. */
export function namespacesResidue(
  snapshotDir: string,
  files: readonly string[],
  ignoreTags: readonly string[],
): readonly Residue[] {
  const ignored = ignoreFilter(ignoreTags);
  return files.flatMap((name): readonly Residue[] => {
    const [, step = "", namespace = ""] =
      /^(fd-[a-z0-9-]+)\.([a-z0-9-]+)\.objects$/.exec(name) ?? [];
    if (step === "" || ignored(step)) return [];
    const file = `${snapshotDir}/${name}`;
    const what = recordField(
      "what",
      say`objects that step ${step} saved before deleting namespace ${namespace}: ${file}`,
    );
    return [
      {
        kind: "namespace-deleted",
        ...what,
        fix: [{ op: "etcd.bringNamespaceBack", namespace, file }],
      },
    ];
  });
}

/** Keys of runs that are not in progress. */
export function keysResidue(
  keys: readonly RunKeys[] | null,
  ignoreTags: readonly string[],
): readonly Residue[] {
  if (keys === null) {
    // It blocks nothing, because an election is enough to fail the read.
    const what = say`could not check etcd for leftover keys under ${KEY_PREFIX}`;
    return [{ kind: "keys-unread", ...recordField("what", what), fix: [], harmless: true }];
  }
  return keys
    .filter(
      ({ prefix }) =>
        !ignoreTags.some((tag) => tag.startsWith(`fd-${prefix.slice(KEY_PREFIX.length, -1)}-`)),
    )
    .map(({ prefix, count, corrupted }) =>
      // Only the marker identifies the corrupted member, so deleting the keys alone would leave it
      // diverged and untraceable.
      corrupted === null
        ? {
            kind: "filler-keys",
            ...recordField("what", say`${count} keys left by a drill under ${prefix}`),
            fix: [{ op: "etcd.deletePrefix", prefix }],
          }
        : {
            kind: "member-corrupt",
            ...recordField(
              "what",
              say`a drill changed the database of ${corrupted.member} (the change is recorded under the key prefix ${corrupted.prefix})`,
            ),
            fix: [...repairCorrupted(corrupted, []), { op: "etcd.deletePrefix", prefix }],
          },
    );
}
