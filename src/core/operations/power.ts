// Switching machines off and on, and waiting for them to come back.
import { z } from "zod";
import { say } from "../../text/say.ts";
import { POWER_TEXT } from "../target/view.ts";
import { node, operation } from "./define.ts";
import { isMachineUp } from "./end-checks.ts";

/** A workload, as "demo/web", and its number of pods. */
const workload = z.strictObject({ name: z.string().min(1), pods: z.number().int().positive() });
export type ReturningWorkload = z.output<typeof workload>;

export const powerOperations = [
  /**
   * `pause` freezes the machine, `stop` shuts it down, `start` boots it with its previous address,
   * and `reboot` does both. Does nothing if it is already in that state. An `abrupt` stop cuts the
   * power without a shutdown, where the machine's switch can.
   */
  operation("node.power", {
    role: "fault",
    afterRepair: "harmless",
    data: {
      node,
      how: z.enum(["pause", "unpause", "stop", "start", "reboot"]),
      abrupt: z.literal(true).optional(),
    },
    permissions: null,
    part: "machine",
    // A zone's machines go down and come back together.
    batch: ({ how }) => how,
    disrupts: (op) =>
      op.how === "start" || op.how === "unpause" ? null : { type: "node", nodes: [op.node] },
    downs: (op) => (op.how === "start" || op.how === "unpause" ? null : op.node),
    fault: (op) => {
      const harm = (
        {
          pause: "frozen",
          stop: "switchedOff",
          reboot: "rebooted",
          start: null,
          unpause: null,
        } as const
      )[op.how];
      return harm === null ? null : { harm, names: [op.node] };
    },
    undone: {
      place: "power",
      problems: (op, { view }) => {
        if (view.replaced?.includes(op.node) === true) return [];
        const machine = view.machines?.find(({ name }) => name === op.node);
        if (machine === undefined) return [say`cannot find the machine of ${op.node}`];
        const wanted = powerAfter(op.how);
        return machine.power === wanted
          ? []
          : [say`the machine of ${op.node} is ${POWER_TEXT[machine.power]}`];
      },
    },
    ended: {
      inView: (op, before, now) =>
        (op.how === "stop" || op.how === "pause") &&
        !isMachineUp(before, op.node) &&
        isMachineUp(now, op.node)
          ? say`something else started ${op.node}`
          : null,
    },
  }),
  /**
   * After all machines were off, waits for etcd, the API servers, these nodes and these workloads,
   * and records when each returned. On failure, names what is missing and why. A pod counts only if
   * its containers started after its machine booted, since its API status is stale until then.
   */
  operation("wait.returned", {
    role: "wait",
    data: {
      nodes: z.array(node).min(1),
      workloads: z.array(workload),
      /**
       * Webhooks that fail closed, with the workload behind each. A workload that waits for itself
       * is a dependency cycle.
       */
      webhooks: z.array(z.strictObject({ name: z.string().min(1), answeredBy: z.string().min(1) })),
      timeoutMs: z.number().positive(),
    },
    liveFields: ["workloads", "webhooks"],
    permissions: () => [
      { verbs: ["get"], on: "nodes", purpose: say`wait for nodes` },
      {
        verbs: ["get"],
        on: "leases",
        namespace: "kube-node-lease",
        purpose: say`check that a node's kubelet renews its lease`,
      },
      { verbs: ["list"], on: "pods", purpose: say`check which pods have restarted` },
      { verbs: ["list"], on: "events", purpose: say`see why pods are not created`, optional: true },
    ],
  }),
  /** Waits until each machine and its kubelet are running and the API reports the node ready. */
  operation("wait.nodesReady", {
    role: "wait",
    data: { nodes: z.array(node).min(1) },
    permissions: () => [
      { verbs: ["get"], on: "nodes", purpose: say`wait for nodes` },
      {
        verbs: ["get"],
        on: "leases",
        namespace: "kube-node-lease",
        purpose: say`check that a node's kubelet renews its lease`,
      },
    ],
  }),
] as const;

function powerAfter(how: string): keyof typeof POWER_TEXT {
  if (how === "pause") return "paused";
  return how === "stop" ? "stopped" : "running";
}
