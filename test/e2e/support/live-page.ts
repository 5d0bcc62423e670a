import type { Links } from "../../../src/features/live-page/web/protocol.ts";
import { pause, type Started } from "./cli.ts";

/** Waits for the links that `run --web` prints. */
export async function readLinks({ child, output }: Started): Promise<Links> {
  for (; child.exitCode === null; await pause(50)) {
    const [control, watch] = output().match(/http:\/\/127\.0\.0\.1:\d+\/\w{32}\//g) ?? [];
    if (control !== undefined && watch !== undefined) return { control, watch };
  }
  throw new Error(`no links in: ${output()}`);
}
