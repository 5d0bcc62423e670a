// Prints the events of `app`: results on standard output, everything else on standard error.

import { type AppEvent, describeEvent } from "../../app/events.ts";
import type { Io, Reporter } from "../../app/io.ts";
import { renderProblems } from "../../playbook/render-problem.ts";
import { openProgress } from "./open.ts";

export const terminalReporter: Reporter = {
  onEvent: printEvent,
  openProgress: async (io, display, hasRunbook) => {
    if (display.blind !== true && !hasRunbook) return await openProgress(io, display);
    const { featureRunViews } = await import("../../features/joined/run-views.ts");
    let progress = await openProgress({ ...io, isTTY: false }, display);
    for (const { guide } of featureRunViews)
      progress = (await guide?.(io, progress, display)) ?? progress;
    return progress;
  },
};

function printEvent({ stdout, stderr, color }: Io, event: AppEvent): void {
  if (event.type !== "problems") {
    (event.type === "result" ? stdout : stderr).write(`${describeEvent(event)}\n`);
  } else if (event.json) {
    for (const problem of event.problems)
      stdout.write(`${JSON.stringify({ type: "problem", ...problem })}\n`);
  } else {
    stderr.write(renderProblems(event.problems, event.sources, color));
  }
}
