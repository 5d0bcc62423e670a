// `init --for`: writes a first exercise and sets up its signing key.

import type { Io } from "../../../../app/io.ts";
import { openTarget } from "../../../../app/target/open-target.ts";
import type { CommandHelp, ParsedOptions } from "../../../../cli/command.ts";
import { namedCluster } from "../../../../cli/init/named-cluster.ts";
import { type Draft, refuseExisting, writeDraft } from "../../../../cli/init/write-draft.ts";
import { languageFor } from "../../../../cli/lang.ts";
import { EXIT } from "../../../../core/outcome.ts";
import { type Language, say } from "../../../../text/say.ts";
import { shellWords } from "../../../../util/shell-words.ts";
import { chooseBackups } from "./backups.ts";
import { draftExercise, suitePath } from "./exercise.ts";
import { chooseKey } from "./signing-key.ts";

export async function initExercise(
  help: CommandHelp,
  options: ParsedOptions,
  io: Io,
): Promise<number> {
  const folder = options.positionals[0] ?? ".";
  const language = await languageFor(io, help, options);
  const draft = await draftSignedExercise(io, help, options, folder, language);
  await writeDraft(io, draft, folder, options.text("source"), language);
  return EXIT.passed;
}

async function draftSignedExercise(
  io: Io,
  help: CommandHelp,
  options: ParsedOptions,
  folder: string,
  language: Language,
): Promise<Draft> {
  const [given = "", configFile] = [options.text("for"), options.text("config-file")];
  const named = namedCluster(help, options);
  const suite = suitePath(folder, named.name);
  refuseExisting(io, [suite]);
  const backups = await chooseBackups(io, options.text("backups"));
  const key = options.on("unsigned") ? null : chooseKey(io, options.text("key"));
  await using target = await openTarget(io, named, io.interrupted);
  const { files, summary } = await draftExercise(io, target, folder, language, {
    backups,
    signingKey: key?.path,
  });
  const signing = key?.publish(suite.replace(/\.yaml$/, ".pub")) ?? { files: [], summary: [] };
  const words = [
    suite,
    "--target",
    given,
    ...(configFile === undefined ? [] : ["--config-file", configFile]),
  ];
  return {
    files: [...files, ...signing.files],
    summary: [
      ...summary,
      ...signing.summary,
      "",
      say`Next: check the workloads and limits in ${suite}, add the participants, then run:`,
      `  firedrill plan ${shellWords(words)} --out exercise.json`,
    ],
  };
}
