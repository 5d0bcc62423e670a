import { expect, test } from "vitest";
import type { TeamRequest } from "../../../core/application/team-requests.ts";
import { serviceParams } from "../../../probes/kinds/service.ts";
import type { Backend } from "./backends.ts";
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

function choose(requests: readonly TeamRequest[], spec = {}) {
  const login = { method: "POST", path: "/login", service: "auth" } as const;
  const backends = [backend("auth"), backend("web", spec)];
  return listTeamChoices([{ workload: "shop/web", login, requests }], backends, params).flatMap(
    ({ request }) => ("subject" in request ? request : []),
  );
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
