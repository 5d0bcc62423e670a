import { errorOf } from "../../core/errors.ts";
import { say } from "../../text/say.ts";
import type { NodeMachine } from "../access/node-access.ts";

/** On a busy machine a dozen small programs take their time. */
const ASK_MS = 30_000;

/** What a script prints on a machine that may be frozen. Throws TARGET_UNREACHABLE when it cannot be asked. */
export async function askMachine({ access, name }: NodeMachine, script: string, signal: AbortSignal): Promise<string> {
  const asked = access.script(script, [], { timeoutMs: ASK_MS }, signal);
  // Whoever powers it knows sooner that it will not answer.
  const off = access.power(signal).then(
    (power) => (power === "paused" ? null : asked),
    () => asked,
  );
  const answer = await Promise.race([asked, off]);
  if (answer === null) throw errorOf("TARGET_UNREACHABLE", say`the machine of "${name}" is paused`, say`let it go on`);
  return answer.stdout;
}
