// Conditions that refuse a run before anything is touched. Each reports what it compared.

import { createError } from "../../core/errors.ts";
import { quorumSize } from "../../core/etcd/quorum.ts";
import { missingVotes, votingMembers } from "../../core/etcd/voters.ts";
import { isComponentUp, type KubeComponentView } from "../../core/kube/client.ts";
import type { Plan } from "../../core/plan.ts";
import type { Danger } from "../../core/planning/danger.ts";
import { worstDown } from "../../core/planning/outages.ts";
import type { Playbook, Registry } from "../../core/playbook.ts";
import { joinClauses, recordReason } from "../../core/records/recorded.ts";
import { describeLacks } from "../../core/target/need.ts";
import { onlyRestoresCopies, requiredCapabilities } from "../../core/target/playbook-needs.ts";
import { CAPABILITIES, type Target } from "../../core/target/target.ts";
import type { ClusterView } from "../../core/target/view.ts";
import type { Reason } from "../../text/advised.ts";
import { joinNames, joinTexts } from "../../text/lists.ts";
import { counted, type Message, say, type Text } from "../../text/say.ts";
import { requireDrill } from "../plan/bind-step.ts";
import { withoutDrains } from "../plan/without-drains.ts";
import type { GuardFinding } from "./finding.ts";

/**
 * Refuses with TARGET_LACKS_CAPABILITY when a drill, assertion or probe needs what the target
 * cannot do. Checked before planning.
 */
export function checkCapabilities(
  playbook: Playbook,
  registry: Registry,
  target: Pick<Target, "type" | "capabilities" | "lacks">,
): GuardFinding {
  const missing = new Map<string, { readonly lack: Message; readonly why: Text | undefined }>();
  for (const { part, id, needs } of requiredCapabilities(playbook, registry)) {
    for (const capability of needs.filter((each) => !target.capabilities.has(each))) {
      const what = CAPABILITIES[capability];
      const lack = {
        drill: say`drill "${id}" needs to ${what}`,
        assertion: say`assertion "${id}" needs to ${what}`,
        probe: say`probe "${id}" needs to ${what}`,
      }[part];
      const why = target.lacks?.get(capability);
      missing.set(`${part} ${id} ${capability}`, { lack, why });
    }
  }
  const lacks = [...Map.groupBy([...missing.values()], ({ why }) => why)].map(([why, same]) => {
    const lack = joinTexts(
      same.map((each) => each.lack),
      ";",
    );
    return why === undefined ? lack : say`${lack} (${why}){@lack}`;
  });
  return {
    guard: "capabilities",
    ok: missing.size === 0,
    ...recordReason(
      "detail",
      missing.size === 0
        ? say`the ${target.type} target supports everything the playbook needs`
        : say`the ${target.type} target cannot run this playbook: ${joinTexts(lacks, ";")}`,
    ),
  };
}

/**
 * Refuses manual steps in an unattended run, where they would fail with earlier faults in place.
 * Returns only problems.
 */
export function checkAttended(
  playbook: Playbook,
  registry: Registry,
  isUnattended = false,
): readonly GuardFinding[] {
  if (
    !isUnattended ||
    !requiredCapabilities(playbook, registry).some(({ needs }) => needs.includes("operator"))
  )
    return [];
  const why = {
    what: say`a manual step needs a person at a terminal, and standard input is not a terminal`,
    advice: say`run the drill in a terminal, or remove the manual step`,
  };
  return [{ guard: "capabilities", ok: false, ...recordReason("detail", why) }];
}

/** Checks the playbook's `requires` against the live target. */
export function checkRequires(
  playbook: Playbook,
  view: ClusterView,
  etcdVersion: string | undefined,
  nodeCount: number,
): readonly GuardFinding[] {
  const findings: GuardFinding[] = [];
  const { members, etcdVersion: wanted } = playbook.requires;
  if (members !== null) {
    const voters = votingMembers(view).all.length;
    const learners = [...view.members, ...(view.strays ?? [])].filter(({ learner }) => learner);
    const count = say`${counted(voters, "voting member")}, ${ruleText(members)} required`;
    findings.push({
      guard: "requires.etcd.members",
      ok: members.op === "=" ? voters === members.count : voters >= members.count,
      ...recordReason(
        "detail",
        learners.length === 0
          ? count
          : say`${count} (learners don't vote: ${joinNames(learners.map(({ name }) => name))})`,
      ),
    });
  }
  if (wanted !== null) {
    findings.push({
      guard: "requires.etcd.version",
      ok: etcdVersion !== undefined && versionFits(etcdVersion, wanted),
      ...recordReason(
        "detail",
        say`etcd ${etcdVersion ?? say`of unknown version`}, ${wanted} required`,
      ),
    });
  }
  const { apiServers, nodes } = playbook.requires;
  const count = (
    guard: string,
    have: number,
    rule: Rule,
    detail: (wanted: Text) => Message,
  ): void => {
    findings.push({
      guard,
      ok: rule.op === "=" ? have === rule.count : have >= rule.count,
      ...recordReason("detail", detail(ruleText(rule))),
    });
  };
  const servers = (view.kube?.components ?? []).filter(({ role }) => role === "apiserver").length;
  if (apiServers !== null)
    count(
      "requires.kubernetes.apiServers",
      servers,
      apiServers,
      (wanted) => say`${counted(servers, "API server")}, ${wanted} required`,
    );
  if (nodes !== null)
    count(
      "requires.kubernetes.nodes",
      nodeCount,
      nodes,
      (wanted) => say`${counted(nodeCount, "node")}, ${wanted} required`,
    );
  return findings;
}

type Rule = NonNullable<Playbook["requires"]["members"]>;

function ruleText({ op, count }: Rule): Message {
  return op === "=" ? say`exactly ${count}` : say`at least ${count}{@count}`;
}

/** Compares `version` with a requirement such as ">=3.5.10", or "=3.6" for any 3.6.x. */
export function versionFits(version: string, requirement: string): boolean {
  const numbers = (text: string): readonly number[] =>
    text
      .replace(/^[^\d]*/, "")
      .split(/[.-]/)
      .map((part) => Number.parseInt(part, 10) || 0);
  const have = numbers(version);
  for (const [index, want] of numbers(requirement).entries()) {
    const has = have[index] ?? 0;
    if (has !== want) return has > want && !requirement.startsWith("=");
  }
  return true;
}

/** Blast radius of the whole drill, by quorum arithmetic on live membership. */
export function checkBlastRadius(
  playbook: Playbook,
  registry: Registry,
  plan: Plan,
  view: ClusterView,
): readonly GuardFinding[] {
  if (onlyRestoresCopies(playbook, registry)) return [];
  const { all: voters, up } = votingMembers(view);
  const alreadyDown = voters.filter((name) => !up.includes(name));
  const worst = worstDown(withoutDrains(registry, plan), voters, alreadyDown);
  const limit = playbook.guards.maxUnavailableMembers;
  return [
    ...checkApiServers(playbook, plan, view),
    ...(voters.length === 0 ? [] : [checkQuorum(playbook, view, worst.length)]),
    ...(limit === null
      ? []
      : [
          {
            guard: "maxUnavailableMembers",
            ok: worst.length <= limit,
            ...recordReason(
              "detail",
              say`the drill takes down up to ${counted(worst.length, "member")}; the playbook allows ${limit}`,
            ),
          },
        ]),
    ...(destroysData(registry, plan)
      ? [
          {
            guard: "dataLoss",
            ok: playbook.guards.allowDataLoss,
            ...(!playbook.guards.allowDataLoss && { allowedBy: "allowDataLoss" as const }),
            ...recordReason(
              "detail",
              playbook.guards.allowDataLoss
                ? say`a step discards writes, which the playbook allows`
                : {
                    what: say`a step discards writes (made after the snapshot, or held only by other members)`,
                    advice: say`to allow this data loss, set spec.guards.allowDataLoss: true`,
                  },
            ),
          },
        ]
      : []),
  ];
}

/** Checks that a quorum is left while `downCount` voting members are down. */
function checkQuorum({ guards }: Playbook, view: ClusterView, downCount: number): GuardFinding {
  const { all: voters, up } = votingMembers(view);
  const quorum = quorumSize(voters.length);
  const what = joinClauses(
    say`the drill takes down up to ${downCount} of ${counted(voters.length, "voting member")}; a quorum needs ${quorum}`,
    ...missingVotes(view),
  );
  const finding = (ok: boolean, detail: Reason): GuardFinding => ({
    guard: "quorum",
    ok,
    ...recordReason("detail", detail),
  });
  if (downCount === 0 || voters.length - downCount >= quorum) return finding(true, what);
  if (guards.allowQuorumLoss)
    return finding(true, joinClauses(what, say`the playbook allows quorum loss`));
  // While a member is down, another guard refuses the drill whatever the playbook allows.
  if (up.length < voters.length)
    return finding(false, { what, advice: say`repair etcd before you drill it` });
  const advice = say`to lose quorum on purpose, set spec.guards.allowQuorumLoss: true`;
  return { ...finding(false, { what, advice }), allowedBy: "allowQuorumLoss" };
}

function destroysData(registry: Registry, { steps }: Plan): boolean {
  return steps.some(
    (step) => step.drill !== null && requireDrill(registry, step.drill).blastRadius === "cluster",
  );
}

/** Cluster-wide risks of a plan, most severe first. */
export function findDangers(registry: Registry, plan: Plan, view: ClusterView): readonly Danger[] {
  const voters = votingMembers(view).all;
  const servers = (view.kube?.components ?? [])
    .filter(({ role }) => role === "apiserver")
    .map(({ name }) => name);
  const outages = withoutDrains(registry, plan);
  const fallsBelow = (names: readonly string[], needed: number): boolean =>
    names.length > 0 && names.length - worstDown(outages, names, []).length < needed;
  const does = {
    data: destroysData(registry, plan),
    quorum: fallsBelow(voters, quorumSize(voters.length)),
    api: fallsBelow(servers, 1),
  };
  return (["data", "quorum", "api"] as const).filter((danger) => does[danger]);
}

/**
 * Checks that an API server remains at all times. Returns no findings if the plan takes none down.
 */
function checkApiServers(
  playbook: Playbook,
  plan: Plan,
  view: ClusterView,
): readonly GuardFinding[] {
  const servers = (view.kube?.components ?? []).filter(({ role }) => role === "apiserver");
  const names = servers.map(({ name }) => name);
  const down = servers.filter((server) => !isComponentUp(server));
  const alreadyDown = down.map(({ name }) => name);
  const worst = worstDown(plan, names, alreadyDown);
  if (worst.length === 0) return [];
  const allowed = playbook.guards.allowApiOutage;
  if (alreadyDown.length === names.length && !allowed)
    return [
      {
        guard: "apiServers",
        ok: false,
        ...recordReason("detail", {
          what: say`no API server is ready, even before the drill`,
          advice: say`see why: firedrill status`,
        }),
      },
    ];
  const none = worst.length === names.length;
  if (none && !allowed && worstDown(plan, names, []).length < names.length)
    return [{ guard: "apiServers", ok: false, ...recordReason("detail", describeNoSpare(down)) }];
  const what = say`the drill takes down up to ${worst.length} of ${counted(names.length, "API server")}`;
  if (none && !allowed) {
    const advice = say`to take every API server down on purpose, set spec.guards.allowApiOutage: true`;
    const detail = recordReason("detail", { what, advice });
    return [{ guard: "apiServers", ok: false, allowedBy: "allowApiOutage", ...detail }];
  }
  const detail = none ? joinClauses(what, say`the playbook allows a full API outage`) : what;
  return [{ guard: "apiServers", ok: true, ...recordReason("detail", detail) }];
}

function describeNoSpare(down: readonly KubeComponentView[]): Reason {
  const names = joinNames(down.map(({ name }) => name));
  const refusal = down.find((each) => each.refusal !== undefined)?.refusal;
  return refusal === undefined
    ? {
        what: say`the drill would leave no API server, because of those that are not ready already: ${names}`,
        advice: say`see why: firedrill status`,
      }
    : {
        what: say`${refusal}; without ${names}, the drill would leave no API server`,
        advice: say`repair that first`,
      };
}

/** Checks that the operations have all they need, and reports everything missing at once. */
export function checkNeeds({ needs = [] }: Plan): GuardFinding {
  const missing = needs.filter(({ ok }) => !ok);
  return {
    guard: "tools and space",
    ok: missing.length === 0,
    ...recordReason(
      "detail",
      missing.length === 0
        ? say`all prerequisites for the drill and its undo are met`
        : describeLacks(missing),
    ),
  };
}

/** Throws a refusal for the first failed guard. */
export function refuse(findings: readonly GuardFinding[]): void {
  const failed = findings.find((finding) => !finding.ok);
  if (failed === undefined) return;
  const code = failed.guard === "capabilities" ? "TARGET_LACKS_CAPABILITY" : "GUARD_REFUSED";
  const message = say`refused by guard "${failed.guard}": ${failed.message ?? failed.detail}`;
  throw createError(
    code,
    message,
    say`resolve this and run the command again; nothing was touched`,
  );
}
