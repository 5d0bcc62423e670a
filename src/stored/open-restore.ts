// Gives a point of no return to a restore that a version up to 0.7 left open. Its journaled undo
// would delete every write that the restored cluster has acknowledged since.

import type { NoReturn } from "../core/no-return.ts";
import type { Op } from "../core/operations/index.ts";
import type { RunEvent, StepIntent } from "../core/records/event.ts";
import { openIntents } from "../core/records/open-intents.ts";

const RESTORES: ReadonlySet<string> = new Set(["etcd-snapshot-restore", "etcd-force-new-cluster"]);

/** Turns such a restore forward if its new cluster may have started, and no undo has begun. */
export function turnOpenRestore(events: readonly RunEvent[]): readonly RunEvent[] {
  const intent = openIntents(events).find(
    ({ drill, noReturn }) => RESTORES.has(drill) && noReturn === undefined,
  );
  if (intent === undefined) return events;
  const { step } = intent;
  const noReturn = deriveNoReturn(intent);
  const done = new Set<number>();
  for (const { type, data } of events) {
    if (!("step" in data) || data.step !== step) continue;
    if (type === "step.reopened" || (type === "act" && data.phase === "undo")) return events;
    if (type === "act" && data.phase === "recover" && data.ok && data.index < noReturn.at)
      done.add(data.index);
  }
  if (done.size < noReturn.at) return events;
  return events.flatMap((event): readonly RunEvent[] =>
    event.data === intent && event.type === "step.intent"
      ? [
          { ...event, data: { ...intent, noReturn } },
          { ...event, type: "step.turned", data: { step, direction: "forward" } },
        ]
      : [event],
  );
}

function deriveNoReturn({ tag, breaks, recovers }: StepIntent): NoReturn {
  const at = recovers.findIndex(({ op }) => op === "member.start");
  const listMembers = (name: "data.setAside" | "data.copyAside"): string[] =>
    breaks.flatMap((op) => (op.op === name ? [op.member] : []));
  const [emptied, survivors] = [listMembers("data.setAside"), listMembers("data.copyAside")];
  const members = [...survivors, ...emptied];
  const keeps = members.map((member): Op => ({ op: "data.keep", member, tag }));
  if (survivors.length === 0) return { at, finish: [...keeps, ...recovers.slice(at)] };
  return {
    at,
    finish: [
      ...keeps,
      ...survivors.flatMap((member): readonly Op[] => [
        { op: "member.start", member },
        { op: "etcd.revive", member, others: emptied },
      ]),
      // Forcing the survivor has removed the old ids, which those versions did not journal.
      ...emptied.map((member): Op => ({ op: "etcd.reinstate", member, oldId: "unknown", tag })),
      { op: "wait.answers", members, withLeader: true },
    ],
  };
}
