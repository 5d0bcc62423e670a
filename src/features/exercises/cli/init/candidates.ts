// The drills that a first exercise may hold.
import type { Target } from "../../../../core/target/target.ts";
import { type Message, say, type Text } from "../../../../text/say.ts";
import { shellWords } from "../../../../util/shell-words.ts";
import { type Tailor, tailorDrain, tailorPodKill } from "./tailor.ts";

export interface Candidate {
  readonly shipped: string;
  readonly assumption: Message;
  readonly tailor?: Tailor;
  readonly set?: Readonly<Record<string, string>>;
  /** The reason to leave it out without planning it. */
  readonly ruledOut?: Text;
  /** For an essential drill: where to run it if it is left out. */
  readonly instead?: Text;
  /** Its outage is intended. Any other drill that would cause one is left out. */
  readonly discardsWrites?: true;
}

/** The backups first, then faults from the mildest up. */
export function listCandidates(
  { environment, kube, capabilities }: Pick<Target, "environment" | "kube" | "capabilities">,
  backups: string | undefined,
): readonly Candidate[] {
  const isProduction = environment === "production";
  const essential = (shipped: string): Pick<Candidate, "shipped" | "instead"> => ({
    shipped,
    instead: isProduction
      ? say`Run it on a staging cluster (firedrill init --for cluster:STAGING), or on a disposable one: firedrill run ${shipped}`
      : say`To try it on a disposable cluster: firedrill run ${shipped}`,
  });
  // Checking the clients' paths creates pods and a Service.
  const withoutClientPods = isProduction && { set: { clientPaths: "false" } };
  return [
    {
      shipped: "etcd/backup-rehearsal",
      assumption: say`Our stored etcd backup can be restored.`,
      ...(backups === undefined
        ? { ruledOut: say`no backup was named with --backups` }
        : { set: { backup: backups } }),
      instead: say`To rehearse it separately: firedrill rehearse-backup ${shellWords([backups ?? "PATH"])}`,
    },
    { shipped: "etcd/snapshot", assumption: say`A new snapshot of etcd can be taken and read.` },
    {
      shipped: "workloads/pod-loss",
      assumption: say`A killed pod is replaced in time.`,
      tailor: tailorPodKill,
    },
    {
      shipped: "etcd/leader-move",
      assumption: say`Writes continue while etcd's leadership moves.`,
    },
    { shipped: "kubernetes/scheduler-crash", assumption: say`A standby scheduler takes over.` },
    {
      ...essential("etcd/leader-stop"),
      ...withoutClientPods,
      assumption: say`Writes continue while an etcd member is stopped.`,
    },
    // On k3s and RKE2, an API server only fails together with the rest of its server.
    capabilities.has("server") && !capabilities.has("kubeProcess")
      ? {
          ...essential("kubernetes/server-crash"),
          ...withoutClientPods,
          assumption: say`The other servers take over when a control plane server crashes.`,
        }
      : {
          ...essential("kubernetes/apiserver-crash"),
          ...withoutClientPods,
          assumption: say`The load balancer routes around a dead API server.`,
        },
    {
      shipped: "static-pods/etcd-leader-crash",
      ...withoutClientPods,
      assumption: say`No acknowledged write is lost when the etcd leader dies.`,
    },
    {
      ...essential("workloads/node-drain"),
      assumption: say`The other nodes can take a drained node's pods.`,
      tailor: tailorDrain,
      ...(isProduction && {
        ruledOut: say`a drain also evicts production's pods that have no second replica`,
      }),
    },
    {
      ...essential(kube === null ? "etcd/snapshot-restore" : "kubernetes/restore"),
      assumption: say`The cluster works again after it is restored from a snapshot.`,
      discardsWrites: true,
      ...(isProduction && {
        ruledOut: say`a restore would take production's control plane down, and discard writes`,
      }),
    },
  ];
}
