// The interface for stopping and starting a component, such as etcd, through its "keeper": the
// kubelet for a static pod, or systemd for a unit. Killing the process is not enough, because its
// keeper would restart it.

import { z } from "zod";
import type { NeedCheck } from "../../operations/need-checks.ts";
import type { Message, Text } from "../../text/say.ts";
import type { Json } from "../../util/json.ts";
import type { Component, ProcessScan, Scanner } from "./processes.ts";

/**
 * An etcd member's supervisor, as data. Stored in Firedrill's home, so add kinds but never change
 * one.
 */
export const serviceSchema = z.discriminatedUnion("kind", [
  // `manifest` is a file name in the kubelet's manifests folder.
  z.object({ kind: z.literal("static-pod"), manifest: z.string() }),
  // `program` is the path of the unit's executable.
  z.object({ kind: z.literal("unit"), unit: z.string(), program: z.string() }),
]);
export type Service = z.output<typeof serviceSchema>;

/** A shell function of `Layout.shell.undoTimer` and its arguments. */
type ShellCall = readonly string[];

export interface Keeper extends Component {
  /** True when it can run on control plane nodes only. */
  readonly controlPlaneOnly: boolean;
  /** The systemd unit whose journal has its output. Absent for a static pod. */
  readonly logUnit?: string;
  /** The manifest of an RKE2 pod, which has a digest of the files that it started with. */
  readonly hashedManifest?: string;
  /** Requirements for stopping and starting it. */
  readonly needs: readonly NeedCheck[];
  /** Extra requirements for stopping or freezing it. */
  readonly faultNeeds?: readonly NeedCheck[];
  /** Extra requirements for stopping it, without which it would not start again. */
  readonly restartNeeds?: readonly NeedCheck[];
  /** Stops the process and keeps it down; returns the evidence. */
  readonly stop: (how: "term" | "kill", scanner: Scanner, signal: AbortSignal) => Promise<Json>;
  /** Starts it with its own settings and waits for its process. */
  readonly start: (scanner: Scanner, signal: AbortSignal) => Promise<Json>;
  readonly describeStop: (how: "term" | "kill") => string;
  readonly describeStart: () => string;
  /** The equivalent calls for an undo timer on the node. */
  readonly undoTimer: {
    /** Null: the node can't do it alone. */
    readonly stop: (how: "term" | "kill") => ShellCall | null;
    readonly start: ShellCall;
    /** Waits for the process; null where `start` does. */
    readonly wait: ShellCall | null;
    /**
     * Starts an etcd that is held down with the `SETTING=VALUE` arguments that follow. Absent: the
     * node can't do it alone.
     */
    readonly startWith?: ShellCall;
  };
}

/** Drills also start etcd with other settings, and change its data while it is down. */
export interface EtcdKeeper extends Keeper {
  /** The reason it can't start with other arguments; absent if it can. */
  readonly whyNoStartWith?: Message;
  /** Extra requirements for starting it with other arguments. */
  readonly startWithNeeds?: readonly NeedCheck[];
  /**
   * Starts it with extra arguments, which the next `start` drops, and returns the process identity.
   * `scan` has just shown it is down.
   */
  readonly startWith: (
    args: readonly string[],
    scan: ProcessScan,
    scanner: Scanner,
    signal: AbortSignal,
  ) => Promise<string>;
  readonly describeStartWith: (args: readonly string[], joining: boolean) => string;
  /** Works while the member is down. */
  readonly program: (signal: AbortSignal) => Promise<EtcdProgram>;
  /** The reason it may start at any moment unless it was stopped. */
  readonly whyItMayStart: Message;
  /** Location of its log, for users. */
  readonly log: string;
  /** The value of `fd_service` in the layout's shell. */
  readonly shellName: string;
}

/** The etcd binary or image that a member runs. */
export interface EtcdProgram {
  readonly version: string | null;
  readonly image: string | null;
  /** Set when it should have an image and none was found. */
  readonly whyNoImage: Text | null;
  /**
   * A script that copies etcd's programs from $1, which is `from`, into the folder $2, and prints
   * their names. Null where etcd is part of another program.
   */
  readonly copy: { readonly script: string; readonly from: string } | null;
}
