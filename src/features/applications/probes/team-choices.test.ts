import { expect, test } from "vitest";
import type { TeamRequest } from "../../../core/application/team-requests.ts";
import { serviceParams } from "../../../probes/kinds/service.ts";
import type { Backend } from "./backends.ts";
import type { Rule } from "./routes/rule.ts";
import { listTeamChoices, matchWorkloads } from "./team-choices.ts";

const GET: TeamRequest = { method: "GET", path: "/a", isWrite: false, everyMs: 200 };
const params = serviceParams.parse({ method: "PUT", body: "the probe's own" });

function backend(name: string, spec = {}): Backend {
  const ports = [
    { name: "grpc", port: 9000 },
    { name: "http", port: 80 },
    { name: "api", port: 81 },
  ];
  return {
    name: `shop/${name}`,
    service: { metadata: { namespace: "shop", name }, spec: { ports, ...spec } },
    pods: [{ metadata: { name: "a" } }, { metadata: { name: "b" } }],
    workloads: [`shop/${name}`],
    purpose: "clients",
  };
}

function choose(requests: readonly TeamRequest[], spec = {}, rules: readonly Rule[] = []) {
  const login = { method: "POST", path: "/login", service: "auth" } as const;
  const backends = [backend("auth"), backend("web", spec)];
  return listTeamChoices(
    [{ workload: "shop/web", login, requests }],
    backends,
    rules,
    params,
  ).flatMap(({ request }) => ("subject" in request ? request : []));
}

test("requests go to the workload's HTTP port, and its login may go to another workload", () => {
  const team = { login: { settings: { url: "http://auth.shop.svc:80/login" } } };
  expect(choose([GET, { ...GET, path: "/a?b", service: "web:api" }])).toMatchObject([
    {
      subject: "shop/web (GET /a)",
      settings: { url: "http://web.shop.svc:80/a", body: undefined, redirectsTo: null, team },
    },
    { subject: "shop/web (GET /a #2)", settings: { url: "http://web.shop.svc:81/a?b" } },
  ]);
});

test.each([
  [{ service: "auth" }, {}, "can't use the Service"],
  [{}, { sessionAffinity: "ClientIP" }, "pins each client"],
  [{}, { clusterIP: "None" }, "headless"],
])("a request with %j to a Service with %j is refused", (fields, spec, message) => {
  expect(() => choose([{ ...GET, ...fields }], spec)).toThrow(message);
});

test("a name must not send a password to a namesake in another namespace", () => {
  const [names, requests] = [["shop/web", "bank/web"], [GET]];
  expect(() => matchWorkloads({ web: { requests } }, names)).toThrow("several workloads");
  expect(matchWorkloads({ "shop/web": { requests } }, names)).toEqual([
    { workload: "shop/web", requests },
  ]);
});

test("a more exact entry without requests doesn't hide them", () => {
  const settings = { web: { requests: [GET] }, "shop/web": {} };
  expect(matchWorkloads(settings, ["shop/web"])[0]?.requests).toEqual([GET]);
});

function route(fields: Partial<Rule>): Rule {
  const { service, pods } = backend("traefik");
  const controller = { workload: "shop/traefik", service, pods };
  return {
    route: "Ingress shop/web",
    controllerPorts: [{ controller, port: { port: 80 }, scheme: "http" }],
    hasRateLimit: false,
    host: "shop.test",
    path: "/",
    match: "prefix",
    backends: [{ service: "shop/web", port: 80 }],
    ...fields,
  };
}

test.each<[Partial<TeamRequest>, Partial<Rule>, string | null]>([
  [{}, {}, "/a"],
  [{ path: "/a?b=c" }, { path: "/shop", rewrite: "/" }, "/shop/a?b=c"],
  [{}, { path: "/other" }, null],
  [{}, { backends: [{ service: "shop/web", port: 81 }] }, null],
  [{ method: "POST", isWrite: true }, {}, null],
  [{ status: 404 }, {}, null],
])("a request with %j and a route with %j enters at %s", (fields, rule, path) => {
  const [, ...routed] = choose([{ ...GET, ...fields }], {}, [route(rule)]);
  const expected = {
    subject: "Ingress shop/web to shop/web (GET /a)",
    settings: { url: `http://traefik.shop.svc:80${path}`, host: "shop.test" },
    route: { name: "Ingress shop/web", controller: "shop/traefik" },
  };
  expect(routed).toMatchObject(path === null ? [] : [expected]);
});
