// What the command line knows of a type of target: how targets of it are made, opened, listed and taken away, and what shows that one is gone.

import type { Text } from "../../text/say.ts";
import type { Permission } from "../kube/permission.ts";
import type { LocalKubernetesSpec, TargetSpec } from "../playbook.ts";
import type { Target } from "./target.ts";

export interface TargetName {
  readonly type: string;
  readonly name: string;
}

/** The process that asks. */
export interface TargetHost {
  /** Where Firedrill keeps its own state. */
  readonly home: string;
  readonly cwd: string;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Whether programs that are missing may be installed with the machine's package manager. */
  readonly mayInstall: boolean;
  readonly onProgress: (what: Text) => void;
}

export interface OpenRequest {
  readonly name: string;
  /** Asks a person; without it the target cannot do manual steps. */
  readonly onPrompt?: (text: string, signal: AbortSignal) => Promise<string>;
  /** With it, what keeps the target from being steered is mended where it can be, and it is told what was mended. */
  readonly repair?: (repaired: string) => void;
  /** The cluster that a run was on: where a name stands for several, this one. */
  readonly fingerprint?: string;
  /** For looking and putting back: also one that only this home remembers, and with most of its machines out of reach. */
  readonly inAnyState?: boolean;
  /** Throws MACHINES_UNREACHABLE when no machine can be reached or switched on. */
  readonly needsMachines?: boolean;
  /** The file that describes it; absent: found upwards from the working folder. */
  readonly configFile?: string;
  /** The context of a kubeconfig, where no file describes it. */
  readonly context?: string;
}

/** What the command line says about the target of a run that names none. */
export interface TargetOverrides {
  readonly members: number | undefined;
  readonly withKubernetes: boolean;
  readonly config?: string | undefined;
  readonly image?: string | undefined;
}

/** What `firedrill up` asks for. Undefined: nobody said. */
export interface StartRequest {
  readonly name: string;
  readonly members: number | undefined;
  readonly quotaBytes: number | null;
  readonly etcdArgs: readonly string[];
  /** Null: no Kubernetes was asked for. */
  readonly kubernetes: Partial<LocalKubernetesSpec> | null;
  readonly basePort: number | undefined;
  readonly config: string | undefined;
  readonly image: string | undefined;
}

/** A target that `firedrill up` started, and what there is to say about it. */
export interface Started {
  /** Null where there is no Kubernetes. */
  readonly kubeconfig: string | null;
  readonly json: object;
  /** For people; `kubeconfig` is the file that they are to use. */
  readonly lines: (kubeconfig: string | null) => readonly string[];
}

/** How targets of a type are made. A spec of another type says nothing about this one. */
export interface TargetMaker {
  /** Options of `firedrill up` that are for it, besides those of every type. */
  readonly flags: readonly string[];
  /** What to do instead of using an option of another type's; absent: choose that type. */
  readonly instead?: string;
  /** What a run gets that names no target. */
  readonly specFor: (asked: TargetSpec | null, overrides: TargetOverrides, needsKubernetes: boolean) => TargetSpec;
  /** One target that serves all of `specs`; null where every run gets one of its own. */
  readonly shared: ((spec: TargetSpec, specs: readonly TargetSpec[]) => TargetSpec) | null;
  /** Makes one for a run; or uses one that `spec` names, which then stays. */
  readonly forRun: (host: TargetHost, spec: TargetSpec, signal: AbortSignal) => Promise<{ readonly name: string; readonly stays: boolean }>;
  /** Makes one that stays. */
  readonly start: (host: TargetHost, request: StartRequest, signal: AbortSignal) => Promise<Started>;
}

/** A target as `firedrill status` lists it. */
export interface ListedTarget {
  readonly name: string;
  /** What it is, for its first line. */
  readonly about: string;
  readonly throwAway: boolean;
  /** False: nothing of it is left to look at. */
  readonly there: boolean;
  /** More about it, for --json. */
  readonly info: Readonly<Record<string, unknown>>;
}

/** The target of a run that was not closed, as the run recorded it. */
export interface TargetOfRun {
  readonly name: string;
  readonly fingerprint: string;
  /** Of the runner's machine, when the run began. */
  readonly bootId: string;
  /** Name of the runner's machine; null where the journal does not tell. */
  readonly hostname: string | null;
}

/** Whether the machines of a target were deleted. Not to find them is no sign of it. */
export interface TargetExistence {
  readonly gone: boolean;
  /** What shows it; or why it cannot be told, and what to do. */
  readonly why: Text;
}

export interface TargetType {
  /** What stands before the colon. */
  readonly type: string;
  /** How it is written, and what each form means. */
  readonly forms: readonly { readonly id: string; readonly title: string }[];
  /** Null where Firedrill makes none. */
  readonly maker: TargetMaker | null;
  /** What a target is called that only a context of a kubeconfig describes; null where there are none. */
  readonly nameByContext: ((context: string) => string) | null;
  /** What its targets ask of the Kubernetes API, whatever is drilled, or to be looked at alone; null where Firedrill is the administrator. */
  readonly permissions: ((purpose: "run" | "look") => Promise<readonly Permission[]>) | null;
  /** Throws TARGET_UNKNOWN where there is none of that name. */
  readonly open: (host: TargetHost, request: OpenRequest, signal: AbortSignal) => Promise<Target>;
  /** Takes one away, and gives what was running. `force`: also one that Firedrill did not make. */
  readonly destroy: (
    host: TargetHost,
    request: { readonly name: string; readonly force: boolean },
    signal: AbortSignal,
  ) => Promise<{ readonly stopped: readonly string[] }>;
  /** Names of those made from this home, also where their description is damaged. */
  readonly names: (home: string) => Promise<readonly string[]>;
  /** Those made from this home. */
  readonly list: (host: TargetHost, signal: AbortSignal) => Promise<readonly ListedTarget[]>;
  /** One by name that was not made from this home. Throws TARGET_UNKNOWN where there is none; null: this type has no others. */
  readonly find: ((host: TargetHost, name: string, signal: AbortSignal) => Promise<ListedTarget>) | null;
  readonly fate: (host: TargetHost, run: TargetOfRun, signal: AbortSignal) => Promise<TargetExistence>;
  /** Name of the context in the kubeconfigs that `firedrill up` writes. */
  readonly contextName: (name: string) => string;
}
