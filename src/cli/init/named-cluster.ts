import { namedTarget, parseTarget } from "../../app/target/use-target.ts";
import type { TargetName } from "../../core/target/target-type.ts";
import { say } from "../../text/say.ts";
import { type CommandHelp, type ParsedOptions, usage } from "../command.ts";

export type NamedCluster = TargetName & { readonly configFile?: string };

/** The cluster that `init --for` names. */
export function namedCluster(help: CommandHelp, options: ParsedOptions): NamedCluster {
  const named = namedTarget(parseTarget(options.text("for") ?? ""));
  if (named === null)
    throw usage(
      help,
      say`--for needs a cluster's name, such as cluster:staging (see: firedrill target list)`,
    );
  const configFile = options.text("config-file");
  return { ...named, ...(configFile !== undefined && { configFile }) };
}
