import { say } from "../../text/say.ts";
import { defineRule, type Found } from "../rule.ts";

const LEASES = ["kube-controller-manager", "kube-scheduler"] as const;
/** Four times the lease's default of 15 s: clocks may differ, and a takeover takes up to 22 s. */
const STALE_MS = 60_000;

export const leaderElection = defineRule({
  id: "leader-election",
  title: say`Controller manager and scheduler elect a leader`,
  why: say`Without a leader nothing is scheduled, replaced or cleaned up; without election a second instance cannot take over.`,
  fix: say`Start every instance with --leader-elect=true, and see the log of the one that should lead.`,
  severity: "high",
  needs: ["leases", "pods"],
  source: "https://kubernetes.io/docs/concepts/architecture/leases/",
  judge: ({ leases, pods }, nowMs) => {
    const off = pods.filter(({ isStatic, args }) => isStatic && args.some((arg) => /^--leader-elect=false$/.test(arg)));
    const withoutElection = new Set(off.map(({ labels }) => labels["component"]));
    const held = LEASES.flatMap((name): readonly Found[] => {
      if (withoutElection.has(name)) return [];
      const spec = leases.find(({ metadata }) => metadata.name === name)?.spec;
      const { holderIdentity = "", renewTime = "" } = spec ?? {};
      if (holderIdentity === "") return [{ subject: name, what: say`The lease ${name} has no holder.` }];
      const ageMs = nowMs - Date.parse(renewTime);
      return ageMs > STALE_MS
        ? [
            {
              subject: name,
              what: say`${holderIdentity.split("_")[0] ?? ""} holds the lease ${name}, and last renewed it ${Math.round(ageMs / 1000)} s ago.`,
            },
          ]
        : [];
    });
    return [
      ...held,
      ...off.map(({ name }) => ({ subject: name, severity: "medium" as const, what: say`${name} runs with --leader-elect=false.` })),
    ];
  },
});
