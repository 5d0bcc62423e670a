import { relative, resolve } from "node:path";
import { errorOf } from "../../core/errors.ts";
import { EXIT } from "../../core/outcome.ts";
import { say } from "../../text/say.ts";
import { wallNow } from "../../util/clock.ts";
import { formatDuration, parseDuration } from "../../util/duration.ts";
import { randomHex } from "../../util/random.ts";
import { type CommandHelp, parseOptions } from "../command.ts";
import type { Io } from "../io.ts";
import { expectPositionals } from "../parse-flags.ts";

export const help: CommandHelp = {
  name: "approve",
  usage: "[options] PLAN",
  details:
    "PLAN is a file from `firedrill plan --out`. Prints what it does and signs it with ssh-keygen: your agent, a passphrase and hardware keys work as with git.\n" +
    "The approval counts for one run of this plan on this cluster, within its time. Give the file to whoever runs the plan; it holds no secret.",
  options: [
    { flag: "show", description: "print what the plan does, and sign nothing" },
    {
      flag: "key",
      value: "FILE",
      description: "your SSH key, or its public half when an agent has it",
      default: "FIREDRILL_SSH_KEY, else the usual one in ~/.ssh, else the agent's only one",
    },
    { flag: "from", value: "TIME", description: "from when it counts, such as 2026-12-23T09:00 or 2026-12-23T09:00Z", default: "now" },
    { flag: "for", value: "DURATION", description: "how long it counts", default: "8h" },
    { flag: "out", short: "o", value: "FILE", description: "where the approval goes", default: "beside the plan: plan.approval.json" },
    { flag: "json", description: "print the approval as JSON" },
  ],
  examples: [
    { line: "firedrill approve --show plan.json", what: "read it first" },
    { line: "firedrill approve --from 2026-12-23T09:00 --for 4h plan.json", what: "for tomorrow morning" },
  ],
  exitCodes: [
    [0, "approved"],
    [2, "not a plan, no key that can sign, or a time that is too short"],
  ],
};

const USUAL_WINDOW = "8h";

export async function run(args: readonly string[], io: Io): Promise<number> {
  const options = parseOptions(help, args);
  expectPositionals(help, options, 1, 1);
  const file = options.positionals[0] ?? "";
  const [{ readPlanFile }, { renderApprovable }, { approvalFileOf, writeApproval }, { signPlan }] = await Promise.all([
    import("../plan-file.ts"),
    import("../../report/plan-text.ts"),
    import("../../evidence/approval/approval-file.ts"),
    import("../../evidence/approval/two-people.ts"),
  ]);
  const { digest, plan, origin } = await readPlanFile(io, file);
  const json = options.on("json");
  if (options.on("show")) {
    io.stdout.write(renderApprovable(plan, digest, origin));
    return EXIT.passed;
  }
  if (plan.target.throwAway)
    throw errorOf(
      "USAGE",
      say`"${file}" is the plan of a disposable cluster, which needs no approval`,
      say`plan against the cluster itself: firedrill plan --target cluster:NAME --out plan.json PLAYBOOK`,
    );
  const window = windowOf(options.text("from"), options.text("for") ?? USUAL_WINDOW, plan.longestMs ?? 0);
  if (!json) io.stdout.write(renderApprovable(plan, digest, origin));
  const approved = {
    plan: digest,
    playbook: plan.playbook.name,
    cluster: plan.target.fingerprint,
    ...(origin === null ? {} : { target: origin.target }),
    ...window,
    nonce: randomHex(16),
  };
  const tell = (line: string): void => io.stderr.write(`${line}\n`);
  const key = { named: options.text("key"), option: "--key", cwd: io.cwd, env: io.env };
  const signature = await signPlan(approved, "approver", key, tell, io.interrupted);
  const out = resolve(io.cwd, options.text("out") ?? approvalFileOf(file));
  writeApproval(out, { approved, signature });
  const shown = relative(io.cwd, out);
  if (json) io.stdout.write(`${JSON.stringify({ file: out, approved, signature })}\n`);
  else
    io.stdout.write(
      `Approved for one run from ${window.notBefore} to ${window.notAfter}.\nThe approval is in ${shown}: give it to whoever runs the plan.\n`,
    );
  return EXIT.passed;
}

/** Without an offset a time is this machine's, a day without a time its midnight. */
function windowOf(from: string | undefined, forText: string, longestMs: number): { readonly notBefore: string; readonly notAfter: string } {
  const isTime = from === undefined || /^\d{4}-\d\d-\d\d([T ]\d\d:\d\d(:\d\d)?(Z|[+-]\d\d:\d\d)?)?$/.test(from);
  const start = from === undefined ? wallNow() : new Date(from.length === 10 ? `${from}T00:00` : from);
  if (!isTime || Number.isNaN(start.getTime()))
    throw errorOf("USAGE", say`--from "${from ?? ""}" is not a time`, say`for example: --from 2026-12-23T09:00`);
  const lengthMs = parseDuration(forText);
  if (lengthMs === undefined || lengthMs === 0)
    throw errorOf("USAGE", say`--for "${forText}" is not a duration`, say`for example: --for 4h`);
  if (lengthMs < longestMs)
    throw errorOf(
      "USAGE",
      say`the plan may take ${formatDuration(longestMs)} with its undo, longer than --for ${forText}`,
      say`approve it for longer`,
    );
  const end = new Date(start.getTime() + lengthMs);
  if (Number.isNaN(end.getTime())) throw errorOf("USAGE", say`--for "${forText}" is too long`, say`for example: --for 4h`);
  if (end <= wallNow()) throw errorOf("USAGE", say`that time ended at ${end.toISOString()}`, say`choose a later --from`);
  return { notBefore: start.toISOString(), notAfter: end.toISOString() };
}
