import { z } from "zod";
import { type CheckContext, defineAssertion, readRemembered } from "../core/assertion.ts";
import type { KubeClient } from "../core/kube/client.ts";
import { isBeingDeleted } from "../core/kube/deletion.ts";
import { findCondition, objectName, type Pod } from "../core/kube/objects.ts";
import { ownerKind } from "../core/kube/pod-owner.ts";
import { hasPodFailed, hasPodSucceeded, isPodHealthy } from "../core/kube/pod-status.ts";
import { isFiredrillObject } from "../core/kube/run-namespace.ts";
import { asBeforeField } from "../core/kube/state-before.ts";
import { recordField } from "../core/records/recorded.ts";
import { placeText } from "../core/target/obstacles.ts";
import { abbreviateList, joinTexts } from "../text/lists.ts";
import { type Message, say } from "../text/say.ts";
import { isObject, type Json } from "../util/json.ts";
import { withKube } from "./kube-read.ts";

const ID = "pods-ready";

/** Asserts that the selected pods are ready. */
export const podsReady = defineAssertion({
  id: ID,
  title: "Pods are ready",
  summary:
    "Checks that every selected pod is Ready. Completed pods, terminating pods and Firedrill's own are ignored. Fails if no pod matches.",
  needs: ["kube"],
  onlyReads: true,
  params: z.strictObject({
    namespace: z.string().min(1).optional().describe("Only in this namespace."),
    selector: z
      .string()
      .min(1)
      .optional()
      .describe("Only pods that match this label selector, for example app=web."),
    atLeast: z
      .int()
      .min(1)
      .optional()
      .describe("Minimum number of ready pods. Defaults to all of them."),
    unchanged: z
      .boolean()
      .default(false)
      .describe("Require that no pod was replaced and no container restarted since the run began."),
    asBefore: asBeforeField,
  }),
  permissions: ({ namespace }) => [
    { verbs: ["list"], on: "pods", namespace, purpose: say`see whether pods are ready` },
  ],
  obstacle: async (kube, params, signal) =>
    (await selectPods(kube, params, { signal })).length > 0
      ? null
      : {
          what: say`there are no pods ${placeText(params)}`,
          advice: say`point this check at pods that exist`,
        },
  remember: async (context, params): Promise<Json> => {
    const { target } = context;
    if (!params.unchanged || target.kube === null) return null;
    return Object.fromEntries(
      (await selectPods(target.kube, params, context)).map((pod) => [
        objectName(pod),
        podIdentity(pod),
      ]),
    );
  },
  check: (context, params) =>
    withKube(context, async (kube) => {
      const { namespace, selector, atLeast } = params;
      const picked = await selectPods(kube, params, context);
      const staying = picked.filter((pod) => !isBeingDeleted(pod));
      const where = placeText({ namespace, selector });
      if (staying.length === 0)
        return { ok: false, ...recordField("observed", say`there are no pods ${where}`) };
      const lacking = staying.filter((pod) => !isPodHealthy(pod));
      const ready = staying.length - lacking.length;
      const needed = atLeast ?? staying.length;
      const leaving = picked.length - staying.length;
      const seen =
        ready === staying.length
          ? say`${ready} of ${ready} pods ${where} are ready{@all}`
          : say`${ready} of ${staying.length} pods ${where} are ready`;
      const parts: Message[] = [
        ready < needed && atLeast !== undefined ? say`${seen}, ${atLeast} needed` : seen,
        ...(lacking.length === 0
          ? []
          : [say`not ready: ${abbreviateList(lacking.map(describePod), 5)}`]),
        ...(leaving === 0 ? [] : [say`${leaving} terminating`]),
      ];
      const changed = params.unchanged
        ? describeChanges(readRemembered(context.baseline, ID, params), staying)
        : [];
      if (params.unchanged && changed.length === 0) parts.push(say`none was replaced or restarted`);
      // Report the changes first, since all remaining pods may well be ready.
      const findings = changed.length === 0 ? parts : [abbreviateList(changed), ...parts];
      return {
        ok: ready >= needed && changed.length === 0,
        ...recordField("observed", joinTexts(findings, ";")),
      };
    }),
});

async function selectPods(
  kube: KubeClient,
  {
    namespace,
    selector,
    asBefore,
  }: {
    readonly namespace?: string | undefined;
    readonly selector?: string | undefined;
    readonly asBefore?: boolean | undefined;
  },
  { signal, before }: Pick<CheckContext, "signal" | "before">,
): Promise<readonly Pod[]> {
  const query = {
    ...(namespace === undefined ? {} : { namespace }),
    ...(selector === undefined ? {} : { labelSelector: selector }),
  };
  const { items } = await kube.list<Pod>("pods", query, signal);
  const pods = items.filter((pod) => !isFiredrillObject(pod) && !hasPodSucceeded(pod));
  if (asBefore !== true) return pods;
  const broken = new Set(before?.brokenPods.map((metadata) => objectName({ metadata })));
  // Jobs come and go, and a failed pod stays listed after it was replaced.
  return pods.filter(
    (pod) => !broken.has(objectName(pod)) && !hasPodFailed(pod) && ownerKind(pod) !== "Job",
  );
}

/** A different UID means a different pod; a higher count means a container restarted. */
function podIdentity(pod: Pod): string {
  const restarts = (pod.status?.containerStatuses ?? []).reduce(
    (sum, { restartCount }) => sum + restartCount,
    0,
  );
  return `${pod.metadata.uid ?? "?"} restarts ${restarts}`;
}

/** Decodes what `podIdentity` stores in a baseline. Stored journals fix that format. */
function describeChange(name: string, was: string, is: string): Message {
  const [[oldUid, before], [uid, now]] = [was.split(" restarts "), is.split(" restarts ")];
  if (uid !== oldUid) return say`${name} was replaced`;
  const times = Number(now) - Number(before);
  if (times === 2) return say`${name} restarted twice`;
  return times > 2 ? say`${name} restarted ${times} times` : say`${name} restarted`;
}

function describeChanges(before: Json | undefined, pods: readonly Pod[]): readonly Message[] {
  if (!isObject(before)) return [say`the pods' state at the start of the run is unknown`];
  const now = new Map(pods.map((pod) => [objectName(pod), podIdentity(pod)]));
  const gone = Object.entries(before).flatMap(([name, was]): readonly Message[] => {
    const is = now.get(name);
    if (is === undefined) return [say`${name} is gone`];
    return is === was ? [] : [describeChange(name, typeof was === "string" ? was : "", is)];
  });
  const added = [...now.keys()].filter((name) => !Object.hasOwn(before, name));
  return [...gone, ...added.map((name) => say`${name} is new`)];
}

function describePod(pod: Pod): string {
  const reason =
    findCondition(pod, "Ready")?.reason ??
    findCondition(pod, "PodScheduled")?.reason ??
    pod.status?.reason;
  const state = [pod.status?.phase, reason].filter((part) => part !== undefined).join(", ");
  return state === "" ? objectName(pod) : `${objectName(pod)} (${state})`;
}
