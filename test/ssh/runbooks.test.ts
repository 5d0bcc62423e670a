// Runbooks on real machines. Whether the cluster works afterwards, and on which data, is checked
// with kubectl.
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import type { RunEvent } from "../../src/core/records/event.ts";
import { RETIRED_COPIES } from "../../src/nodes/layouts/own-paths.ts";
import { eventsOfType, packageDir } from "../e2e/support/cli.ts";
import { killAt } from "../e2e/support/killing.ts";
import { doesNotApply } from "../support/needs.ts";
import { createReader } from "../support/reader.ts";
import { clusters, kubectl, type Machines, type SshLab, startSshLab } from "./support/lab.ts";

const stacked = clusters.find(({ planes, stores }) => planes.length === 3 && stores.length === 0);
const shipped = (name: string): string =>
  readFileSync(join(packageDir, "playbooks/runbooks", name), "utf8");
const DEAD_COMMAND = "etcdctl snapshot restore <snapshot>";
const ROTTEN = shipped("restore-snapshot.md").replace(
  /etcdutl snapshot restore .*?--mark-compacted/s,
  DEAD_COMMAND,
);
const ROTTEN_LINE = ROTTEN.split("\n").indexOf(DEAD_COMMAND) + 1;

describe(
  "runbooks",
  doesNotApply(
    stacked === undefined ? "FIREDRILL_MACHINES names no cluster with three stacked members" : null,
  ),
  () => {
    const machines = stacked as Machines;
    let lab: SshLab;
    beforeAll(async () => {
      for (const node of machines.planes)
        execFileSync("sh", [
          "-c",
          'for tool in etcdctl etcdutl; do docker cp -L "$(command -v $tool)" "$0:/usr/local/bin/$tool"; done',
          node,
        ]);
      lab = await startSshLab(machines);
    });
    afterEach(async ({ task }) => {
      if (task.result?.state === "fail") await lab.cli.run(["recover"]);
      await lab.whole();
    });
    afterAll(() => lab?.[Symbol.asyncDispose]());

    const playbook = (
      name: string,
      { by = "firedrill", limit = "7m", runbook = shipped(`${name}.md`) } = {},
    ): string => {
      lab.cli.file(`${name}.md`, runbook);
      return shipped(`${name}.yaml`)
        .replace("default: people", `default: ${by}`)
        .replace("default: 30m", `default: ${limit}`);
    };
    const run = async (text: string, code: number): Promise<string> => {
      const ended = await lab.cli.run(
        ["run", "--target", lab.target, lab.cli.file("drill.yaml", text)],
        {
          env: { GITHUB_STEP_SUMMARY: join(lab.cli.dir, "summary.md") },
        },
      );
      expect(ended.code, ended.stdout + ended.stderr).toBe(code);
      return ended.stdout + ended.stderr;
    };
    const kill = (text: string, when: (event: RunEvent) => boolean) =>
      killAt(lab.cli, when, text, { target: lab.target, timeoutMs: 400_000 });
    const recover = async (outcome: string): Promise<void> => {
      const { code, stdout, stderr } = await lab.cli.run(["recover"]);
      expect(code, stdout + stderr).toBe(0);
      expect(lab.cli.record().outcome).toBe(outcome);
    };
    const ending = () => eventsOfType(lab.cli.newestRun(), "runbook.ended")[0]?.data;
    const net = () =>
      eventsOfType(lab.cli.newestRun(), "act").findLast(({ data }) =>
        /salvage|unexpire/.test(data.op.op),
      )?.data.evidence;
    const ask = (...args: string[]) =>
      expect.poll(() => kubectl(machines.kubeconfig, ["-n", "demo", ...args]), {
        timeout: 90_000,
        interval: 2000,
      });
    const expectRepaired = (): void => {
      expect(ending()).toMatchObject({ result: "repaired", netFired: false });
      expect(net()).toMatchObject({ did: expect.stringMatching(/^nothing: /) });
      expect(lab.cli.record().residue).toEqual([]);
    };

    test("replace-member passes, as the guide runs it", async () => {
      await createReader(lab.cli).runLine("docs/guides/runbooks.md", "--set by=firedrill", {
        values: { "cluster:scratch": lab.target },
      });
      expectRepaired();
    });

    test.each(["renew-certificates", "lost-quorum", "restore-snapshot"])(
      "%s passes, and the net finds nothing to do",
      async (name) => {
        await run(playbook(name), 0);
        expectRepaired();
      },
    );

    test("a command that does nothing and exits with 0 fails at its line, and the net loses no write", async () => {
      expect(await run(playbook("restore-snapshot", { runbook: ROTTEN }), 1)).toContain(
        `file=restore-snapshot.md,line=${ROTTEN_LINE}`,
      );
      expect(eventsOfType(lab.cli.newestRun(), "runbook.ran").at(-1)?.data.exitCode).toBe(0);
      expect([ending(), net(), lab.cli.record().data]).toMatchObject([
        { netFired: true },
        { did: "old data" },
        { lost: 0 },
      ]);
    });

    test.each(["replace-member", "renew-certificates"])(
      "with no one acting on %s, the net repairs the cluster and the run fails",
      async (name) => {
        await run(playbook(name, { by: "people", limit: "10s" }), 1);
        expect([ending(), net()]).toMatchObject([
          { netFired: true },
          { did: expect.stringMatching(/old data|put back/) },
        ]);
      },
    );

    test("a runbook that fails after stopping the survivor leaves the old cluster to the net", async () => {
      await run(
        playbook("lost-quorum", {
          runbook: shipped("lost-quorum.md").replace("cp -a", "false\n$&"),
        }),
        1,
      );
      expect([net(), lab.cli.record().data]).toMatchObject([{ did: "old data" }, { lost: 0 }]);
    });

    test("after kill -9 in step 4, recover ends the block and finishes the replacement", async () => {
      const runbook = shipped("replace-member.md").replace("until added=", "sleep 301\n$&");
      await kill(
        playbook("replace-member", { runbook }),
        ({ type, data }) => type === "runbook.asked" && data.stage === 4,
      );
      await recover("inconclusive");
      expect(net()).toMatchObject({ did: "joined the cluster that serves" });
      for (const node of machines.planes)
        expect(String(execFileSync("docker", ["top", node]))).not.toContain("sleep 301");
    });

    test("after kill -9 with a rotten runbook, recover repairs the cluster and the run fails", async () => {
      await kill(
        playbook("restore-snapshot", { runbook: ROTTEN }),
        ({ type }) => type === "runbook.ended",
      );
      await recover("failed");
    });

    test("after kill -9 with no one acting, the timer repairs the cluster", async () => {
      await kill(
        playbook("lost-quorum", { by: "people", limit: "5s" }),
        ({ type }) => type === "runbook.started",
      );
      const write = () =>
        kubectl(machines.kubeconfig, [
          "--request-timeout=3s",
          "label",
          "--overwrite",
          "ns/demo",
          `at=${Date.now()}`,
        ]);
      expect(write).toThrow("kubectl");
      await expect.poll(write, { timeout: 400_000, interval: 5000 }).toContain("labeled");
      await recover("inconclusive");
    });

    test("after a restore and kill -9, recover keeps what was written since", async () => {
      await kill(
        playbook("restore-snapshot"),
        ({ type, data }) => type === "runbook.answered" && data.stage === 6,
      );
      await ask("create", "configmap", "since").toContain("created");
      await recover("inconclusive");
      await ask("get", "configmap", "since").toContain("since");
      expect(net()).toMatchObject({ copies: "kept" });
      // This fails on a node without a copy. Later tests on these machines expect no residue.
      for (const node of machines.planes)
        execFileSync("docker", ["exec", node, "rm", "-r", RETIRED_COPIES]);
    });
  },
);

const external = clusters.find(({ stores }) => stores.length > 0);

test(
  "a runbook's systemctl start works on a crashed member",
  doesNotApply(external === undefined ? "no cluster has external etcd" : null),
  async () => {
    await using lab = await startSshLab(external as Machines);
    lab.cli.file(
      "replace-member.md",
      "# Restart\n\n## 1. Start etcd\n\n```sh\nsystemctl start etcd\n```\n",
    );
    const file = lab.cli.file(
      "crash.yaml",
      shipped("replace-member.yaml").replace(
        "etcd-member-damage",
        "etcd-member-crash\n      with: { member: follower }",
      ),
    );
    const { code, stdout, stderr } = await lab.cli.run([
      "run",
      "--target",
      lab.target,
      "--set",
      "by=firedrill",
      "--set",
      "limit=2m",
      file,
    ]);
    expect(code, stdout + stderr).toBe(0);
  },
);
