// Pods, and the workloads that own them.
import { z } from "zod";
import { operation, tag } from "./define.ts";

export const workloadOperations = [
  operation("kube.deletePods", {
    role: "fault",
    data: {
      namespace: z.string().min(1),
      pods: z.array(z.strictObject({ name: z.string().min(1), uid: z.string().min(1) })).min(1),
      gracePeriodSeconds: z.number().int().min(0).nullable(),
    },
    permissions: ({ namespace }) => [{ verbs: ["delete"], on: "pods", namespace, purpose: "delete pods" }],
    part: "pods",
  }),
  /** Sets the replicas; with a `tag` the prior number is kept on the object for `recover`, with null those marks are taken off. */
  operation("kube.scale", {
    role: "fault",
    data: {
      resource: z.enum(["deployments", "statefulsets"]),
      namespace: z.string().min(1),
      name: z.string().min(1),
      replicas: z.number().int().min(0),
      tag: tag.nullable(),
    },
    permissions: ({ resource = "deployments", namespace, name }) => [
      { verbs: ["get", "patch"], on: resource, namespace, name, purpose: "scale a workload down, and back" },
    ],
    part: "pods",
  }),
] as const;
