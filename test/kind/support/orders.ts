// A cluster for the chart in ./stores, and upgrades of it that a witness watches.
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Cli } from "../../e2e/support/cli.ts";
import { image, LAB_NAME } from "./lab.ts";
import { buildOrdersImages, CHART, CLIENT_IMAGE, FOLDER } from "./orders-images.ts";

export const ORDERS_TARGET = `kind:${LAB_NAME}`;

export interface Releases {
  readonly part: "web" | "postgres" | "redis";
  /** Values for both releases. */
  readonly both?: string;
  /** Values for the new one. */
  readonly next?: string;
}

export async function createOrdersCluster(cli: Cli): Promise<void> {
  const images = buildOrdersImages();
  const up = await cli.run(["up", "-t", ORDERS_TARGET, "--config=application", ...images], {
    env: { FIREDRILL_KIND_IMAGE: image ?? "" },
  });
  if (up.code !== 0) throw new Error(up.stderr);
  kubectl(cli, "delete", "namespace", "demo", "--ignore-not-found");
}

export function kubectl({ home }: Cli, ...args: readonly string[]): string {
  const kubeconfig = join(home, "kind", LAB_NAME, "kubeconfig");
  return execFileSync("kubectl", [`--kubeconfig=${kubeconfig}`, ...args], { encoding: "utf8" });
}

export function upgradeArgs(namespace: string, { part, both, next }: Releases): string[] {
  const parts = part === "web" ? "web.enabled=true,postgres.enabled=true" : `${part}.enabled=true`;
  const old = [`node=${LAB_NAME}-worker`, parts, both].filter(Boolean);
  return [
    "run",
    `--target=${ORDERS_TARGET}`,
    `--namespace=${namespace}`,
    `--upgrade-from=${CHART}`,
    `--from-helm-set=${old.join()}`,
    `--deploy=${CHART}`,
    `--helm-set=${[...old, "release=2", next].filter(Boolean).join()}`,
    // A store of one replica can't answer while it restarts, and these pairs are about its data.
    part === "web" ? "--set=paths=web=/" : "--set=failedRequests=100000",
    "application/upgrade",
  ];
}

/** Disposing of it also removes the application. */
export function startWitness(
  cli: Cli,
  namespace: string,
  part: Releases["part"],
): Disposable & { readonly count: () => number } {
  const system = (...args: readonly string[]) => kubectl(cli, "-n", "kube-system", ...args);
  const spec = { nodeName: `${LAB_NAME}-control-plane`, terminationGracePeriodSeconds: 0 };
  const script = readFileSync(join(FOLDER, "witness.js"), "utf8");
  const pod = [`--image=${CLIENT_IMAGE}`, `--overrides=${JSON.stringify({ spec })}`];
  const command = ["node", "--input-type=module", "-e", script, part, namespace];
  system("run", namespace, ...pod, "--command", "--", ...command);
  return {
    count: () => Number.parseInt(system("logs", namespace, "--tail=1"), 10),
    [Symbol.dispose]: () => {
      system("delete", "pod", namespace);
      kubectl(cli, "-n", namespace, "delete", "deployments,jobs,services,pods", "--all", "--now");
      kubectl(cli, "delete", "namespace", namespace, "--wait=false", "--ignore-not-found");
    },
  };
}
