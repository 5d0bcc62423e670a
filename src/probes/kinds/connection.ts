import { z } from "zod";

/** Parameter for probes of the API that can dial again for each sample. */
export const connection = z
  .enum(["kept", "new"])
  .default("kept")
  .describe(
    '"kept" reuses connections, as controllers do; "new" opens one for each sample, as kubectl does, and so notices a load balancer that still picks a dead server.',
  );
