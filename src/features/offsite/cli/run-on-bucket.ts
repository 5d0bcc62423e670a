// Runs a command that works on folders against a bucket.

import { appendFileSync } from "node:fs";
import type { Io } from "../../../app/io.ts";
import { type Command, parseOptions } from "../../../cli/command.ts";
import { EXIT } from "../../../core/outcome.ts";
import { RUN_ADDRESS } from "../../../util/files/bucket-address.ts";
import { openBucket } from "../../buckets/clients/bucket.ts";
import { asBucket, readFromBucket } from "../app/read-from-bucket.ts";
import { writeToBucket } from "../app/write-to-bucket.ts";

export async function runOnBucket(
  command: Command,
  given: readonly string[],
  url: string,
  io: Io,
): Promise<number> {
  const args = given.map((arg) =>
    arg.startsWith(`${url}/`) ? arg.replace(RUN_ADDRESS, "$2") : arg,
  );
  const options = parseOptions(command.help, args);
  const use = (await command.bucket?.(options, io)) ?? null;
  if (use === null) return command.run(args, io);
  using bucket = openBucket(url, io.env);
  const run = (inner: Io, dir: string): Promise<number> => {
    const there = args.map((arg, index) => {
      // The baseline is read from the bucket itself, since an outbox holds only the new runs.
      if (arg === url && args[index - 1] !== "--compare") return dir;
      return arg === `--reports=${url}` ? `--reports=${dir}` : arg;
    });
    return command.run(withoutCluster(there), inner);
  };
  if ("reads" in use) return await readFromBucket(io, bucket, use.reads, run);
  let exitIfPassed: number = EXIT.passed;
  const onUnsent = (unsent: { readonly dir: string }): void => {
    exitIfPassed = EXIT.inconclusive;
    if (options.on("json")) io.stdout.write(`${JSON.stringify({ type: "unsent", ...unsent })}\n`);
    // The Action keeps this folder as an artifact.
    const outputs = io.env["GITHUB_OUTPUT"];
    if (outputs) appendFileSync(outputs, `unsent=${unsent.dir}\n`);
  };
  const code = await writeToBucket(
    io,
    bucket,
    { ...use.writes, onUnsent },
    (inner, { reportsDir }) => asBucket(inner, reportsDir, bucket.url, run),
  );
  return code === EXIT.passed ? exitIfPassed : code;
}

function withoutCluster(args: readonly string[]): readonly string[] {
  return args.filter(
    (arg, index) => !/^--cluster(=|$)/.test(arg) && args[index - 1] !== "--cluster",
  );
}
