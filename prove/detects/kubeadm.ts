// A kubeadm cluster as a team has it: reached by SSH, registered as staging, and never idle. It is
// the first in FIREDRILL_MACHINES, whose machines must be containers with their nodes' names.
import { execFileSync } from "node:child_process";
import { openKube } from "../../src/clients/kube/client.ts";
import { bestEffort } from "../../src/util/attempt.ts";
import { resourceStack } from "../../src/util/resource-stack.ts";
import { type Cli, tempCli } from "../../test/e2e/support/cli.ts";
import { clusters, kubectl, type Machines } from "../../test/ssh/support/lab.ts";
import { PROBE_IMAGE } from "./shop.ts";

const QUEUE = { length: 20, everyMs: 500 };

export interface Kubeadm extends Machines, AsyncDisposable {
  /** It plans each run first. */
  readonly cli: Cli;
  readonly target: string;
  readonly kubectl: (args: string, input?: object) => string;
  /** Replaces what runs in the namespace "shop". */
  readonly deploy: (...items: readonly object[]) => void;
}

export async function openKubeadm(): Promise<Kubeadm> {
  const [machines] = clusters;
  if (machines === undefined)
    throw new Error("run `test/bed/machines up NAME`, and set FIREDRILL_MACHINES to its folder");
  const { name, kubeconfig, sshConfig, planes } = machines;
  const inShop: Kubeadm["kubectl"] = (args, input) =>
    kubectl(kubeconfig, ["-n", "shop", ...args.split(" ")], input && JSON.stringify(input));
  // The only worker's pods need somewhere to go.
  inShop(`patch nodes ${planes.join(" ")} -p {"spec":{"taints":[]}}`);
  inShop("apply -f -", { apiVersion: "v1", kind: "Namespace", metadata: { name: "shop" } });
  execFileSync("kind", ["load", "docker-image", "--name", name, PROBE_IMAGE]);

  await using opening = resourceStack();
  const cli = withPlans(opening.use(tempCli()));
  const access = ["--kubeconfig", kubeconfig, "--ssh-config", sshConfig];
  const added = await cli.run(["target", "add", name, ...access, "--environment", "staging"]);
  if (added.code !== 0) throw new Error(added.stderr);
  opening.use(startQueue(kubeconfig, inShop("config view -o jsonpath={..server}")));
  return {
    ...machines,
    cli,
    target: `cluster:${name}`,
    kubectl: inShop,
    deploy: (...items) => {
      inShop("delete poddisruptionbudgets,deployments,services,pods --all");
      inShop("apply -f -", { apiVersion: "v1", kind: "List", items });
      inShop("rollout status deployments --timeout=2m");
    },
    [Symbol.asyncDispose]: opening.keep(),
  };
}

function withPlans(cli: Cli): Cli {
  const here = { cwd: cli.dir };
  const run: Cli["run"] = async ([command = "", ...args]) => {
    if (command !== "run") return await cli.run([command, ...args], here);
    const planned = await cli.run(["plan", "--out", "plan.json", ...args], here);
    if (planned.code !== 0) return planned;
    return await cli.run(["run", "--plan", "plan.json", ...args], here);
  };
  return { ...cli, run };
}

/** Creates ConfigMaps, and deletes each a few seconds later. */
function startQueue(kubeconfig: string, front: string): Disposable {
  const kube = openKube({ kubeconfig, context: null, servers: [], front });
  const place = { namespace: "shop" };
  const { signal } = new AbortController();
  let next = QUEUE.length;
  const timer = setInterval(() => {
    next += 1;
    void bestEffort(
      kube.create("configmaps", { metadata: { name: `job-${next}` } }, place, signal),
    );
    void bestEffort(kube.remove("configmaps", `job-${next - QUEUE.length}`, place, signal));
  }, QUEUE.everyMs);
  return {
    [Symbol.dispose]: () => {
      clearInterval(timer);
      kube[Symbol.dispose]();
    },
  };
}
