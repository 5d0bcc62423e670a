// Overloading the API with simulated clients.
import { z } from "zod";
import { say } from "../../text/say.ts";
import { floodName } from "../kube/flood.ts";
import { FOLLOW, type Permission } from "../kube/permission.ts";
import { operation, tag } from "./define.ts";
import { isLeft } from "./undone.ts";

/** Enough for three API servers, and for the machine that asks. */
export const MAX_CLIENTS = 1024;

export const floodOperations = [
  /**
   * Has more and more clients of ours list and watch nodes and pods, until others feel it or there are as many as `clients`. They go on until `kube.endFlood`,
   * until whoever started them dies, or until `lastsMs` are over.
   */
  operation("kube.flood", {
    role: "fault",
    data: {
      tag,
      /** Past the API's own limits, by a FlowSchema. */
      exempt: z.boolean(),
      clients: z.number().int().min(1).max(MAX_CLIENTS),
      /** How many begin. */
      from: z.number().int().min(1).max(MAX_CLIENTS),
      /** Longest they may take to become that many. */
      timeoutMs: z.number().positive(),
      lastsMs: z.number().positive(),
    },
    permissions: ({ exempt }) => [
      ...(["clusterroles", "clusterrolebindings"] as const).map(
        (on): Permission => ({ verbs: ["create"], on, purpose: say`let simulated clients list nodes and pods` }),
      ),
      // Nobody may give rights that he does not have.
      ...(["nodes", "pods"] as const).map(
        (on): Permission => ({ verbs: FOLLOW, on, purpose: say`let simulated clients list nodes and pods` }),
      ),
      ...(["users", "groups"] as const).map(
        (on): Permission => ({ verbs: ["impersonate"], on, purpose: say`ask the API as simulated clients` }),
      ),
      ...(exempt === false ? [] : [{ verbs: ["create"], on: "flowschemas", purpose: say`exempt simulated clients from limits` } as const]),
    ],
    part: null,
    fault: () => say`simulated clients overloaded the API`,
  }),
  operation("kube.endFlood", {
    role: "undo",
    anyTime: true,
    data: { tag },
    permissions: () =>
      (["flowschemas", "clusterrolebindings", "clusterroles"] as const).map((on) => ({
        verbs: ["delete"],
        on,
        purpose: say`remove what simulated clients had`,
      })),
    undone: {
      place: "api",
      problems: (op, observed) =>
        isLeft(observed, "flood", op) ? [say`simulated clients still have their rights: ${floodName(op.tag)}`] : [],
    },
  }),
] as const;
