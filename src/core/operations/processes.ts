// Processes: etcd members, Kubernetes components (API servers, controller managers, schedulers,
// kubelets) and containers.
import { z } from "zod";
import { say } from "../../text/say.ts";
import { findComponent } from "../kube/client.ts";
import { type ClusterView, findMember, findReplacedNode } from "../target/view.ts";
import { type ClusterPart, member, node, operation } from "./define.ts";
import { detectRestart, detectResume } from "./end-checks.ts";
import type { Observed, UndoProblem } from "./undone.ts";

const component = z.string().min(1);

/** Keyed by the container name in the static pod. */
const CONTROL_PLANE = new Map([
  ["kube-apiserver", (on: string) => say`the API server on ${on}`],
  ["kube-controller-manager", (on: string) => say`the controller manager on ${on}`],
  ["kube-scheduler", (on: string) => say`the scheduler on ${on}`],
  ["etcd", (on: string) => say`etcd on ${on}`],
]);

export const processOperations = [
  operation("member.stop", {
    role: "fault",
    data: { member, how: z.enum(["term", "kill"]) },
    stopsProcess: true,
    permissions: null,
    part: "etcd-member",
    // A member that shuts down hands over its leadership first, so the order of the plan matters.
    batch: ({ how }) => (how === "kill" ? how : null),
    downs: (op) => op.member,
    fault: (op) => ({
      harm: op.how === "kill" ? "killed" : "stopped",
      names: [op.member],
      etcd: true,
    }),
    undone: {
      place: "member",
      problems: (op, { view }) =>
        findMember(view, op.member)?.running === true ? [memberProblem(view, op.member)] : [],
    },
    ended: {
      inView: (op, before, now) =>
        detectRestart(findMember(before, op.member), findMember(now, op.member)),
    },
  }),
  operation("member.start", {
    role: "undo",
    anyTime: true,
    data: {
      member,
      /** Appended to the member's own arguments, for this start only. */
      extraArgs: z.array(z.string()).optional(),
      /** Selects the `--initial-cluster-state` value; defaults to what the member last used. */
      joining: z.boolean().optional(),
    },
    permissions: null,
    // etcd lets one member join at a time.
    batch: (op) => (op.joining === true ? null : "all"),
    procedure: true,
    undone: { place: "member", problems: memberUpProblems },
  }),
  operation("member.pause", {
    role: "fault",
    data: { member },
    permissions: null,
    part: "etcd-member",
    downs: (op) => op.member,
    fault: (op) => ({ harm: "frozen", names: [op.member], etcd: true }),
    undone: {
      place: "member",
      problems: (op, { view }) =>
        findMember(view, op.member)?.paused === true ? [] : [memberProblem(view, op.member)],
    },
    ended: {
      inView: (op, before, now) =>
        detectResume(findMember(before, op.member), findMember(now, op.member)),
    },
  }),
  operation("member.resume", {
    role: "undo",
    anyTime: true,
    data: { member },
    permissions: null,
    undone: { place: "member", problems: memberUpProblems },
  }),
  operation("component.stop", {
    role: "fault",
    data: { component, how: z.enum(["term", "kill"]) },
    stopsProcess: true,
    permissions: null,
    part: componentPart,
    // Killed processes all exit within a second, so only graceful stops need an order.
    batch: (op) =>
      op.how === "kill" && componentLayer(op.component) !== "kubelet"
        ? "kill"
        : componentLayer(op.component),
    fault: (op) => ({ harm: op.how === "kill" ? "killed" : "stopped", names: [op.component] }),
    undone: {
      place: "component",
      problems: (op, { view }) =>
        findComponent(view.kube, op.component)?.running === true
          ? [say`${op.component} is still running`]
          : [],
    },
    ended: {
      inView: (op, before, now) =>
        detectRestart(
          findComponent(before.kube, op.component),
          findComponent(now.kube, op.component),
        ),
    },
  }),
  operation("component.start", {
    role: "undo",
    anyTime: true,
    data: { component },
    permissions: null,
    batch: (op) => componentLayer(op.component),
    procedure: true,
    undone: { place: "component", problems: componentUpProblems },
  }),
  operation("component.pause", {
    role: "fault",
    data: { component },
    permissions: null,
    part: componentPart,
    fault: (op) => ({ harm: "frozen", names: [op.component] }),
    undone: {
      place: "component",
      problems: (op, { view }) =>
        findComponent(view.kube, op.component)?.paused === true
          ? []
          : [say`${op.component} is not paused`],
    },
    ended: {
      inView: (op, before, now) =>
        detectResume(
          findComponent(before.kube, op.component),
          findComponent(now.kube, op.component),
        ),
    },
  }),
  operation("component.resume", {
    role: "undo",
    anyTime: true,
    data: { component },
    permissions: null,
    undone: { place: "component", problems: componentUpProblems },
  }),
  /** Sends SIGKILL to a container's first process, if it is still the same process. */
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
      /** All other containers of its store die with it. */
      isWholeStore: z.literal(true).optional(),
    },
    permissions: null,
    part: "container",
    batch: ({ isWholeStore }) => (isWholeStore ? "store" : null),
    disrupts: ({ namespace, pod, isWholeStore }) => ({
      type: "crash",
      pods: [`${namespace}/${pod}`],
      ...(isWholeStore && { isWholeStore }),
    }),
    downs: ({ pod }) => pod.replace(/^etcd-/, ""),
    fault: (op) => {
      if (op.isWholeStore) return say`all pods of the selected stores were killed`;
      return op.pod === `${op.container}-${op.node}`
        ? { harm: "killed", names: [op.pod], called: CONTROL_PLANE.get(op.container)?.(op.node) }
        : { harm: "killed", names: [`${op.pod}/${op.container}`] };
    },
  }),
  /** Waits until each of these API servers reports ready on /readyz. */
  operation("wait.apiReady", {
    role: "wait",
    data: { components: z.array(component).min(1) },
    permissions: () => [{ verbs: ["get"], on: "/readyz", purpose: say`wait for API servers` }],
  }),
] as const;

export function memberUpProblems(
  { member: name }: { readonly member: string },
  { view }: Observed,
): readonly UndoProblem[] {
  const found = findMember(view, name);
  return found?.running === true && !found.paused && found.answers
    ? []
    : [memberProblem(view, name)];
}

function memberProblem(view: ClusterView, name: string): UndoProblem {
  const found = findMember(view, name);
  if (found?.running !== true) return say`member ${name} is down`;
  return found.paused
    ? say`member ${name} is paused`
    : { pending: say`member ${name} is not answering` };
}

function componentUpProblems(
  { component: name }: { readonly component: string },
  { view }: Observed,
): readonly UndoProblem[] {
  if (findReplacedNode(view, name) !== undefined) return [];
  const found = findComponent(view.kube, name);
  if (found === undefined || !found.running) return [say`${name} is down`];
  if (found.paused) return [say`${name} is paused`];
  // An API server can't be ready while its etcd is down, and this step isn't responsible for that.
  const etcdUp =
    found.etcd.length === 0 || found.etcd.some((each) => findMember(view, each)?.answers === true);
  return found.ready === false && etcdUp ? [{ pending: say`${name} is not ready{@yet}` }] : [];
}

/**
 * Layers stop and start in order, since controllers need an API server and a kubelet starts them
 * all.
 */
function componentLayer(name: string): string {
  const kind = /^[a-z]+/.exec(name)?.[0] ?? name;
  return kind === "controller" || kind === "scheduler" ? "controllers" : kind;
}

/** Component names start with their role: `apiserver-m1`, `kubelet-worker2`. */
function componentPart({ component: name }: { readonly component: string }): ClusterPart | null {
  const parts = ["apiserver", "controller-manager", "scheduler", "kubelet"] as const;
  return parts.find((part) => name === part || name.startsWith(`${part}-`)) ?? null;
}
