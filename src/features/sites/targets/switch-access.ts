// The kubeconfig of a runbook or command that switches sites. It has a context for each site, and
// that of a lost site only records the attempt.

import { existsSync, mkdtempSync, writeFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import {
  type KubeconfigEntry,
  mergeKubeconfigs,
  readKubeconfigFiles,
} from "../../../clients/kube/kubeconfig-files.ts";
import { getString } from "../../../core/kube/api-signs.ts";
import type { Connection, Target } from "../../../core/target/target.ts";
import { performCustomOp } from "../../../operations/custom-ops.ts";
import { openScratchFolder } from "../../../system/scratch-folder.ts";

const REFUSE = ': >"$0"; echo "site $1 is cut off, and its API with it" >&2; exit 1';

export async function openSwitchAccess(
  home: string,
  targets: ReadonlyMap<string, Target>,
): Promise<AsyncDisposable & Omit<NonNullable<Target["sites"]>, "targets">> {
  const logins = (
    await Promise.all([...targets].map(([site, target]) => readLogin(site, target)))
  ).flat();
  const scratch = await openScratchFolder(join(home, "switches"));
  // A name that fits both sites is given to neither.
  const contexts = new Map(
    logins.map(({ site, names }) => [
      site,
      names.filter(
        (name) => name === site || logins.filter((each) => each.names.includes(name)).length === 1,
      ),
    ]),
  );
  return {
    contexts,
    forSwitch: (target, own, lost) => {
      const { kube } = target.connection();
      const dir = mkdtempSync(join(scratch.path, "switch-"));
      const trap = (site: string) => ({
        cluster: { server: "https://127.0.0.1:1" },
        user: {
          exec: {
            apiVersion: "client.authentication.k8s.io/v1beta1",
            command: "sh",
            args: ["-c", REFUSE, join(dir, `used-${site}`), site],
          },
        },
      });
      const entries = logins.map((login) =>
        lost.includes(login.site) ? { ...login, ...trap(login.site) } : login,
      );
      const kubeconfig = join(dir, "kubeconfig");
      const config = {
        apiVersion: "v1",
        kind: "Config",
        "current-context": own,
        clusters: entries.map(({ site, cluster }) => ({ name: site, cluster })),
        users: entries.map(({ site, user }) => ({ name: site, user })),
        contexts: logins.flatMap(({ site, namespace }) =>
          contexts
            .get(site)
            ?.map((name) => ({ name, context: { cluster: site, user: site, namespace } })),
        ),
      };
      writeFileSync(kubeconfig, JSON.stringify(config), { mode: 0o600 });
      const connection = (): Connection => ({
        ...target.connection(),
        kube: { servers: [], front: "", ...kube, kubeconfig, context: null },
      });
      return {
        target: {
          ...target,
          connection,
          perform: (op, signal) =>
            op.op === "command.run"
              ? performCustomOp(op, { connection, dir, prompt: null }, signal)
              : target.perform(op, signal),
        },
        listUsed: () => lost.filter((site) => existsSync(join(dir, `used-${site}`))),
      };
    },
    [Symbol.asyncDispose]: scratch[Symbol.asyncDispose],
  };
}

async function readLogin(site: string, target: Target) {
  const { kube } = target.connection();
  if (kube === null) return [];
  const config = await mergeKubeconfigs(await readKubeconfigFiles(kube.kubeconfig));
  const current = kube.context ?? config.currentContext;
  const context = config.contexts.get(current)?.value;
  const [cluster, user] = [
    withFullPaths(config.clusters.get(getString(context, "cluster"))),
    withFullPaths(config.users.get(getString(context, "user"))),
  ];
  return [
    {
      site,
      namespace: context?.["namespace"],
      names: [...new Set([current, site, target.name])],
      cluster,
      user,
    },
  ];
}

/** Paths in a kubeconfig start at its own folder. */
function withFullPaths({ value, file }: KubeconfigEntry = { value: {}, file: "" }): object {
  const paths = ["certificate-authority", "client-certificate", "client-key", "tokenFile"].filter(
    (key) => getString(value, key) !== "",
  );
  const command = getString(value, "exec", "command");
  return {
    ...value,
    ...Object.fromEntries(paths.map((key) => [key, resolve(dirname(file), getString(value, key))])),
    ...(command.includes("/") && {
      exec: { ...(value["exec"] as object), command: resolve(dirname(file), command) },
    }),
  };
}
