// Admission webhooks that fail closed.
import { z } from "zod";
import { say } from "../../text/say.ts";
import { deadWebhookName, type FailClosed, WEBHOOK_CONFIGURATIONS } from "../kube/webhooks.ts";
import { operation, tag } from "./define.ts";
import type { Op } from "./index.ts";
import { isLeft } from "./undone.ts";

export const webhookOperations = [
  /** A validating webhook of ours that nobody answers and that fails closed: no pod can be created in any namespace. It is found by its tag. */
  operation("kube.addWebhook", {
    role: "fault",
    data: { tag },
    permissions: () => [
      { verbs: ["create"], on: "validatingwebhookconfigurations", purpose: say`add a webhook without a backend` },
      { verbs: ["get"], on: "validatingwebhookconfigurations", purpose: say`see that the webhook stays`, optional: true },
    ],
    part: null,
    fault: () => say`an admission webhook stopped answering`,
    ended: {
      inApi: async (op, kube, signal) => {
        const name = deadWebhookName(op.tag);
        return (await kube.get("validatingwebhookconfigurations", name, {}, signal)) === null
          ? say`something else deleted webhook ${name}`
          : null;
      },
    },
  }),
  operation("kube.removeWebhook", {
    role: "undo",
    anyTime: true,
    data: { tag },
    permissions: () => [{ verbs: ["delete"], on: "validatingwebhookconfigurations", purpose: say`remove that webhook again` }],
    undone: {
      place: "api",
      problems: (op, observed) =>
        isLeft(observed, "webhook", op) ? [say`webhook ${deadWebhookName(op.tag)} still refuses every new pod`] : [],
    },
  }),
  /**
   * Lets requests pass where these webhooks of a configuration do not answer. What they were is noted on the configuration. Webhooks are never asked about
   * webhook configurations, so this works when nothing else can be changed.
   */
  operation("kube.openWebhooks", {
    role: "change",
    data: {
      resource: z.enum(WEBHOOK_CONFIGURATIONS),
      name: z.string().min(1),
      webhooks: z.array(z.string().min(1)).min(1),
      tag,
    },
    permissions: ({ resource = "validatingwebhookconfigurations", name }) => [
      { verbs: ["get", "patch"], on: resource, name, purpose: say`let requests pass that a webhook cannot answer` },
    ],
    part: null,
  }),
  /** Has them fail closed again, as soon as somebody is there to answer; nothing for a configuration without our note. */
  operation("kube.closeWebhooks", {
    role: "undo",
    data: { resource: z.enum(WEBHOOK_CONFIGURATIONS), name: z.string().min(1) },
    permissions: ({ resource = "validatingwebhookconfigurations", name }) => [
      { verbs: ["get", "patch"], on: resource, name, purpose: say`have a webhook fail closed again` },
      { verbs: ["list"], on: "endpointslices", purpose: say`see that a webhook has a ready endpoint` },
    ],
    undone: {
      place: "api",
      problems: (op, observed) => (isLeft(observed, "webhook", op) ? [say`webhooks of ${op.name} still let everything pass`] : []),
    },
  }),
  /** Lets requests pass at every webhook that fails closed and has nobody in the cluster to answer it, as `kube.openWebhooks` does. */
  operation("kube.openUnanswered", {
    role: "change",
    data: { tag },
    permissions: () => [
      ...WEBHOOK_CONFIGURATIONS.map((on) => ({
        verbs: ["get", "list", "patch"] as const,
        on,
        purpose: say`let requests pass that a webhook cannot answer`,
      })),
      { verbs: ["list"], on: "endpointslices", purpose: say`see that a webhook has a ready endpoint` },
    ],
    part: null,
  }),
  /** `kube.closeWebhooks` for each configuration that this step has opened. */
  operation("kube.closeOpened", {
    role: "undo",
    data: { tag },
    permissions: () => [
      ...WEBHOOK_CONFIGURATIONS.map((on) => ({
        verbs: ["get", "list", "patch"] as const,
        on,
        purpose: say`have a webhook fail closed again`,
      })),
      { verbs: ["list"], on: "endpointslices", purpose: say`see that a webhook has a ready endpoint` },
    ],
    undone: {
      place: "api",
      problems: (op, { residue }) =>
        residue
          .filter((left) => left.kind === "webhook" && left.tag === op.tag)
          .flatMap(({ fix }) => fix.map(({ name }) => say`webhooks of ${String(name)} still let everything pass`)),
    },
  }),
] as const;

/**
 * The way out of the circle in which a policy engine's own pods are refused because it has none: its webhooks let everything pass, its pods come back, and
 * then they fail closed again.
 */
export function throughWebhooks(closed: readonly FailClosed[], back: Op, tag: string): readonly Op[] {
  return [
    ...closed.map(({ resource, name, webhooks }): Op => ({ op: "kube.openWebhooks", resource, name, webhooks: [...webhooks], tag })),
    back,
    ...closed.map(({ resource, name }): Op => ({ op: "kube.closeWebhooks", resource, name })),
  ];
}
