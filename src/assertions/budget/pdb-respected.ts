// The assertion `pdb-respected`, which checks that healthy pods never drop below a
// PodDisruptionBudget.
import { z } from "zod";
import {
  type AssertionWatch,
  type CheckContext,
  defineAssertion,
  type Finding,
} from "../../core/assertion.ts";
import type { KubeClient } from "../../core/kube/client.ts";
import { selectorMatches } from "../../core/kube/label-selector.ts";
import type { Pod, PodDisruptionBudget, Workload } from "../../core/kube/objects.ts";
import { FOLLOW } from "../../core/kube/permission.ts";
import { asBeforeField, type StateBefore } from "../../core/kube/state-before.ts";
import { recordField } from "../../core/records/recorded.ts";
import { placeText } from "../../core/target/obstacles.ts";
import { abbreviateList, joinTexts } from "../../text/lists.ts";
import { type Message, oneOrMany, say } from "../../text/say.ts";
import { monoMs } from "../../util/clock.ts";
import { formatDuration } from "../../util/duration.ts";
import { type FollowedFeeds, followFeeds } from "../followed-feeds.ts";
import { withKube } from "../kube-read.ts";
import { type BudgetSeen, type BudgetTracker, budgetSeen, trackBudgets } from "./tracker.ts";

/** The assertion fails if the watches were down for longer than this in total. */
const MAX_BLIND_MS = 2000;

interface BudgetFilter {
  readonly namespace?: string | undefined;
  readonly name?: string | undefined;
  readonly ifAny?: boolean | undefined;
  readonly asBefore?: boolean | undefined;
}

const followedSeen = z.strictObject({
  synced: z.boolean(),
  blindMs: z.number(),
  forMs: z.number(),
  budgets: z.array(budgetSeen),
});

/** Asserts that disruption budgets were respected throughout the run. */
export const pdbRespected = defineAssertion({
  id: "pdb-respected",
  title: "Disruption budgets were kept",
  summary:
    "Watches pods and PodDisruptionBudgets for the whole run. Fails if the number of healthy pods (Ready and not terminating) ever drops below a budget, whatever the cause. It can't pass if the watch was down for more than 2 s in total. Outside a run, it checks once.",
  needs: ["kube"],
  params: z.strictObject({
    namespace: z.string().min(1).optional().describe("Only budgets in this namespace."),
    name: z.string().min(1).optional().describe("Only budgets of this name."),
    ifAny: z
      .boolean()
      .optional()
      .describe(
        "Pass even if no budget matches. By default, a run without a matching budget is refused.",
      ),
    asBefore: asBeforeField,
  }),
  permissions: ({ namespace }) =>
    (["replicasets", "statefulsets", "poddisruptionbudgets", "pods"] as const).map((on) => ({
      verbs: FOLLOW,
      on,
      namespace,
      purpose: say`compare healthy pods with their PodDisruptionBudgets`,
    })),
  obstacle: async (kube, picked, signal) => {
    if (picked.ifAny === true) return null;
    const { namespace } = picked;
    const budgets = await kube.list<PodDisruptionBudget>(
      "poddisruptionbudgets",
      namespace === undefined ? {} : { namespace },
      signal,
    );
    return budgets.items.some(budgetMatcher(picked))
      ? null
      : {
          what: say`there is no PodDisruptionBudget ${placeText(picked)}`,
          advice: say`create one, or set "ifAny" to true to make the budget optional`,
        };
  },
  follow: async ({ target, signal, before }, picked): Promise<AssertionWatch> => {
    const { kube } = target;
    if (kube === null) return { seen: () => null, [Symbol.asyncDispose]: () => Promise.resolve() };
    const startedMs = monoMs();
    const tracker = trackBudgets(budgetMatcher(picked, before));
    const feeds: FollowedFeeds = await followFeeds(kube, tracker, picked.namespace, signal);
    return {
      seen: () => {
        const nowMs = monoMs();
        const seen = {
          synced: tracker.synced(),
          blindMs: feeds.blindMs(nowMs),
          forMs: nowMs - startedMs,
        };
        return { ...seen, budgets: tracker.seen(nowMs).map((budget) => ({ ...budget })) };
      },
      [Symbol.asyncDispose]: async () => feeds[Symbol.dispose](),
    };
  },
  check: (context, picked) =>
    withKube(context, async (kube) =>
      context.followed === undefined
        ? checkOnce(kube, picked, context)
        : checkWholeRun(context, picked),
    ),
});

/** With `asBefore`, a budget of pods that were already broken is left out: those come and go. */
function budgetMatcher(
  { namespace, name, asBefore }: BudgetFilter,
  before?: StateBefore,
): (budget: PodDisruptionBudget) => boolean {
  const broken = (asBefore === true && before?.brokenPods) || [];
  return ({ metadata, spec }) =>
    (namespace === undefined || metadata.namespace === namespace) &&
    (name === undefined || metadata.name === name) &&
    !broken.some(
      (pod) => pod.namespace === metadata.namespace && selectorMatches(spec?.selector, pod.labels),
    );
}

async function checkOnce(
  kube: KubeClient,
  picked: BudgetFilter,
  { signal }: CheckContext,
): Promise<Finding> {
  const tracker = trackBudgets(budgetMatcher(picked));
  await listInto(kube, tracker, picked.namespace, signal);
  return judge(
    tracker.seen(monoMs()),
    picked,
    ({ budget, healthy, expected, needed }) =>
      say`${budget}: ${healthy} of ${expected} pods are healthy now (${needed} needed)`,
  );
}

async function listInto(
  kube: KubeClient,
  tracker: BudgetTracker,
  namespace: string | undefined,
  signal: AbortSignal,
): Promise<void> {
  const query = namespace === undefined ? {} : { namespace };
  const [sets, stateful, budgets, pods] = await Promise.all([
    kube.list<Workload>("replicasets", query, signal),
    kube.list<Workload>("statefulsets", query, signal),
    kube.list<PodDisruptionBudget>("poddisruptionbudgets", query, signal),
    kube.list<Pod>("pods", query, signal),
  ]);
  const nowMs = monoMs();
  tracker.owners().sync(sets, nowMs);
  tracker.owners().sync(stateful, nowMs);
  tracker.budgets.sync(budgets, nowMs);
  tracker.pods.sync(pods, nowMs);
}

function checkWholeRun({ followed }: CheckContext, picked: BudgetFilter): Finding {
  const parsed = followedSeen.safeParse(followed);
  if (!parsed.success)
    return {
      ok: false,
      unclear: true,
      ...recordField("observed", say`the run has no record of the PodDisruptionBudgets`),
    };
  const { synced, blindMs, forMs, budgets } = parsed.data;
  if (!synced)
    return {
      ok: false,
      unclear: true,
      ...recordField(
        "observed",
        say`pods and PodDisruptionBudgets could not be listed within ${formatDuration(forMs)}`,
      ),
    };
  const held = budgets.filter(({ belowAtStart }) => picked.asBefore !== true || !belowAtStart);
  const finding = judge(held, picked, describeBudget);
  if (blindMs === 0) return finding;
  const seen = finding.message ?? finding.observed;
  const blind: Message = say`the PodDisruptionBudgets could not be watched for ${formatDuration(blindMs)}`;
  if (blindMs <= MAX_BLIND_MS)
    return { ...finding, ...recordField("observed", joinTexts([seen, blind], ";")) };
  const so: Message = finding.ok
    ? say`so a violation can't be ruled out`
    : say`so there may have been more violations`;
  const observed = joinTexts([seen, joinTexts([blind, so])], ";");
  return { ok: false, unclear: finding.ok, ...recordField("observed", observed) };
}

function judge(
  budgets: readonly BudgetSeen[],
  { ifAny = false }: BudgetFilter,
  sentence: (seen: BudgetSeen) => Message,
): Finding {
  if (budgets.length === 0)
    return { ok: ifAny, ...recordField("observed", say`there is no such PodDisruptionBudget`) };
  const broken = budgets.filter(({ healthy, needed }) => healthy < needed);
  return {
    ok: broken.length === 0,
    ...recordField(
      "observed",
      abbreviateList((broken.length > 0 ? broken : budgets).map(sentence), 5),
    ),
  };
}

function describeBudget(seen: BudgetSeen): Message {
  const { budget, healthy, expected, needed } = seen;
  if (expected === 0 && needed === 0) return say`${budget} selects no pod, so it protected nothing`;
  if (healthy >= needed)
    return say`${budget}: at least ${healthy} of ${expected} pods were healthy throughout (${needed} needed)`;
  const more = seen.goneCount - seen.gone.length;
  const names = abbreviateList([...seen.gone, ...Array.from({ length: more }, () => "")], 5);
  const below = joinTexts([
    say`${budget}: as few as ${healthy} of ${expected} pods were healthy (${needed} needed); the budget was violated ${oneOrMany(seen.dips, "once", "# times")}, for ${formatDuration(seen.belowMs)} in total`,
    ...(seen.belowAtStart ? [say`the budget was already violated when the run began`] : []),
    ...(seen.belowNow ? [say`and the budget is still violated`] : []),
  ]);
  return say`${below}; ${seen.goneCount === 0 ? say`none of the pods covered by the PodDisruptionBudget was deleted while the budget was violated` : say`pods deleted or terminating during the violation: ${names}`}`;
}
