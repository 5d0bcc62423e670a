// Options that select a bucket and a cluster in it.

import type { Io } from "../../app/io.ts";
import { createError } from "../../core/errors.ts";
import { say } from "../../text/say.ts";
import { isBucket, RUN_ADDRESS } from "../../util/files/bucket-address.ts";
import type { CommandHelp, OptionHelp, ParsedOptions } from "../command.ts";

export function reportsOption(description: string): OptionHelp {
  return {
    flag: "reports",
    value: "DIR",
    description: `${description}: a folder, or a bucket (s3://, gs://, az://)`,
    default: "reports, or FIREDRILL_REPORTS",
  };
}

export const CLUSTER_OPTION: OptionHelp = {
  flag: "cluster",
  value: "NAME",
  description: "read only this cluster's runs from a bucket",
};

/** The bucket URL, or null if reports are in a folder. */
export function selectedBucket(
  help: CommandHelp,
  options: ParsedOptions,
  { env }: Pick<Io, "env">,
): string | null {
  const positional = help.firstArgument === "reports" ? options.positionals[0] : undefined;
  const ofRun = help.name.startsWith("report ")
    ? RUN_ADDRESS.exec(options.positionals[0] ?? "")?.[1]
    : undefined;
  const reports = ofRun ?? positional ?? options.text("reports") ?? env["FIREDRILL_REPORTS"];
  if (isBucket(reports)) return reports;
  if (options.on("cluster"))
    throw createError(
      "USAGE",
      say`--cluster only applies to a bucket`,
      say`remove --cluster, or give a bucket as s3://BUCKET/PREFIX`,
    );
  return null;
}

export function selectedClusters(options: ParsedOptions): readonly string[] | undefined {
  return options.on("cluster") ? options.list("cluster") : undefined;
}
