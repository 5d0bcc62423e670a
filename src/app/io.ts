// The streams, environment and signals that every function of `app` is given.
import { createError } from "../core/errors.ts";
import type { Progress } from "../report/progress/progress.ts";
import type { OffsiteCopy } from "../runner/offsite.ts";
import { say } from "../text/say.ts";
import type { Display } from "./display.ts";
import type { AppEvent } from "./events.ts";

/** An output stream. */
export interface Sink {
  /** A terminal wraps long lines, unless they are verbatim, like a script that people paste. */
  readonly write: (text: string, isVerbatim?: boolean) => void;
  /** Width in characters; 80 if not a terminal. Follows window resizes. */
  readonly columns: number;
  /** A person reads it, in a window that breaks longer lines. */
  readonly isTerminal?: boolean;
}

/**
 * Shows progress. Each method gets the current `io`, whose streams may rewrite a bucket's paths.
 */
export interface Reporter {
  readonly onEvent: (io: Io, event: AppEvent) => void;
  /** Opens the receiver of the events of all runs on one target. */
  readonly openProgress: (io: Io, display: Display, hasRunbook: boolean) => Promise<Progress>;
}

/** The only access to the process for functions in `app`. Created by `cli`, `api` or a test. */
export interface Io {
  readonly reporter: Reporter;
  /** Only the caller and its reporter write to the two streams. */
  readonly stdout: Sink;
  readonly stderr: Sink;
  /** All of standard input, as bytes. */
  readonly stdin: () => Promise<Uint8Array>;
  /** Standard input is not a terminal, so `ask` would fail. */
  readonly isUnattended?: boolean;
  /** The process runs in a fleet's pod. */
  readonly isInFleet?: boolean;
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
  readonly bucket?: BackingBucket;
}

/** Features add members by declaration merging. */
export interface BackingBucket {
  /** Its address, for a command that writes to it. */
  readonly url?: string;
  readonly offsite?: OffsiteCopy;
  readonly summariesOnly?: boolean;
}

export function emit(io: Io, event: AppEvent): void {
  io.reporter.onEvent(io, event);
}

/** The error of `ask` in an unattended process. */
export function noTerminalError(): Error {
  return createError(
    "USAGE",
    say`a manual step needs a person at a terminal, and standard input is not a terminal`,
    say`run the drill in a terminal, or remove the manual step`,
  );
}
