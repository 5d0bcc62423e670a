import { z } from "zod";
import { defineProbe, type ProbeKind } from "../../core/probe.ts";

/** A port that should be open. */
export const tcp: ProbeKind = defineProbe({
  id: "tcp",
  title: "TCP connection",
  summary: "Opens a TCP connection and closes it. A sample succeeds if the connection is accepted.",
  needs: [],
  rows: "single",
  traits: { measures: "application" },
  params: z.strictObject({
    host: z
      .string()
      .min(1)
      .meta({ examples: ["db.example.org"] })
      .describe("Name or address to connect to."),
    port: z
      .number()
      .int()
      .min(1)
      .max(65_535)
      .meta({ examples: [5432] })
      .describe("Port to connect to."),
  }),
});
