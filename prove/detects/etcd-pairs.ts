// Real etcd members on this machine. Each run has its own.
import { mkdirSync, statSync, truncateSync, utimesSync } from "node:fs";
import { join } from "node:path";
import { wallNow } from "../../src/util/clock.ts";
import { tempCli } from "../../test/e2e/support/cli.ts";
import { startJudged } from "../judge.ts";
import type { Run } from "./pair.ts";
import { type RealPair, runCli, type Turn } from "./real-pair.ts";

async function drillLocal({ drill }: Turn, flags: readonly string[]): Promise<Run> {
  await using cli = tempCli();
  const { code, stderr } = await cli.run(["up", "--name", "lab", ...flags]);
  if (code !== 0) throw new Error(stderr);
  return await drill(cli, "local:lab");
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
    playbook: "etcd/leader-crash",
    weakness:
      "The election timeout was raised to 5 s. The source proposes that setting, and reports no outage",
    source: "sensu/sensu-go/issues/4368",
    set: ["rto=4s"],
    objective: "writes-back",
    says: /recovered .* after etcd leader/,
    run: (_lab, turn) =>
      drillLocal(
        turn,
        turn.isWeak
          ? ["--etcd-arg=--election-timeout=5000", "--etcd-arg=--heartbeat-interval=500"]
          : [],
      ),
  },
  {
    playbook: "rehearse-backup",
    weakness: "The daily snapshot job stopped five days ago (the files are backdated)",
    source: "rancher/rancher/issues/16551",
    says: /5 days.* old/,
    run: async (_lab, { isWeak }) => {
      await using cli = tempCli();
      const { saveSnapshot } = await startJudged(cli);
      const folder = join(cli.dir, "snapshots");
      mkdirSync(folder);
      for (const days of isWeak ? [7, 6, 5] : [2, 1, 0]) {
        const takenAtS = Math.floor(wallNow().getTime() / 1000) - days * 86_400;
        const file = join(folder, `snapshot-${takenAtS}.db`);
        await saveSnapshot(file);
        utimesSync(file, takenAtS, takenAtS);
      }
      return await runCli(cli, ["rehearse-backup", folder]);
    },
  },
];
