// A team's change whose command and rollback a test supplies.
import { createError } from "../../src/core/errors.ts";
import type { Op } from "../../src/core/operations/index.ts";
import { say } from "../../src/text/say.ts";
import { sleep } from "../../src/util/clock.ts";
import type { Scenario, Stage } from "./simulate.ts";

export const CHANGE = "custom/change";

export type Program = (stage: Stage, signal: AbortSignal) => unknown;

export function withPrograms(command: Program, rollback: Program = bringEtcdBack): Scenario {
  const programs: Partial<Record<Op["op"], Program>> = {
    "change.run": command,
    "change.rollBack": rollback,
  };
  return {
    before: (stage) => ({
      target: {
        ...stage.target,
        perform: async (op, signal) => {
          await programs[op.op]?.(stage, signal);
          return await stage.target.perform(op, signal);
        },
      },
    }),
  };
}

export const takeEtcdDown: Program = async ({ target }, signal) => {
  for (const { name } of (await target.readState(signal)).members)
    await target.perform({ op: "member.stop", member: name, how: "term" }, signal);
};

export const bringEtcdBack: Program = async ({ target }, signal) => {
  for (const { name } of (await target.readState(signal)).members)
    await target.perform({ op: "member.start", member: name }, signal);
};

export const fail: Program = () => {
  throw createError("NOT_ACCOMPLISHED", say`the command ended with exit code 1`);
};

export function wait(ms: number): Program {
  return (_stage, signal) => sleep(ms, signal);
}

export function inTurn(...programs: readonly Program[]): Program {
  return async (stage, signal) => {
    for (const program of programs) await program(stage, signal);
  };
}
