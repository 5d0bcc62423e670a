// Reads kubeconfigs, shaped as common tools write them, with the official client and with ours.
// Where they differ, ours follows kubectl.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import type { RequestOptions } from "node:https";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { KubeConfig } from "@kubernetes/client-node";
import { afterAll, expect, test } from "vitest";
import { stringify } from "yaml";
import { readKubeconfig } from "../../../src/clients/kube/config.ts";

const dir = mkdtempSync(join(tmpdir(), "fd-kubeconfigs-"));
afterAll(() => rmSync(dir, { recursive: true }));
const pem = (name: string): string =>
  `-----BEGIN CERTIFICATE-----\n${btoa(name)}\n-----END CERTIFICATE-----\n`;
for (const name of ["ca.crt", "client.crt", "client.key"])
  writeFileSync(join(dir, name), pem(name));
writeFileSync(join(dir, "token"), "from-file\n");

const CA = { "certificate-authority-data": btoa(pem("ca")) };
const CERTIFICATE = {
  "client-certificate-data": btoa(pem("cert")),
  "client-key-data": btoa(pem("key")),
};
const apiVersion = "client.authentication.k8s.io/v1beta1";
const answer = JSON.stringify({
  apiVersion,
  kind: "ExecCredential",
  status: { token: "from-plugin" },
});
const exec = { apiVersion, command: "echo", args: [answer] };

interface Case {
  readonly name: string;
  readonly cluster?: object;
  readonly user: object;
  /** Our values, where the official client has others. */
  readonly differs?: object;
}

const CASES: readonly Case[] = [
  { name: "kubeadm, kind and k3s: inline certificates", user: CERTIFICATE },
  {
    name: "minikube: certificates in files",
    cluster: { "certificate-authority": "ca.crt" },
    user: { "client-certificate": "client.crt", "client-key": "client.key" },
  },
  {
    name: "EKS: a plugin with variables",
    user: { exec: { ...exec, env: [{ name: "AWS_PROFILE", value: "prod" }] } },
  },
  {
    name: "GKE: a plugin that asks for the cluster",
    user: { exec: { ...exec, env: null, provideClusterInfo: true } },
  },
  { name: "AKS: a certificate and a token", user: { ...CERTIFICATE, token: "static" } },
  {
    name: "Rancher: a path in the server's address",
    cluster: { server: "https://127.0.0.1/k8s/clusters/c-1/" },
    user: { token: "u-1:static" },
  },
  {
    name: "OpenShift: a login without verification",
    cluster: { "insecure-skip-tls-verify": true },
    user: { token: "sha256~static" },
  },
  {
    name: "a tunnel: another server name and a proxy",
    cluster: { ...CA, "tls-server-name": "kubernetes", "proxy-url": "socks5://127.0.0.1:1080" },
    user: CERTIFICATE,
  },
  {
    name: "differs, because the official client ignores tokenFile",
    user: { tokenFile: "token" },
    differs: { authorization: "Bearer from-file" },
  },
  {
    name: "differs, because the official client ignores as-groups",
    user: { ...CERTIFICATE, as: "ada", "as-groups": ["sre"] },
    differs: { groups: ["sre"] },
  },
];

const text = (value: unknown): string | null =>
  typeof value === "string" || Buffer.isBuffer(value) ? value.toString() : null;

async function readOurs(file: string): Promise<Readonly<Record<string, unknown>>> {
  const { server, tlsServerName, insecure, proxy, headers, security } = await readKubeconfig({
    kubeconfig: file,
    context: null,
  });
  const { ca, cert, key, authorization } = await security();
  const [as, groups] = [headers["Impersonate-User"], headers["Impersonate-Group"]];
  return {
    server,
    tlsServerName,
    insecure,
    proxy,
    pems: [ca, cert, key].map(text),
    authorization,
    as,
    groups,
  };
}

async function readOfficial(file: string): Promise<Readonly<Record<string, unknown>>> {
  const config = new KubeConfig();
  config.loadFromFile(file);
  const headers: Record<string, string> = {};
  const options: RequestOptions = { headers };
  await config.applyToHTTPSOptions(options);
  const {
    server,
    tlsServerName = null,
    skipTLSVerify: insecure,
    proxyUrl: proxy = null,
  } = config.getCurrentCluster() ?? {};
  const {
    Authorization: authorization = null,
    "Impersonate-User": as,
    "Impersonate-Group": groups,
  } = headers;
  return {
    server,
    tlsServerName,
    insecure,
    proxy,
    pems: [options.ca, options.cert, options.key].map(text),
    authorization,
    as,
    groups,
  };
}

test.each(CASES)("$name", async ({ cluster = CA, user, differs = {} }) => {
  const file = join(dir, "config");
  const entries = {
    clusters: [{ name: "c", cluster: { server: "https://127.0.0.1:6443", ...cluster } }],
    users: [{ name: "u", user }],
    contexts: [{ name: "u@c", context: { cluster: "c", user: "u" } }],
  };
  writeFileSync(
    file,
    stringify({ apiVersion: "v1", kind: "Config", "current-context": "u@c", ...entries }),
  );
  const [ours, official] = [await readOurs(file), await readOfficial(file)];
  const different = Object.entries(ours).filter(
    ([field, value]) => JSON.stringify(value) !== JSON.stringify(official[field]),
  );
  expect(Object.fromEntries(different)).toEqual(differs);
});
