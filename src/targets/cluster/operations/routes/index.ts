// The host's own network: its service, its routes, and whether pods are still reached.

import { FiredrillError } from "../../../../core/errors.ts";
import type { Op } from "../../../../core/op.ts";
import { errorOf, waiting } from "../../../../core/recorded.ts";
import { type Message, say } from "../../../../text/say.ts";
import { deadline, monoMs } from "../../../../util/clock.ts";
import type { Json } from "../../../../util/json.ts";
import { poll } from "../../../../util/poll.ts";
import type { NodeMachine } from "../../../access/node-access.ts";
import { runScript } from "../../../access/run-script.ts";
import type { MachineOf } from "../../context.ts";
import { clusterMachineReader, readNetworkService } from "../../look/machine-reader.ts";
import { KEPT_ROUTES } from "../../own-paths.ts";
import { ROUTE_FUNCTIONS } from "./scripts.ts";

export type RouteOp = Extract<Op, { op: `routes.${string}` | "network.restart" | "wait.podsReached" }>;

/** ifupdown takes every interface down and asks for its addresses again. */
const SERVICE_MS = 90_000;
const ROUTES_MS = 30_000;
const LOOK_EVERY_MS = 500;
const DIAL_MS = 1_000;

/** Carries out one operation on the network of a host. */
export async function performRouteOp(op: RouteOp, machineOf: MachineOf, signal: AbortSignal): Promise<Json> {
  signal.throwIfAborted();
  const machine = machineOf(op.node);
  const run = (call: string, args: readonly string[], timeoutMs: number, what: Message): Promise<string> =>
    runScript(machine, `${ROUTE_FUNCTIONS}\n${call} "$@"`, args, { timeoutMs, what }, signal);
  switch (op.op) {
    case "routes.keep":
      await run("keep_routes", [op.tag, op.service ?? ""], ROUTES_MS, say`writing the routes down`);
      return { node: op.node, kept: `${KEPT_ROUTES}/${op.tag}` };
    case "routes.drop": {
      const clients = (await machine.access.ownConnections(signal)).map(({ client }) => client);
      return { node: op.node, dropped: Number(await run("drop_routes", clients, ROUTES_MS, say`deleting routes`)) };
    }
    case "routes.bringBack":
      return {
        node: op.node,
        added: Number(await run("bring_back_routes", [op.tag], SERVICE_MS + ROUTES_MS, say`putting routes back`)),
      };
    case "network.restart":
      return restartNetwork(machine, op.service, signal);
    case "wait.podsReached":
      return waitPodsReached(op, machineOf, signal);
  }
}

/** The same in command lines, for a plan. Pods have other names tomorrow, and a plan that was approved must still match then. */
export function describeRouteOp(op: RouteOp, machineOf: MachineOf): string {
  const { via } = machineOf(op.node).access;
  switch (op.op) {
    case "routes.keep":
      return `${via} ip route show table all; ip rule show (written to ${KEPT_ROUTES}/${op.tag})`;
    case "routes.drop":
      return `${via} ip route del (each route through a gateway but the default, unless the kernel or a network service made it)`;
    case "routes.bringBack":
      return `${via} ip route add, ip rule add (what is missing of ${KEPT_ROUTES}/${op.tag})`;
    case "network.restart":
      return `${via} systemctl restart ${op.service}`;
    case "wait.podsReached":
      return `wait until pods on ${op.node} are reached from pods on other nodes, ${op.timeoutMs / 1000} s at most`;
  }
}

/** systemd carries it out whether we are still connected or not; then the node may be away for a moment. */
async function restartNetwork(machine: NodeMachine, service: string, signal: AbortSignal): Promise<Json> {
  const before = await readNetworkService(machine, signal);
  const startedMs = monoMs();
  await runScript(
    machine,
    'systemctl restart --no-block "$1"',
    [service],
    { timeoutMs: ROUTES_MS, what: say`restarting ${service}` },
    signal,
  );
  using budget = deadline(waiting(say`${service} running again`), SERVICE_MS, signal);
  try {
    await poll(
      async (within) => {
        const now = await unlessUnreachable(() => readNetworkService(machine, within), null, within);
        return now !== null && now.name === service && now.start !== before?.start ? true : undefined;
      },
      { everyMs: LOOK_EVERY_MS, signal: budget.signal },
    );
  } catch (error) {
    if (!budget.expired()) throw error;
    throw errorOf(
      "TIMED_OUT",
      say`${service} on "${machine.name}" does not run again after ${`${SERVICE_MS / 1000} s`}`,
      say`look at it: ${`${machine.access.via} systemctl status ${service}`}`,
      error,
    );
  }
  return { node: machine.name, service, tookMs: Math.round(monoMs() - startedMs) };
}

async function waitPodsReached(
  { node, pods, observers, timeoutMs }: Extract<RouteOp, { op: "wait.podsReached" }>,
  machineOf: MachineOf,
  signal: AbortSignal,
): Promise<Json> {
  const reader = clusterMachineReader(machineOf);
  const startedMs = monoMs();
  const reached = new Map<string, number>();
  let waiting = [...pods];
  using budget = deadline("pods being reached", timeoutMs, signal);
  try {
    await poll(
      async (within) => {
        for (const observer of observers) {
          const answered = await unlessUnreachable(() => reader.reachesPods(observer, waiting, DIAL_MS, within), null, within);
          if (answered === null) continue;
          for (const address of answered) reached.set(address, Math.round(monoMs() - startedMs));
          break;
        }
        waiting = waiting.filter(({ address }) => !reached.has(address));
        if (waiting.length === 0) return true;
        // A pod that was deleted or moved meanwhile is nobody's to wait for.
        const there = await unlessUnreachable(() => reader.containers(node, within), null, within);
        if (there !== null)
          waiting = waiting.filter((pod) => there.some((each) => each.namespace === pod.namespace && each.pod === pod.pod));
        return waiting.length === 0 ? true : undefined;
      },
      { everyMs: LOOK_EVERY_MS, signal: budget.signal },
    );
  } catch (error) {
    if (!budget.expired()) throw error;
    const names = waiting.map(({ namespace, pod }) => `${namespace}/${pod}`).join(", ");
    throw errorOf(
      "NOT_ACCOMPLISHED",
      say`pods on "${node}" are not reached after ${`${timeoutMs / 1000} s`}: ${names}`,
      say`restart the pod of your network plugin on "${node}", and see whether its routes come back: ${`${machineOf(node).access.via} ip route`}`,
      error,
    );
  }
  return { node, reached: reached.size, reachedAfterMs: Math.max(0, ...reached.values()) };
}

async function unlessUnreachable<T, O>(ask: () => Promise<T>, otherwise: O, signal: AbortSignal): Promise<T | O> {
  try {
    return await ask();
  } catch (error) {
    signal.throwIfAborted();
    if (error instanceof FiredrillError && error.code === "TARGET_UNREACHABLE") return otherwise;
    throw error;
  }
}
