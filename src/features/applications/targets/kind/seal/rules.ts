// Writes the exceptions to a cluster's seal, for the nodes' packet filter and for CoreDNS.

import { isIPv4 } from "node:net";
import type { AllowedHost } from "../../../../../core/application/allowed-host.ts";
import type { Service } from "../../../../../core/kube/objects.ts";

export interface ResolvedHost extends AllowedHost {
  readonly addresses: readonly string[];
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
 * hosts and for stand-ins, and logs every other name. `redirects` lead from a host to a Service.
 */
export function writeCorefile(
  domain: string,
  hosts: readonly ResolvedHost[],
  redirects: ReadonlyMap<string, string>,
): string {
  const named = hosts.filter(({ host }) => !isIPv4(host) && !redirects.has(host));
  const listed = [...Map.groupBy(named, ({ host }) => host)].map(([host, [first]]) => [
    `${host}:53 {`,
    "  hosts /dev/null {",
    ...(first?.addresses ?? []).map((address) => `    ${address} ${host}`),
    "  }",
    "}",
  ]);
  const redirected = [...redirects].map(([host, service]) => [
    `${host}:53 {`,
    "  template IN ANY {",
    `    answer "{{ .Name }} 30 IN CNAME ${service}.svc.${domain}."`,
    "  }",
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
    ".:53 {",
    '  log . "blocked {name}"',
    "  template ANY ANY {",
    "    rcode NXDOMAIN",
    "  }",
    "}",
    "",
  ].join("\n");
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
