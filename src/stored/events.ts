// Gives the events of another version's journal the fields that today's runner writes.
import type { EventData, RunEvent } from "../core/records/event.ts";
import { firingTime } from "../core/records/fired-timer.ts";
import { isObject } from "../util/json.ts";
import { withRequestTarget } from "./request-label.ts";

/** Up to 0.4, only this sentence said that an auto-undo timer had fired. */
const FIRED = /^the auto-undo timer of "(.*?)" fired on the target before [^(]*\(fired\): (.*)/s;

export function upgradeEvent(event: RunEvent): RunEvent {
  // An edited line may have no data.
  if (!isObject(event.data)) return event;
  if (event.type === "probe.placed") return { ...event, data: withRequestTarget(event.data) };
  return event.type === "note" ? { ...event, data: addNoteFields(event.data) } : event;
}

function addNoteFields(note: EventData<"note">): EventData<"note"> {
  const [, name = "", detail = ""] = FIRED.exec(note.text) ?? [];
  const at = firingTime(detail);
  return at === null ? note : { undoneByTimer: { name, at }, ...note };
}

/** The version that last judged a run; null if none has finished it. */
export function findSealer(events: readonly RunEvent[]): string | null {
  const [first] = events;
  const seal = events.findLast((event) => event.type === "run.sealed");
  if (seal === undefined || first?.type !== "run.started") return null;
  return seal.data.sealedBy ?? first.data.tool.version;
}
