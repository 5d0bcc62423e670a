import { expect, test } from "vitest";
import { parseAllowedHost } from "../../../../../core/application/allowed-host.ts";
import {
  isOutsideName,
  isServiceName,
  readBlockedNames,
  writeAddressRules,
  writeCorefile,
  writeLookupRules,
} from "./rules.ts";

const API = { host: "api.acme.test", port: 443, addresses: ["192.0.2.1", "192.0.2.2"] };

test.each([
  "api.acme.test",
  "a:0",
  "a:65536",
  "https://a:443",
  "a b:1",
  "a accept\n:1",
  "*.a:1",
  "[::1]:1",
])("%j is not an allowed host", (text) => expect(parseAllowedHost(text)).toBeNull());

test("an allowed host opens only its own port", () => {
  expect(parseAllowedHost("API.acme.test:443")).toEqual({ host: API.host, port: 443 });
  expect(writeAddressRules([API])).toBe(
    "ip daddr { 192.0.2.1, 192.0.2.2 } meta l4proto { tcp, udp } th dport 443 accept",
  );
});

test("a lookup must match the whole name, up to its end", () => {
  expect(writeLookupRules(["192.0.2.1", "a.bc"])).toBe(
    "meta l4proto udp @th,160,48 0x016102626300 accept",
  );
  expect(writeLookupRules(["a".repeat(16)])).toMatch(
    /@th,160,128 0x10(?:61){15} @th,288,16 0x6100 accept/,
  );
});

test("CoreDNS answers for allowed hosts and stand-ins, and forwards nothing", () => {
  const text = writeCorefile("k8s.test", {
    hosts: [API, { ...API, port: 80 }],
    redirects: new Map([["db.acme.test", "db.shop"]]),
    searchDomains: [""],
  });
  expect(text.match(/^\S.*(?= \{)/gm)).toEqual([
    "k8s.test:53 in-addr.arpa:53 ip6.arpa:53",
    "api.acme.test:53",
    "db.acme.test:53",
    ".:53",
  ]);
  expect(text).toContain("CNAME db.shop.svc.k8s.test.");
  expect(text).not.toContain("forward");
});

test("a search for a name that CoreDNS answers is not logged as a blocked call", () => {
  const text = writeCorefile("k8s.test", {
    hosts: [API],
    redirects: new Map([["db.corp.test", "db.shop"]]),
    searchDomains: ["Cloud.test.", "corp.test", "corp.test", ".", "svc.k8s.test"],
  });
  const denied = text.match(/^\S+(?=:53 \{\n {2}template ANY ANY \{\n {4}rcode NXDOMAIN)/gm);
  expect(denied).toEqual([
    ...["k8s.test", "api.acme.test", "db.corp.test"].flatMap((name) => [
      `${name}.cloud.test`,
      `${name}.corp.test`,
    ]),
    "db.cloud.test",
  ]);
});

test("a stand-in above a search domain does not answer every search", () => {
  const text = writeCorefile("k8s.test", {
    hosts: [],
    redirects: new Map([["acme.test", "site.shop"]]),
    searchDomains: ["corp.acme.test"],
  });
  expect(text).toContain(
    '\nacme.test:53 {\n  template ANY ANY {\n    match "[.]corp[.]acme[.]test[.]$"\n    fallthrough\n    rcode NXDOMAIN',
  );
});

test("a blocked name is listed once, without the machine's search domains", () => {
  const log = ["db.acme.test.corp.test.", "DB.acme.test.", "db.acme.test.", "cache."].map(
    (name) => `[INFO] blocked ${name}`,
  );
  expect(readBlockedNames(["CoreDNS-1.12", ...log].join("\n"))).toEqual(["db.acme.test", "cache"]);
});

test("a Service that doesn't exist is not an outside host", () => {
  const names = ["db", "db.shop.svc", "db.shop.svc.cluster.local.corp.test", "pay.example.test"];
  expect(names.filter(isOutsideName)).toEqual(["pay.example.test"]);
});

test("the names of a Service and of its absent pod are not blocked calls", () => {
  const services = [
    { metadata: { name: "peers", namespace: "shop" }, spec: { clusterIP: "None" } },
    { metadata: { name: "app", namespace: "shop" }, spec: { clusterIP: "10.96.0.7" } },
  ];
  const own = ["peers", "app.shop", "db-0.peers", "db-1.peers.shop", "db-0.peers.shop.svc.a.test"];
  const others = ["cache", "pay.app", "pay-1.app", "pay.peers", "app.test", "db-0.peers.test"];
  expect([...own, ...others].filter((name) => isServiceName(name, services))).toEqual(own);
});
