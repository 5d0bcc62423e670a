// What an exercise needs from its caller to show progress and to ask before each drill.

import type { Display } from "../../../app/display.ts";
import type { Io } from "../../../app/io.ts";
import type { Progress } from "../../../report/progress/progress.ts";
import type { Language } from "../../../text/say.ts";
import type { Answer, DrillProgress } from "../core/records/exercise.ts";

export interface Screen extends Progress {
  /** Pauses redrawing while the user types. */
  readonly ask: Io["ask"];
}

/** Resolves to null if there is no answer. */
type StepPrompt = (next: DrillProgress, signal: AbortSignal) => Promise<Answer | null>;

export interface ExerciseDisplay {
  readonly openScreen: (
    io: Io,
    dir: string,
    options: Display,
    hasLease: boolean,
    hasRunbook: boolean,
  ) => Promise<Screen>;
  readonly stepPrompt: (
    io: Io,
    screen: Screen,
    language: Language,
    isBlind?: boolean,
  ) => StepPrompt;
}
