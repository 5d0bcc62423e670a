// Finds the hosts outside the cluster that pods' variables name. It reads no Secret.
import { isSecretName } from "../../../util/secrets/names.ts";
import {
  type Entry,
  entriesAt,
  listAt,
  listPodContainers,
  type PodEntry,
  textAt,
} from "../deploy/missing/manifests.ts";

const SCHEME = /^[a-z][a-z\d+:.-]*:\/\//i;
const HOST = /^[a-z\d.-]+(?=[:/?,;]|$)/i;
const NAMES_HOST = /(?:host|hostname|server|servers|addr|address|brokers?|endpoint)$/i;
/** Such a variable names the application itself, or its callers. */
const INBOUND = /allowed|cors|origin|trusted|listen|bind|public/i;
const LOCAL = /^[^.]*$|^127\.|^0\.0\.0\.0$|\.(?:svc|local|localhost)\.?$/;

export function listOutsideHosts(
  entries: readonly Entry[],
  pods: readonly PodEntry[],
): readonly string[] {
  const containers = pods.filter(({ isInstalled }) => isInstalled).flatMap(listPodContainers);
  const imported = new Set(
    containers
      .flatMap((each) => listAt(each, "envFrom"))
      .map((each) => textAt(each, "configMapRef", "name")),
  );
  const variables = [
    ...containers
      .flatMap((each) => listAt(each, "env"))
      .map((each) => [textAt(each, "name") ?? "", textAt(each, "value")] as const),
    ...entries
      .filter(({ kind, name }) => kind === "ConfigMap" && imported.has(name))
      .flatMap(({ object }) => entriesAt(object, "data")),
  ];
  const own = new Set(entries.flatMap(listOwnHosts));
  const hosts = [
    ...variables.flatMap(([name, value]) => readHost(name, value)),
    ...entries.flatMap(({ object }) => textAt(object, "spec", "externalName") ?? []),
  ].filter((host) => !LOCAL.test(host) && !own.has(host) && !own.has(host.replace(/^[^.]+\./, "")));
  return [...new Set(hosts)];
}

function readHost(name: string, value: unknown): readonly string[] {
  if (typeof value !== "string" || isSecretName(name) || INBOUND.test(name)) return [];
  if (!SCHEME.test(value) && !NAMES_HOST.test(name)) return [];
  const address = value.replace(SCHEME, "");
  // A password may hold an "@" itself, so the host follows the last one, unless that is in a query.
  const login = address.slice(0, address.lastIndexOf("@") + 1);
  const [host] = /[?;=]/.test(login) ? [] : (HOST.exec(address.slice(login.length)) ?? []);
  return host === undefined ? [] : [host.toLowerCase()];
}

/** A Service's names, below which its pods have theirs, and an Ingress's hosts. */
function listOwnHosts({ kind, name, namespace, object }: Entry): readonly string[] {
  if (kind === "Service") return [name, `${name}.${namespace}`];
  return listAt(object, "spec", "rules").flatMap((rule) => textAt(rule, "host") ?? []);
}
