// Drafts the playbook that drills a runbook, for `init --runbook`.
import type { Io } from "../../../app/io.ts";
import { describedClusters } from "../../../app/target/described-clusters.ts";
import { type Draft, refuseExisting } from "../../../cli/init/write-draft.ts";
import type { TargetName } from "../../../core/target/target-type.ts";
import { say, type Text } from "../../../text/say.ts";
import { shellWords } from "../../../util/shell-words.ts";
import { describeGuesses, sketchPlaybook } from "../app/draft/sketch.ts";
import { draftText, type Sketch } from "../app/draft/text.ts";

type Cluster = TargetName & { readonly configFile?: string };

interface Request {
  readonly file: string;
  readonly folder: string;
  readonly header: string;
  readonly cluster: Cluster | null;
}

export async function draftRunbookPlaybook(
  io: Io,
  { file, folder, header, cluster }: Request,
): Promise<Draft> {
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
    files: [{ path, text: header + draftText(sketch) }],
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

async function fitToCluster(io: Io, sketch: Sketch, cluster: Cluster) {
  const { openTarget } = await import("../../../app/target/open-target.ts");
  const { fitSketch } = await import("../app/draft/fit.ts");
  await using target = await openTarget(io, { ...cluster, onPrompt: io.ask }, io.interrupted);
  return await fitSketch(io, sketch, target);
}
