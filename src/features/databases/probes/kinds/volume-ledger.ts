import { z } from "zod";
import { CANARY_NAMESPACE } from "../../../../core/kube/permission.ts";
import { defineProbe, type ProbeKind } from "../../../../core/probe.ts";
import { noNodeForCanaries } from "../../../../core/target/obstacles.ts";
import { IMAGES } from "../../../../core/versions.ts";
import { say } from "../../../../text/say.ts";
import { READ_DATA_LEDGER } from "../../core/volume-ledger.ts";

const here = { namespace: CANARY_NAMESPACE } as const;

/** Whether a pod can write to its volume. */
export const volumeLedger: ProbeKind = defineProbe({
  id: "volume-ledger",
  title: "Writes to a volume",
  summary:
    "Starts a one-pod StatefulSet in the run's own namespace, which writes and syncs five numbered lines a second to a volume. A sample succeeds if a new line is synced before its deadline. Shows how long a lost node makes your data unavailable. The volume-intact assertion checks the lines. A run can have only one such probe.",
  needs: ["kube", "container"],
  rows: "single",
  traits: { measures: "other", label: say`Volume writes` },
  obstacle: noNodeForCanaries,
  permissions: () => [
    {
      verbs: ["create"],
      on: "configmaps",
      ...here,
      purpose: say`mark the volume-ledger probe's resources for cleanup at the end of the run`,
    },
    {
      verbs: ["create"],
      on: "statefulsets",
      ...here,
      purpose: say`start a pod that writes to a volume`,
    },
    {
      verbs: ["get"],
      on: "serviceaccounts",
      ...here,
      name: "default",
      purpose: say`wait until pods can be created in the namespace`,
    },
    {
      verbs: ["list"],
      on: "events",
      ...here,
      purpose: say`find out why the volume-ledger pod does not start`,
      optional: true,
    },
    READ_DATA_LEDGER,
  ],
  params: z.strictObject({
    storageClass: z
      .string()
      .min(1)
      .optional()
      .describe(
        "Storage class for the claim. Defaults to the cluster's default class. A node-local volume can't move to another node.",
      ),
    size: z
      .string()
      .regex(/^[1-9]\d*(Mi|Gi)$/, "must be a size such as 1Gi")
      .default("1Gi")
      .meta({ examples: ["1Gi"] })
      .describe("Size of its claim; many storage classes have a minimum."),
    image: z
      .string()
      .regex(/^[^\s"']+$/, { error: "an image is written registry/name:tag, without spaces" })
      .default(IMAGES.volumeLedger)
      .meta({ examples: ["registry.example.org/mirror/busybox:1.37"] })
      .describe("Image of its pod, with `sh` and the tools of busybox."),
  }),
});
