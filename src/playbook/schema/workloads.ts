// A suite's `spec.workloads`: the limits, known failures and requests of single workloads.

import { z } from "zod";
import type { WorkloadSettings } from "../../core/application/workload-settings.ts";
import { duration } from "../../core/fields.ts";
import { span, text } from "./fields.ts";
import { teamRequestFields } from "./team-requests.ts";

const workloadName = z.string().regex(/^(?!all$)(?:[a-z0-9][a-z0-9-]*\/)?[a-z0-9][a-z0-9.-]*$/, {
  error: "name one workload, as NAME or NAMESPACE/NAME",
});

const knownFailure = z
  .strictObject({
    downFor: span()
      .optional()
      .meta({ description: "The longest interruption to accept.", examples: ["20s"] }),
    failedRequests: z
      .int()
      .min(1)
      .optional()
      .meta({ description: "The most failed requests to accept, to one Service or route." }),
    downUntilUndo: z.literal(true).optional().meta({
      description:
        "Accept that it stays down while its node is lost or drained. It must recover once the node is back.",
    }),
    drills: z.array(text()).min(1).optional().meta({
      description: "The drills in which to accept it, such as pod-crash. Defaults to all.",
    }),
    reason: text()
      .regex(/^(?!WHY$)\s*\S/, { error: "give your own reason for accepting it" })
      .meta({ description: "Why the team can live with it, or where the fix is tracked." }),
  })
  .refine(
    ({ downFor, failedRequests, downUntilUndo }) =>
      [downFor, failedRequests, downUntilUndo].filter((each) => each !== undefined).length === 1,
    { error: "a known failure needs exactly one of downFor, failedRequests and downUntilUndo" },
  );

const workload = z
  .strictObject({
    downFor: span()
      .optional()
      .meta({
        description: "How long it may be down. It replaces each drill's limit on its requests.",
        examples: ["60s"],
      }),
    failedRequests: z.int().min(0).optional().meta({
      description: "How many requests to one of its Services may fail. Use it instead of downFor.",
    }),
    rpo: duration()
      .optional()
      .meta({
        description: "For a store: the time span of writes that it may lose.",
        examples: ["0s"],
      }),
    dependsOn: z.array(workloadName).min(1).optional().meta({
      description:
        "The workloads that it needs. Its requests may fail while one of them is down within its own downFor or known failure.",
    }),
    accept: z.array(knownFailure).min(1).optional().meta({
      description:
        "Known failures. They stay in the result as missed, but only a worse one fails the run.",
    }),
    ...teamRequestFields,
  })
  .refine(({ downFor, failedRequests }) => downFor === undefined || failedRequests === undefined, {
    path: ["failedRequests"],
    error: "set either downFor or failedRequests, not both",
  })
  .refine(({ login, requests }) => login === undefined || requests !== undefined, {
    path: ["login"],
    error: "a login needs requests that use it",
  });

export const workloadsField = z.record(workloadName, workload).superRefine((all, context) => {
  for (const [name, { dependsOn = [] }] of Object.entries(all))
    for (const [index, needed] of dependsOn.entries())
      if (!Object.hasOwn(all, needed) || listNeeded(all, needed).has(name))
        context.addIssue({
          code: "custom",
          path: [name, "dependsOn", index],
          message: Object.hasOwn(all, needed)
            ? `"${name}" would depend on itself, and so excuse its own downtime; remove one dependsOn`
            : `"${needed}" must be another entry of workloads, which says how long it may be down`,
        });
});

/** An entry, and all that it depends on directly or through others. */
function listNeeded(
  all: Readonly<Record<string, z.output<typeof workload>>>,
  first: string,
): ReadonlySet<string> {
  const found = new Set([first]);
  for (const name of found) for (const needed of all[name]?.dependsOn ?? []) found.add(needed);
  return found;
}

export function toWorkloadSettings(written: z.output<typeof workload>): WorkloadSettings {
  const { downFor, failedRequests, rpo, dependsOn, accept, ...requests } = written;
  return {
    limits: {
      downForMs: downFor,
      failedRequests,
      rpoMs: rpo,
      dependsOn,
      accept: accept?.map(({ downFor: downForMs, drills, ...rest }) => ({
        ...rest,
        downForMs,
        drills: drills?.map((name) => name.slice(name.lastIndexOf("/") + 1)),
      })),
    },
    ...requests,
  };
}
