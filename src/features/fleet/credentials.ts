// Credentials of one cluster for a drill pod. The init container writes them, because the drill
// container has no access to the management API.
import { existsSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { createError } from "../../core/errors.ts";
import type { KubeClient } from "../../core/kube/client.ts";
import { programFolders } from "../../system/exec.ts";
import { CONFIG_VERSION } from "../../targets/profile/schema.ts";
import { say } from "../../text/say.ts";
import { writeFileAtomic } from "../../util/files/atomic-file.ts";
import { makeFolder } from "../../util/files/make-folder.ts";
import { pastedText } from "../../util/pasted.ts";
import {
  type FleetCluster,
  resolveEnvironment,
  strictestEnvironment,
  userSecretName,
} from "./clusters.ts";
import { CALL, retryDuringOutage } from "./management.ts";
import {
  extractKubeconfig,
  isSameCluster,
  readEndpoint,
  type Secret,
  secretText,
} from "./secrets.ts";
import { type Fleet, resolveSettings } from "./settings.ts";

export interface PodPaths {
  /** Parent folder of the chart's volumes. */
  readonly mounts: string;
  readonly playbooks: string;
  readonly credentials: string;
}

export const PLAN_FILE = "plan.json";
export const REBUILD_FOLDER = "rebuild";
export const OPERATOR_KEY = "operator-key";

/**
 * Reads the Secret now rather than at the start of the round, to pick up a renewed token. Returns
 * the cluster as the Secret currently describes it.
 */
export async function fetchCredentials(
  kube: KubeClient,
  fleet: Fleet,
  listed: FleetCluster,
  { mounts, playbooks, credentials }: PodPaths,
  signal: AbortSignal,
): Promise<FleetCluster> {
  const find = (namespace: string, name: string): Promise<Secret | null> =>
    retryDuringOutage(
      () => kube.get<Secret>("secrets", name, { ...CALL, namespace }, signal),
      signal,
    );
  const read = async (namespace: string, name: string): Promise<Secret> => {
    const found = await find(namespace, name);
    if (found !== null) return found;
    throw createError(
      "KUBECONFIG_INVALID",
      say`the Secret "${`${namespace}/${name}`}" is gone`,
      say`recreate the Secret, or list the cluster under "retired"`,
    );
  };
  const secret = await read(listed.namespace, listed.secret);
  const { sshSecret, context, snapshot } = resolveSettings(fleet, listed.name);
  const beside =
    listed.type === "clusterApi"
      ? await find(listed.namespace, userSecretName(listed.secret))
      : null;
  const user = await checkUserCopy(secret, beside, context);
  const environment = resolveEnvironment(
    fleet,
    listed.name,
    secret,
    ...(user === null ? [] : [user.secret]),
  );
  const cluster = {
    ...listed,
    environment: strictestEnvironment([listed.environment, environment]),
  };
  makeFolder(credentials, 0o700);
  if (sshSecret !== undefined) writeSecret(await read(fleet.namespace, sshSecret), credentials);
  if (snapshot?.rebuild !== undefined)
    writeSecret(
      await read(fleet.namespace, snapshot.rebuild.secret),
      join(credentials, REBUILD_FOLDER),
    );
  writeFileAtomic(
    join(credentials, "kubeconfig"),
    extractKubeconfig(cluster.type, user?.isUsable === true ? user.secret : secret),
  );
  if (cluster.environment !== "production") return cluster;
  const approvals =
    fleet.approvals.folder === undefined
      ? join(mounts, "approvals")
      : join(playbooks, fleet.approvals.folder);
  for (const [from, name] of [
    [join(approvals, `${cluster.name}.json`), PLAN_FILE],
    [join(approvals, `${cluster.name}.approval.json`), "plan.approval.json"],
  ] as const)
    if (existsSync(from)) writeFileAtomic(join(credentials, name), readFileSync(from));
  // Copied because ssh-keygen rejects a group-readable key.
  const operatorKey = join(mounts, "operator", "ssh-privatekey");
  if (existsSync(operatorKey))
    writeFileAtomic(join(credentials, OPERATOR_KEY), `${pastedText(readFileSync(operatorKey))}\n`);
  return cluster;
}

/**
 * Cluster API's NAME-user-kubeconfig, which renews its token if the image has its plugin. Null if
 * it is missing or belongs to another cluster.
 */
async function checkUserCopy(
  main: Secret,
  secret: Secret | null,
  context: string | undefined,
): Promise<{ readonly secret: Secret; readonly isUsable: boolean } | null> {
  if (secret === null) return null;
  const endpoint = await readEndpoint("clusterApi", secret, context);
  if (
    endpoint === null ||
    !isSameCluster(endpoint, await readEndpoint("clusterApi", main, undefined))
  )
    return null;
  const { plugin } = endpoint;
  return {
    secret,
    isUsable:
      plugin === "" || programFolders().some((folder) => existsSync(resolve(folder, plugin))),
  };
}

/**
 * A pod's firedrill.config.yaml, with its single cluster. Paths in it are relative to the playbooks
 * folder.
 */
export function profileText(
  fleet: Fleet,
  { name, environment }: FleetCluster,
  { mounts, credentials }: PodPaths,
): string {
  const {
    context,
    nodes,
    autoUndo,
    sshSecret,
    ssh,
    etcd,
    power,
    autoRepairAfter,
    notify,
    snapshot,
  } = resolveSettings(fleet, name);
  const bySsh = sshSecret !== undefined || ssh !== undefined;
  const target = {
    environment,
    kubeconfig: join(credentials, "kubeconfig"),
    context,
    ...(bySsh
      ? { ssh: { ...ssh, options: [...sshOptions(credentials), ...(ssh?.options ?? [])] } }
      : { nodes: nodes && { image: fleet.image, ...nodes } }),
    autoUndo: autoUndo && { image: fleet.image, ...autoUndo },
    etcd,
    power,
    autoRepairAfter,
    notify,
    freeze: {
      windows: fleet.freeze.windows,
      calendar: fleet.freeze.calendar && join(mounts, "fleet", "freeze.ics"),
    },
    approval: fleet.approvals.allowedSigners && {
      allowedSigners: join(mounts, "fleet", "allowed_signers"),
    },
  };
  const spares = snapshot?.rebuild?.spares;
  const options = [...sshOptions(join(credentials, REBUILD_FOLDER)), ...(spares?.options ?? [])];
  const sparesTarget = spares && {
    [sparesName(name)]: {
      standalone: true,
      environment: "disposable",
      spares: { ...spares, options },
    },
  };
  return JSON.stringify(
    { apiVersion: CONFIG_VERSION, kind: "Config", targets: { [name]: target, ...sparesTarget } },
    null,
    2,
  );
}

function sshOptions(credentials: string): readonly string[] {
  const sshFiles = {
    config: ["-F", ""],
    "ssh-privatekey": ["-i", ""],
    known_hosts: ["-o", "UserKnownHostsFile="],
  };
  return Object.entries(sshFiles)
    .filter(([file]) => existsSync(join(credentials, file)))
    .flatMap(([file, [flag = "", prefix]]) => [flag, `${prefix}${join(credentials, file)}`]);
}

export function sparesName(cluster: string): string {
  return `spares-${cluster}`.slice(0, 40);
}

/** OpenSSH rejects a key with a carriage return or without a final newline. */
function writeSecret(secret: Secret, folder: string): void {
  makeFolder(folder, 0o700);
  for (const [key, data] of Object.entries(secret.data ?? {}))
    writeFileAtomic(
      join(folder, key),
      key.endsWith(".gz") ? Buffer.from(data, "base64") : `${secretText(secret, key)}\n`,
    );
}
