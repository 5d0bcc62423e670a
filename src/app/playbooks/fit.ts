// Which playbooks fit a target, from one read of it. Planning would tell more, but it starts pods
// and opens trial connections.

import { createError, errorDetails, FiredrillError } from "../../core/errors.ts";
import type { Playbook, Registry } from "../../core/playbook.ts";
import { CAPABILITIES, type Target } from "../../core/target/target.ts";
import type { TargetName } from "../../core/target/target-type.ts";
import { checkRequires } from "../../runner/guards/guards.ts";
import { checkTarget } from "../../runner/guards/target-guards.ts";
import { readCluster } from "../../runner/recheck.ts";
import { targetText } from "../../targets/index.ts";
import { messageText, say } from "../../text/say.ts";
import { deadline } from "../../util/clock.ts";
import type { Io } from "../io.ts";
import { describedClusters } from "../target/described-clusters.ts";
import { openTarget, ownTargets } from "../target/open-target.ts";
import {
  namedTarget,
  resolveTarget,
  type TargetChoice,
  type TargetRequest,
} from "../target/use-target.ts";
import { listCapabilities } from "./capabilities.ts";

/** A user who names a target waits longer for it than one who only asked for a list. */
const WITHIN_MS = { named: 30_000, implied: 5000 };

/** Returns null if the playbook fits. */
type WhyNot = (playbook: Playbook) => string | null;

export type Fit = { readonly target: string } & (
  | { readonly whyNot: WhyNot }
  | { readonly problem: string }
);

/**
 * Reads the chosen target, else the only one that is up or described here. Null if there is no such
 * target.
 */
export async function readFit(
  io: Io,
  choice: TargetChoice,
  registry: Registry,
): Promise<Fit | null> {
  const isNamed = Object.values(choice).some((value) => value !== undefined);
  const known = isNamed
    ? []
    : [...new Set([...(await ownTargets(io)).map(targetText), ...(await describedClusters(io))])];
  if (!isNamed && known.length !== 1) return null;
  const request = resolveTarget(choice, known[0] ?? "cluster");
  const named = namedTarget(request);
  if (named === null)
    throw createError(
      "USAGE",
      say`--target "${choice.target ?? ""}" is missing a cluster name`,
      say`run \`firedrill ${"list"} --help\``,
    );
  const target = targetText(named);
  using budget = deadline(target, isNamed ? WITHIN_MS.named : WITHIN_MS.implied, io.interrupted);
  try {
    return {
      target,
      whyNot: await readTarget(io, { ...request, ...named }, registry, budget.signal),
    };
  } catch (error) {
    io.interrupted.throwIfAborted();
    if (isNamed && error instanceof FiredrillError && error.code === "TARGET_UNKNOWN") throw error;
    return { target, problem: messageText(errorDetails(error)) };
  }
}

async function readTarget(
  io: Io,
  request: TargetRequest & TargetName,
  registry: Registry,
  signal: AbortSignal,
): Promise<WhyNot> {
  await using target = await openTarget(io, { ...request, onPrompt: io.ask }, signal);
  const [view, nodes] = await Promise.all([
    readCluster(target, signal),
    target.kube?.list("nodes", { cached: true }, signal),
  ]);
  const { type, name } = target;
  const member = view.members.find(({ answers }) => answers);
  if (nodes === undefined && view.members.length > 0 && member === undefined)
    throw createError(
      "TARGET_UNREACHABLE",
      say`cannot reach the API or etcd of ${type}:${name}${""}`,
      say`see what is down: firedrill status ${type}:${name}`,
    );
  return (playbook) =>
    missingCapability(playbook, registry, target) ??
    [
      ...checkRequires(playbook, view, member?.version ?? undefined, nodes?.items.length ?? 0),
      ...checkTarget(playbook, target),
    ].find(({ ok }) => !ok)?.detail ??
    null;
}

export function missingCapability(
  playbook: Playbook,
  registry: Registry,
  { capabilities, lacks }: Pick<Target, "capabilities" | "lacks">,
): string | null {
  const missing = listCapabilities(playbook, registry).find((each) => !capabilities.has(each));
  if (missing === undefined) return null;
  const why = lacks?.get(missing);
  return why === undefined ? `needs to ${messageText(CAPABILITIES[missing])}` : messageText(why);
}
