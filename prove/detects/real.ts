// Runs the pairs on real etcd, PostgreSQL, kind and kubeadm. `--only` matches "GROUP PLAYBOOK", or
// "GROUP WEAKNESS".

import { storedName } from "../../src/core/playbook-names.ts";
import { resourceStack } from "../../src/util/resource-stack.ts";
import { startPostgres } from "../../test/e2e/support/postgres.ts";
import { whyNoMachines } from "../../test/ssh/support/lab.ts";
import type { Result, Trial } from "../result.ts";
import { DRAIN_PAIRS } from "./drain-pairs.ts";
import { ETCD_PAIRS } from "./etcd-pairs.ts";
import { KIND_PAIRS } from "./kind-pairs.ts";
import { openKubeadm } from "./kubeadm.ts";
import { KUBEADM_PAIRS } from "./kubeadm-pairs.ts";
import { MEMBER_PAIRS } from "./member-pairs.ts";
import { type Judged, printPair, type Run, summarize } from "./pair.ts";
import { POSTGRES_PAIRS } from "./postgres-pairs.ts";
import { type RealPair, runCli, type Turn } from "./real-pair.ts";
import { startShop } from "./shop.ts";

export async function detectReal({ seed, only, hasTime }: Trial): Promise<Result> {
  const all: Judged[] = [];
  const notes: string[] = [];
  async function runGroup<Lab extends Disposable | AsyncDisposable | null>(
    group: string,
    pairs: readonly RealPair<Lab>[],
    start: () => Promise<Lab>,
  ) {
    const picked = pairs.filter(({ playbook, weakness }) =>
      [playbook, storedName(playbook), weakness].some((name) =>
        new RegExp(only).test(`${group} ${name}`),
      ),
    );
    if (picked.length === 0) return;
    await using stack = resourceStack();
    const lab = await start();
    if (lab !== null) stack.use(lab);
    for (const pair of picked) {
      if (!hasTime()) {
        notes.push(`not run, because the time was up: \`${pair.playbook}\`. ${pair.weakness}`);
        continue;
      }
      const healthy = await runTurn(pair, lab, false, seed);
      const weak = await runTurn(pair, lab, true, seed);
      printPair({ pair, healthy, weak });
      all.push({ pair: { ...pair, weakness: describeWeakness(pair) }, healthy, weak });
    }
  }
  await runGroup("postgres", POSTGRES_PAIRS, startPostgres);
  await runGroup("etcd", ETCD_PAIRS, async () => null);
  await runGroup("kind", KIND_PAIRS, startShop);
  if (whyNoMachines === null || only.includes("kubeadm"))
    await runGroup("kubeadm", [...KUBEADM_PAIRS, ...MEMBER_PAIRS, ...DRAIN_PAIRS], openKubeadm);
  else if (only === "") notes.push(`the pairs on kubeadm did not run: ${whyNoMachines}`);
  return summarize(all, notes);
}

async function runTurn<Lab>(
  { playbook, set = [], run }: RealPair<Lab>,
  lab: Lab,
  isWeak: boolean,
  seed: number,
): Promise<Run> {
  const drill: Turn["drill"] = (cli, target, ...more) =>
    runCli(cli, [
      "run",
      playbook,
      "--target",
      target,
      "--seed",
      String(seed),
      ...[...set, ...more].flatMap((value) => ["--set", value]),
    ]);
  // One pair that can't be set up must not cost the results of the others.
  const ended = await run(lab, { isWeak, drill }).catch((error) => ({
    outcome: "not run",
    reasons: [String(error)],
    objectives: [],
  }));
  if (!isWeak) console.log(`${playbook}, healthy: ${ended.outcome}: ${ended.reasons[0]}`);
  return ended;
}

function describeWeakness({ weakness, source, set }: Omit<RealPair<never>, "run">): string {
  const link = `[${source.split("/")[1]}](https://github.com/${source})`;
  return `${weakness} (${link})${set === undefined ? "" : `. Both runs set \`${set.join(" ")}\``}`;
}
