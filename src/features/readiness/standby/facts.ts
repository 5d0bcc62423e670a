// The data that `check --against` reads from each of two clusters. A `key` is the same on both
// sides.
import type { Text } from "../../../text/say.ts";

export type Amounts = Readonly<Record<"cpu" | "memory", number>>;

export interface SiteWorkload {
  readonly key: string;
  readonly wanted: number;
  readonly ready: number;
  /** By container. */
  readonly images: ReadonlyMap<string, string>;
  readonly secrets: readonly string[];
}

export interface SitePod {
  readonly namespace: string;
  readonly name: string;
  readonly node: string;
  readonly requests: Amounts;
  /** It belongs to its node or cluster, and doesn't move with the service. */
  readonly stays: boolean;
  /** Its container that serves PostgreSQL. */
  readonly database: string | undefined;
}

export interface DatabaseServer {
  readonly key: string;
  /** The system identifier, which physical replicas share. */
  readonly system: string;
  readonly isWritable: boolean;
  readonly isStreaming: boolean;
  /** In bytes of WAL. */
  readonly position: number;
  /** Age of the last transaction that it replayed. */
  readonly replayedAgoMs: number | null;
}

export type SilentServer = { readonly key: string; readonly why: Text };
export type Both<T> = Readonly<Record<"own" | "standby", readonly T[]>>;

export interface StandbyFacts {
  readonly bothWorkloads: Both<SiteWorkload>;
  /** `isGenerated`: each cluster makes its own. */
  readonly bothSecrets: Both<{
    readonly key: string;
    readonly keys: readonly string[];
    readonly isGenerated: boolean;
  }>;
  readonly bothClaims: Both<{
    readonly key: string;
    readonly storageClass: string;
    readonly bytes: number;
    readonly isBound: boolean;
  }>;
  readonly bothClasses: Both<string>;
  /** Those that take pods. */
  readonly bothNodes: Both<{ readonly name: string; readonly room: Amounts }>;
  readonly bothPods: Both<SitePod>;
  readonly bothDatabases: Both<DatabaseServer | SilentServer>;
}
