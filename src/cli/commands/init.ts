// The command `firedrill init`: write a first playbook to start from.
import { dirname, join } from "node:path";
import type { Io } from "../../app/io.ts";
import { missingFeature } from "../../core/missing-feature.ts";
import { EXIT } from "../../core/outcome.ts";
import { copyPath } from "../../core/playbook-names.ts";
import { say } from "../../text/say.ts";
import { type CommandHelp, parseOptions, usage } from "../command.ts";
import { DEPLOY_OPTIONS } from "../deploy-flags.ts";
import { copyShippedPlaybook, copyShippedRunbooks } from "../init/copy.ts";
import { SCHEMA_HEADER } from "../init/schema-header.ts";
import { type Draft, writeDraft } from "../init/write-draft.ts";
import { LANG_OPTION, languageFor } from "../lang.ts";
import { expectPositionals } from "../parse-flags.ts";
import { runMode } from "../run-mode.ts";
import { CONFIG_OPTION } from "../target-flags.ts";

/** A drafted cluster is always sealed. */
const APPLICATION_OPTIONS = DEPLOY_OPTIONS.filter(
  ({ flag }) => !["unsealed", "sealed", "deploy-timeout"].includes(flag),
);
const EXERCISE_FLAGS = ["backups", "key", "unsigned"];

export const help: CommandHelp = {
  name: "init",
  usage: "[options] [FOLDER]",
  intro: "Writes a playbook, a suite or an exercise for you to edit. It never overwrites a file.",
  details:
    "By default it writes playbooks/first-drill.yaml, which runs unchanged, and " +
    "reports/.gitignore. With --from it copies a built-in playbook, so that you can add your " +
    "own objectives.\n\n" +
    "With --deploy it writes firedrill/suite.yaml, which drills your application on a sealed kind " +
    "cluster, a CI job, and stand-ins for the Secrets, databases and kinds that such a cluster " +
    "lacks. It marks what it guessed, and reads no real secret.\n\n" +
    "With --for it writes exercises/NAME.yaml, the playbooks that fit that cluster in " +
    "exercises/NAME/, and a signing key. They stop an etcd member and kill an API server. " +
    "Outside production, they also drain a node and restore a snapshot. It says which drills " +
    "it left out and where to run them, and changes nothing on the cluster.",
  groups: {
    Content: ["from", "for", "runbook", "source"],
    Exercises: EXERCISE_FLAGS,
    "Your application": APPLICATION_OPTIONS.map(({ flag }) => flag),
  },
  options: [
    { flag: "from", value: "NAME", description: "copy this playbook from `firedrill list`" },
    {
      flag: "for",
      value: "TARGET",
      description: "write a first exercise for this cluster, such as cluster:staging",
    },
    {
      flag: "runbook",
      value: "FILE",
      description:
        "write a playbook that drills this Markdown runbook; add --for to fit it to a cluster",
    },
    {
      flag: "backups",
      value: "PATH",
      description:
        "rehearse the newest etcd backup in this folder or bucket; a terminal prompts for it",
    },
    {
      flag: "key",
      value: "FILE",
      description: "the private key that will sign the exercise",
      default:
        "FIREDRILL_SIGNING_KEY_FILE, else FIREDRILL_SIGNING_KEY, else a key in Firedrill's home",
    },
    { flag: "unsigned", description: "set up no signing key" },
    ...APPLICATION_OPTIONS,
    CONFIG_OPTION,
    {
      flag: "source",
      value: "TEXT",
      description:
        "where your objectives were agreed, such as a contract or ticket; a terminal prompts for it",
    },
    LANG_OPTION,
  ],
  examples: [
    { line: "firedrill init", what: "write a first playbook in the current folder" },
    {
      line: "firedrill init --from nodes/node-freeze",
      what: "a copy to change: playbooks/nodes/node-freeze.yaml",
    },
    {
      line: "firedrill init --deploy ./chart",
      what: "a suite and stand-ins for that chart, in firedrill/",
    },
    {
      line: "firedrill init --for cluster:staging --backups /var/backups/etcd",
      what: "a first exercise: exercises/staging.yaml",
    },
  ],
  exitCodes: [
    [0, "written"],
    [2, "a file already exists or cannot be written, or the chart does not render"],
    [3, "the cluster could not be reached"],
    [5, "none of the starter drills can run on the cluster"],
  ],
};

/** The contents of playbooks/first-drill.yaml as `init` writes it. */
export const STARTER = `${SCHEMA_HEADER}apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: first-drill
  title: The etcd leader's machine dies
  description: >-
    Machines die without warning. We assume that writes are back within seconds, and that nothing acknowledged is lost.
  owner: your-team
  cadence: monthly
spec:
  # firedrill run playbooks/first-drill.yaml --set hold=20s
  parameters:
    hold: { type: hold, default: auto, description: How long the leader stays down. }

  # Your limits, and where each was agreed.
  objectives:
    - id: writes-back
      rto: 5s
      source: Replace this with where the promise was made.
    - id: nothing-lost
      rpo: 0 writes

  # Firedrill supplies probes, checks and the undo. See them with: firedrill plan
  method:
    - name: Kill the leader
      drill: etcd-member-crash
      with: { member: leader }
      hold: \${{ parameters.hold }}
`;

export async function run(args: readonly string[], io: Io): Promise<number> {
  const options = parseOptions(help, args);
  expectPositionals(help, options, 0, 1);
  if (options.on("for") && options.on("from"))
    throw usage(help, say`leave out --from, because the --for flag chooses the playbooks for you`);
  if (options.on("config-file") && !options.on("for"))
    throw usage(help, say`--config-file needs --for`);
  if (options.on("runbook") && options.on("from"))
    throw usage(help, say`leave out --from, because --runbook generates a new playbook`);
  const isExercise = options.on("for") && !options.on("runbook");
  const stray = EXERCISE_FLAGS.find(options.on);
  if (stray !== undefined && !isExercise)
    throw usage(help, say`--${stray} needs --for, without --runbook`);
  if (options.on("key") && options.on("unsigned"))
    throw usage(help, say`give either --key or --unsigned`);
  const exitCode = await runMode(help, options, io);
  if (exitCode !== null) return exitCode;
  const unserved = ["runbook", "for", "deploy"].find(options.on);
  if (unserved !== undefined) throw missingFeature(`--${unserved}`);
  const folder = options.positionals[0] ?? ".";
  const language = await languageFor(io, help, options);
  const draft = await draftPlaybook(io, options.text("from"), folder);
  await writeDraft(io, draft, folder, options.text("source"), language);
  return EXIT.passed;
}

async function draftPlaybook(io: Io, from: string | undefined, folder: string): Promise<Draft> {
  const path = join(folder, copyPath(from ?? "first-drill"));
  const isInArea = dirname(path) !== join(folder, "playbooks");
  const header = isInArea ? SCHEMA_HEADER.replace("=./", "=../") : SCHEMA_HEADER;
  const text = from === undefined ? STARTER : await copyShippedPlaybook(from, header);
  const { describeNextSteps } = await import("../init/next-steps.ts");
  return {
    files: [
      { path, text },
      ...(from === undefined ? [] : await copyShippedRunbooks(from, dirname(path))),
    ],
    summary: await describeNextSteps(io, path, text),
  };
}
