import type { Playbook } from "../../core/playbook.ts";
import { messageText } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
/** The plan's lines for all that the author didn't write. They are part of its digest. */
export function listSupplied({ supplied, method, guards }: Playbook): readonly string[] {
  const isStretched = method.some((step) => step.kind === "drill" && step.holdUntil === "until-recovered");
  return [
    ...(supplied?.parts ?? []),
    ...(isStretched ? guards.stopWhen : []).map(
      ({ probe, downForMs }) => `guard: stops when ${probe} has been down for ${formatDuration(downForMs)}`,
    ),
    ...(supplied?.unwatched ?? []).map((why) => `NOT WATCHED: ${messageText(why)}`),
  ];
}
