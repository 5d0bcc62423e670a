// Picks the drills of a first exercise by planning each against the cluster. Read-only.

import type { Io } from "../../../../app/io.ts";
import { fitToTarget, parseAll } from "../../../../app/playbooks/load-playbooks.ts";
import { loadRegistry } from "../../../../app/registry.ts";
import { copyForExercise } from "../../../../cli/init/copy.ts";
import { errorAndAdvice, FiredrillError } from "../../../../core/errors.ts";
import { storedName } from "../../../../core/playbook-names.ts";
import type { Target, TargetFacts } from "../../../../core/target/target.ts";
import { type Resolved, resolveDrill } from "../../../../runner/plan/resolve-drill.ts";
import { sentence } from "../../../../text/layout.ts";
import { distinctTexts } from "../../../../text/lists.ts";
import { type Message, say, type Text } from "../../../../text/say.ts";
import { sha256 } from "../../../../util/digest.ts";
import { type Candidate, listCandidates } from "./candidates.ts";
import type { Tailored } from "./tailor.ts";

/** Each version of a playbook costs a plan. */
const MAX_VERSIONS = 3;

interface ChosenDrill {
  readonly shipped: string;
  /** The copy's metadata.name and file name. */
  readonly name: string;
  readonly title: string;
  readonly text: string;
  readonly assumption: Message;
  readonly discardsWrites?: true | undefined;
  /** Parameter values discovered on the cluster. */
  readonly set: Readonly<Record<string, string>>;
}

interface LeftOut {
  readonly shipped: string;
  readonly reason: Text;
  /** Set for an essential drill, so that the report shows what is still untested. */
  readonly assumption?: Message;
}

export interface Choice {
  readonly drills: readonly ChosenDrill[];
  readonly leftOut: readonly LeftOut[];
  /** Reasons a run would be refused right now, such as a freeze. */
  readonly notNow: readonly Text[];
}

export async function chooseDrills(
  io: Io,
  target: Target,
  backups: string | undefined,
  onProgress: (what: Text) => void,
): Promise<Choice> {
  const facts = await target.facts(io.interrupted);
  const drills: ChosenDrill[] = [];
  const leftOut: LeftOut[] = [];
  const notNow: Text[] = [];
  for (const candidate of listCandidates(target, backups)) {
    const { shipped, assumption, discardsWrites } = candidate;
    const name = storedName(shipped);
    onProgress(say`planning ${shipped}`);
    const result = await planCandidate(io, target, facts, candidate);
    if ("reason" in result) leftOut.push(leaveOut(candidate, result.reason));
    else {
      drills.push({ shipped, name, assumption, discardsWrites, ...result.drill });
      notNow.push(...result.notNow.map(({ message, detail }) => message ?? detail));
    }
  }
  return { drills, leftOut, notNow: distinctTexts(notNow) };
}

function leaveOut({ shipped, assumption, instead }: Candidate, reason: Text): LeftOut {
  if (instead === undefined) return { shipped, reason };
  return { shipped, assumption, reason: say`${sentence(reason)} ${instead}{@sentences}` };
}

type Planned =
  | { readonly drill: Tailored & { readonly title: string }; readonly notNow: Resolved["notNow"] }
  | { readonly reason: Text };

/** The first version that can run, or the reason that the best one can't. */
async function planCandidate(
  io: Io,
  target: Target,
  facts: TargetFacts,
  candidate: Candidate,
): Promise<Planned> {
  const { shipped, tailor, ruledOut, set = {} } = candidate;
  if (ruledOut !== undefined) return { reason: ruledOut };
  const { kube, environment } = target;
  const text = await copyForExercise(shipped, environment);
  const plan = (version: Tailored): Promise<Planned> =>
    planVersion(io, target, facts, candidate, version);
  if (tailor === undefined || kube === null) return plan({ text, set });
  const tailored = await tailor(text, { kube }, io.interrupted).catch((error: unknown) => {
    io.interrupted.throwIfAborted();
    if (!(error instanceof FiredrillError)) throw error;
    return { reason: errorAndAdvice(error) };
  });
  if ("reason" in tailored) return tailored;
  const reasons: Text[] = [];
  for (const version of tailored.versions.slice(0, MAX_VERSIONS)) {
    const result = await plan(version);
    if ("drill" in result) return result;
    reasons.push(result.reason);
  }
  return {
    reason: say`${reasons[0] ?? ""} (for a copy to edit: firedrill init --from ${shipped})`,
  };
}

async function planVersion(
  io: Io,
  target: Target,
  facts: TargetFacts,
  { shipped, discardsWrites }: Candidate,
  { text, set }: Tailored,
): Promise<Planned> {
  const file = storedName(shipped);
  const registry = await loadRegistry();
  const [parsed] = await parseAll(
    io,
    { files: [{ file, text, sha256: sha256(text) }] },
    registry,
    set,
  );
  if (parsed === undefined || "problems" in parsed)
    throw new Error(`the copy of "${file}" has problems`);
  // Discovered values are shown later, with the result.
  const playbook = await fitToTarget(parsed.playbook, target, () => undefined, io.interrupted);
  const { drill, reasons, notNow } = await resolveDrill(
    { playbook, registry, target, seed: 0, shell: io },
    facts,
    io.interrupted,
  );
  if (reasons[0] !== undefined) return { reason: reasons[0] };
  if (drill !== null && drill.dangers.length > 0 && discardsWrites !== true)
    return { reason: say`on this cluster, the drill would take down the API or etcd's quorum` };
  // A limit that Firedrill wrote into the suite would pass for the team's own.
  const limits = (parsed.playbook.lookups ?? []).filter(({ find }) => find.startsWith("rto."));
  const found = Object.entries(drill?.set ?? {}).filter(
    ([name]) => !limits.some(({ parameter }) => parameter === name),
  );
  const values = { ...set, ...Object.fromEntries(found) };
  return { drill: { title: playbook.title, text, set: values }, notNow };
}
