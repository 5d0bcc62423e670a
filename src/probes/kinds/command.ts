// The probe `command`: a team's own program sends the requests, and prints their results.
import { z } from "zod";
import { duration } from "../../core/fields.ts";
import { defineProbe, type ProbeKind } from "../../core/probe.ts";

export const commandParams = z.strictObject({
  argv: z
    .array(z.string())
    .min(1)
    .meta({ examples: [["node", "checkout.js"]] })
    .describe("Program that sends requests until it is killed, and prints one JSON line for each."),
  format: z
    .enum(["lines", "k6"])
    .default("lines")
    .describe("lines: Firedrill's own format. k6: what `k6 run --out json=-` prints."),
  startWithin: duration()
    .prefault("30s")
    .describe(
      "How long the program may take to reach a steady rate. The run is refused after that.",
    ),
});

/** The team's own client or load generator. */
export const command: ProbeKind = defineProbe({
  id: "command",
  title: "Requests of your own program",
  summary:
    "Runs k6 or any other program for the whole run, and counts the requests that it reports. A request succeeds if the program reports it as ok within the deadline.",
  needs: ["command"],
  rows: "single",
  traits: { measures: "application", sampledBy: "feed" },
  params: commandParams,
});
