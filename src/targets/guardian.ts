// The guardian's process, for every type of target: `guardian HOME TARGET RECORD`, or `guardian --in-pod`. Waits, and does what the record says when its time comes.
import { runGuardian } from "./cluster/undo-timers/guardian-run.ts";

const [, , home = "", text = "", file = ""] = process.argv;
const stop = new AbortController();
// SIGTERM is how it is taken back. A terminal that closes, or Ctrl-C in one, is not.
process.on("SIGTERM", () => stop.abort());
for (const signal of ["SIGINT", "SIGHUP"] as const) process.on(signal, () => undefined);

if (home === "--in-pod") {
  const { guardInPod } = await import("./cluster/undo-timers/in-pod-run.ts");
  process.exit(await guardInPod(process.env, stop.signal));
}

await runGuardian(
  file,
  async (signal) => {
    // Loaded when it fires, not before: waiting should cost little.
    const { typeOf } = await import("./index.ts");
    const [type = "", name = ""] = text.split(":");
    const host = { home, cwd: home, env: process.env, mayInstall: false, onProgress: () => undefined };
    return typeOf({ type, name }).open(host, { name, inAnyState: true }, signal);
  },
  stop.signal,
);
