import type { Io } from "../../../../app/io.ts";
import { type CommandHelp, parseOptions } from "../../../../cli/command.ts";
import { expectPositionals } from "../../../../cli/parse-flags.ts";

export const help: CommandHelp = {
  name: "fleet start",
  usage: "FILE",
  intro:
    "Runs one round of drills over a fleet, with an Indexed Job for each wave. It then " +
    "records the clusters that were not drilled, and writes the fleet's page.",
  options: [],
  examples: [
    {
      line: "firedrill fleet start /etc/firedrill/fleet/fleet.yaml",
      what: "used by the chart's CronJob",
    },
  ],
  exitCodes: [
    [0, "every cluster passed"],
    [1, "a drill failed or didn't happen"],
    [2, "a value or a playbook is wrong"],
    [3, "the bucket or the API is unreachable"],
    [4, "a cluster was left broken"],
  ],
};

export async function run(args: readonly string[], io: Io): Promise<number> {
  const options = parseOptions(help, args);
  expectPositionals(help, options, 1, 1);
  const [{ openPod }, { runRound }] = await Promise.all([
    import("../../app/pod.ts"),
    import("../../app/round.ts"),
  ]);
  return runRound(openPod(io, options.positionals[0] ?? ""));
}
