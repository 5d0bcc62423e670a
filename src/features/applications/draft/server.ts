// Drafts the Deployment and the Service of a server that stands in for one outside the release.

import { isHostName } from "../../../core/application/allowed-host.ts";
import type { Entry } from "../deploy/missing/manifests.ts";
import { HOSTS_ANNOTATION } from "../deploy/stand-ins.ts";
import type { DraftedObject } from "./part.ts";

export interface Server {
  readonly name: string;
  readonly namespace: string;
  readonly image: string;
  readonly command?: readonly string[];
  readonly args?: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  readonly port: number | undefined;
  /** Further ports of the Service, which all lead to `port`. Undefined leaves every port open as it is. */
  readonly aliasPorts?: readonly number[];
  /** The names under which the manifests know the real server. */
  readonly hosts: readonly string[];
}

export function draftServer(server: Server, comment: string): readonly DraftedObject[] {
  const { name, namespace, image, command = [], args = [], port, aliasPorts } = server;
  const labels = { "stand-in": name };
  const hosts = [...new Set(server.hosts)].join(",");
  const container = {
    name: "server",
    image,
    imagePullPolicy: "IfNotPresent",
    ...(command.length > 0 && { command }),
    ...(args.length > 0 && { args }),
    env: Object.entries(server.environment).map(([key, value]) => ({ name: key, value })),
    ...(port !== undefined && {
      ports: [{ containerPort: port }],
      readinessProbe: { tcpSocket: { port }, periodSeconds: 2, timeoutSeconds: 5 },
    }),
  };
  const ports = [...new Set([port ?? [], aliasPorts ?? []].flat())].map((each) => ({
    name: `port-${each}`,
    port: each,
    targetPort: port,
  }));
  const deployment = {
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata: { name, namespace },
    spec: {
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: { enableServiceLinks: false, containers: [container] },
      },
    },
  };
  const service = {
    apiVersion: "v1",
    kind: "Service",
    metadata: {
      name,
      namespace,
      ...(hosts !== "" && { annotations: { [HOSTS_ANNOTATION]: hosts } }),
    },
    spec: { selector: labels, ports, ...(aliasPorts === undefined && { clusterIP: "None" }) },
  };
  const redirect = ` In the sealed cluster, the names in ${HOSTS_ANNOTATION} lead here.`;
  return [
    { comment, object: deployment },
    { comment: `The address of ${name}.${hosts === "" ? "" : redirect}`, object: service },
  ];
}

export interface Address {
  readonly host: string;
  readonly port: number | undefined;
  readonly user: string | undefined;
  readonly database: string | undefined;
}

/** Reads a URL or a HOST:PORT. It drops the password. */
export function readAddress(value: string): Address | undefined {
  const pattern =
    /^(?:[a-z][\w+:]*:\/\/(?:([^:/@]*)(?::[^/]*)?@)?)?([\w.-]+)(?::(\d+))?(?:\/([\w-]+))?(?:$|[/?;,])/;
  const [, user, host, port, database] = pattern.exec(value) ?? [];
  if (host === undefined) return undefined;
  return {
    host: host.toLowerCase(),
    port: port === undefined ? undefined : Number(port),
    user: user || undefined,
    database,
  };
}

/** Whether a stand-in can take over this name, which neither the pod nor the release serves. */
export function isElsewhere(host: string, entries: readonly Entry[]): boolean {
  const labels = host.split(".");
  const isOwn = entries.some(
    ({ kind, name, namespace }) =>
      kind === "Service" &&
      (host === name || labels[1] === name || (labels[0] === name && labels[1] === namespace)),
  );
  return isHostName(host) && !isOwn && !/^localhost$|^[\d.]+$/.test(host);
}
