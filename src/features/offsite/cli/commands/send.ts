import type { Io } from "../../../../app/io.ts";
import { type CommandHelp, parseOptions } from "../../../../cli/command.ts";
import { expectPositionals } from "../../../../cli/parse-flags.ts";
import { EXIT } from "../../../../core/outcome.ts";
import { counted, messageText, say } from "../../../../text/say.ts";

export const help: CommandHelp = {
  name: "report send",
  usage: "",
  intro:
    "Uploads reports that stayed on this machine because their bucket was unavailable. It " +
    "keeps trying for FIREDRILL_SEND_WITHIN, 30s by default.",
  details: "The next run that reports to the same bucket also uploads them.",
  options: [],
  examples: [
    {
      line: "FIREDRILL_SEND_WITHIN=10m firedrill report send",
      what: "wait for a bucket that is down",
    },
  ],
  exitCodes: [
    [0, "all reports are uploaded"],
    [3, "a bucket still denies access or is unreachable"],
  ],
};

export async function run(args: readonly string[], io: Io): Promise<number> {
  expectPositionals(help, parseOptions(help, args), 0, 0);
  const { sendWaiting, sendWithinMs } = await import("../../app/write-to-bucket.ts");
  const { sent, waiting } = await sendWaiting(io, sendWithinMs(io));
  if (waiting === 0)
    io.stdout.write(
      `${messageText(sent === 0 ? say`nothing to send` : say`sent ${counted(sent, "reports folder")}`)}\n`,
    );
  return waiting === 0 ? EXIT.passed : EXIT.inconclusive;
}
