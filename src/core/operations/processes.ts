// Processes: etcd members, Kubernetes components (API servers, controller managers, schedulers, kubelets) and containers.
import { z } from "zod";
import { type ClusterPart, member, node, operation } from "./define.ts";
import type { Op } from "./index.ts";

const component = z.string().min(1);

export const processOperations = [
  operation("member.stop", {
    role: "fault",
    data: { member, how: z.enum(["term", "kill"]) },
    permissions: null,
    part: "etcd-member",
    // A member that shuts down hands over its leadership first, so the order of the plan matters.
    batch: ({ how }) => (how === "kill" ? how : null),
    downs: (op) => op.member,
  }),
  operation("member.start", {
    role: "undo",
    data: {
      member,
      /** Appended to the member's own arguments, for this start only. */
      extraArgs: z.array(z.string()).optional(),
      /** Which value `--initial-cluster-state` takes; by default what the member last used. */
      joining: z.boolean().optional(),
    },
    permissions: null,
    // etcd lets one member join at a time.
    batch: (op) => (op.joining === true ? null : "all"),
  }),
  operation("member.pause", { role: "fault", data: { member }, permissions: null, part: "etcd-member", downs: (op) => op.member }),
  operation("member.resume", { role: "undo", data: { member }, permissions: null }),
  operation("component.stop", {
    role: "fault",
    data: { component, how: z.enum(["term", "kill"]) },
    permissions: null,
    part: componentPart,
    // Killed processes are all gone within a second; only those that shut down need an order.
    batch: (op) => (op.how === "kill" && layerOf(op.component) !== "kubelet" ? "kill" : layerOf(op.component)),
  }),
  operation("component.start", { role: "undo", data: { component }, permissions: null, batch: (op) => layerOf(op.component) }),
  operation("component.pause", { role: "fault", data: { component }, permissions: null, part: componentPart }),
  operation("component.resume", { role: "undo", data: { component }, permissions: null }),
  /** SIGKILL to a container's first process, when it is still that very process. */
  operation("container.kill", {
    role: "fault",
    data: {
      node,
      namespace: z.string(),
      pod: z.string(),
      container: z.string(),
      id: z.string().min(1),
      pid: z.number().int().positive(),
      startTime: z.string().min(1),
    },
    permissions: null,
    part: "container",
    downs: ({ pod }) => pod.replace(/^etcd-/, ""),
  }),
  /** Until each of these API servers says on /readyz that it is ready. */
  operation("wait.apiReady", {
    role: "wait",
    data: { components: z.array(component).min(1) },
    permissions: () => [{ verbs: ["get"], on: "/readyz", purpose: "wait for API servers" }],
  }),
] as const;

export function waitForApiServers(components: string[]): Op {
  return { op: "wait.apiReady", components };
}

/** Controllers need an API server, and a kubelet starts them all: layers go down and come up in order. */
function layerOf(name: string): string {
  const kind = /^[a-z]+/.exec(name)?.[0] ?? name;
  return kind === "controller" || kind === "scheduler" ? "controllers" : kind;
}

/** A component is named after what it is: `apiserver-m1`, `kubelet-worker2`. */
function componentPart({ component: name }: { readonly component: string }): ClusterPart | null {
  const parts = ["apiserver", "controller-manager", "scheduler", "kubelet"] as const;
  return parts.find((part) => name === part || name.startsWith(`${part}-`)) ?? null;
}
