import type { Io } from "../../../../app/io.ts";
import { type CommandHelp, parseOptions } from "../../../../cli/command.ts";
import { expectPositionals } from "../../../../cli/parse-flags.ts";

export const help: CommandHelp = {
  name: "fleet fetch",
  usage: "FILE",
  intro:
    "Fetches the playbooks and one cluster's credentials, inside a wave's pod. If that " +
    "fails, `fleet drill` records the error.",
  options: [],
  examples: [
    {
      line: "firedrill fleet fetch /etc/firedrill/fleet/fleet.yaml",
      what: "used by a wave's init container",
    },
  ],
  exitCodes: [
    [0, "fleet drill can start"],
    [3, "the Job can't be read"],
  ],
};

export async function run(args: readonly string[], io: Io): Promise<number> {
  const options = parseOptions(help, args);
  expectPositionals(help, options, 1, 1);
  const [{ openPod }, { prepareIndex }] = await Promise.all([
    import("../../app/pod.ts"),
    import("../../app/prepare-index.ts"),
  ]);
  return prepareIndex(openPod(io, options.positionals[0] ?? ""));
}
