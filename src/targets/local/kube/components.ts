// The Kubernetes processes. Unlike etcd members, they are restarted when they exit, as kubelet does
// with static pods. Controller managers and schedulers exit by design after a long API server
// outage.
import { mkdirSync } from "node:fs";
import type { KubeRole } from "../../../core/kube/client.ts";
import { printArgv } from "../../../system/exec.ts";
import type { Json } from "../../../util/json.ts";
import type { SupervisionOptions } from "../members.ts";
import { pkiPaths } from "../pki.ts";
import type { ComponentOp } from "../supervision/control-protocol.ts";
import { createFleet, type Fleet } from "../supervision/processes.ts";
import {
  type ProcessKind,
  type SupervisedProcess,
  superviseProcess,
} from "../supervision/supervised-process.ts";
import type { TargetFile, TargetPaths } from "../target-file.ts";
import { componentSpecs, type TargetKubernetes } from "../target-kubernetes.ts";
import { componentArgs, type KubeFiles } from "./args.ts";
import { kubePkiPaths } from "./pki.ts";

/**
 * kubelet's grace period between SIGTERM and SIGKILL for a static pod
 * (terminationGracePeriodSeconds, 30 s by default). An API server with open watches needs the
 * SIGKILL, since it otherwise takes a minute to exit.
 */
const GRACE_MS = 30_000;
const COMMON = {
  niceness: 5,
  keptUp: true,
  pollEveryMs: 100,
  listenBudgetMs: 30_000,
  stopBudgetMs: GRACE_MS,
} as const;
const KINDS: Readonly<Record<KubeRole, ProcessKind>> = {
  apiserver: { ...COMMON, program: "kube-apiserver", settleMs: 100 },
  "controller-manager": { ...COMMON, program: "kube-controller-manager", settleMs: 300 },
  scheduler: { ...COMMON, program: "kube-scheduler", settleMs: 300 },
  kubelet: { ...COMMON, program: "kwok", settleMs: 300 },
};

/** All Kubernetes processes; empty for an etcd-only target. */
export interface Components extends Pick<Fleet, "states" | "refresh" | "end"> {
  readonly act: (op: ComponentOp) => Promise<Json>;
}

export function componentProgram(role: KubeRole, { tools }: TargetKubernetes): string {
  if (role === "apiserver") return tools.apiServer;
  if (role === "controller-manager") return tools.controllerManager;
  return role === "scheduler" ? tools.scheduler : (tools.kwok ?? "kwok");
}

export function createComponents(options: SupervisionOptions): Components {
  const { target, paths, log, onChange } = options;
  const { kubernetes } = target;
  const processes = new Map<string, SupervisedProcess>();
  const argsByName = new Map<string, () => readonly string[]>();
  if (kubernetes !== null) {
    const files = kubeFiles(target, kubernetes, paths);
    for (const spec of componentSpecs(kubernetes)) {
      const { name, role } = spec;
      const home = paths.kube.runDir(name);
      mkdirSync(home, { recursive: true, mode: 0o700 });
      // KWOK reads ~/.kwok, and the user's settings must not affect these nodes.
      const env = { ...options.env, HOME: home };
      const program = componentProgram(role, kubernetes);
      // Wait for the port of API servers only. The others listen once they reach an API server,
      // which may not be up yet.
      const port = role === "apiserver" ? spec.port : null;
      processes.set(
        name,
        superviseProcess({
          name,
          kind: KINDS[role],
          program,
          port,
          logFile: paths.logFile(name),
          env,
          log,
          onChange,
        }),
      );
      argsByName.set(name, () => componentArgs(spec, files));
    }
  }
  const fleet = createFleet("component", processes, log);
  return {
    states: fleet.states,
    refresh: fleet.refresh,
    end: fleet.end,
    act: async (op) => {
      switch (op.op) {
        case "component.start":
          return fleet.start(op.component, argsByName.get(op.component) ?? (() => []));
        case "component.stop":
          return fleet.stop(op.component, op.how);
        case "component.pause":
        case "component.resume":
          return fleet.freeze(op.component, op.op === "component.pause");
      }
    },
  };
}

/** The exact command line or signal behind an operation on a component. */
export function describeComponentOp(
  op: ComponentOp,
  target: TargetFile,
  paths: TargetPaths,
): string {
  switch (op.op) {
    case "component.start": {
      const { kubernetes } = target;
      const spec =
        kubernetes === null
          ? undefined
          : componentSpecs(kubernetes).find(({ name }) => name === op.component);
      if (kubernetes === null || spec === undefined) return `start ${op.component}`;
      return printArgv([
        componentProgram(spec.role, kubernetes),
        ...componentArgs(spec, kubeFiles(target, kubernetes, paths)),
      ]);
    }
    case "component.stop":
      return `kill -${op.how === "term" ? "TERM" : "KILL"} (${op.component})`;
    case "component.pause":
      return `kill -STOP (${op.component})`;
    case "component.resume":
      return `kill -CONT (${op.component})`;
  }
}

function kubeFiles(
  target: TargetFile,
  kubernetes: TargetKubernetes,
  paths: TargetPaths,
): KubeFiles {
  return {
    target,
    kubernetes,
    paths,
    pki: pkiPaths(paths.pkiDir),
    kubePki: kubePkiPaths(paths.pkiDir),
  };
}
