// Real etcd members on this machine, some with a Kubernetes control plane. Each run has its own.
import { statSync, truncateSync } from "node:fs";
import { join } from "node:path";
import { tempCli } from "../../test/e2e/support/cli.ts";
import { startJudged } from "../judge.ts";
import type { Run } from "./pair.ts";
import { type RealPair, runCli, type Turn } from "./real-pair.ts";

async function drillLocal({ drill }: Turn, flags: readonly string[], ...values: readonly string[]): Promise<Run> {
  await using cli = tempCli();
  const { code, stderr } = await cli.run(["up", "--name", "lab", ...flags]);
  if (code !== 0) throw new Error(stderr);
  return await drill(cli, "local:lab", ...values);
}

export const ETCD_PAIRS: readonly RealPair<null>[] = [
  {
    playbook: "rehearse-backup",
    weakness: "An incomplete snapshot was stored",
    source: "gardener/etcd-backup-restore/issues/749",
    says: /cut|checksum/,
    run: async (_lab, { isWeak }) => {
      await using cli = tempCli();
      const file = join(cli.dir, "snapshot.db");
      await (await startJudged(cli)).saveSnapshot(file);
      if (isWeak) truncateSync(file, statSync(file).size - 4096 - 32);
      return await runCli(cli, ["rehearse-backup", file]);
    },
  },
  {
    playbook: "leader-crash",
    weakness: "The election timeout was raised to 5 s. The source proposes that setting, and reports no outage",
    source: "sensu/sensu-go/issues/4368",
    set: ["rto=4s"],
    objective: "writes-back",
    says: /recovered .* after etcd leader/,
    run: (_lab, turn) => drillLocal(turn, turn.isWeak ? ["--etcd-arg=--election-timeout=5000", "--etcd-arg=--heartbeat-interval=500"] : []),
  },
  {
    playbook: "control-plane-restore",
    weakness: "The restore leaves the API servers running, and doesn't raise the revision",
    source: "kubernetes/kubernetes/issues/95958",
    says: /watch|cache/i,
    run: (_lab, turn) => drillLocal(turn, ["--with", "kubernetes"], ...(turn.isWeak ? ["controlPlane=leave", "bumpRevision=0"] : [])),
  },
];
