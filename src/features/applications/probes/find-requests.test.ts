// The shapes of Services, pods and classes are those of the products' own charts.
import { expect, test } from "vitest";
import { fakeKube } from "../../../../test/support/fake-kube.ts";
import type { KubeClient } from "../../../core/kube/client.ts";
import type { KubeObject, KubeResource } from "../../../core/kube/objects.ts";
import { KubeError } from "../../../core/kube/status.ts";
import { serviceParams } from "../../../probes/kinds/service.ts";
import { findDestinations } from "../../../probes/service/find.ts";
import type { Placement } from "../../../probes/service/place.ts";
import type { Destination } from "../../../probes/service/requests.ts";
import { say } from "../../../text/say.ts";
import { describeWatched } from "../runner/describe-watched.ts";

type Entry = readonly [KubeResource, KubeObject];

const POD_NAME = "statefulset.kubernetes.io/pod-name";

function object(resource: KubeResource, name: string, rest: object, metadata = {}): Entry {
  return [resource, { metadata: { name, namespace: "shop", ...metadata }, ...rest }];
}

function pods(app: string, container = {}, roles = ["primary", "replica"]): Entry[] {
  const conditions = [{ type: "Ready", status: "True" }];
  const ownerReferences = [{ kind: "StatefulSet", name: app, controller: true }];
  return roles.map((role, n) =>
    object(
      "pods",
      `${app}-${n}`,
      { spec: { containers: [container] }, status: { conditions, podIP: `${app}.${n}` } },
      { labels: { app, role, [POD_NAME]: `${app}-${n}` }, ownerReferences },
    ),
  );
}

/** Selects by the name's first word. `ports` are "NAME:PORT[:TARGET]", with spaces between. */
function service(name: string, ports: string, spec = {}, labels = {}): Entry {
  const parsed = ports.split(" ").map((each) => {
    const [portName, port, target = port] = each.split(":");
    return { name: portName, port: Number(port), targetPort: Number(target) };
  });
  return object(
    "services",
    name,
    { spec: { selector: { app: name.split("-")[0] }, ports: parsed, ...spec } },
    { labels },
  );
}

function to(name: string, path = "/", pathType = "Prefix") {
  return { path, pathType, backend: { service: { name, port: { number: 80 } } } };
}

function ingress(spec = {}, annotations = {}, paths = [to("web")]): Entry {
  return object(
    "ingresses",
    "web",
    { spec: { rules: [{ host: "shop.test", http: { paths } }], ...spec } },
    { annotations },
  );
}

const WEB = [
  ...pods("web", { image: "nginx:1", livenessProbe: { httpGet: { path: "/live", port: 80 } } }),
  service("web", "http:80"),
];
const TRAEFIK = [
  ...pods("edge", { image: "docker.io/traefik:v3" }),
  service("edge", "traefik:8080 web:80:8000 websecure:443:8443"),
];
const ROUTE = "Ingress shop/web";

async function find(entries: readonly Entry[], settings = {}, routeStatus?: number) {
  const kube = fakeKube();
  for (const entry of entries) kube.put(...entry);
  const list: KubeClient["list"] = async (resource, query, signal) => {
    if (routeStatus === undefined || !resource.startsWith("httproutes"))
      return kube.list(resource, query, signal);
    throw new KubeError("KUBE_CALL_FAILED", say`not found`, {
      code: routeStatus,
      reason: "",
      message: "",
      retryAfterS: null,
      causes: [],
    });
  };
  const params = serviceParams.parse({ workloads: "all", others: true, ...settings });
  const { asked, watched = [] } = await findDestinations(
    { list },
    params,
    new Set(),
    new AbortController().signal,
  );
  const row = (name: string, broken: readonly string[] = []) => {
    const working = asked
      .filter(({ subject }) => !broken.includes(subject))
      .map(
        ({ subject }) => ({ placed: { subject, probe: subject } }) as Placement["working"][number],
      );
    const failing = broken.map((subject) => ({ subject, node: "w-1", why: say`not found` }));
    return watched
      .map((each) => describeWatched(each, { working, failing }))
      .find(({ traits }) => traits.name === `shop/${name}`);
  };
  return { asked: Object.fromEntries(asked.map((each) => [each.subject, each])), row };
}

function listUrls(destination: Destination | undefined): readonly string[] {
  const requests = destination ? [destination.settings, ...(destination.fallbacks ?? [])] : [];
  return requests.map(({ url }) => url.replace(".shop.svc", ""));
}

test.each([
  ["traefik.io/ingress-controller", "traefik:v3", "traefik:8080 web:80:8000"],
  ["k8s.io/ingress-nginx", "ingress-nginx/controller:v1@sha256:0", "https:443 http:80"],
  ["haproxy.org/ingress-controller/haproxy", "haproxytech/kubernetes-ingress", "stat:1024 http:80"],
  [
    "haproxy-ingress.github.io/controller",
    "jcmoraisjr/haproxy-ingress",
    "http-80:80 https-443:443",
  ],
  ["projectcontour.io/contour", "projectcontour/contour:v1", "http:80:8080"],
  ["ingress-controllers.konghq.com/kong", "kong:3", "kong-proxy:80:8000 kong-proxy-tls:443"],
  ["zalando.org/skipper", "teapot/skipper", ":80:9999"],
  ["example.test/edge", "node:24", "http:80"],
])("an Ingress of %s enters through its proxy's port", async (controller, image, ports) => {
  const { asked, row } = await find([
    ...WEB,
    ...pods("edge", { image }),
    service("edge-admission", "https-webhook:443:8443"),
    service("edge-dashboard", "http:80:9000"),
    service("edge-proxy", ports),
    object("ingressclasses", "public", { spec: { controller } }),
    ingress({ ingressClassName: "public" }),
  ]);
  expect(asked[ROUTE]).toMatchObject({
    settings: { url: "http://edge-proxy.shop.svc:80/", host: "shop.test", connection: "mixed" },
    route: { name: ROUTE, controller: "shop/edge" },
  });
  expect(row("web")?.probes).toEqual(["shop/web", ROUTE]);
  expect(row("edge")?.probes).toEqual(["shop/edge-dashboard", "shop/edge-proxy"]);
});

test.each([
  [{ tls: [{ hosts: ["*.test"] }] }, {}],
  [{}, { "traefik.ingress.kubernetes.io/router.entrypoints": "websecure" }],
])("a route with %j %j uses TLS", async (spec, annotations) => {
  const { asked } = await find([...WEB, ...TRAEFIK, ingress(spec, annotations)]);
  expect(listUrls(asked[ROUTE])[0]).toBe("https://edge:443/");
});

test("no request of a route accepts a redirect, a 404 or a bare connection", async () => {
  const { asked } = await find([...WEB, ...TRAEFIK, ingress()]);
  const { settings, fallbacks = [] } = asked[ROUTE] ?? {};
  expect([settings, ...fallbacks].map((each) => each?.status)).toEqual([200, 200, 200, 200]);
});

test.each([
  [to("web", "/cart", "Exact"), undefined, "web=/items", "/cart"],
  [to("web", "/api"), undefined, "web=/api/items?n=1", "/api/items?n=1"],
  [to("web", "/api(/|$)(.*)"), "/$2", "", "/api/"],
  [to("web", "/api(/|$)(.*)"), "/$2", "web=/items", "/api/items"],
  [to("web", "/v[0-9]+/.*"), undefined, "", "/v1/"],
])("%j, rewritten to %s, with paths=%s asks %s", async (path, rewrite, paths, expected) => {
  const annotations = { "nginx.ingress.kubernetes.io/rewrite-target": rewrite };
  const { asked } = await find([...WEB, ...TRAEFIK, ingress({}, annotations, [path])], { paths });
  expect(listUrls(asked[ROUTE])[0]).toBe(`http://edge:80${expected}`);
});

test("a page that another backend would answer is not asked", async () => {
  const { asked } = await find([
    ...WEB,
    ...TRAEFIK,
    ingress({}, {}, [to("web"), to("api", "/live")]),
  ]);
  expect(listUrls(asked[`${ROUTE} (shop/web)`])).toEqual(["http://edge:80/", "https://edge:443/"]);
});

test("a controller is asked only what reaches no backend", async () => {
  const byHost = await find([...WEB, ...TRAEFIK, ingress()]);
  expect(byHost.asked["shop/edge"]?.settings).toMatchObject({
    host: "firedrill.invalid",
    status: 404,
  });
  const catchAll = await find([...WEB, ...TRAEFIK, ingress({ defaultBackend: to("web").backend })]);
  expect(listUrls(catchAll.asked["shop/edge"])).toEqual(["tcp://edge:80"]);
});

test("neither a plain nginx nor another product is taken for a class's controller", async () => {
  const plain = [...pods("nginx", { image: "nginx" }), service("nginx", "http:80")];
  const { row } = await find([
    ...WEB,
    ...TRAEFIK,
    ...plain,
    ingress({}, { "kubernetes.io/ingress.class": "nginx" }),
  ]);
  expect(row("web")).toMatchObject({ probes: ["shop/web"], untested: [{ subject: ROUTE }] });
});

test("a workload is tested as long as its route or its Service answers beforehand", async () => {
  const { row } = await find([...WEB, ...TRAEFIK, ingress()]);
  for (const subject of [ROUTE, "shop/web"]) {
    expect(row("web", [subject])?.untested).toMatchObject([{ subject }]);
    expect(row("web", [subject])?.unasked).toBeUndefined();
  }
  expect(row("web", [ROUTE, "shop/web"])?.unasked).toContain("not found");
});

test.each([
  ["traefik", 8443, TRAEFIK],
  [
    "istio",
    443,
    [
      ...pods("edge"),
      service(
        "edge",
        "status-port:15021 tls:443",
        {},
        { "gateway.networking.k8s.io/gateway-name": "main" },
      ),
    ],
  ],
  [
    "eg",
    443,
    [
      ...pods("edge"),
      service(
        "edge",
        "https-443:443:10443",
        {},
        { "gateway.envoyproxy.io/owning-gateway-name": "main" },
      ),
    ],
  ],
])("an HTTPRoute of class %s enters at its listener", async (gatewayClassName, port, proxy) => {
  const listeners = [{ name: "tls", port, protocol: "HTTPS", hostname: "*.shop.test" }];
  const matches = [
    { method: "POST" },
    { path: { value: "/v2" }, headers: [{ name: "x-beta", value: "1" }] },
  ];
  const rules = [{ matches, backendRefs: [{ name: "web", port: 80 }] }];
  const { asked } = await find([
    ...WEB,
    ...proxy,
    object("gateways.gateway.networking.k8s.io", "main", { spec: { gatewayClassName, listeners } }),
    object("httproutes.gateway.networking.k8s.io", "web", {
      spec: { parentRefs: [{ name: "main" }], rules },
    }),
  ]);
  expect(asked["HTTPRoute shop/web"]?.settings).toMatchObject({
    url: "https://edge.shop.svc:443/v2",
    host: "firedrill.shop.test",
    headers: { "x-beta": "1" },
  });
});

test("a Gateway is entered at its proxy, though its control plane has the same label", async () => {
  const owner = { "gateway.networking.k8s.io/gateway-name": "main" };
  const listeners = [{ name: "http", port: 80, protocol: "HTTP" }];
  const { asked } = await find([
    ...WEB,
    ...pods("contour"),
    service("contour-main", "xds:8001", {}, owner),
    ...pods("envoy"),
    service("envoy-main", "http-80:80:8080", {}, owner),
    object("gateways.gateway.networking.k8s.io", "main", {
      spec: { gatewayClassName: "contour", listeners },
    }),
    object("httproutes.gateway.networking.k8s.io", "web", {
      spec: {
        parentRefs: [{ name: "main" }],
        rules: [{ backendRefs: [{ name: "web", port: 80 }] }],
      },
    }),
  ]);
  expect(listUrls(asked["HTTPRoute shop/web"])[0]).toBe("http://envoy-main:80/");
});

test.each([
  ["nginx.ingress.kubernetes.io/limit-rps", "10", false],
  ["nginx.ingress.kubernetes.io/limit-rps", "500", true],
  ["nginx.ingress.kubernetes.io/limit-rpm", "500", false],
  ["nginx.ingress.kubernetes.io/limit-rpm", "0", true],
  ["haproxy.org/rate-limit-requests", "500", false],
  ["konghq.com/plugins", "cors,rate-limiting", false],
  ["traefik.ingress.kubernetes.io/router.middlewares", "shop-ratelimit@kubernetescrd", false],
  ["traefik.ingress.kubernetes.io/router.middlewares", "shop-gzip@kubernetescrd", true],
])("a route with %s: %s is asked: %s", async (key, value, isAsked) => {
  const { asked } = await find([...WEB, ...TRAEFIK, ingress({}, { [key]: value })]);
  expect(ROUTE in asked).toBe(isAsked);
});

test.each([
  [{}, false],
  [{ preStop: { sleep: { seconds: 5 } } }, true],
])("with the hooks %j, a route may ask the readiness page: %s", async (lifecycle, isAsked) => {
  const web = pods("web", { lifecycle, readinessProbe: { httpGet: { path: "/ready", port: 80 } } });
  const { asked } = await find([...web, service("web", "http:80"), ...TRAEFIK, ingress()]);
  expect(listUrls(asked[ROUTE]).includes("http://edge:80/ready")).toBe(isAsked);
});

test("a controller's ports may be named after their numbers", async () => {
  const edge = [
    ...pods("edge", { image: "haproxy-ingress" }),
    service("edge", "http-81:81 https-444:444"),
  ];
  const { asked } = await find([...WEB, ...edge, ingress()]);
  expect(listUrls(asked[ROUTE])[0]).toBe("http://edge:81/");
});

test("a controller's Service that forwards MySQL is not a port for users", async () => {
  const forwarder = service("edge-tcp", "3306-tcp:3306", { type: "LoadBalancer" });
  const { asked } = await find([...WEB, ...TRAEFIK, forwarder, ingress()]);
  expect(Object.values(asked).flatMap(listUrls).join()).not.toContain("3306");
  expect(listUrls(asked[ROUTE])[0]).toBe("http://edge:80/");
});

test("a controller that may get no bare connection is asked for its front page", async () => {
  const { asked } = await find([
    ...WEB,
    ...pods("edge", { image: "traefik" }),
    service("edge", "web:80 ssh:22"),
    ingress({ defaultBackend: to("web").backend }),
  ]);
  expect(listUrls(asked["shop/edge"])[0]).toBe("http://edge:80/");
});

test("absent routes are no gap, and forbidden ones refuse nothing", async () => {
  expect((await find(WEB, {}, 404)).row("web")?.untested).toBeUndefined();
  expect((await find(WEB, {}, 403)).row("web")?.untested).toHaveLength(1);
});

test("a probe without `others` sends nothing through a route", async () => {
  const { asked } = await find([...WEB, ...TRAEFIK, ingress()], { others: false });
  expect(Object.keys(asked)).toEqual(["shop/edge", "shop/web"]);
});

const HEADLESS = service("db-headless", ":6379", { clusterIP: "None" });
const byPod = (name: string, n: number) =>
  service(name, ":6379", { selector: { [POD_NAME]: `db-${n}` } });
const byRole = (name: string, role: string) =>
  service(name, ":5432", { selector: { app: "db", role } });
const MEMBERS = [0, 1, 2].map((n) => byPod(`db-announce-${n}`, n));

test.each([
  ["members", [service("db", ":6379"), HEADLESS, ...MEMBERS], ["shop/db"]],
  ["only members", [HEADLESS, ...MEMBERS], []],
  ["a primary by name", [byPod("db-primary", 0), ...MEMBERS], ["shop/db-primary"]],
  [
    "roles",
    [byRole("db-rw", "primary"), byRole("db-ro", "replica"), byRole("db-none", "standby")],
    ["shop/db-rw"],
  ],
  ["peers and metrics", [service("db", "raft:7000"), service("db-metrics", "http:9121")], []],
  ["the same port", [service("db", ":6379"), service("db-public", ":7000:6379")], ["shop/db"]],
  ["two protocols", [service("db", "grpc:9000 http:80")], ["shop/db", "shop/db:9000"]],
  [
    "no selector",
    [
      service("db", ":5432", { selector: undefined }),
      object(
        "endpointslices",
        "db",
        { endpoints: [{ addresses: ["db.0"] }] },
        { labels: { "kubernetes.io/service-name": "db" } },
      ),
    ],
    ["shop/db"],
  ],
])("of Services with %s, only the clients' are asked", async (_name, services, probes) => {
  const row = (await find([...pods("db"), ...services])).row("db");
  expect([row?.probes, row?.unasked]).toEqual([probes, undefined]);
});

test("a headless Service is asked only in front of a single pod", async () => {
  expect((await find([...pods("db", {}, ["primary"]), HEADLESS])).row("db")?.probes).toHaveLength(
    1,
  );
  expect((await find([...WEB, ...pods("db"), HEADLESS])).row("db")?.unasked).toContain("headless");
});

test.each([
  [":5432", {}, "postgres://db:5432"],
  [":7", { image: "bitnami/valkey:8" }, "redis://db:7"],
  [":7", { image: "redis-commander" }, "http://db:7/"],
  [":7", { readinessProbe: { exec: { command: ["pg_isready"] } } }, "postgres://db:7"],
  [":80:7", { readinessProbe: { grpc: { port: 7, service: "cart" } } }, "grpc://db:80/cart"],
  [
    ":7",
    { livenessProbe: { exec: { command: ["/grpc_health_probe", "-addr=:7"] } } },
    "grpc://db:7/",
  ],
  ["amqp:5672", {}, "tcp://db:5672"],
])("port %s of %j gets %s, and a bare connection last", async (ports, container, url) => {
  const urls = listUrls(
    (await find([...pods("db", container), service("db", ports)])).asked["shop/db"],
  );
  expect([urls[0], urls.at(-1)]).toEqual([url, expect.stringMatching(/^tcp:/)]);
});

test.each([
  [":3000", { image: "todo-mysql-api" }],
  [":3000", { readinessProbe: { exec: { command: ["pg_isready", "-h", "db"] } } }],
  ["api:3000 grpc:9000", {}],
])("an application with ports %s and %j can still get HTTP", async (ports, container) => {
  const { asked } = await find([...pods("app", container), service("app", ports)]);
  expect(listUrls(asked["shop/app"])).toContain("http://app:3000/");
});

test.each([
  [":7", { image: "mariadb:11" }],
  [":7", { image: "bitnami/mariadb-galera" }],
  [":7", { image: "rhel9/mysql-80" }],
  [":7", { image: "mysql/community-server" }],
  [":7", { livenessProbe: { exec: { command: ["mysqladmin", "ping"] } } }],
  ["rw:6446", {}],
  ["proxy:6033", {}],
])("MySQL on %s of %j gets no connection", async (ports, container) => {
  const { row } = await find([...pods("db", container), service("db", ports)]);
  expect(row("db")).toMatchObject({
    probes: [],
    isWorker: true,
    untested: [{ subject: "shop/db" }],
  });
});

test("a route beyond the limit is not tested, and displaces no Service", async () => {
  const more = Array.from({ length: 18 }, (_, n) => [...pods(`x${n}`), service(`x${n}`, ":80")]);
  const { asked, row } = await find([...WEB, ...TRAEFIK, ingress(), ...more.flat()]);
  expect(Object.keys(asked)).toHaveLength(20);
  expect(row("web")?.untested).toMatchObject([{ subject: ROUTE }]);
});

test("beside a selected worker, onlookers are asked and left-out workloads are not", async () => {
  const { asked, row } = await find([...WEB, ...TRAEFIK, ...pods("worker")], {
    workloads: "worker,-edge",
  });
  expect(Object.values(asked)).toMatchObject([{ subject: "shop/web", isOnlooker: true }]);
  expect(row("worker")).toMatchObject({ role: "target", isWorker: true });
  expect(row("edge")).toMatchObject({ role: "left-out", probes: [] });
});

test("a server whose probes name no page is asked for the usual health pages before its 404", async () => {
  const { asked } = await find([...pods("store"), service("store", "client:2379")]);
  expect(listUrls(asked["shop/store"]).map((url) => new URL(url).pathname)).toEqual([
    "/",
    "/health",
    "/healthz",
    "/",
    "",
  ]);
});

test.each([
  [{}, true],
  [{ "topology.kubernetes.io/zone": "a" }, false],
])(
  "PreferSameNode is asked from a node without its pods, labelled %o: %s",
  async (zone, isAsked) => {
    const { asked } = await find(
      [
        ...WEB,
        ...pods("near"),
        service("near", "http:80", { trafficDistribution: "PreferSameNode" }),
        ["nodes", { metadata: { name: "cp", labels: { role: "cp", ...zone } } }],
      ],
      { preferNodes: "role=cp" },
    );
    expect("shop/near" in asked).toBe(isAsked);
  },
);

const CALLS_API = { env: [{ name: "API", value: "api.shop:80" }] };

test.each([
  ["names another Service", CALLS_API, "node", "", true],
  ["may name it in a ConfigMap", { envFrom: [{ configMapRef: {} }] }, "node", "", true],
  ["is a store", { image: "minio" }, "node", "", true],
  ["runs beside a store", {}, "redis", "", true],
  ["only has its name in a path", { args: ["--base=/api"] }, "node", "", undefined],
  ["has a page that the team named", CALLS_API, "node", "web=/cart", undefined],
])("whether a workload needs a page if it %s", async (_name, container, image, paths, needs) => {
  const { row } = await find(
    [
      ...pods("web", container),
      service("web", "http:80"),
      ...pods("api", { image }),
      service("api", "http:80"),
    ],
    { paths },
  );
  expect(row("web")?.needsPage).toBe(needs);
});
