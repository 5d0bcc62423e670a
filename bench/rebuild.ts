// Compares the time until a rebuilt cluster's API serves with creating a new cluster of one node.
import { execFileSync, spawnSync } from "node:child_process";
import { join } from "node:path";
import { monoMs } from "../src/util/clock.ts";
import { pause, root, tempCli } from "../test/e2e/support/cli.ts";
import { compare, type Group, measure, type Point } from "./compare.ts";

const IMAGE = "kindest/node:v1.34.4";

export const rebuildGroup: Group = {
  name: "rebuild",
  unable: async () =>
    spawnSync("docker", ["image", "inspect", IMAGE]).status === 0
      ? null
      : "it needs Docker: test/bed/up kind",
  run: async (progress) => {
    await using cli = tempCli();
    const bed = (action: string): unknown =>
      execFileSync(join(root, "test/bed/original"), [action, "kubeadm", cli.dir]);
    const kind = (...args: readonly string[]): unknown =>
      execFileSync("kind", [
        ...args,
        "-q",
        "--name",
        "peer",
        "--kubeconfig",
        join(cli.dir, "peer"),
      ]);
    bed("up");
    await cli.run(
      ["target", "add", "prod", "--kubeconfig", "kubeconfig", "--ssh-config", "ssh_config"],
      { cwd: cli.dir },
    );
    await cli.run(["kit", "--target", "cluster:prod", "--out", "kit.tgz"], { cwd: cli.dir });
    for (const action of ["save", "down"]) bed(action);
    const ours = async (): Promise<Point> => {
      const startedMs = monoMs();
      const { child, ended, output } = cli.start(
        ["rehearse-backup", "snapshot.db", "--kit", "kit.tgz", "--rebuild"],
        { cwd: cli.dir },
      );
      const timeUntil = async (line: string): Promise<number> => {
        for (; !output().includes(line); await pause(20))
          if (child.exitCode !== null) throw new Error(output());
        return monoMs() - startedMs;
      };
      const also = {
        "backup and kit checked ms": await timeUntil("empty nodes"),
        "sealed ms": await timeUntil("sealed, after"),
      };
      const ms = await timeUntil("the API serves, after");
      child.kill("SIGINT");
      await ended;
      return { ms, also };
    };
    const peer = (): Point => {
      const point = measure(() => kind("create", "cluster", "--image", IMAGE));
      kind("delete", "cluster");
      return point;
    };
    const what = {
      group: "rebuild",
      name: "rebuild",
      ours: "until the API serves",
      peer: "kind create cluster",
    };
    return [await compare(what, { warmUp: 0, kept: 3 }, ours, peer, progress)];
  },
};
