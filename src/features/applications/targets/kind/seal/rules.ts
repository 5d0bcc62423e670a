// Writes the exceptions to a cluster's seal, for the nodes' packet filter and for CoreDNS.

import { isIPv4 } from "node:net";
import { type AllowedHost, isHostName } from "../../../../../core/application/allowed-host.ts";
import type { Service } from "../../../../../core/kube/objects.ts";

export interface ResolvedHost extends AllowedHost {
  readonly addresses: readonly string[];
}

export interface DnsNames {
  readonly hosts: readonly ResolvedHost[];
  /** From an outside host to the Service of its stand-in. */
  readonly redirects: ReadonlyMap<string, string>;
  /** Pods inherit these from the machine, and try most names with each of them first. */
  readonly searchDomains: readonly string[];
}

/** The UDP and DNS headers come before a query's name. */
const NAME_OFFSET_BITS = (8 + 12) * 8;
/** The longest value that nft compares at once. */
const MATCH_BYTES = 16;

export function writeAddressRules(hosts: readonly ResolvedHost[]): string {
  return hosts
    .map(
      ({ addresses, port }) =>
        `ip daddr { ${addresses.join(", ")} } meta l4proto { tcp, udp } th dport ${port} accept`,
    )
    .join("\n");
}

/**
 * Lets only queries for these names reach Docker's resolver, which would pass any other on. The
 * kubelet and kube-proxy find the control plane by its name.
 */
export function writeLookupRules(names: readonly string[]): string {
  return names
    .filter((name) => !isIPv4(name))
    .map((name) => {
      const labels = [...name.split("."), ""].map((label) =>
        Buffer.from([label.length, ...Buffer.from(label)]),
      );
      const bytes = Buffer.concat(labels);
      const matches = Array.from({ length: Math.ceil(bytes.length / MATCH_BYTES) }, (_, index) => {
        const part = bytes.subarray(index * MATCH_BYTES, (index + 1) * MATCH_BYTES);
        return `@th,${NAME_OFFSET_BITS + index * MATCH_BYTES * 8},${part.length * 8} 0x${part.toString("hex")}`;
      });
      return `meta l4proto udp ${matches.join(" ")} accept`;
    })
    .join("\n");
}

/**
 * Writes a configuration of CoreDNS that forwards nothing. It answers for the cluster, for listed
 * hosts and for stand-ins, and logs every other name.
 */
export function writeCorefile(
  domain: string,
  { hosts, redirects, searchDomains }: DnsNames,
): string {
  const searched = searchDomains
    .map((each) => each.toLowerCase().replace(/\.$/, ""))
    .filter((each) => isHostName(each) && !isWithin(each, domain));
  // A host's zone takes the names below it too, which must not include those of a search.
  const openZone = (host: string): readonly string[] => [
    `${host}:53 {`,
    ...searched
      .filter((each) => isWithin(each, host))
      .flatMap((each) => deny(`match "[.]${each.replaceAll(".", "[.]")}[.]$"`, "fallthrough")),
  ];
  const named = hosts.filter(({ host }) => !isIPv4(host) && !redirects.has(host));
  const listed = [...Map.groupBy(named, ({ host }) => host)].map(([host, [first]]) => [
    ...openZone(host),
    "  hosts /dev/null {",
    ...(first?.addresses ?? []).map((address) => `    ${address} ${host}`),
    "  }",
    "}",
  ]);
  const redirected = [...redirects].map(([host, service]) => [
    ...openZone(host),
    "  template IN ANY {",
    `    answer "{{ .Name }} 30 IN CNAME ${service}.svc.${domain}."`,
    "  }",
    "}",
  ]);
  const answered = [domain, ...named.map(({ host }) => host), ...redirects.keys()];
  const unlogged = listSearchedNames(answered, searched).map((name) => [
    `${name}:53 {`,
    ...deny(),
    "}",
  ]);
  return [
    `${domain}:53 in-addr.arpa:53 ip6.arpa:53 {`,
    `  kubernetes ${domain} in-addr.arpa ip6.arpa {`,
    "    pods insecure",
    "    ttl 30",
    "  }",
    "  errors",
    "  health {",
    "    lameduck 5s",
    "  }",
    "  ready",
    "  loadbalance",
    "}",
    ...listed.flat(),
    ...redirected.flat(),
    ...unlogged.flat(),
    ".:53 {",
    '  log . "blocked {name}"',
    ...deny(),
    "}",
    "",
  ].join("\n");
}

function deny(...settings: readonly string[]): readonly string[] {
  return [
    "  template ANY ANY {",
    ...[...settings, "rcode NXDOMAIN"].map((each) => `    ${each}`),
    "  }",
  ];
}

function isWithin(name: string, zone: string): boolean {
  return `.${name}`.endsWith(`.${zone}`);
}

/**
 * Lists the names that a resolver tries on its way to an answered one, and that are no blocked calls.
 * A pod may also call a host of a search domain by its short name.
 */
function listSearchedNames(
  answered: readonly string[],
  searched: readonly string[],
): readonly string[] {
  const short = answered.flatMap((name) =>
    searched.flatMap((each) => (name.endsWith(`.${each}`) ? name.slice(0, -each.length - 1) : [])),
  );
  const tried = [...answered, ...short].flatMap((name) =>
    searched.map((each) => `${name}.${each}`),
  );
  return [...new Set(tried)].filter((name) => isHostName(name) && !answered.includes(name));
}

/**
 * Reads the names in CoreDNS's log. A resolver also tries each name with the machine's search
 * domains, so a name that only extends another is dropped.
 */
export function readBlockedNames(log: string): readonly string[] {
  const names = new Set(
    [...log.matchAll(/ blocked ([\w.-]+)\.$/gm)].map(([, name = ""]) => name.toLowerCase()),
  );
  const extendsAnother = (name: string): boolean =>
    name.split(".").some((_, index, labels) => names.has(labels.slice(0, index).join(".")));
  return [...names].filter((name) => !extendsAnother(name));
}

/** Whether a name is an outside host's. The lookup of a Service that doesn't exist is logged too. */
export function isOutsideName(name: string): boolean {
  return name.includes(".") && !/\.svc(?:\.|$)/.test(name);
}

/**
 * Whether a name is that of one of these Services, or of a StatefulSet's pod behind a headless one.
 * While such a pod is away, a resolver goes on to try its name outside the cluster's domain.
 */
export function isServiceName(name: string, services: readonly Service[]): boolean {
  const short = name.replace(/\.svc(?:\..*)?$/, "");
  const afterPod = /^[^.]+-\d+\.(.+)$/.exec(short)?.[1];
  return services.some(({ metadata, spec }) =>
    [metadata.name, `${metadata.name}.${metadata.namespace}`].some(
      (own) => own === short || (own === afterPod && spec?.clusterIP === "None"),
    ),
  );
}
