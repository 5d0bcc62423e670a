import { z } from "zod";
import { defineAssertion } from "../core/assertion.ts";
import { errorText } from "../core/errors.ts";
import { duration } from "../core/fields.ts";
import type { Pod } from "../core/kube/objects.ts";
import { execPermissions, runInPod } from "../core/kube/pod-output.ts";
import { isPodRunning } from "../core/kube/pod-status.ts";
import { isProbingPod } from "../core/records/customers.ts";
import { recordField } from "../core/records/recorded.ts";
import { placeText } from "../core/target/obstacles.ts";
import { say } from "../text/say.ts";
import { withKube } from "./kube-read.ts";

const MAX_SHOWN = 80;

export const podCommand = defineAssertion({
  id: "pod-command",
  title: "A command in a pod agrees",
  summary:
    "Runs a program, such as psql, mysql or wget, in the first running pod that matches a selector. It must exit with 0.",
  needs: ["kube"],
  params: z.strictObject({
    namespace: z
      .string()
      .min(1)
      .meta({ examples: ["shop"] })
      .describe("The pod's namespace."),
    selector: z
      .string()
      .min(1)
      .meta({ examples: ["app=db"] })
      .describe("Label selector that picks the pod."),
    container: z
      .string()
      .min(1)
      .optional()
      .describe("The container to run it in. Defaults to the pod's default container."),
    argv: z
      .array(z.string())
      .min(1)
      .meta({ examples: [["pg_isready"]] })
      .describe("The program and its arguments, one list entry each. It must not change anything."),
    prints: z
      .string()
      .optional()
      .describe(
        "The expected output, ignoring surrounding whitespace. Different output is shown in the report.",
      ),
    timeout: duration().prefault("30s").describe("Time limit for the program."),
  }),
  permissions: ({ namespace }) => execPermissions(namespace),
  takesMs: ({ timeout }) => timeout,
  check: (context, { namespace, selector, container, argv, prints, timeout }) =>
    withKube(context, async (kube) => {
      const { items } = await kube.list<Pod>(
        "pods",
        { namespace, labelSelector: selector },
        context.signal,
      );
      const pod = items.filter((each) => !isProbingPod(each)).find(isPodRunning);
      if (pod === undefined)
        return {
          ok: false,
          ...recordField("observed", say`no pod runs ${placeText({ namespace, selector })}`),
        };
      const ran = say`"${argv.join(" ")}" in ${pod.metadata.name}`;
      try {
        const printed = await runInPod(
          kube,
          pod,
          { argv, container, withinMs: timeout },
          context.signal,
        );
        if (prints === undefined)
          return { ok: true, ...recordField("observed", say`${ran} succeeded`) };
        const seen = say`${ran} printed "${printed.slice(0, MAX_SHOWN)}"`;
        return {
          ok: printed === prints,
          ...recordField(
            "observed",
            printed === prints ? seen : say`${seen}, ${`"${prints}"`} expected`,
          ),
        };
      } catch (error) {
        context.signal.throwIfAborted();
        return {
          ok: false,
          ...recordField("observed", say`${ran} failed: ${errorText(error)}{@command}`),
        };
      }
    }),
});
