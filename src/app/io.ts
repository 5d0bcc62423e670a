import type { ClusterSchedule } from "../report/history/history.ts";
import type { OffsiteCopy } from "../runner/offsite.ts";

/** Where text goes. */
export interface Sink {
  readonly write: (text: string) => void;
  /** Width in characters; 80 when it is no terminal. Changes when the window does. */
  readonly columns: number;
}

/** The context of every function in `app`: all that it may use of the process. Made in cli/main.ts, and by hand in tests. */
export interface Io {
  readonly stdout: Sink;
  readonly stderr: Sink;
  /** All of standard input, as bytes. */
  readonly stdin: () => Promise<Uint8Array>;
  /** Standard input is not a terminal, so `ask` would fail. */
  readonly isUnattended?: boolean;
  /** Asks the person at the terminal; USAGE when there is none. */
  readonly ask: (question: string, signal: AbortSignal) => Promise<string>;
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly cwd: string;
  /** Standard output is a terminal that a person looks at. */
  readonly isTTY: boolean;
  readonly color: boolean;
  /** Where Firedrill keeps its own state. */
  readonly home: string;
  /** Who is running this, as the machine knows them. */
  readonly user: string;
  /** Aborts at the first Ctrl-C, SIGTERM or SIGHUP. */
  readonly interrupted: AbortSignal;
  /** Set while the reports folder stands for a bucket. */
  readonly bucket?: {
    readonly offsite?: OffsiteCopy;
    readonly summariesOnly?: boolean;
    readonly readSchedule?: () => Promise<ClusterSchedule>;
  };
}
