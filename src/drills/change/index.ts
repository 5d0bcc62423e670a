// The drill `change`, which runs a team's command once, as a change that stays, and measures its
// effect.

import { z } from "zod";
import { SELECTION_HELP, selectionField } from "../../core/application/selection.ts";
import { defineDrill } from "../../core/drill.ts";
import { createError } from "../../core/errors.ts";
import { duration } from "../../core/fields.ts";
import { type Op, opPermissions } from "../../core/operations/index.ts";
import { recordField } from "../../core/records/recorded.ts";
import { inheritField, inheritKubeconfig } from "../../core/target/surroundings.ts";
import { abbreviateList } from "../../text/lists.ts";
import { say } from "../../text/say.ts";
import { ownField } from "../../util/json.ts";
import { asFingerprint } from "../shared/as-fingerprint.ts";
import { unproved } from "../shared/unproved.ts";
import { listRemaining, listRemovals, requireRemovable } from "./removals.ts";
import { proveRollouts, readWatched, type Watched } from "./rollouts.ts";

type State = { readonly watched?: Watched };
type Remaining = { readonly remaining: readonly string[] };

const program = () =>
  z.union([z.string(), z.array(z.string()).min(1)], {
    error: "write a command line, or a list of a program and its arguments",
  });

/** Empty for a blank line, which is how a playbook's parameter says "none". */
function toArgv(given: string | string[] = ""): string[] {
  if (typeof given !== "string") return given;
  if (given.trim() === "") return [];
  // In sh, `./migrate | tee log` succeeds whatever the migration does.
  const hasPipe = /(?<!\|)\|(?!\|)/.test(given);
  return hasPipe ? ["bash", "-o", "pipefail", "-ec", given] : ["sh", "-ec", given];
}

/** Measures a team's own change, such as a migration. */
export const change = defineDrill({
  id: "change",
  title: "Make a change of your own",
  summary:
    "Runs your command once, as a change that stays, and measures what it does to your service. If a guard stops the run, Firedrill ends the command and runs your rollback.",
  needs: ["command"],
  blastRadius: "minority",
  runsOnce: true,
  addsObjects: true,
  findingCodes: ["NOT_ACCOMPLISHED"],
  params: z.strictObject({
    command: program()
      .meta({ examples: ["./migrate.sh"] })
      .describe(
        "A line for `sh -e`, or a list of a program and its arguments. A line with a pipe runs in `bash -eo pipefail`.",
      ),
    timeout: duration().prefault("20m").describe("Time limit for the command."),
    check: program()
      .optional()
      .describe("A command that changes nothing, and exits with 0 once the change is in place."),
    checkWithin: duration().prefault("1m").describe("How long the check is retried."),
    rollback: program()
      .optional()
      .describe("Runs once if a guard stops the run. It must cope with a half-done change."),
    rollbackTimeout: duration()
      .optional()
      .describe("Time limit for the rollback. Defaults to `timeout`."),
    removes: z
      .union([z.string(), z.array(z.string())])
      .optional()
      .meta({ examples: [["cp-4", "cp-5"]] })
      .describe(
        "The etcd members and nodes that the change means to remove. They must be gone afterwards, and don't count as lost redundancy.",
      ),
    workloads: selectionField()
      .optional()
      .describe(
        `Measures the change as an upgrade: waits until one of these workloads has a new pod template, and until the new pods are steady. If none changes, the step is inconclusive. ${SELECTION_HELP}`,
      ),
    changeWithin: duration()
      .prefault("1m")
      .describe("With workloads: how long after the command a pod template may take to change."),
    rolloutWithin: duration()
      .prefault("10m")
      .describe("With workloads: how long the rollouts may then take."),
    inheritKubeconfig,
  }),
  alsoNeeds: ({ workloads }) => (workloads === undefined ? [] : ["kube"]),
  // The team's command goes wherever its credentials let it.
  staysInNamespaces: () => true,
  permissions: ({ workloads }) =>
    workloads === undefined ? [] : opPermissions({ op: "kube.awaitRollouts" }),
  effect:
    "The command exits with 0, and so does the check, if there is one. Everything in `removes` is gone. With `workloads`, a pod template has changed, and its old pods are gone.",
  undoes: "Nothing: the change stays. Your rollback runs only if a guard stops the run.",
  proveAfter: "break",
  proves: "event",
  prepare: async (context, { command, removes, workloads }): Promise<State> => {
    const { settable = [] } = context;
    await requireRemovable(context, listRemovals(removes));
    if (toArgv(command).length > 0)
      return workloads === undefined ? {} : { watched: await readWatched(context, workloads) };
    throw createError(
      "NOTHING_PICKED",
      say`the change has no command`,
      settable.includes("command")
        ? say`pass it with: --set command=./migrate.sh`
        : say`set "command" in the step's "with"`,
    );
  },
  plan: ({ watched }, params) => {
    const { timeout, checkWithin, rollbackTimeout = timeout } = params;
    const [check, rollback] = [toArgv(params.check), toArgv(params.rollback)];
    const inherit = inheritField(params.inheritKubeconfig);
    const removes = [...listRemovals(params.removes)];
    const breaks: Op[] = [
      {
        op: "change.run",
        argv: toArgv(params.command),
        timeoutMs: timeout,
        rollback: rollback.length === 0 ? null : { argv: rollback, timeoutMs: rollbackTimeout },
        ...(removes.length > 0 && { removes }),
        ...inherit,
      },
    ];
    if (watched !== undefined)
      breaks.push({
        op: "kube.awaitRollouts",
        ...watched,
        changeWithinMs: params.changeWithin,
        timeoutMs: params.changeWithin + params.rolloutWithin,
      });
    if (check.length > 0)
      breaks.push({ op: "change.check", argv: check, timeoutMs: checkWithin, ...inherit });
    return {
      breaks,
      recovers: [],
      undo: [],
      cleanup: [],
      membersDown: [],
      // Freezes and expiring credentials must leave time for the rollback too.
      ...(rollback.length > 0 && { undoWithinMs: rollbackTimeout }),
    };
  },
  fingerprint: async (context, _state, params) => {
    const removes = listRemovals(params.removes);
    return removes.length === 0 ? null : { remaining: await listRemaining(context, removes) };
  },
  prove: (_before, after, { watched }, all) => {
    // The wait for the rollouts is the second operation.
    const evidence = watched === undefined ? all : all.toSpliced(1, 1);
    if (evidence.length === 0 || evidence.some((each) => ownField(each, "exitCode") !== 0))
      return unproved(say`the command has not succeeded`);
    const remaining = after === null ? [] : asFingerprint<Remaining>(after).remaining;
    if (remaining.length > 0)
      return {
        ...unproved(say`the change has not removed ${abbreviateList(remaining, 10)}`),
        failed: true,
      };
    if (watched !== undefined) return proveRollouts(all[1] ?? null);
    const because =
      evidence.length > 1
        ? say`the command exited with 0, and the check passed`
        : say`the command exited with 0, and no check was given to confirm its result`;
    return { proved: true, ...recordField("because", because) };
  },
});
