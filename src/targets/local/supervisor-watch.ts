// Has a local target's supervisor watch the runner's pid, so that its timers need no heartbeat.
import { createError } from "../../core/errors.ts";
import type { RunnerWatch } from "../../core/target/heartbeat.ts";
import { say } from "../../text/say.ts";
import type { Control } from "./supervision/control-client.ts";

export function supervisorWatch(control: Pick<Control, "watch">): RunnerWatch {
  return {
    covers: async () => true,
    start: async (id, signal) => {
      if (await control.watch(id, signal)) return [];
      throw createError(
        "TARGET_LACKS_CAPABILITY",
        say`the local target's supervisor cannot find this Firedrill process`,
        say`run this command in the container where the target was started`,
      );
    },
  };
}
