import type { siteOperations } from "../../../src/core/operations/sites.ts";
import { machineUp } from "../fake-machines.ts";
import type { Fakes } from "./world.ts";

export const siteFakes: Fakes<typeof siteOperations> = {
  "uplink.cut": ({ tag, node }, { site }) => {
    machineUp(site, node).cuts.set(tag, { rules: [], packets: 5 });
    return { node };
  },
};
