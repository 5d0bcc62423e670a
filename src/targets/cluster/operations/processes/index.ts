import type { Json } from "../../../../util/json.ts";
import type { ClusterContext } from "../../context.ts";
import { type ProcessOp, processOf } from "../../node-process.ts";
import { pausePod, resumePod, startPod, stopPod } from "../../static-pods.ts";
import { startUnit, stopUnit } from "../../units.ts";
import type { EtcdTurns } from "./etcd-turns.ts";
import { startEdited } from "./start-edited.ts";

/** Carries out one operation on a process that a static pod or a systemd unit keeps up; gives what was observed. */
export async function performProcessOp(
  op: ProcessOp,
  context: ClusterContext & { readonly inTurn: EtcdTurns },
  signal: AbortSignal,
): Promise<Json> {
  const on = processOf(op, context);
  switch (op.op) {
    case "member.stop":
    case "component.stop":
      return on.kind === "unit" ? stopUnit(on, op.how, context, signal) : stopPod(on, op.how, context, signal);
    case "component.start":
      return startPlain(on, context, signal);
    case "member.start":
      return context.inTurn(
        context.memberOf(op.member),
        () => (op.extraArgs !== undefined || op.joining === true ? startEdited(op, on, context, signal) : startPlain(on, context, signal)),
        signal,
      );
    case "member.pause":
    case "component.pause":
      return pausePod(on, context, signal);
    case "member.resume":
    case "component.resume":
      return resumePod(on, context, signal);
  }
}

function startPlain(on: ReturnType<typeof processOf>, context: ClusterContext, signal: AbortSignal): Promise<Json> {
  return on.kind === "unit" ? startUnit(on, context, signal) : startPod(on, context, signal);
}
