// A whole run of the shortest playbook, against the shipped etcd/leader-crash.

import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { loadavg } from "node:os";
import { monoMs } from "../src/util/clock.ts";
import { tempCli } from "../test/e2e/support/cli.ts";
import { compare, type Group, type Point } from "./compare.ts";

const ROUNDS = { warmUp: 1, kept: 5 };

const PLAYBOOK = `apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: leader-crash }
spec:
  objectives: [{ rto: 5s }, { rpo: 0 writes }]
  method:
    - drill: etcd-member-crash
      with: { member: leader }
`;

export const defaultsGroup: Group = {
  name: "defaults",
  unable: async () =>
    spawnSync("etcd", ["--version"]).status === 0 ? null : "it needs etcd on PATH",
  run: async (progress) => {
    await using cli = tempCli();
    const time = async (playbook: string): Promise<Point> => {
      const startedMs = monoMs();
      const { code, stdout, stderr } = await cli.run(["run", cli.file("crash.yaml", playbook)]);
      if (code !== 0) throw new Error(`the run ended with ${code}: ${stdout}${stderr}`);
      return { ms: monoMs() - startedMs, also: { "load average": loadavg()[0] ?? Number.NaN } };
    };
    const shipped = readFileSync(
      new URL("../playbooks/etcd/leader-crash.yaml", import.meta.url),
      "utf8",
    );
    const what = {
      group: "defaults",
      name: "leader crash with v2's defaults",
      ours: "the shortest v2 playbook",
      peer: "etcd/leader-crash",
      notes: ["today's runner for both, each on a new cluster"],
    };
    const [ours, peer] = [() => time(PLAYBOOK), () => time(shipped)];
    return [await compare(what, ROUNDS, ours, peer, progress)];
  },
};
