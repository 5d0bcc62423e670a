import { isIPv4 } from "node:net";
import type { Io } from "../../../../app/io.ts";
import { selectedBucket } from "../../../../cli/bucket/options.ts";
import {
  type CommandHelp,
  type ParsedOptions,
  parseOptions,
  usage,
} from "../../../../cli/command.ts";
import { LANG_OPTION, languageFor } from "../../../../cli/lang.ts";
import { expectPositionals } from "../../../../cli/parse-flags.ts";
import { createError } from "../../../../core/errors.ts";
import { EXIT } from "../../../../core/outcome.ts";
import { printLines } from "../../../../text/layout.ts";
import { say } from "../../../../text/say.ts";
import { parseDuration } from "../../../../util/duration.ts";
import type { Listen } from "../../../audit/cli/publish-metrics.ts";

export const help: CommandHelp = {
  name: "overdue",
  usage: "[options] [BUCKET]",
  firstArgument: "reports",
  intro:
    "Lists the overdue drills, overdue backup restores and broken clusters in a reports " +
    "bucket. A drill counts as done if it passed or failed.",
  details:
    "BUCKET is s3://BUCKET/PREFIX, and defaults to FIREDRILL_REPORTS. For a folder, use " +
    "`firedrill report trend --openmetrics`.\n\n" +
    "--listen 9090 serves the metrics only to you, at a link with a secret. For Prometheus, name " +
    "the address too, as in 10.0.0.5:9090, or :9090 for every interface. Anyone who can " +
    "connect may then read /metrics.",
  groups: { Limits: ["within", "backup-within"], Metrics: ["openmetrics", "push", "listen"] },
  options: [
    {
      flag: "within",
      value: "DURATION",
      description: "longest time between two results",
      default: "the fleet's, else each playbook's cadence",
    },
    {
      flag: "backup-within",
      value: "DURATION",
      description: "longest time between two restores of a backup",
      default: "the fleet's",
    },
    { flag: "json", description: "print JSON" },
    { flag: "openmetrics", description: "print metrics" },
    {
      flag: "push",
      value: "URL",
      description: "send the metrics to this Pushgateway, and exit 0 if it accepts them",
    },
    {
      flag: "listen",
      value: "[IP:]PORT",
      description: "serve the metrics until stopped",
    },
    LANG_OPTION,
  ],
  examples: [
    { line: "firedrill overdue s3://drills/fleet", what: "see what needs attention" },
    {
      line: "firedrill overdue --push http://pushgateway:9091 s3://drills/fleet",
      what: "for the alarms in docs/guides/overdue-drills.md",
    },
  ],
  exitCodes: [
    [0, "every drill is on schedule"],
    [1, "a drill or a restore didn't happen, or the bucket has no drill at all"],
    [3, "the bucket or a record can't be read"],
    [4, "a cluster was left broken, or a run never ended"],
  ],
};

export async function run(args: readonly string[], io: Io): Promise<number> {
  const options = parseOptions(help, args);
  expectPositionals(help, options, 0, 1);
  const url = selectedBucket(help, options, io);
  if (url === null) throw usage(help, say`name a bucket, as s3://BUCKET/PREFIX`);
  const [one, other] = ["json", "openmetrics", "push", "listen"].filter(options.on);
  if (one !== undefined && other !== undefined)
    throw usage(help, say`"--${one}" and "--${other}" can't be used together`);
  const limits = {
    withinMs: durationFlag(options, "within"),
    backupWithinMs: durationFlag(options, "backup-within"),
  };
  const [listen, gateway] = [listenFlag(options), options.text("push")];
  const [
    { openBucket },
    { readFleetStatus },
    { fleetMetrics },
    { fleetJson, fleetLines },
    { fleetExitCode },
    publish,
  ] = await Promise.all([
    import("../../../buckets/clients/bucket.ts"),
    import("../../status.ts"),
    import("../../report/fleet/metrics.ts"),
    import("../../report/fleet/text.ts"),
    import("../../report/fleet/status.ts"),
    import("../../../audit/cli/publish-metrics.ts"),
  ]);
  using bucket = openBucket(url, io.env);
  if (listen !== null) {
    await publish.serveMetrics(io, listen, async () =>
      fleetMetrics(await readFleetStatus(bucket, limits, io.interrupted)),
    );
    return EXIT.passed;
  }
  const status = await readFleetStatus(bucket, limits, io.interrupted);
  if (options.on("json")) io.stdout.write(fleetJson(status));
  else if (options.on("openmetrics")) io.stdout.write(fleetMetrics(status));
  else io.stdout.write(printLines(fleetLines(status), await languageFor(io, help, options)));
  if (gateway === undefined) return fleetExitCode(status);
  await publish.pushMetrics(gateway, fleetMetrics(status), io.interrupted);
  return EXIT.passed;
}

function listenFlag(options: ParsedOptions): Listen | null {
  const text = options.text("listen");
  if (text === undefined) return null;
  const [, address = null, port = "0"] = /^(?:([\d.]*|\[[\da-f:]+\]):)?(\d+)$/i.exec(text) ?? [];
  if (
    Number(port) < 1 ||
    Number(port) > 65_535 ||
    /^[\d.]+$/.test(address ?? "") !== isIPv4(address ?? "")
  )
    throw usage(
      help,
      say`--listen "${text}" must be a port, or an IP address and a port such as 10.0.0.5:9090`,
    );
  return { address, port: Number(port) };
}

function durationFlag(options: ParsedOptions, flag: string): number | null {
  const text = options.text(flag);
  const ms = text === undefined ? null : parseDuration(text);
  if (ms === undefined)
    throw createError("USAGE", say`${`--${flag}`} "${text ?? ""}" is not a duration such as 400d`);
  return ms;
}
