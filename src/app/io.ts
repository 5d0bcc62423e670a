import type { ClusterSchedule } from "../report/history/history.ts";
import type { OffsiteCopy } from "../runner/offsite.ts";

/** An output stream. */
export interface Sink {
  readonly write: (text: string) => void;
  /** Width in characters; 80 if not a terminal. Follows window resizes. */
  readonly columns: number;
}

/** The only access to the process for functions in `app`. Created in cli/main.ts, or by hand in tests. */
export interface Io {
  readonly stdout: Sink;
  readonly stderr: Sink;
  /** All of standard input, as bytes. */
  readonly stdin: () => Promise<Uint8Array>;
  /** Standard input is not a terminal, so `ask` would fail. */
  readonly isUnattended?: boolean;
  /** Prompts at the terminal; throws USAGE if there is none. */
  readonly ask: (question: string, signal: AbortSignal) => Promise<string>;
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly cwd: string;
  /** Standard output is an interactive terminal. */
  readonly isTTY: boolean;
  readonly color: boolean;
  /** Firedrill's state directory. */
  readonly home: string;
  /** Operating system user name. */
  readonly user: string;
  /** Aborts at the first Ctrl-C, SIGTERM or SIGHUP. */
  readonly interrupted: AbortSignal;
  /** Set while the reports folder is backed by a bucket. */
  readonly bucket?: {
    readonly offsite?: OffsiteCopy;
    readonly summariesOnly?: boolean;
    readonly readSchedule?: () => Promise<ClusterSchedule>;
  };
}
