// A rule of `firedrill check`, which reads a cluster and reports its weak spots.

import { USUAL_LEASES } from "../../../core/kube/control-plane/leader-leases.ts";
import type { Lease } from "../../../core/kube/objects.ts";
import { say } from "../../../text/say.ts";
import { formatDuration } from "../../../util/duration.ts";
import { flagValue } from "../../../util/os/flags.ts";
import { defineRule, type RuleFinding, type Unchecked } from "../rule.ts";

/**
 * Four times the default lease duration of 15 s, since clocks may differ and a takeover takes up to
 * 22 s.
 */
const STALE_MS = 60_000;

export const leaderElection = defineRule({
  id: "leader-election",
  title: say`Controller manager and scheduler elect a leader`,
  why: say`If the scheduler or the controller manager has no leader, pods are not scheduled, replaced or cleaned up. Without leader election, a standby cannot take over.`,
  fix: say`Start every instance with --leader-elect=true, and check the expected leader's log.`,
  severity: "high",
  needs: ["leases", "pods", "planes", "conventions", "datastore"],
  source: "https://kubernetes.io/docs/concepts/architecture/leases/",
  judge: ({ leases, pods, planes, conventions, datastore }, nowMs) => {
    if (leases.length === 0 && !conventions.electsAlone && planes.all.length <= 1)
      return [
        {
          unchecked: say`this distribution doesn't use leader election when it has only one server`,
        },
      ];
    const off = pods.filter(
      ({ isStatic, args }) => isStatic && flagValue(args, "leader-elect") === "false",
    );
    const withoutElection = new Set(off.map(({ labels }) => labels["component"]));
    const held = Object.values(conventions.leases).flatMap(
      ({ name }): readonly (RuleFinding | Unchecked)[] => {
        if (withoutElection.has(name)) return [];
        const spec = leases.find(({ metadata }) => metadata.name === name)?.spec;
        if (spec === undefined && datastore === "provider")
          return [
            {
              unchecked: say`your Kubernetes provider does not expose the leader election lease ${name}`,
            },
          ];
        const { holderIdentity = "", renewTime = "", leaseDurationSeconds = 0 } = spec ?? {};
        if (holderIdentity === "")
          return [{ subject: name, what: say`The leader election lease ${name} has no holder.` }];
        const ageMs = nowMs - Date.parse(renewTime);
        return ageMs > Math.max(STALE_MS, 2 * leaseDurationSeconds * 1000)
          ? [
              {
                subject: name,
                what: say`${holderIdentity.split("_")[0] ?? ""} holds the lease ${name}, and last renewed it ${Math.round(ageMs / 1000)} s ago.`,
              },
            ]
          : [];
      },
    );
    return [
      ...held,
      ...(datastore === "provider" || planes.all.length < 2 ? [] : findLongLeases(leases)),
      ...off.map(({ name }) => ({
        subject: name,
        severity: "medium" as const,
        what: say`${name} runs with --leader-elect=false.`,
      })),
    ];
  },
});

/** OpenShift chooses a long lease for its scheduler, which is in another namespace. */
function findLongLeases(leases: readonly Lease[]): readonly RuleFinding[] {
  return leases.flatMap(({ metadata: { namespace, name }, spec }) => {
    const durationMs = 1000 * (spec?.leaseDurationSeconds ?? 0);
    const isUsual = USUAL_LEASES.some((each) => each.namespace === namespace && each.name === name);
    if (!isUsual || durationMs <= STALE_MS) return [];
    return {
      subject: `${name}/duration`,
      severity: "medium",
      what: say`If the leader crashes, the standbys of ${name} wait ${formatDuration(durationMs)} before one takes over.`,
      fix: say`Lower --leader-elect-lease-duration, whose default is 15 s.`,
    };
  });
}
