import type { Io } from "../../../../app/io.ts";
import { type CommandHelp, parseOptions } from "../../../../cli/command.ts";
import { languageFor } from "../../../../cli/lang.ts";
import { expectPositionals } from "../../../../cli/parse-flags.ts";

export const help: CommandHelp = {
  name: "fleet drill",
  usage: "FILE",
  intro:
    "Drills one cluster of a fleet, inside a wave's pod. It recovers any run that an earlier " +
    "pod left open, then runs the round's remaining playbooks.",
  details: "Each playbook gets at most two attempts in a round.",
  options: [],
  examples: [
    {
      line: "firedrill fleet drill /etc/firedrill/fleet/fleet.yaml",
      what: "used by a wave's Job",
    },
  ],
  exitCodes: [
    [0, "every playbook passed"],
    [1, "a playbook failed"],
    [3, "a playbook has no result: start another pod"],
    [4, "the cluster is left broken: stop the fleet"],
    [5, "a playbook was refused"],
    [6, "a playbook has no result, and no attempts remain"],
    [130, "interrupted, and undone"],
  ],
};

export async function run(args: readonly string[], io: Io): Promise<number> {
  const options = parseOptions(help, args);
  expectPositionals(help, options, 1, 1);
  const [{ openPod }, { drillCluster }] = await Promise.all([
    import("../../app/pod.ts"),
    import("../../app/drill-cluster.ts"),
  ]);
  const [{ fleetPrinter }, language] = await Promise.all([
    import("../print.ts"),
    languageFor(io, help, options),
  ]);
  return drillCluster({
    ...openPod(io, options.positionals[0] ?? ""),
    language,
    print: fleetPrinter(language),
  });
}
