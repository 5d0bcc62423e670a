// Does a playbook pass a healthy system, and fail a twin with the weakness that it exists to find?
import { prove } from "./result.ts";

await prove("detects", 0, async (trial) => {
  if (trial.on === "real") return (await import("./detects/real.ts")).detectReal(trial);
  if (trial.on === "") return (await import("./detects/simulated.ts")).detectSimulated(trial);
  throw new Error(`no pairs on "${trial.on}"; use --on real, or leave it out for the simulator`);
});
