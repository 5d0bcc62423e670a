// Checks a plan against conditions on a shared cluster, and reports every reason not to start in
// one pass.

import { strayText } from "../../core/etcd/voters.ts";
import type { Plan, PlannedStep } from "../../core/plan.ts";
import type { Registry } from "../../core/playbook.ts";
import { joinClauses, recordReason } from "../../core/records/recorded.ts";
import { THIS_MACHINE } from "../../core/target/need.ts";
import type { Circumstances, ClockOffset, Unread } from "../../core/target/precautions.ts";
import type { Capability } from "../../core/target/target.ts";
import type { ClusterView } from "../../core/target/view.ts";
import { wrapReason } from "../../text/advised.ts";
import { joinTexts } from "../../text/lists.ts";
import { type Message, say, type Text } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
import type { GuardFinding } from "./finding.ts";
import { checkHealers } from "./healer-guard.ts";

/**
 * Certificates and tokens issued on one machine must be valid on the others, and log times must
 * line up.
 */
const MAX_CLOCK_SKEW_MS = 60_000;
/**
 * A member further behind gets a full snapshot instead of the missing entries
 * (SnapshotCatchUpEntries in etcd's server/etcdserver).
 */
const BEHIND_ENTRIES = 5000;
/** Maximum number of list items named in a message. */
const MAX_NAMED = 5;
/** A drill that needs no more than these acts on workloads and nodes, and not on etcd itself. */
const NODE_CAPABILITIES: ReadonlySet<Capability> = new Set([
  "kube",
  "kubelet",
  "container",
  "nodeNetwork",
  "nodePower",
  "nodeReboot",
]);

export function checkCircumstances(
  plan: Plan,
  view: ClusterView,
  found: Circumstances,
  registry: Pick<Registry, "drills">,
): readonly GuardFinding[] {
  const hit = new Set(plan.steps.flatMap(listHit));
  const workers = listWorkers(view);
  const isSpared = (step: PlannedStep): boolean => sparesEtcd(step, view, registry);
  return [
    ...checkMembers(view, plan.steps.length > 0 && plan.steps.every(isSpared)),
    ...checkClocks(
      found.clocks,
      workers.filter((name) => !hit.has(name)),
    ),
    checkChanges(found),
    ...(found.isConfined === true ? [] : [checkRepairs(plan, found)]),
    // A machine whose clock can't be read is down, which other guards judge.
    ...(found.notAsked.length === 0
      ? []
      : [
          { guard: "not asked", ok: true, ...recordReason("detail", joinFirstFew(found.notAsked)) },
        ]),
  ];
}

/** The machines that run no part of the control plane. */
function listWorkers({ machines = [], members }: ClusterView): readonly string[] {
  return machines
    .filter(
      ({ name, controlPlane }) =>
        !controlPlane && !members.some((member) => (member.machine ?? member.name) === name),
    )
    .map(({ name }) => name);
}

function listHit({ victims, nodesDown = [], nodesSilent = [] }: PlannedStep): readonly string[] {
  return [...victims, ...nodesDown, ...nodesSilent];
}

/** Whether a step needs no more of etcd than its quorum, which another guard checks. */
function sparesEtcd(
  step: PlannedStep,
  view: ClusterView,
  { drills }: Pick<Registry, "drills">,
): boolean {
  if (step.kind !== "drill") return step.kind !== "runbook";
  const drill = drills.find(({ id }) => id === step.drill);
  const workers = listWorkers(view);
  const planes = [...view.members, ...(view.machines ?? [])].filter(
    ({ name }) => !workers.includes(name),
  );
  return (
    (drill?.blastRadius === "none" || drill?.blastRadius === "minority") &&
    drill.needs.every((need) => NODE_CAPABILITIES.has(need)) &&
    !planes.some(({ name }) => listHit(step).includes(name))
  );
}

function checkChanges({ underWay, stuck = [], unread }: Circumstances): GuardFinding {
  const guard = "changes under way";
  if (underWay.length > 0)
    return {
      guard,
      ok: false,
      ...recordReason("detail", {
        what: joinFirstFew(underWay),
        advice: say`wait for the change to finish, or pause it`,
      }),
    };
  if (unread?.underWay !== undefined) return judgeUnread(guard, unread.underWay);
  return {
    guard,
    ok: true,
    ...recordReason(
      "detail",
      stuck.length === 0 ? say`nothing is being rolled out or upgraded` : joinFirstFew(stuck),
    ),
  };
}

/**
 * A missing permission doesn't refuse the run, because an account that can't list Deployments may
 * still drill etcd. A failing API does.
 */
function judgeUnread(guard: string, { why, isForbidden }: Unread, seen?: Message): GuardFinding {
  const detail = isForbidden
    ? say`not checked, because a permission is missing: ${why}`
    : {
        what: say`could not check, even after retrying: ${why}`,
        advice: say`try again when the API is healthy`,
      };
  return {
    guard,
    ok: isForbidden,
    ...recordReason(
      "detail",
      seen === undefined ? detail : wrapReason(detail, (what) => joinClauses(seen, what)),
    ),
  };
}

/**
 * Checks that every member responds, votes, has no alarm and has caught up. If the drill spares
 * etcd, only an alarm refuses it, because that blocks writes.
 */
function checkMembers(
  { members, strays = [] }: ClusterView,
  isSpared: boolean,
): readonly GuardFinding[] {
  if (members.length === 0) return [];
  const newest = Math.max(...members.map(({ raftIndex }) => raftIndex ?? 0));
  const troubles = members.flatMap(
    ({ name, answers, learner, alarms, raftIndex }): readonly Message[] => {
      if (!answers) return [say`${name} does not answer`];
      return [
        ...(learner ? [say`${name} is a learner`] : []),
        ...alarms.map((alarm) => say`${name} has the alarm ${alarm}`),
        ...(newest - (raftIndex ?? newest) > BEHIND_ENTRIES
          ? [say`${name} is ${newest - (raftIndex ?? 0)} entries behind`]
          : []),
      ];
    },
  );
  troubles.push(...strays.filter(({ answers }) => !answers).map(strayText));
  const ok = troubles.length === 0;
  if (!ok && isSpared && members.every(({ alarms }) => alarms.length === 0))
    return [nameOnly("etcd members", troubles)];
  const seen = ok
    ? say`${members.length} etcd members are healthy and in sync, with no alarms`
    : { what: joinFirstFew(troubles), advice: say`repair etcd before you drill it` };
  return [{ guard: "etcd members", ok, ...recordReason("detail", seen) }];
}

function nameOnly(guard: string, troubles: readonly Text[]): GuardFinding {
  const detail = say`${joinFirstFew(troubles)}, but this drill doesn't rely on that`;
  return { guard, ok: true, ...recordReason("detail", detail) };
}

/**
 * Includes the runner's clock, since its times appear in the report. The clocks of `bystanders`
 * refuse no run.
 */
function checkClocks(
  clocks: readonly ClockOffset[],
  bystanders: readonly string[],
): readonly GuardFinding[] {
  if (clocks.length === 0) return [];
  const all = [{ node: THIS_MACHINE, offsetMs: 0, withinMs: 0 }, ...clocks].toSorted(
    (a, b) => a.offsetMs - b.offsetMs,
  );
  const middle = all[Math.floor(all.length / 2)]?.offsetMs ?? 0;
  const wrong = all.filter(
    ({ offsetMs, withinMs }) => Math.abs(offsetMs - middle) - withinMs > MAX_CLOCK_SKEW_MS,
  );
  const describe = ({ node, offsetMs }: ClockOffset): Message =>
    offsetMs > middle
      ? say`the clock of ${node === THIS_MACHINE ? say`this machine` : node} is ${formatDuration(Math.abs(offsetMs - middle))} ahead`
      : say`the clock of ${node === THIS_MACHINE ? say`this machine` : node} is ${formatDuration(Math.abs(offsetMs - middle))} behind`;
  if (wrong.length > 0 && wrong.every(({ node }) => bystanders.includes(node)))
    return [nameOnly("clocks", wrong.map(describe))];
  const measured = clocks
    .map(
      ({ node, offsetMs, withinMs }) =>
        `${node} ${formatOffset(offsetMs)} ± ${formatDuration(withinMs)}`,
    )
    .join(", ");
  return [
    {
      guard: "clocks",
      ok: wrong.length === 0,
      ...recordReason(
        "detail",
        wrong.length === 0
          ? say`clock offsets from this machine: ${measured}`
          : {
              what: joinFirstFew(wrong.map(describe)),
              advice: say`sync that clock (chronyc makestep, or systemctl restart systemd-timesyncd). Offsets from this machine: ${measured}`,
            },
      ),
    },
  ];
}

function formatOffset(ms: number): string {
  return ms < 0 ? `−${formatDuration(-ms)}` : `+${formatDuration(ms)}`;
}

function checkRepairs(plan: Plan, { healers, unread }: Circumstances): GuardFinding {
  const finding = checkHealers(plan, healers);
  if (!finding.ok || unread?.healers === undefined) return finding;
  return judgeUnread("healers", unread.healers, healers.length === 0 ? undefined : finding.message);
}

function joinFirstFew(things: readonly Text[]): Text {
  const more = things.length - MAX_NAMED;
  const items = joinTexts(things.slice(0, MAX_NAMED), ";");
  return more > 0 ? say`${items}; and ${more} more` : items;
}
