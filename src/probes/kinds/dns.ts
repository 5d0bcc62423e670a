import { z } from "zod";
import { defineProbe, type ProbeKind } from "../../core/probe.ts";
import { say } from "../../text/say.ts";

/** A name that should resolve. */
export const dns: ProbeKind = defineProbe({
  id: "dns",
  title: "DNS lookup",
  summary:
    "Resolves a name, bypassing this machine's caches. A sample succeeds if it returns at least one address.",
  needs: [],
  rows: "single",
  traits: { measures: "other", label: say`DNS lookups` },
  params: z.strictObject({
    name: z
      .string()
      .min(1)
      .meta({ examples: ["shop.example.org"] })
      .describe("The name to look up."),
    authoritative: z
      .boolean()
      .optional()
      .describe(
        "Marks the server as authoritative for the name, rather than a cache. Two-site reports show these separately.",
      ),
    server: z
      .string()
      .min(1)
      .optional()
      .describe(
        'Address of the DNS server, such as "10.96.0.10" or "10.96.0.10:53". Defaults to the system\'s resolver.',
      ),
  }),
});
