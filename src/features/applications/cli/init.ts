// Runs `firedrill init --deploy`, and writes its draft.
import type { Io } from "../../../app/io.ts";
import { type CommandHelp, type ParsedOptions, usage } from "../../../cli/command.ts";
import { deployFlags } from "../../../cli/deploy-flags.ts";
import { writeDraft } from "../../../cli/init/write-draft.ts";
import { languageFor } from "../../../cli/lang.ts";
import { EXIT } from "../../../core/outcome.ts";
import { say } from "../../../text/say.ts";
import { draftApplication } from "../app/draft-application.ts";

/** Returns null if the command line deploys nothing. */
export async function initApplication(
  help: CommandHelp,
  options: ParsedOptions,
  io: Io,
): Promise<number | null> {
  const spec = deployFlags(options);
  if (spec === undefined) return null;
  if (spec.sources.length === 0)
    throw usage(help, say`add --deploy PATH with your chart or manifests`);
  const other = ["from", "for", "runbook", "source"].find(options.on);
  if (other !== undefined)
    throw usage(help, say`leave out --${other}, because --deploy drafts a suite`);
  const folder = options.positionals[0] ?? ".";
  const language = await languageFor(io, help, options);
  const draft = await draftApplication(spec, { cwd: io.cwd, folder }, io.interrupted);
  await writeDraft(io, draft, folder, "", language);
  return EXIT.passed;
}
