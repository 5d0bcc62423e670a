// Schema of the target that is started for a playbook.
import { z } from "zod";
import { size } from "../../core/fields.ts";
import { checkDeployFields, deployFields } from "./deploy.ts";
import { text } from "./fields.ts";

/** Arguments of a Kubernetes component. */
function programArgs(program: string) {
  return z
    .strictObject({
      args: z
        .array(
          z.string().regex(/^--[a-z0-9-]+(=.*)?$/, {
            error: 'expected an argument as --name=value, for example "--v=2"',
          }),
        )
        .default([])
        .meta({
          description: `Extra ${program} arguments, each as --name=value. If one is repeated, the last value wins.`,
        }),
    })
    .default({ args: [] })
    .meta({ description: `How ${program} is started.` });
}

const kubernetes = z.strictObject({
  nodes: z.int().min(0).max(5000).default(5).meta({
    description:
      "How many nodes, simulated by KWOK. The first five have a kubelet process of their own.",
  }),
  etcd: z.enum(["own", "all"]).default("own").meta({
    description:
      "With own, each API server connects to one etcd member, as with kubeadm. With all, each connects to every member.",
  }),
  sample: z.boolean().default(true).meta({
    description:
      "Workloads to drill with: Deployment demo/web with a budget, DaemonSet demo/agent, and CoreDNS.",
  }),
  apiServer: programArgs("kube-apiserver"),
  controllerManager: programArgs("kube-controller-manager"),
  scheduler: programArgs("kube-scheduler"),
});

/** Keys of each target type; `type` belongs to both. */
const KEYS = {
  local: ["members", "etcd", "kubernetes"],
  kind: [
    "config",
    "image",
    "name",
    "deploy",
    "upgradeFrom",
    "loadImages",
    "replaceImages",
    "replaceOldImages",
    "standIns",
    "sealed",
    "allowHosts",
    "deployTimeout",
  ],
} as const;

/**
 * `spec.target`. One object instead of a union, so that errors name the wrong key and editors
 * complete all keys.
 */
export const target = z
  .strictObject({
    type: z.enum(["local", "kind"]).default("local").meta({
      description:
        "Kind of target: local (processes on this machine) or kind (a kind cluster, with Docker).",
    }),
    members: z
      .union([z.literal(1), z.literal(3), z.literal(5)])
      .optional()
      .meta({ description: "For local targets: the number of etcd members. Defaults to 3." }),
    etcd: z
      .strictObject({
        quota: size()
          .optional()
          .meta({
            description: "etcd's --quota-backend-bytes; etcd's own default is 2 GiB.",
            examples: ["16MiB"],
          }),
        args: z
          .array(
            z.string().regex(/^--[a-z0-9-]+(=.*)?$/, {
              error:
                'expected an etcd argument as --name=value, for example "--snapshot-count=1000"',
            }),
          )
          .default([])
          .meta({ description: "Extra etcd arguments, each as --name=value." }),
      })
      .optional()
      .meta({ description: "For local targets: etcd's startup settings." }),
    kubernetes: kubernetes.optional().meta({
      description:
        "For local targets: adds a Kubernetes control plane with one API server per etcd member, two controller managers and two schedulers. Use {} for the defaults.",
    }),
    config: text()
      .optional()
      .meta({
        description:
          "For kind targets: the layout (single, ha, ha-upgrade, ci-small or application), or the path of a kind configuration file. Defaults to ha.",
        examples: ["ha"],
      }),
    image: text()
      .optional()
      .meta({
        description:
          "For kind targets: the node image. Defaults to FIREDRILL_KIND_IMAGE, or to kind's default image.",
        examples: ["kindest/node:v1.34.0"],
      }),
    name: z
      .string()
      .regex(/^[a-z0-9][a-z0-9-]{0,39}$/, {
        error: "a cluster's name is up to 40 lower-case letters, digits and dashes",
      })
      .optional()
      .meta({
        description:
          "For kind targets: the name of a cluster to reuse and keep. It is created if missing. By default, each run creates its own.",
        title: "id",
      }),
    ...deployFields,
  })
  .superRefine((given, context) => {
    if (given.type === "kind") checkDeployFields(given, context);
    const other = given.type === "local" ? "kind" : "local";
    for (const key of KEYS[other]) {
      if (given[key] === undefined) continue;
      context.addIssue({
        code: "custom",
        path: [key],
        message: `"${key}" is for a ${other} target, and this one is ${given.type}`,
      });
    }
  });
