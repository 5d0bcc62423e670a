import { expect, test } from "vitest";
import { fakeKube } from "../../../test/support/fake-kube.ts";
import { serviceParams } from "../kinds/service.ts";
import { describeRequest } from "../request/fields.ts";
import { searchNames } from "./cluster-dns.ts";
import { findDestinations } from "./find.ts";
import { findPlaces, refuseTraffic } from "./pod.ts";

const { signal } = new AbortController();
const READY = { conditions: [{ type: "Ready", status: "True" }] };

function shop() {
  const kube = fakeKube();
  const add = (
    name: string,
    {
      port = 80,
      page = {},
      nodeName = "a",
      status = READY,
      spec = {},
      namespace = "shop",
      containerPort = 8080,
      beside = [] as object[],
    } = {},
  ) => {
    const labels = { app: name };
    const containers = [
      { name, ports: [{ name: "web", containerPort }], readinessProbe: page },
      ...beside,
    ];
    kube.put("pods", {
      metadata: { namespace, name, labels },
      spec: { nodeName, containers },
      status,
    } as never);
    kube.put("services", {
      metadata: { namespace, name },
      spec: { selector: labels, ports: [{ port, targetPort: "web" }], ...spec },
    } as never);
  };
  add("web", { page: { httpGet: { path: "/ready", port: 8080 } } });
  add("cache", { port: 6379, nodeName: "b" });
  add("admin-port", { page: { httpGet: { path: "/shutdown", port: 9000 } } });
  add("mysql", { port: 3306 });
  add("db", { containerPort: 3306 });
  add("exporter", { spec: { ports: [{ name: "metrics", port: 9100 }] } });
  add("meshed", { beside: [{ name: "istio-proxy" }] });
  add("sticky", { spec: { sessionAffinity: "ClientIP" } });
  kube.put("pods", {
    metadata: { namespace: "shop", name: "sticky-2", labels: { app: "sticky" } },
    status: READY,
  } as never);
  add("zonal", { namespace: "kube-system", spec: { trafficDistribution: "PreferClose" } });
  add("headless", { spec: { clusterIP: "None" } });
  add("broken", { status: { conditions: [] } });
  add("dns", { namespace: "kube-system" });
  const ask = async (params: object, hit: readonly string[] = []) =>
    (await findDestinations(kube, serviceParams.parse(params), new Set(hit), signal)).asked.map(
      ({ settings }) => describeRequest(settings),
    );
  return { kube, ask };
}

test("discovered Services are probed by readiness page or bare connection, affected ones first", async () => {
  expect(await shop().ask({}, ["b"])).toEqual([
    "TCP cache.shop.svc:6379",
    "TCP admin-port.shop.svc:80",
    "GET http://web.shop.svc/ready",
  ]);
});

test.each([
  [{ service: "shop/web", path: "/cart" }, "GET http://web.shop.svc/cart"],
  [{ service: "cache", namespace: "shop" }, "TCP cache.shop.svc:6379"],
  [{ service: "shop/exporter:metrics" }, "TCP exporter.shop.svc:9100"],
  [{ service: "shop/meshed", path: "/" }, "GET http://meshed.shop.svc/"],
  [{ service: "shop/headless" }, "TCP headless.shop.svc:8080"],
  [{ service: "shop/web", url: "https://shop.test/?key=1" }, "GET https://shop.test/"],
])("%j sends %s", async (params, request) => {
  expect(await shop().ask(params)).toEqual([request]);
});

test.each([
  [{ service: "shop/gone" }, 'there is no Service "shop/gone"'],
  [{ service: "shop/broken" }, "has no ready pod"],
  [{ service: "shop/web:81" }, "does not match any of the Service's TCP ports"],
  [{ service: "shop/mysql" }, "may block the probe"],
  [{ service: "shop/db" }, "may block the probe"],
  [{ service: "shop/meshed" }, "a service mesh proxy accepts connections"],
  [{ service: "shop/sticky", path: "/" }, "pins each client to one pod"],
  [{ service: "web" }, "names no namespace"],
  [{ namespace: "empty" }, "no Service with a ClusterIP"],
  [{ method: "DELETE" }, 'the probe\'s "method" setting needs an HTTP endpoint'],
  [{ service: "shop/web", body: "x" }, 'the probe\'s "body" setting needs an HTTP endpoint'],
])("%j is refused: %s", async (params, why) => {
  await expect(shop().ask(params)).rejects.toThrow(why);
});

test.each([
  [{}, ["http://admin-port.shop.svc:80/", undefined, "http://web.shop.svc/"]],
  [{ service: "shop/web" }, ["http://web.shop.svc/"]],
  [{ service: "shop/web", path: "/ready" }, [undefined]],
])("%j offers the front pages %j", async (params, pages) => {
  const found = await findDestinations(shop().kube, serviceParams.parse(params), new Set(), signal);
  expect(found.asked.map(({ frontPage }) => frontPage?.url)).toEqual(pages);
});

test("unsuitable Services are listed with a reason, and zone-preferring ones are flagged", async () => {
  const find = async (params: object) =>
    findDestinations(shop().kube, serviceParams.parse(params), new Set(), signal);
  expect((await find({})).objections.map(({ message }) => /shop\/\w+/.exec(message)?.[0])).toEqual([
    "shop/db",
    "shop/meshed",
    "shop/mysql",
    "shop/sticky",
  ]);
  expect((await find({ namespace: "kube-system" })).asked.map(({ isZonal }) => isZonal)).toEqual([
    false,
    true,
  ]);
});

test("probing pods are placed on ready nodes that the drill spares", async () => {
  const { kube } = shop();
  const nodes = {
    a1: {},
    a2: {},
    b1: {},
    b2: { unschedulable: true },
    c1: { taints: [{ key: "gpu", effect: "NoSchedule" }] },
  };
  for (const [name, spec] of Object.entries(nodes))
    kube.put("nodes", {
      metadata: { name, labels: { "topology.kubernetes.io/zone": name[0] } },
      spec,
      status: READY,
    } as never);
  const places = async (zones: string, ...hit: readonly string[]) =>
    findPlaces(kube, serviceParams.parse({ zones }), new Set(hit), signal);
  expect(await places("one", "a1")).toEqual([{ zone: null, nodes: ["a2", "b1"] }]);
  expect((await places("each", "a1")).map(({ zone }) => zone)).toEqual(["a", "b"]);
  await expect(places("one", "a1", "a2", "b1")).rejects.toThrow(
    "no node outside the drill's blast radius",
  );
});

test("labels that would draw real requests to the probing pod are refused", async () => {
  const kube = { ...shop().kube, canaries: { namespace: "shop" } } as never as ReturnType<
    typeof shop
  >["kube"];
  kube.put("services", {
    metadata: { namespace: "shop", name: "peers" },
    spec: { selector: { app: "db" }, publishNotReadyAddresses: true },
  } as never);
  const check = async (app: string) =>
    refuseTraffic(kube, serviceParams.parse({ labels: { app } }), signal);
  await check("web");
  await expect(check("db")).rejects.toThrow('Service "shop/peers", which would send real requests');
});

test("names are searched in the order of resolv.conf", () => {
  const conf =
    "search shop.svc.cluster.local cluster.local\nnameserver 10.96.0.10\noptions ndots:2\n";
  expect(searchNames("web.shop", conf)).toEqual([
    "web.shop.shop.svc.cluster.local",
    "web.shop.cluster.local",
    "web.shop",
  ]);
  expect(searchNames("a.b.test", conf)[0]).toBe("a.b.test");
  expect(searchNames("web.", conf)).toEqual(["web."]);
});
