import { z } from "zod";
import { defineDrill } from "../../core/drill.ts";
import type { Permission } from "../../core/kube/permission.ts";
import { DEAD_WEBHOOK, WEBHOOK_CONFIGURATIONS } from "../../core/kube/webhooks.ts";
import { withWebhooksOpen } from "../../core/operations/builders.ts";
import { type Op, opPermissions } from "../../core/operations/index.ts";
import { say } from "../../text/say.ts";
import { asFingerprint } from "../shared/as-fingerprint.ts";
import { type Attempt, attemptPod, proveRefused } from "./attempt.ts";
import { chooseWebhooks } from "./choose.ts";

/** Takes down the backend of a fail-closed webhook. */
export const webhookOutage = defineDrill({
  id: "webhook-outage",
  scenario: "dependency",
  title: "Lose an admission webhook that fails closed",
  summary:
    "Scales your policy engine to zero, so that the API server can't call its webhooks and rejects new pods, including the engine's own. On a disposable cluster without an engine, Firedrill adds a webhook that has no backend. Shows how long pod creation is blocked, and whether you can recover.",
  needs: ["kube"],
  blastRadius: "majority",
  goal: "come-back",
  watchers: ["scheduling"],
  params: z.strictObject({
    engine: z
      .string()
      .regex(
        /^([a-z0-9][a-z0-9-]*\/[a-z0-9][a-z0-9.-]*)?$/,
        "must be NAMESPACE/NAME of a Deployment",
      )
      .meta({ examples: ["kyverno/kyverno-admission-controller"] })
      .optional()
      .describe(
        "The Deployment that serves the webhooks, as NAMESPACE/NAME. If empty or omitted, Firedrill adds its own webhook, on disposable clusters only.",
      ),
    namespace: z
      .string()
      .min(1)
      .default("default")
      .describe("The namespace in which a dry run tests whether new pods are rejected."),
  }),
  effect:
    "The API server refuses a new pod, which it accepted before, and names a webhook that it can't call.",
  undoes:
    "Removes Firedrill's own webhook. With an engine, it sets the webhooks to fail open, scales the engine back up, waits until it responds, and sets them to fail closed again.",
  permissions: ({ engine, namespace }) => [
    {
      verbs: ["create"],
      on: "pods",
      namespace,
      purpose: say`check with a dry run whether new pods are rejected`,
    },
    ...(engine === undefined || engine === ""
      ? [
          ...opPermissions({ op: "kube.addWebhook" }),
          ...opPermissions({ op: "kube.removeWebhook" }),
        ]
      : enginePermissions(engine)),
  ],
  proveAfter: "break",
  proves: "state",
  effectWithinMs: 90_000,
  prepare: (context, { engine }) => chooseWebhooks(context, engine),
  plan: ({ tag, engine }) => {
    const none = { recovers: [], cleanup: [], membersDown: [] };
    if (engine === null)
      return {
        ...none,
        breaks: [{ op: "kube.addWebhook", tag }],
        undo: [{ op: "kube.removeWebhook", tag }],
      };
    const { namespace, name, replicas, failClosed } = engine;
    const scale = (to: number, mark: string | null): Op => ({
      op: "kube.scale",
      resource: "deployments",
      namespace,
      name,
      replicas: to,
      tag: mark,
    });
    return {
      ...none,
      breaks: [scale(0, tag)],
      undo: withWebhooksOpen(failClosed, scale(replicas, null), tag),
      // The engine's images are pulled and its pods started, and each configuration waits until
      // they answer.
      undoWithinMs: 600_000,
      output: { failClosed },
    };
  },
  fingerprint: (context, _state, { namespace }) => attemptPod(context, namespace),
  prove: (before, after, { engine }, _evidence, { namespace }) => {
    const webhooks =
      engine === null ? [DEAD_WEBHOOK] : engine.failClosed.flatMap((each) => each.webhooks);
    return proveRefused(
      asFingerprint<Attempt>(before),
      asFingerprint<Attempt>(after),
      namespace,
      webhooks,
    );
  },
});

function enginePermissions(engine: string): readonly Permission[] {
  const [namespace, name] = engine.split("/");
  return [
    {
      verbs: ["list"],
      on: "services",
      namespace,
      purpose: say`find the webhooks that a policy engine serves`,
    },
    ...WEBHOOK_CONFIGURATIONS.flatMap((resource): readonly Permission[] => [
      {
        verbs: ["list"],
        on: resource,
        purpose: say`find the webhooks that a policy engine serves`,
      },
      ...opPermissions({ op: "kube.openWebhooks", resource }),
      ...opPermissions({ op: "kube.closeWebhooks", resource }),
    ]),
    ...opPermissions({ op: "kube.scale", resource: "deployments", namespace, name }),
  ];
}
