// Compares `status` of a cluster whose API and machines never answer with a single ssh timeout.
import { spawnSync } from "node:child_process";
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { chooseProfile } from "../src/targets/profile/choose.ts";
import { writeMemory } from "../src/targets/profile/memory.ts";
import { monoMs } from "../src/util/clock.ts";
import { tempCli } from "../test/e2e/support/cli.ts";
import { compare, type Group, measure, type Point } from "./compare.ts";

const NODES = ["cp-1", "cp-2", "cp-3", "worker-1", "worker-2", "worker-3", "worker-4", "worker-5"];

export const machinesOffGroup: Group = {
  name: "machines-off",
  unable: async () => (spawnSync("ssh", ["-V"]).error === undefined ? null : "ssh is not on PATH"),
  run: async (progress) => {
    await using cli = tempCli();
    const silent = createServer((socket) => socket.unref().on("error", () => undefined)).unref();
    await once(silent.listen(0, "127.0.0.1"), "listening");
    const { port } = silent.address() as AddressInfo;
    const front = `https://127.0.0.1:${port}`;
    const sshConfig = cli.file("ssh_config", `Host *\n  HostName 127.0.0.1\n  Port ${port}\n`);
    const json = (name: string, value: object): string => cli.file(name, JSON.stringify(value));
    const kubeconfig = json("kubeconfig", {
      "current-context": "a",
      clusters: [{ name: "a", cluster: { server: front } }],
      contexts: [{ name: "a", context: { cluster: "a", user: "a" } }],
      users: [{ name: "a", user: { token: "t" } }],
    });
    const off = { environment: "disposable", kubeconfig, ssh: { options: ["-F", sshConfig] } };
    json("firedrill.config.yaml", {
      apiVersion: "firedrill.dev/v1",
      kind: "Config",
      targets: { off },
    });
    const host = {
      home: cli.home,
      cwd: cli.dir,
      env: cli.env,
      mayInstall: false,
      onProgress: () => undefined,
    };
    const { key, name, profile, file } = chooseProfile(host, { name: "off" });
    const nodes = NODES.map((node) => ({
      name: node,
      host: node,
      isNode: true,
      controlPlane: node.startsWith("cp"),
      address: "127.0.0.1",
      machineId: node,
    }));
    writeMemory(cli.home, key, {
      name,
      seenAt: "",
      fingerprint: "",
      profile,
      file,
      front,
      uid: null,
      nodes,
    });
    const settings = { hostName: "cp-1", apiPort: port, etcdServers: [] };
    json(`home/clusters/${key}/control-planes.json`, { "cp-1": settings });

    const status = async (): Promise<Point> => {
      const startedMs = monoMs();
      const { child, ended, output } = cli.start(["status", "cluster:off"], { cwd: cli.dir });
      await once(child.stdout ?? child, "data");
      const also = { "first line ms": monoMs() - startedMs };
      if ((await ended).code !== 3) throw new Error(output());
      return { ms: monoMs() - startedMs, also };
    };
    const what = {
      group: "machines-off",
      name: "status of a silent cluster",
      ours: `its API and ${NODES.length} machines`,
      peer: "ssh to one of them",
    };
    const ssh = (): Point =>
      measure(() => spawnSync("ssh", ["-F", sshConfig, "-o", "ConnectTimeout=10", "cp-1", "true"]));
    return [await compare(what, { warmUp: 0, kept: 3 }, status, ssh, progress)];
  },
};
