import type { routeOperations } from "../../../src/core/operations/routes.ts";
import { machineUp } from "../fake-machines.ts";
import type { Fakes } from "./world.ts";

export const routeFakes: Fakes<typeof routeOperations> = {
  "routes.keep": (op, { site }) => {
    machineUp(site, op.node).keptRoutes.add(op.tag);
    return {};
  },
  "routes.drop": (op, { site }) => {
    machineUp(site, op.node).routed = false;
    return { dropped: 3 };
  },
  "network.restart": (op, { site }) => {
    const machine = machineUp(site, op.node);
    machine.networkStarts += 1;
    machine.routed = false;
    return { service: op.service };
  },
  "routes.bringBack": (op, { site }) => {
    const machine = machineUp(site, op.node);
    if (machine.keptRoutes.delete(op.tag)) machine.routed = true;
    return {};
  },
  "wait.podsReached": (op, { site }) => {
    // The network plugin puts its routes back.
    machineUp(site, op.node).routed = true;
    return { reached: op.pods.length, reachedAfterMs: 4_200 };
  },
};
