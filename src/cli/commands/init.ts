import { existsSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { errorOf, FiredrillError } from "../../core/errors.ts";
import { EXIT } from "../../core/outcome.ts";
import { readShipped, shippedNames } from "../../playbook/shipped.ts";
import { say } from "../../text/say.ts";
import { didYouMean } from "../../util/did-you-mean.ts";
import { type CommandHelp, parseOptions, usage } from "../command.ts";
import type { Io } from "../io.ts";
import { SHIPPED_PLAYBOOKS } from "../load-playbooks.ts";
import { expectPositionals } from "../parse-flags.ts";
import { loadRegistry } from "../registry.ts";
import { writeText } from "../write-text.ts";

export const help: CommandHelp = {
  name: "init",
  usage: "[FOLDER]",
  details:
    "Writes playbooks/first-drill.yaml, which runs as it is, and reports/.gitignore, and nothing else. With --from it is a copy of a playbook that comes\n" +
    "with Firedrill, to put your own objectives into. Never overwrites a playbook.",
  options: [
    { flag: "from", value: "NAME", description: "copy this playbook from `firedrill list`" },
    {
      flag: "source",
      value: "TEXT",
      description: "where your objectives were agreed: a contract, a ticket, a meeting; asked for on a terminal",
    },
  ],
  examples: [
    { line: "firedrill init", what: "writes them below the current folder" },
    { line: "firedrill init --from kind/node-lost", what: "a copy to change: playbooks/node-lost.yaml" },
  ],
  exitCodes: [
    [0, "written"],
    [2, "a file is there already, or cannot be written"],
  ],
};

/** What `init` writes as playbooks/first-drill.yaml. */
export const STARTER = `# yaml-language-server: $schema=./playbook.schema.json
# (Completion in editors: firedrill schema --out playbooks/playbook.schema.json)
apiVersion: firedrill.dev/v1
kind: Playbook
metadata:
  name: first-drill
  title: The etcd leader's machine dies
  description: >-
    Machines die without warning. We assume that writes are back within seconds, and that nothing acknowledged is lost.
  owner: your-team
  cadence: monthly
spec:
  # Refused early when the cluster is something else.
  requires:
    etcd: { members: ">=3" }

  # firedrill run playbooks/first-drill.yaml --set hold=20s
  parameters:
    hold: { type: duration, default: 8s, description: How long the leader stays down. }

  # Promises, made beforehand, and where each comes from.
  objectives:
    - id: writes-back
      rto: 5s
      probes: [writes]
      source: Replace this with where the promise was made.
    - id: nothing-lost
      rpo: 0 writes

  # What is sampled, from before the fault until after recovery.
  probes:
    writes: { type: etcd-write, every: 20ms, deadline: 1s }

  # Holds before anything is broken, and again at the end.
  steadyState:
    - etcd-healthy

  # Stops the drill and puts everything back.
  guards:
    stopWhen:
      - { probe: writes, downFor: 30s }

  method:
    - name: Kill the leader
      drill: etcd-member-crash
      with: { member: leader }
      hold: \${{ parameters.hold }}
    - name: Start it again
      undo: Kill the leader

  after:
    soak: 3s
`;

/** Reports are large and come anew with every run; the ledger is the part worth keeping. */
const REPORTS_IGNORE = "*\n!.gitignore\n!ledger.jsonl\n";

/** Writes the starter files; refuses before it writes any when the playbook is there. */
export async function run(args: readonly string[], io: Io): Promise<number> {
  const options = parseOptions(help, args);
  expectPositionals(help, options, 0, 1);
  const folder = options.positionals[0] ?? ".";
  const from = options.text("from");
  const { name, text } = from === undefined ? { name: "first-drill", text: STARTER } : await copyOf(from);
  const playbook = join(folder, "playbooks", `${name}.yaml`);
  const ignore = join(folder, "reports", ".gitignore");
  const there = (file: string): boolean => existsSync(resolve(io.cwd, file));
  if (there(playbook)) throw usage(help, say`"${playbook}" already exists; nothing was written`);
  const source = options.text("source") ?? (EXAMPLE.test(text) ? await askForSource(io) : "");
  for (const [file, content] of [
    [playbook, withSource(text, source.trim())] as const,
    ...(there(ignore) ? [] : [[ignore, REPORTS_IGNORE] as const]),
  ]) {
    await writeText(io, file, content, "keep");
    io.stdout.write(`wrote ${file}\n`);
  }
  io.stdout.write(`\nSee what it would do:  firedrill plan ${playbook}\nRun it:                firedrill run ${playbook}\n`);
  return EXIT.passed;
}

/** An objective's source that is still ours: quoted or not, to the end of its line. */
const EXAMPLE = /^( +source: )"?Replace (?:this|by your own)\b.*$/m;

/** Empty without an answer: the objectives stay examples, and reports say so. */
async function askForSource({ isTTY, ask, interrupted }: Io): Promise<string> {
  if (!isTTY) return "";
  const question = "Where were your recovery objectives agreed? (a contract, a ticket, a meeting; Enter: not yet)";
  return await ask(question, interrupted).catch((error: unknown) => {
    interrupted.throwIfAborted();
    if (error instanceof FiredrillError) return "";
    throw error;
  });
}

function withSource(text: string, source: string): string {
  // A string in JSON is one in YAML, whatever is in it.
  return source === "" ? text : text.replace(new RegExp(EXAMPLE, "gm"), (_line, key: string) => `${key}${JSON.stringify(source)}`);
}

/** A shipped playbook as one of the user's own. */
async function copyOf(wanted: string): Promise<{ readonly name: string; readonly text: string }> {
  const names = (await shippedNames(SHIPPED_PLAYBOOKS)).filter((name) => !name.startsWith("suites/"));
  if (!names.includes(wanted)) {
    const near = names.find((name) => basename(name) === wanted) ?? didYouMean(wanted, names);
    throw errorOf(
      "USAGE",
      say`no playbook "${wanted}" comes with Firedrill`,
      near === undefined ? say`see: firedrill list` : say`did you mean "${near}"?`,
    );
  }
  const [found] = await readShipped(SHIPPED_PLAYBOOKS, await loadRegistry(), [wanted]);
  // Beside it there is no schema yet; `firedrill schema` writes it where STARTER says.
  const text = (found?.text ?? "").replace(/^# yaml-language-server: .*\n/, STARTER.split("\n", 2).join("\n").concat("\n"));
  return { name: basename(wanted), text };
}
