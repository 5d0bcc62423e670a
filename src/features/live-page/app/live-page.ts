// Starts the live page for this process's runs, and hands it their reports at the end.

import { emit, type Io } from "../../../app/io.ts";
import type { CommandWatcher } from "../../../app/run/command-watcher.ts";
import type { RunDone } from "../../../app/run/run-many.ts";
import { createError, errorText } from "../../../core/errors.ts";
import { EXIT } from "../../../core/outcome.ts";
import { RunAborted } from "../../../runner/abort.ts";
import { say, type Text } from "../../../text/say.ts";
import { bestEffort } from "../../../util/attempt.ts";
import { deadline } from "../../../util/clock.ts";
import { programFile } from "../../../util/files/package-files.ts";
import { startThread } from "../../../util/thread.ts";
import { unlessAborted } from "../../../util/unless-aborted.ts";
import type { ExerciseResult } from "../../exercises/app/run.ts";
import { siblingRunDir } from "../../exercises/evidence/files.ts";
import type { Ending, FromWeb, Links, WebSetup } from "../web/protocol.ts";

/** A frozen viewer must not keep the command from ending. */
const DELIVER_WITHIN_MS = 5000;

export async function openLivePage(
  io: Io,
  options: Omit<WebSetup, "home">,
): Promise<CommandWatcher> {
  const { language, isBlind } = options;
  const workerData: WebSetup = { ...options, home: io.home };
  const { worker, end } = startThread(programFile("web/worker"), {
    name: "firedrill-web",
    workerData,
  });
  const [listening, delivered, stopping] = [
    Promise.withResolvers<Links>(),
    Promise.withResolvers<void>(),
    new AbortController(),
  ];
  worker.on("message", (message: FromWeb) => {
    if (message.type === "listening") listening.resolve(message.links);
    else if (message.type === "stop")
      stopping.abort(new RunAborted("stop", say`firedrill stop: ${message.reason}`));
    else delivered.resolve();
  });
  worker.on("error", (error) => {
    listening.reject(
      createError(
        "USAGE",
        say`the live page can't start: ${errorText(error)}`,
        say`leave out: ${"--web"}`,
        error,
      ),
    );
    delivered.resolve();
  });
  const notify = (text: Text): void => emit(io, { type: "progress", text, language });
  const { control, watch } = await listening.promise;
  worker.on("error", (error) =>
    notify(say`The live page failed, but the run continues: ${errorText(error)}`),
  );
  notify(say`Live page: ${control}`);
  notify(say`To watch only: ${watch}`);
  let ending: Ending = { exercise: null, runs: [], isBroken: false };
  return {
    // An exercise's board would clear the links from the terminal.
    io: { ...io, isTTY: false, interrupted: AbortSignal.any([io.interrupted, stopping.signal]) },
    show: (result) => {
      ending = "record" in result ? exerciseEnding(result, isBlind) : listEnding(result);
    },
    [Symbol.asyncDispose]: async () => {
      worker.postMessage(ending, []);
      using limit = deadline("delivering the report", DELIVER_WITHIN_MS);
      await bestEffort(unlessAborted(delivered.promise, limit.signal));
      await end();
    },
  };
}

function listEnding(done: readonly RunDone[]): Ending {
  const runs = done.map(({ playbook, outcome, dir }) => ({ title: playbook.title, outcome, dir }));
  return {
    exercise: null,
    runs,
    isBroken: done.some(({ exitCode }) => exitCode === EXIT.leftBroken),
  };
}

function exerciseEnding({ dir, record, runs }: ExerciseResult, isBlind: boolean): Ending {
  return {
    // The report of a paused exercise names the drills still to come.
    exercise: isBlind && record.state !== "finished" ? null : dir,
    runs: [...runs].map(([id, { run, outcome }]) => ({
      title: run.playbook.title,
      outcome,
      dir: siblingRunDir(dir, id),
    })),
    isBroken: record.leftBroken,
  };
}
