// Plans a runbook step, and refuses one whose code blocks or safety net (Firedrill's own undo, if
// the repair takes too long) could do harm.

import { planVictims, type StepPlan } from "../../../core/drill.ts";
import { sparesRepairs } from "../../../core/ending-step.ts";
import { createError } from "../../../core/errors.ts";
import { quorumSize } from "../../../core/etcd/quorum.ts";
import { votingMembers } from "../../../core/etcd/voters.ts";
import { opFacts } from "../../../core/operations/index.ts";
import { retryRead } from "../../../core/patient-read.ts";
import type { PlannedListing } from "../../../core/plan.ts";
import type { RunbookSpec } from "../../../core/playbook.ts";
import { commandBlocks } from "../../../core/runbook/document.ts";
import { RUNNER } from "../../../core/runbook/settings.ts";
import type { Target } from "../../../core/target/target.ts";
import type { ClusterView } from "../../../core/target/view.ts";
import type { RunbookPlan, RunbookSites } from "../../../runner/steps/runbook-runner.ts";
import { type Message, say } from "../../../text/say.ts";
import { isLocalHost, urlHost } from "../../../util/net/address.ts";
import { redact, redactOutput } from "../../../util/redact.ts";
import { NODE_VARIABLES } from "../../backups/core/rebuild.ts";
import type { ShownStep } from "../core/records/runbook.ts";
import { stepSettings } from "../core/steps.ts";
import { describeDoubts } from "../doubts.ts";
import { describeLeftOutForPlan, lintRunbook } from "../lint.ts";
import { describeLogin, findBlockingLogins, LOGIN_ADVICE } from "../logins/find.ts";
import { findOtherTargets } from "../other-targets.ts";
import { findPlaceholders } from "../placeholders.ts";
import { findTyped, type Typed } from "../typed.ts";
import {
  blocksOn,
  requireLoaded,
  resolveMachines,
  type Scene,
  showSteps,
  withNewMachines,
} from "./resolve.ts";

type NamedPlan = StepPlan & { readonly name: string };

function refuse(why: Message, advice: Message): never {
  throw createError("GUARD_REFUSED", why, advice);
}

/** Plans one runbook step. `earlier` are the drills that it comes after. */
export async function planRunbook(
  spec: RunbookSpec,
  earlier: readonly NamedPlan[],
  target: Target,
  view: ClusterView,
  signal: AbortSignal,
  sites?: RunbookSites,
): Promise<RunbookPlan> {
  const { runbook } = requireLoaded(spec);
  const { file, by, limitMs } = spec;
  const made = earlier
    .flatMap(({ byRunbook }) => byRunbook?.machines ?? [])
    .map((name) => ({ name, address: `address-of-${name}` }));
  const isSealed =
    made.length > 0 && runbook.steps.every((step) => stepSettings(spec, step).on !== RUNNER);
  if (made.length > 0 && (earlier.length > 1 || spec.until !== null))
    refuse(
      say`a runbook that rebuilds a cluster can't run after other drills or have its own "until" checks`,
      say`remove "until", and make cluster-rebuild the only step before the runbook`,
    );
  if (by === "firedrill" && target.environment !== "disposable" && !isSealed)
    refuse(
      say`Firedrill runs a runbook's code blocks only on a disposable cluster`,
      say`to have people follow the runbook, set "by" to "people"`,
    );
  const [login] = findBlockingLogins(runbook, spec);
  if (login !== undefined)
    refuse(
      say`at ${`${file}:${login.line}`}, ${describeLogin(login)}`,
      say`${LOGIN_ADVICE}; or set by: people`,
    );
  const faults = earlier.filter(
    ({ breaks, recovers }) =>
      recovers.length === 0 && breaks.some((op) => opFacts(op).role !== "offline"),
  );
  if (made.length === 0 && (spec.becomes === undefined || faults.length > 0))
    checkNet(faults, view);
  const scene = {
    view: withNewMachines(view, made),
    victims: faults.flatMap(planVictims),
    outputs: (made.length > 0 ? earlier : faults).map(({ output }) => output),
  };
  const { others, needsLost, renamed } = sortDestinations(spec, findOutside(spec, scene), sites);
  const unlisted = others
    .filter(({ destination }) => !spec.allow.includes(destination))
    .map(({ text }) => text);
  if (by === "firedrill" && unlisted.length > 0 && !isSealed)
    refuse(
      say`the runbook may access systems outside the target: ${[...new Set(unlisted)].join("; ")}`,
      say`skip those steps, or list the safe destinations under "allow"`,
    );
  const { versions } = await retryRead(() => target.facts(signal), signal);
  const typed = by === "people" ? findTyped(runbook) : [];
  const problems = await lintRunbook(
    runbook,
    { values: listKnownValues(spec, isSealed), versions, typed },
    signal,
  );
  const shown = showSteps(spec, scene, false);
  const steps = runbook.steps.map((step, index) => {
    const { on = [], parts = [] } = shown[index] ?? {};
    const isSkipped = by === "firedrill" && stepSettings(spec, step).skip;
    return {
      title: redact(step.title),
      on,
      commands: isSkipped ? [] : commandBlocks({ parts }).map(({ code }) => redact(code)),
    };
  });
  const hasStrikes = runbook.steps.some(({ markedTitle }) => markedTitle !== undefined);
  return {
    runbook: {
      file,
      sha256: runbook.sha256,
      by,
      limitMs,
      steps,
      ...(needsLost.length > 0 && { needsLost }),
      leftOut: describeLeftOutForPlan(runbook),
      outside: [...new Set(others.map(({ text }) => text))],
    },
    ...(by === "people" && { runbookListings: typed.map((one) => planListing(one, shown)) }),
    runbookDoubts: describeDoubts(runbook),
    ...(hasStrikes && { runbookTitles: shown.map(({ title }) => redact(title)) }),
    runbookProblems: [...problems, ...renamed].map(({ line, code, message }) => ({
      line,
      code,
      message: redact(message),
    })),
  };
}

/** Tells the sites' own contexts from other systems that a runbook names. */
function sortDestinations(
  { file, by }: RunbookSpec,
  outside: ReturnType<typeof findOutside>,
  sites: RunbookSites | undefined,
) {
  const named = outside.map((each) => ({
    ...each,
    site: [...(sites?.contexts ?? [])].find(
      ([, names]) => each.kind === "context" && names.includes(each.destination),
    )?.[0],
  }));
  const others = named.filter(({ site }) => site === undefined);
  const needsLost = named.flatMap(({ site = "", line }) =>
    sites?.lost.includes(site) === true ? [{ site, by: `${file}:${line}` }] : [],
  );
  // People use their own kubeconfig.
  const renamed = named.flatMap(({ site = "", line, destination }) => {
    const [own = destination] = sites?.contexts.get(site) ?? [];
    return by === "people" && own !== destination
      ? [
          {
            line,
            code: "other-context",
            message: `people need a context "${destination}"; this site's is "${own}"`,
          },
        ]
      : [];
  });
  return { others, needsLost, renamed };
}

/** Within a step, people see a block with its placeholders filled in. */
function planListing(
  { form, line, code, step, heading }: Typed,
  shown: readonly ShownStep[],
): PlannedListing {
  const { parts = [] } = shown.find(({ number }) => number === step) ?? {};
  const blocks = parts.filter((part) => part.kind === "block");
  const filled = blocks.find(
    (block) => block.line === line && !block.runs && form !== "unprompted",
  );
  return {
    under: step ?? heading,
    after: blocks.filter((block) => block.runs && block.line <= line).length,
    line,
    code: redactOutput(filled?.code ?? code),
    isInline: form === "inline",
  };
}

function listKnownValues(spec: RunbookSpec, isSealed: boolean): readonly string[] {
  return [...Object.keys(spec.values), ...(isSealed ? NODE_VARIABLES : [])];
}

function checkNet(faults: readonly NamedPlan[], view: ClusterView): void {
  const choose = say`choose a fault from docs/guides/runbooks.md`;
  if (faults.length === 0)
    refuse(say`the steps before the runbook leave no fault to repair`, choose);
  const voters = votingMembers(view).all.length;
  const down = new Set(faults.flatMap(({ membersDown }) => membersDown));
  const losesQuorum =
    view.machines !== undefined && voters > 1 && voters - down.size < quorumSize(voters);
  for (const { name, undo, membersDown } of faults) {
    // One service holds etcd and the rest, and starting it without data begins an empty cluster.
    const startsServer =
      view.stopsTogether !== undefined &&
      membersDown.length > 0 &&
      undo.some((op) => opFacts(op).procedure === true);
    if (startsServer || !undo.every(sparesRepairs))
      refuse(say`undoing "${name}" could overwrite manual repairs`, choose);
    const looksFirst =
      faults.length === 1 && undo.some((op) => opFacts(op).afterRepair === "checks-quorum");
    if (losesQuorum && membersDown.length > 0 && !looksFirst)
      refuse(
        say`undoing "${name}" could bring back the old quorum alongside the restored cluster (split brain)`,
        say`use the drill etcd-cluster-damage`,
      );
  }
}

/** Hosts, contexts and kubeconfigs that blocks name, except the target's own. */
function findOutside(
  spec: RunbookSpec,
  scene: Scene,
): readonly (ReturnType<typeof findOtherTargets>[number] & { readonly text: string })[] {
  const { runbook } = requireLoaded(spec);
  const { members, machines = [] } = scene.view;
  const own = new Set([
    ...members.map(({ clientUrl }) => clientUrl),
    ...machines.map(({ address }) => address),
  ]);
  const steps = runbook.steps.filter(
    (step) =>
      commandBlocks(step).length > 0 && (spec.by === "people" || !stepSettings(spec, step).skip),
  );
  return steps.flatMap((step) => {
    const names = resolveMachines(spec, step, scene);
    return (names.length === 0 ? [RUNNER] : names).flatMap((on) => {
      const blocks = blocksOn(spec, step, scene, on);
      const unfilled = findPlaceholders({ ...runbook, steps: [{ ...step, parts: blocks }] }).find(
        ({ isVariable }) => !isVariable,
      );
      if (spec.by === "firedrill" && unfilled !== undefined)
        refuse(
          say`variable "${unfilled.name}" has no value on "${on}"`,
          say`set the variable's value in the playbook`,
        );
      return blocks.flatMap(findOtherTargets).flatMap(({ kind, destination, line }) => {
        const host = urlHost(destination.includes("://") ? destination : `tcp://${destination}`);
        const isOwnAddress =
          own.has(destination) ||
          (host !== "" && (own.has(host) || (on !== RUNNER && isLocalHost(host))));
        const isOwn = kind === "kubeconfig" ? on !== RUNNER : kind !== "context" && isOwnAddress;
        return isOwn
          ? []
          : [
              {
                kind,
                line,
                destination,
                text: redact(`${spec.file}:${line} ${kind} "${destination}"`),
              },
            ];
      });
    });
  });
}
