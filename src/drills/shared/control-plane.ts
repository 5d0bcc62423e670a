// The control plane above etcd, for procedures that change etcd's data under it: what to stop first and start last.
import type { Op } from "../../core/operations/index.ts";
import type { ClusterView } from "../../core/target/view.ts";
import { componentsOf, runs, stoppedWithMembers } from "./component-view.ts";
import { waitReady } from "./components.ts";
import { namesOf } from "./processes.ts";

export type ControlPlane = {
  /** API servers that have a process. */
  readonly servers: readonly string[];
  /** Controller managers and schedulers that have a process. */
  readonly controllers: readonly string[];
  /** Which of all these were frozen. */
  readonly paused: readonly string[];
  /** API servers that were ready. */
  readonly ready: readonly string[];
  /** What stops and starts with etcd's members, and so takes no operation of its own. Absent: nothing. */
  readonly along?: readonly string[];
};

/** What of the control plane runs now; all lists are empty where there is no Kubernetes. */
export function controlPlaneOf(view: ClusterView): ControlPlane {
  const servers = componentsOf(view, "apiserver").filter((component) => component.running);
  const controllers = [...componentsOf(view, "controller-manager"), ...componentsOf(view, "scheduler")].filter(
    (component) => component.running,
  );
  const along = stoppedWithMembers(view, namesOf(view.members));
  return {
    ...(along.length > 0 && { along }),
    servers: namesOf(servers),
    controllers: namesOf(controllers),
    paused: namesOf([...servers, ...controllers].filter((component) => !runs(component))),
    ready: namesOf(servers.filter((server) => runs(server) && server.ready === true)),
  };
}

/**
 * Those that act on what they read first, then those they read from. Killing is safe: what they hold is a copy of what etcd holds, and
 * an API server that is asked politely may wait a minute for its watches to end.
 */
export function stopControlPlane(plane: ControlPlane): readonly Op[] {
  return apart(plane, [...plane.controllers, ...plane.servers]).map((component) => ({ op: "component.stop", component, how: "kill" }));
}

/** API servers first; whoever reads from them once these are `ready`. */
export function startControlPlane(plane: ControlPlane, ready: readonly string[]): readonly Op[] {
  const start = (component: string): Op => ({ op: "component.start", component });
  return [...apart(plane, plane.servers).map(start), ...waitReady(ready), ...apart(plane, plane.controllers).map(start)];
}

/** Those of the components that take operations of their own. */
export function apart({ along = [] }: Pick<ControlPlane, "along">, components: readonly string[]): readonly string[] {
  return components.filter((name) => !along.includes(name));
}

/** Freezes again what was frozen before. */
export function pauseAgain(plane: ControlPlane): readonly Op[] {
  return plane.paused.map((component) => ({ op: "component.pause", component }));
}
