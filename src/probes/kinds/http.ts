import { z } from "zod";
import { requestFields } from "../../core/application/request-fields.ts";
import { defineProbe, type ProbeKind } from "../../core/probe.ts";
import { secretPermissions } from "../request/fields.ts";

/** A service in front of the cluster, or beside it. */
export const http: ProbeKind = defineProbe({
  id: "http",
  title: "HTTP request",
  summary:
    "Sends a request from the machine that runs Firedrill, without following redirects. A sample succeeds if the response has the expected status and text.",
  needs: [],
  rows: "single",
  traits: { measures: "application" },
  permissions: secretPermissions,
  params: z.strictObject({
    url: z
      .url({ protocol: /^https?$/ })
      .meta({ examples: ["https://shop.example.org/cart"] })
      .describe("The URL to request."),
    status: z
      .number()
      .int()
      .min(100)
      .max(599)
      .default(200)
      .describe("The status that counts as a success."),
    ...requestFields,
    resolver: z
      .string()
      .min(1)
      .optional()
      .describe(
        'Address of the DNS server, such as "10.0.0.2:53". Defaults to the system\'s resolver.',
      ),
    resolve: z
      .enum(["always", "once"])
      .optional()
      .describe("With `once`, the first resolved address is cached forever, as some clients do."),
    siteHeader: z
      .string()
      .min(1)
      .optional()
      .describe(
        "A response header that identifies which site answered. By default, the server's address is used.",
      ),
  }),
});
