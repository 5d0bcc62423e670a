import { isIP } from "node:net";
import type { Io } from "../../../../app/io.ts";
import { resolveReportsDir } from "../../../../app/run/resolve-reports-dir.ts";
import { expectFolder } from "../../../../app/run/run-folder.ts";
import { reportsOption, selectedBucket } from "../../../../cli/bucket/options.ts";
import { type CommandHelp, parseOptions, usage } from "../../../../cli/command.ts";
import { LANG_OPTION, languageFor } from "../../../../cli/lang.ts";
import { expectPositionals, numberFlag } from "../../../../cli/parse-flags.ts";
import { createError } from "../../../../core/errors.ts";
import { EXIT } from "../../../../core/outcome.ts";
import { printLines } from "../../../../text/layout.ts";
import { say } from "../../../../text/say.ts";
import { checkNestedReports } from "../../../audit/cli/nested-reports.ts";

const DEFAULT_PORT = 8080;
const DEFAULT_ADDRESS = "127.0.0.1";
const HOST_NAME = /^([\w.-]+|\[[\da-f:]+\])$/;

export const help: CommandHelp = {
  name: "report serve",
  usage: "[options] [DIR|BUCKET]",
  firstArgument: "reports",
  intro:
    "Serves the reports of a folder or bucket over HTTP, read-only. Reload the page to see " +
    "new runs and overdue drills.",
  details:
    "The server prints a link with a secret, which changes at each start. To share the pages, put " +
    "your login proxy in front, and pass its host name to --allow-host. The server has no TLS.",
  groups: { Server: ["port", "address", "allow-host"] },
  options: [
    reportsOption("where to read reports"),
    {
      flag: "port",
      value: "PORT",
      description: "port to listen on; 0 picks a free one",
      default: `${DEFAULT_PORT}`,
    },
    {
      flag: "address",
      value: "IP",
      description: "address to listen on; any but loopback needs --allow-host",
      default: DEFAULT_ADDRESS,
    },
    {
      flag: "allow-host",
      value: "NAME",
      multiple: true,
      description: "your login proxy's host name; the link then has no secret",
    },
    LANG_OPTION,
  ],
  examples: [
    { line: "firedrill report serve", what: "browse the folder reports" },
    { line: "firedrill report serve s3://drills/fleet", what: "browse a private bucket" },
  ],
  exitCodes: [
    [0, "stopped by a signal"],
    [2, "no such folder, an invalid option, or the port is in use"],
  ],
};

export async function run(args: readonly string[], io: Io): Promise<number> {
  const options = parseOptions(help, args);
  expectPositionals(help, options, 0, 1);
  const [{ isLoopback, servePages }, { bucketPages, folderPages }, { openBucket }, language] =
    await Promise.all([
      import("../../app/serve/server.ts"),
      import("../../app/serve/pages.ts"),
      import("../../../buckets/clients/bucket.ts"),
      languageFor(io, help, options),
    ]);
  const port = numberFlag(options, "port", 0, 65_535) ?? DEFAULT_PORT;
  const address = options.text("address") ?? DEFAULT_ADDRESS;
  if (isIP(address) === 0) throw usage(help, say`--address "${address}" is not an IP address`);
  const hosts = options.list("allow-host").map((host) => host.toLowerCase());
  const invalid = hosts.find((host) => !HOST_NAME.test(host));
  if (invalid !== undefined)
    throw usage(
      help,
      say`--allow-host "${invalid}" must be a host name without a scheme, port or wildcard`,
    );
  if (!isLoopback(address)) {
    const risk = say`anyone who can reach this port on "${address}" can read the reports`;
    if (hosts.length === 0)
      throw createError(
        "USAGE",
        risk,
        say`put the server behind an authenticating proxy, and pass the proxy's host name to --allow-host`,
      );
    io.stderr.write(`warning: ${printLines([risk], language)}`);
  }
  const url = selectedBucket(help, options, io);
  using bucket = url === null ? null : openBucket(url, io.env);
  const source =
    bucket?.url ?? resolveReportsDir(io, options.positionals[0] ?? options.text("reports"));
  if (bucket === null) {
    expectFolder(io, source);
    checkNestedReports(io, source, language);
  }
  const readPage =
    bucket === null ? folderPages(io, source, language) : bucketPages(io, bucket, language);
  await servePages(io, readPage, { address, port, hosts, language }, (at) =>
    io.stdout.write(printLines([say`Serving ${source} at ${at} (Ctrl-C to stop)`], language)),
  );
  return EXIT.passed;
}
