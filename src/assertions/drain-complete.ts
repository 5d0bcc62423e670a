// The assertion `drain-complete`, which looks for what `kubectl drain` doesn't notice.
import { z } from "zod";
import { defineAssertion } from "../core/assertion.ts";
import type { KubeClient } from "../core/kube/client.ts";
import { isBeingDeleted } from "../core/kube/deletion.ts";
import { findJobFailure, type Job } from "../core/kube/job-status.ts";
import type { Pod, Service } from "../core/kube/objects.ts";
import { podOwnerName } from "../core/kube/pod-owner.ts";
import { hasPodFinished } from "../core/kube/pod-status.ts";
import { selects } from "../core/kube/service-selector.ts";
import { isSystemNamespace } from "../core/kube/workload-status.ts";
import { recordField, recordReason } from "../core/records/recorded.ts";
import type { Advised } from "../text/advised.ts";
import { joinNames, joinTexts } from "../text/lists.ts";
import { say, type Text } from "../text/say.ts";
import { withKube } from "./kube-read.ts";

/** The part of a drain's output that names what it evicted. Owners are "namespace/name". */
const drainOutput = z.object({
  node: z.string(),
  uids: z.array(z.string()),
  owners: z.array(z.string()),
  jobs: z.array(z.string()),
});
type Drain = z.output<typeof drainOutput>;

interface Seen {
  readonly problems: readonly Advised[];
  readonly remarks: readonly Text[];
  /** The remarks name something that it can't tell. */
  readonly isUnclear: boolean;
}

/** Asserts that a drain's pods stayed away from their node, and that it ended no Job. */
export const drainComplete = defineAssertion({
  id: "drain-complete",
  title: "The drained work moved",
  summary:
    "Checks what an earlier drain evicted. Fails if a Job failed after its pod was evicted, or if a pod behind one of your Services was replaced on the drained node itself. Other pods that came back are only named. If such a Job is gone or has passed its deadline, the check has no verdict. A single failed index of a Job that goes on is not noticed.",
  needs: ["kube"],
  params: z.strictObject({
    from: z
      .string()
      .min(1)
      .meta({ examples: ["Drain a node"] })
      .describe("Name of the step that drained the node."),
  }),
  permissions: () => [
    { verbs: ["list"], on: "pods", purpose: say`list the pods on a node` },
    {
      verbs: ["list"],
      on: "services",
      purpose: say`see whether a pod on a drained node serves requests`,
    },
    {
      verbs: ["get"],
      on: "jobs",
      purpose: say`see whether a drain ended a Job`,
    },
  ],
  check: (context, { from }) =>
    withKube(context, async (kube) => {
      const drain = drainOutput.safeParse(context.output(from)).data;
      if (drain === undefined)
        return {
          ok: false,
          unclear: true,
          ...recordField("observed", say`step "${from}" did not drain a node`),
        };
      const seen = await Promise.all([
        checkJobs(kube, drain, context.signal),
        checkReturns(kube, drain, context.signal),
      ]);
      const problems = seen.flatMap((each) => each.problems);
      const remarks = seen.flatMap((each) => each.remarks);
      const unclear = seen.some(({ isUnclear }) => isUnclear);
      if (problems.length === 0)
        return { ok: !unclear, unclear, ...recordField("observed", joinTexts(remarks, ";")) };
      const join = (part: keyof Advised): Text =>
        joinTexts(
          problems.map((each) => each[part]),
          ";",
        );
      return {
        ok: false,
        ...recordReason("observed", { what: join("what"), advice: join("advice") }),
      };
    }),
});

async function checkJobs(kube: KubeClient, { jobs }: Drain, signal: AbortSignal): Promise<Seen> {
  const [failed, unread]: [string[], string[]] = [[], []];
  for (const job of jobs) {
    const [namespace = "", name = ""] = job.split("/");
    const found = await kube.get<Job>("jobs", name, { namespace }, signal);
    const failure = found && findJobFailure(found);
    // The eviction cost the Job time, but its deadline might have passed anyway.
    if (found === null || failure?.reason === "DeadlineExceeded") unread.push(job);
    else if (failure) failed.push(job);
  }
  return {
    problems:
      failed.length === 0
        ? []
        : [
            {
              what: say`the eviction made Job ${joinNames(failed)} fail for good`,
              advice: say`run the Job again, with a higher backoffLimit or a podFailurePolicy that ignores DisruptionTarget`,
            },
          ],
    remarks:
      unread.length === 0
        ? []
        : [
            say`Job ${joinNames(unread)} is gone or has passed its deadline, so the effect of its eviction is unknown; drain the node while no Job runs on it`,
          ],
    isUnclear: unread.length > 0,
  };
}

/** Operators often tolerate every taint on purpose, so only a pod that serves requests fails. */
async function checkReturns(
  kube: KubeClient,
  { node, uids, owners }: Drain,
  signal: AbortSignal,
): Promise<Seen> {
  const { items } = await kube.list<Pod>(
    "pods",
    { fieldSelector: `spec.nodeName=${node}` },
    signal,
  );
  // A pod that never left is the drain's own failure.
  const created = items.filter(({ metadata }) => !uids.includes(metadata.uid ?? ""));
  const back = created.filter(
    (pod) => owners.includes(podOwnerName(pod)) && !isBeingDeleted(pod) && !hasPodFinished(pod),
  );
  if (back.length === 0)
    return { problems: [], remarks: [say`no evicted pod is back on ${node}`], isUnclear: false };
  const services = await kube.list<Service>("services", {}, signal);
  const own = back.filter(({ metadata }) => !isSystemNamespace(metadata.namespace));
  const serving = own.filter((pod) => services.items.some((service) => selects(service, pod)));
  const names = joinNames(listOwners(serving.length > 0 ? serving : back));
  const what = say`new pods of ${names} started on ${node} again, where its maintenance would take them down`;
  const advice = say`remove the nodeName of ${names}, or the toleration that covers node.kubernetes.io/unschedulable`;
  return serving.length > 0
    ? { problems: [{ what, advice }], remarks: [], isUnclear: false }
    : { problems: [], remarks: [what], isUnclear: false };
}

function listOwners(pods: readonly Pod[]): readonly string[] {
  return [...new Set(pods.map(podOwnerName))];
}
