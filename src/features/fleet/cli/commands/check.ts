import type { Io } from "../../../../app/io.ts";
import { type CommandHelp, parseOptions } from "../../../../cli/command.ts";
import { expectPositionals } from "../../../../cli/parse-flags.ts";
import { renderError } from "../../../../cli/render-error.ts";

export const help: CommandHelp = {
  name: "fleet check",
  usage: "FILE",
  intro:
    "Checks that a fleet is ready for a round, without injecting any fault. It tests the " +
    "bucket, the signing key, the playbooks and each cluster.",
  details: "The Helm chart generates FILE from its values. See docs/guides/fleet.md.",
  options: [],
  examples: [
    { line: "firedrill fleet check /etc/firedrill/fleet/fleet.yaml", what: "used by helm test" },
  ],
  exitCodes: [
    [0, "a round can start; clusters that it can't drill are named"],
    [2, "a value or a playbook is wrong"],
    [3, "the bucket is unreachable, or all clusters are"],
  ],
};

export async function run(args: readonly string[], io: Io): Promise<number> {
  const options = parseOptions(help, args);
  expectPositionals(help, options, 1, 1);
  const [{ openPod }, { checkFleet }] = await Promise.all([
    import("../../app/pod.ts"),
    import("../../app/check-fleet.ts"),
  ]);
  return checkFleet(openPod(io, options.positionals[0] ?? ""), (error) => renderError(error, io));
}
