// A kind cluster of three nodes, into which each run deploys its own version of a shop.
import { execFileSync } from "node:child_process";
import { resourceStack } from "../../src/util/resource-stack.ts";
import { image, type KindLab, startKindLab } from "../../test/kind/support/lab.ts";

export const PROBE_IMAGE = "node:24-bookworm-slim";

/** A second worker. A silent node counts as lost after 20 s instead of 50. */
const CONFIG = `  - role: worker
kubeadmConfigPatches:
  - |
    kind: ClusterConfiguration
    controllerManager: { extraArgs: { node-monitor-grace-period: 20s } }
  - |
    kind: KubeletConfiguration
    nodeLeaseDurationSeconds: 16
`;

export interface Shop extends KindLab {
  readonly victim: string;
  readonly kubectl: (args: string, input?: object) => string;
  /** Replaces what runs in the namespace "shop". Its pods start on the victim. */
  readonly deploy: (...items: readonly object[]) => void;
}

export async function startShop(): Promise<Shop> {
  await using starting = resourceStack();
  const lab = starting.use(await startKindLab("ci-small", image ?? "", CONFIG));
  const kubeconfig = lab.cli.file(
    "kubeconfig",
    execFileSync("kind", ["get", "kubeconfig", "--name", lab.name]),
  );
  const kubectl: Shop["kubectl"] = (args, input) =>
    execFileSync("kubectl", ["--kubeconfig", kubeconfig, "-n", "shop", ...args.split(" ")], {
      encoding: "utf8",
      input: input && JSON.stringify(input),
    });
  const [, spared = "", victim = ""] = lab.nodes();
  execFileSync("kind", ["load", "docker-image", "--name", lab.name, PROBE_IMAGE]);
  const deploy: Shop["deploy"] = (...items) => {
    // Only the shop may suffer from the victim's loss.
    const besideApi = {
      spec: {
        template: { spec: { nodeSelector: { "node-role.kubernetes.io/control-plane": "" } } },
      },
    };
    kubectl(`-n kube-system patch deployment coredns -p ${JSON.stringify(besideApi)}`);
    kubectl("-n demo delete deployments,services,poddisruptionbudgets --all");
    kubectl("apply -f -", { apiVersion: "v1", kind: "Namespace", metadata: { name: "shop" } });
    kubectl("delete deployments,statefulsets,services,pods --all");
    kubectl(`cordon ${spared}`);
    kubectl("apply -f -", { apiVersion: "v1", kind: "List", items });
    kubectl("rollout status deployments,statefulsets --timeout=2m");
    kubectl(`uncordon ${spared}`);
    kubectl("-n kube-system rollout status deployment coredns --timeout=2m");
  };
  return { ...lab, victim, kubectl, deploy, [Symbol.asyncDispose]: starting.keep() };
}
