import { STEP_LABEL } from "../../../src/core/kube/client.ts";
import type { floodOperations } from "../../../src/core/operations/flood.ts";
import { type Fakes, reachApi } from "./world.ts";

export const floodFakes: Fakes<typeof floodOperations> = {
  "kube.flood": (op, { plane }) => {
    const kube = reachApi(plane);
    kube.put("clusterroles", { metadata: { name: op.tag, labels: { [STEP_LABEL]: op.tag } } });
    const served = (p99Ms: number) => ({ p99Ms, requests: 30, rejected: 0, failed: 0 });
    const window = (clients: number, p99Ms: number) => ({
      clients,
      requestsPerS: clients,
      rejectedPercent: 0,
      ordinary: served(p99Ms),
      leader: served(5),
    });
    return { before: window(0, 5), during: window(op.clients, 2000), felt: true };
  },
  "kube.endFlood": (op, { plane }) => {
    const kube = reachApi(plane);
    kube.drop("clusterroles", undefined, op.tag);
    return { removed: [] };
  },
};
