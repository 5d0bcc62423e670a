// Resolves a kubeconfig context to its API address, CA and credentials.

import { getObjects, getPath, getString } from "../../core/kube/api-signs.ts";
import type { KubeConnection } from "../../core/kube/client.ts";
import type { CredentialEnd } from "../../core/target/credential-end.ts";
import { say } from "../../text/say.ts";
import { isObject } from "../../util/json.ts";
import { RENEWAL, type RenewalTimes } from "./auth/credential-plugin.ts";
import {
  readPemField,
  type UserCredentials,
  userCredentialEnd,
  userSource,
} from "./auth/user-credentials.ts";
import {
  type KubeconfigEntry,
  kubeconfigError,
  mergeKubeconfigs,
  readKubeconfigFiles,
} from "./kubeconfig-files.ts";
import { type KubeconfigParts, parseOwnKubeconfig } from "./kubeconfig-text.ts";

/** The current CA and client credentials. */
export interface KubeSecurity extends UserCredentials {
  /** PEM. Null means the system's trusted CAs. */
  readonly ca: Buffer | null;
}

/** One context of a kubeconfig. */
export interface Kubeconfig {
  /** The file that defines its user. */
  readonly file: string;
  readonly user: string;
  /** The API URL that clients use. */
  readonly server: string;
  /** The name that the server certificate must have, if it differs from the URL's host. */
  readonly tlsServerName: string | null;
  /** Skips verification of the server certificate. */
  readonly insecure: boolean;
  /** `proxy-url`. Null defers to the proxy environment variables; "none" disables proxies. */
  readonly proxy: string | null;
  /** Impersonation headers, sent with every request. */
  readonly headers: Readonly<Record<string, string | readonly string[]>>;
  /** Reads the CA as PEM without fetching credentials. Null means the system's trusted CAs. */
  readonly authority: () => Promise<Buffer | null>;
  /** The current CA and credentials. Reads files and may run a credential plugin. */
  readonly security: () => Promise<KubeSecurity>;
  /** Reports that a server rejected the credentials. */
  readonly refused: () => void;
  /** Expiry of the credentials. Null if a plugin renews them or the expiry can't be read. */
  readonly credentialEnd: () => Promise<CredentialEnd | null>;
}

/**
 * Reads a kubeconfig, or several as KUBECONFIG lists them, and picks the context. Throws
 * KUBECONFIG_INVALID with the file and what is wrong.
 */
export async function readKubeconfig(
  { kubeconfig: list, context }: Pick<KubeConnection, "kubeconfig" | "context">,
  times: RenewalTimes = RENEWAL,
): Promise<Kubeconfig> {
  const files = await readKubeconfigFiles(list);
  const own =
    context === null && files.length === 1 ? parseOwnKubeconfig(files[0]?.text ?? "") : null;
  if (own !== null) return ownKubeconfig(own, list);
  const { currentContext, contexts, clusters, users } = await mergeKubeconfigs(files);
  const name = context ?? currentContext;
  const found = contexts.get(name);
  if (found === undefined) {
    const names = [...contexts.keys()].map((each) => `"${each}"`).join(", ");
    throw kubeconfigError(
      list,
      name === "" ? say`has no current context` : say`has no context "${name}"`,
      names === "" ? say`the kubeconfig has no contexts at all` : say`its contexts are ${names}`,
    );
  }
  const named = (
    kind: "cluster" | "user",
    all: ReadonlyMap<string, KubeconfigEntry>,
  ): readonly [string, KubeconfigEntry] => {
    const wanted = getString(found.value, kind);
    const entry = all.get(wanted);
    if (entry !== undefined) return [wanted, entry];
    const what =
      kind === "cluster"
        ? say`has no cluster "${wanted}", which context "${name}" refers to`
        : say`has no user "${wanted}", which context "${name}" refers to`;
    throw kubeconfigError(
      list,
      what,
      say`regenerate the kubeconfig, e.g. with the tool that created the cluster`,
    );
  };
  const [clusterName, cluster] = named("cluster", clusters);
  const [userName, user] = named("user", users);
  const server = getString(cluster.value, "server").replace(/\/$/, "");
  if (server === "")
    throw kubeconfigError(
      cluster.file,
      say`has no server for cluster "${clusterName}"`,
      say`set the cluster's "server" field to the API server's URL`,
    );
  const authority = async (): Promise<Buffer | null> =>
    readPemField(cluster, "certificate-authority");
  const { credentials, refused } = userSource(
    userName,
    user,
    async () => clusterInfo(cluster),
    times,
  );
  return {
    file: user.file,
    user: userName,
    server,
    tlsServerName: getString(cluster.value, "tls-server-name") || null,
    insecure: cluster.value["insecure-skip-tls-verify"] === true,
    proxy: getString(cluster.value, "proxy-url") || null,
    headers: impersonation(user.value),
    authority,
    security: async () => ({ ...(await credentials()), ca: await authority() }),
    refused,
    credentialEnd: () => userCredentialEnd(userName, user),
  };
}

/** A kubeconfig that Firedrill wrote, with one inline certificate and no proxy. */
function ownKubeconfig(
  { name, server, serverName, ca, cert, key }: KubeconfigParts,
  file: string,
): Kubeconfig {
  const pem = (part: string): Buffer => Buffer.from(part, "base64");
  const security = {
    ca: pem(ca),
    cert: pem(cert),
    key: pem(key),
    authorization: null,
    freshMs: Number.POSITIVE_INFINITY,
  };
  return {
    file,
    user: name,
    server,
    tlsServerName: serverName ?? null,
    insecure: false,
    proxy: "none",
    headers: {},
    authority: async () => security.ca,
    security: async () => security,
    refused: () => undefined,
    credentialEnd: () =>
      userCredentialEnd(name, { file, value: { "client-certificate-data": cert } }),
  };
}

/** Cluster details for a plugin, as in the Cluster type of client.authentication.k8s.io. */
async function clusterInfo(cluster: KubeconfigEntry): Promise<Readonly<Record<string, unknown>>> {
  const ca = await readPemField(cluster, "certificate-authority");
  const same = [
    "server",
    "tls-server-name",
    "insecure-skip-tls-verify",
    "proxy-url",
    "disable-compression",
  ];
  const config = getObjects(cluster.value, "extensions").find(
    (each) => each["name"] === "client.authentication.k8s.io/exec",
  );
  return {
    ...Object.fromEntries(
      same.flatMap((key) => (cluster.value[key] === undefined ? [] : [[key, cluster.value[key]]])),
    ),
    ...(ca === null ? {} : { "certificate-authority-data": ca.toString("base64") }),
    ...(config === undefined ? {} : { config: getPath(config, "extension") }),
  };
}

function impersonation(user: Readonly<Record<string, unknown>>): Kubeconfig["headers"] {
  const [as, uid, groups, extra] = [
    getString(user, "as"),
    getString(user, "as-uid"),
    user["as-groups"],
    user["as-user-extra"],
  ];
  return {
    ...(as === "" ? {} : { "Impersonate-User": as }),
    ...(uid === "" ? {} : { "Impersonate-Uid": uid }),
    ...(Array.isArray(groups) ? { "Impersonate-Group": groups.map(String) } : {}),
    ...Object.fromEntries(
      Object.entries(isObject(extra) ? extra : {}).map(([key, values]) => [
        `Impersonate-Extra-${encodeURIComponent(key)}`,
        Array.isArray(values) ? values.map(String) : [String(values)],
      ]),
    ),
  };
}
