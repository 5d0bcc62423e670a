import { z } from "zod";
import { defineProbe, type ProbeKind } from "../../core/probe.ts";
import { say } from "../../text/say.ts";

/** Checks a break-glass login. */
export const kubeconfig: ProbeKind = defineProbe({
  id: "kubeconfig",
  title: "Login with a kubeconfig",
  summary:
    "Lists the API groups with the credentials from a kubeconfig. A sample succeeds if the API server accepts them.",
  needs: [],
  rows: "single",
  traits: { measures: "other", label: say`Logins to the cluster` },
  params: z.strictObject({
    file: z
      .string()
      .min(1)
      .meta({ examples: ["emergency.kubeconfig"] })
      .describe(
        "The kubeconfig to test, such as a break-glass one that doesn't depend on your login service.",
      ),
    context: z
      .string()
      .min(1)
      .optional()
      .describe("The context to use. Defaults to the kubeconfig's current context."),
  }),
});
