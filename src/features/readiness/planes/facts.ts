// The facts that a check collects about the control plane's processes and their clients.

import type { ProcessSettings, SettingsRole } from "../../../core/target/process-settings.ts";
import type { Message } from "../../../text/say.ts";
import type { Severity } from "../core/records.ts";

export interface PlaneProcess {
  readonly role: SettingsRole;
  readonly machine: string;
  /** Null if they could not be read. */
  readonly flags: ProcessSettings | null;
}

/** Something that dials the API or etcd. */
export interface Client {
  /** Part of its finding's id. */
  readonly id: string;
  readonly name: Message;
  readonly of: "api" | "etcd";
  /** Null if they could not be read. */
  readonly hosts: readonly string[] | null;
  /** Set if it runs on one machine, and can't move. */
  readonly machine?: string;
  readonly severity: Severity;
  /** A host other than a member is probably an application's own etcd, and isn't looked up. */
  readonly mayBeForeign?: boolean;
}

export interface Route extends Client {
  /** The only one of several servers that it knows, unless that is on its own machine. */
  readonly onlyServer: string | null;
  /** A name that could not be resolved, if the answer depends on it. */
  readonly unresolved: string | null;
}

export interface Routes {
  /** False if the API and etcd each have fewer than two known servers. */
  readonly hasSeveral: boolean;
  readonly routes: readonly Route[];
}
