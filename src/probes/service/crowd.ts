// Runs in the probing pod. Finds out how many requests for a slow page a Service takes at once.
import { SAMPLE } from "../../core/probe.ts";
import { monoMs } from "../../util/clock.ts";
import type { Sender } from "../request/send.ts";

/** A full server gets at most one such step too many. */
const STEP = 3;

/**
 * Adds requests while the quick page still answers. Returns the times of those that succeeded and
 * left room for it.
 */
export async function sendCrowd(
  slow: Sender["send"],
  quick: Sender["send"],
  count: number,
): Promise<readonly number[]> {
  const sent: Promise<readonly number[]>[] = [];
  let [fitting, hasAnswer] = [0, false];
  const time = async (): Promise<readonly number[]> => {
    const sentMs = monoMs();
    const { code } = await slow();
    hasAnswer = true;
    return code === SAMPLE.ok ? [monoMs() - sentMs] : [];
  };
  while (sent.length < count) {
    sent.push(...Array.from({ length: Math.min(STEP, count - sent.length) }, time));
    const answers = await Promise.all(Array.from({ length: STEP }, quick));
    if (answers.some(({ code }) => code !== SAMPLE.ok)) break;
    fitting = sent.length;
    if (hasAnswer) break;
  }
  return (await Promise.all(sent)).slice(0, fitting).flat();
}
