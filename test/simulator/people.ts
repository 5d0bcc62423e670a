// Those who follow a runbook: people who answer from a script, or the shell that runs its blocks.
import { basename } from "node:path";
import type { RunEvent } from "../../src/core/records/event.ts";
import type {
  Assessment,
  Doubt,
  Stage,
  StageAnswer,
} from "../../src/features/runbooks/core/records/runbook.ts";
import { openInbox, type Question } from "../../src/features/runbooks/runner/inbox.ts";
import type { Adapters } from "../../src/runner/adapters.ts";
import { listActive } from "../../src/runner/state.ts";
import { sleep } from "../../src/util/clock.ts";
import type { World } from "./model/world.ts";
import { takeStep } from "./runbooks.ts";

const STEP_MS = 4000;
const BLOCK_MS = 1000;

/** How one stage departs from the runbook. */
export interface Deviation {
  readonly afterMs?: number;
  /** What happens in place of the step's effect. */
  readonly instead?: (world: World) => void;
  /** For people. */
  readonly answer?: StageAnswer["answer"];
  readonly note?: string;
  /** For the shell; null is a timeout. */
  readonly exitCode?: number | null;
  readonly output?: string;
}

export type Script = (stage: Stage, file: string) => Deviation | undefined;

/** People's answer to a doubt; null is silence. */
export type Assess = (doubt: Doubt) => Assessment["answer"] | null;

export function followRunbooks(
  world: World,
  home: string,
  script: Script = () => undefined,
  assess: Assess = () => "yes",
) {
  let runbook = { file: "", by: "" };
  let stage: Stage = "notice";
  let deviation: Deviation = {};

  const act = () => {
    if (deviation.instead !== undefined) deviation.instead(world);
    else if (typeof stage === "number") takeStep(world, runbook.file, stage);
  };
  const confirm = (doubt: Doubt) => {
    const [{ step, stage: about }, answer] = [doubt, assess(doubt)];
    if (answer === null) return;
    openInbox(home, listActive(home)[0]?.run ?? "").amend({
      type: "runbook.assessed",
      data: { step, stage: about, answer, by: "on-call" },
    });
  };
  const reply = (question: Question) => {
    const inbox = openInbox(home, listActive(home)[0]?.run ?? "");
    if (inbox.question() === null) return;
    act();
    const { answer = "done" } = deviation;
    inbox.answer({
      step: question.step,
      stage: question.stage,
      answer,
      by: "on-call",
      ...(answer === "other" && { note: "another way" }),
      ...(deviation.note !== undefined && { note: deviation.note }),
    });
  };
  const onEvent = ({ type, data }: RunEvent) => {
    if (type === "runbook.started") runbook = data;
    if (type === "runbook.doubted") confirm(data);
    if (type !== "runbook.asked") return;
    stage = data.stage;
    deviation = script(stage, basename(runbook.file)) ?? {};
    if (runbook.by === "people") world.clock.after(deviation.afterMs ?? STEP_MS, () => reply(data));
  };
  const runBlock: NonNullable<Adapters["runBlock"]> = async ({ line }, _request, signal) => {
    const { afterMs = BLOCK_MS, exitCode = 0, output = "" } = deviation;
    await sleep(afterMs, signal);
    if (exitCode === 0) act();
    return { exitCode, line, output };
  };
  return { onEvent, runBlock };
}
