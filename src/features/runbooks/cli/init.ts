// Drafts the playbook that drills a runbook, for `init --runbook`.
import type { Io } from "../../../app/io.ts";
import { describedClusters } from "../../../app/target/described-clusters.ts";
import type { CommandHelp, ParsedOptions } from "../../../cli/command.ts";
import { type NamedCluster, namedCluster } from "../../../cli/init/named-cluster.ts";
import { SCHEMA_HEADER } from "../../../cli/init/schema-header.ts";
import { type Draft, refuseExisting, writeDraft } from "../../../cli/init/write-draft.ts";
import { languageFor } from "../../../cli/lang.ts";
import { EXIT } from "../../../core/outcome.ts";
import { say, type Text } from "../../../text/say.ts";
import { shellWords } from "../../../util/shell-words.ts";
import { describeGuesses, sketchPlaybook } from "../app/draft/sketch.ts";
import { draftText, type Sketch } from "../app/draft/text.ts";

interface Request {
  readonly file: string;
  readonly folder: string;
  readonly cluster: NamedCluster | null;
}

export async function initRunbook(
  help: CommandHelp,
  options: ParsedOptions,
  io: Io,
): Promise<number> {
  const folder = options.positionals[0] ?? ".";
  const language = await languageFor(io, help, options);
  const file = options.text("runbook") ?? "";
  const cluster = options.on("for") ? namedCluster(help, options) : null;
  const draft = await draftRunbookPlaybook(io, { file, folder, cluster });
  await writeDraft(io, draft, folder, options.text("source"), language);
  return EXIT.passed;
}

async function draftRunbookPlaybook(io: Io, { file, folder, cluster }: Request): Promise<Draft> {
  const guessed = sketchPlaybook(io.cwd, file, folder);
  const { path } = guessed;
  refuseExisting(io, [path]);
  const { sketch, notes } =
    cluster === null
      ? { sketch: guessed, notes: [await adviseFitting(io)] }
      : await fitToCluster(io, guessed, cluster);
  const words = shellWords([
    path,
    ...(cluster === null ? [] : ["--target", `${cluster.type}:${cluster.name}`]),
    ...(cluster?.configFile === undefined ? [] : ["--config-file", cluster.configFile]),
  ]);
  return {
    files: [{ path, text: SCHEMA_HEADER + draftText(sketch) }],
    summary: [
      ...describeGuesses(sketch),
      ...notes,
      "",
      say`Next, check how the runbook is read:`,
      `  firedrill validate ${words}`,
      ...(cluster === null ? [] : [`  firedrill plan ${words}`]),
    ],
  };
}

async function adviseFitting(io: Io): Promise<Text> {
  const [only = "cluster:NAME", second] = await describedClusters(io);
  const name = second === undefined ? only : "cluster:NAME";
  return say`The draft was not planned on any cluster. To fit it to yours, delete it and repeat this command with --for ${name}`;
}

async function fitToCluster(io: Io, sketch: Sketch, cluster: NamedCluster) {
  const { openTarget } = await import("../../../app/target/open-target.ts");
  const { fitSketch } = await import("../app/draft/fit.ts");
  await using target = await openTarget(io, { ...cluster, onPrompt: io.ask }, io.interrupted);
  return await fitSketch(io, sketch, target);
}
