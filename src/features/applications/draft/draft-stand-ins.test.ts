import { expect, test } from "vitest";
import { messageText } from "../../../text/say.ts";
import { listAllObjects, splitDocuments } from "../deploy/documents.ts";
import { findMissing } from "../deploy/missing/find-missing.ts";
import { resolveSource } from "../deploy/render.ts";
import { readCompose } from "./compose.ts";
import { draftStandIns } from "./draft-stand-ins.ts";
import { buildCommand, guessImages } from "./images.ts";
import type { Repository } from "./repository.ts";

const source = (text: string) => ({
  ...resolveSource({ path: "a.yaml", namespace: "shop", release: null, values: [], set: [] }, "/"),
  ...splitDocuments(text, "a.yaml"),
  secrets: [],
});
const object = (kind: string, name: string, rest = {}, apiVersion = "v1") => ({
  apiVersion,
  kind,
  metadata: { name },
  ...rest,
});
const web = (container: object, spec = {}) =>
  object(
    "Deployment",
    "web",
    { spec: { template: { spec: { containers: [{ image: "web", ...container }], ...spec } } } },
    "apps/v1",
  );
const fromSecret = (name: string, more = {}) => ({
  name,
  valueFrom: { secretKeyRef: { name: "s", key: name.toLowerCase(), ...more } },
});
const IMPORT = { envFrom: [{ secretRef: { name: "s" } }] };

function draft(objects: readonly object[], repository: Partial<Repository> = {}) {
  const own = source(objects.map((each) => JSON.stringify(each)).join("\n---\n"));
  const { files, problems } = draftStandIns([own], {
    dockerfiles: [],
    compose: [],
    examples: new Map(),
    dependencies: "",
    ...repository,
  });
  const text = files.map((file) => file.text).join("---\n");
  const drafted = { ...source(text), isStandIn: true as const };
  const all = listAllObjects(drafted.documents);
  const sources = all.length === 0 ? [own] : [drafted, own];
  const missing = findMissing(sources, {
    kubeVersion: null,
    kindConfig: "",
    images: [],
    isUpgrade: false,
  });
  return {
    text,
    names: all.map(({ kind, metadata }) => `${kind} ${metadata.name}`),
    secret: all.find(({ kind }) => kind === "Secret")?.["stringData"],
    hosts: all.find(({ kind }) => kind === "Service")?.metadata.annotations?.[
      "firedrill.dev/hosts"
    ],
    open: [...problems, ...missing.filter(({ isCertain }) => isCertain)].map(({ what }) =>
      messageText(what),
    ),
  };
}

test("a missing Secret leads to an empty database, with the login that the manifests fix", () => {
  const env = [
    fromSecret("DB_HOST"),
    fromSecret("DB_PASSWORD"),
    fromSecret("API_TOKEN"),
    { name: "DB_USER", value: "rails" },
  ];
  const { secret, text, names, open } = draft([web({ env })]);
  expect(secret).toEqual({
    db_host: "stand-in-postgres.shop",
    db_password: "firedrill-test",
    api_token: "0123".repeat(16),
  });
  expect(text).toMatch(/POSTGRES_USER\s+value: rails/);
  expect(text).toMatch(/db_host: \S+ # guessed/);
  expect(names).toContain("Deployment stand-in-postgres");
  expect(open).toEqual([]);
});

test.each([
  ["DATABASE_URL", {}, "postgresql://app:firedrill-test@stand-in-postgres.shop:5432/app"],
  [
    "DATABASE_URL",
    { dependencies: '"mysql2": "3"' },
    "mysql://app:firedrill-test@stand-in-mysql.shop:3306/app",
  ],
  ["DATABASE_URL", { dependencies: '"mongoose": "8"' }, "http://stand-in.invalid"],
  [
    "DATABASE_URL",
    { examples: new Map([["DATABASE_URL", "postgresql+asyncpg://a@b/c"]]) },
    expect.stringMatching(/^postgresql\+asyncpg:\/\/app:/),
  ],
  [
    "SPRING_DATASOURCE_URL",
    {},
    "jdbc:postgresql://stand-in-postgres.shop:5432/app?user=app&password=firedrill-test",
  ],
  [
    "DATABASE_URL",
    { dependencies: "github.com/lib/pq v1" },
    expect.stringMatching(/\?sslmode=disable$/),
  ],
  ["REDIS_URL", {}, "redis://stand-in-redis.shop:6379/0"],
  ["MONGO_DB_HOST", {}, "stand-in.invalid"],
])("%s with %j becomes %s", (name, repository, value) => {
  expect(draft([web({ env: [fromSecret(name)] })], repository).secret).toEqual({
    [name.toLowerCase()]: value,
  });
});

test("a host that the manifests fix is taken over, without its password", () => {
  const { hosts, text } = draft([
    web({ env: [{ name: "STORE", value: "postgres://shop:hunter2@db.acme.test:6432/orders" }] }),
  ]);
  expect(hosts).toBe("db.acme.test");
  expect(text).toMatch(/POSTGRES_DB\s+value: orders.*port: 6432/s);
  expect(text).not.toContain("hunter2");
});

test.each([
  ["DB_HOST", "$(ORDERS_DB_SERVICE_HOST)", "Service orders-db", []],
  ["DATABASE_URL", "", "Service stand-in-postgres", ["DATABASE_URL is empty in your manifests"]],
  [
    "ELASTIC_HOST",
    "es.acme.test",
    undefined,
    [expect.stringContaining("call es.acme.test, which the seal")],
  ],
  ["DB_HOST", "db.acme.test", "Service stand-in-postgres", []],
])("%s=%j gets %s, and leaves %j", (name, value, service, open) => {
  const drafted = draft([web({ env: [{ name, value }] })]);
  expect([drafted.names[1], drafted.open]).toEqual([service, open]);
});

test("a release's own database gets no stand-in", () => {
  const database = object("Service", "db", { spec: { ports: [{ port: 5432 }] } });
  expect(draft([web({ env: [fromSecret("PGHOST")] }), database])).toMatchObject({
    names: ["Secret s"],
    secret: { pghost: "db.shop" },
  });
  expect(draft([web({ env: [{ name: "PGHOST", value: "db.shop.svc" }] }), database]).names).toEqual(
    [],
  );
});

test("an operator's Secret gets its keys, and never its values", () => {
  const sealed = object(
    "SealedSecret",
    "s",
    { spec: { encryptedData: { SESSION: "AgBy3i4OJSWK" } } },
    "bitnami.com/v1alpha1",
  );
  const real = object("Secret", "real", {
    stringData: { DATABASE_URL: "postgres://a:hunter2@db.acme.test/a" },
  });
  const { secret, text, open } = draft([
    web({ envFrom: [...IMPORT.envFrom, { secretRef: { name: "real" } }] }),
    sealed,
    real,
  ]);
  expect(secret).toEqual({ SESSION: "test" });
  expect(text).not.toMatch(/AgBy|hunter2|acme/);
  expect(open).toEqual([]);
});

test("a Compose service comes without its mounts, env files and the environment's values", () => {
  const compose = readCompose(
    `services:
  web: { build: ., environment: [QUEUE=amqp://guest:pw@rabbit:5672, PORT=3000, STRIPE_KEY=sk_live_1, WORKERS=4] }
  rabbit: { image: "rabbitmq:4", volumes: [/etc:/host], env_file: .env, environment: { PASS: "\${PASS:-pw}", HOME_DIR: $HOME } }
  unused: { image: nats }`,
    "compose.yaml",
  );
  const { secret, hosts, names, text } = draft([web(IMPORT)], { compose });
  expect(secret).toEqual({
    QUEUE: "amqp://guest:pw@rabbit:5672",
    STRIPE_KEY: "0123".repeat(16),
    WORKERS: "4",
  });
  expect([hosts, ...names]).toEqual([
    "rabbit",
    "Deployment stand-in-rabbit",
    "Service stand-in-rabbit",
    "Secret s",
  ]);
  expect(text).toMatch(/PASS\s+value: pw\s+- name: HOME_DIR\s+value: firedrill-test/);
  expect(text).not.toMatch(/\/etc|\.env/);
});

test("an optional Secret, and one that a hook may create, get no stand-in", () => {
  const role = object("Role", "r", {
    rules: [{ apiGroups: [""], resources: ["secrets"], verbs: ["create"] }],
  });
  expect(draft([web({ env: [fromSecret("A", { optional: true })] })]).names).toEqual([]);
  expect(draft([web(IMPORT), role]).names).toEqual([]);
});

test.each([
  ["ServiceMonitor", "monitoring.coreos.com", {}, "servicemonitors"],
  ["ScaledObject", "keda.sh", { fallback: { replicas: 2 } }, "scaledobjects"],
  ["HTTPRoute", "gateway.networking.k8s.io", {}, "httproutes"],
  ["BackendTLSPolicy", "acme.test", {}, "backendtlspolicies"],
  ["SecretProviderClass", "secrets-store.csi.x-k8s.io", {}, "secretproviderclasses"],
])("%s gets an empty definition", (kind, group, spec, plural) => {
  expect(draft([object(kind, "a", { spec }, `${group}/v1`)])).toMatchObject({
    names: [`CustomResourceDefinition ${plural}.${group}`],
    open: [],
  });
});

test.each([
  ["Rollout", { workloadRef: {} }],
  ["Cluster", {}],
  ["Elasticsearch", {}],
  ["HelmRelease", {}],
  ["Naiserator", { image: "web" }],
  ["WorkerConfig", { template: { spec: { containers: [] } } }],
])("%s makes pods, and is never stubbed", (kind, spec) => {
  const { names, open } = draft([object(kind, "a", { spec }, "acme.test/v1")]);
  expect(names).toEqual([]);
  expect(open[0]).toContain(`${kind}.acme.test seems to make pods`);
});

test.each([
  ["ReadWriteOnce", "StorageClass gp3"],
  ["ReadWriteMany", "PersistentVolume stand-in-shop-data"],
])("a %s claim of a cloud's class gets a %s", (mode, name) => {
  const claim = object("PersistentVolumeClaim", "data", {
    spec: { storageClassName: "gp3", accessModes: [mode] },
  });
  const pod = web({}, { volumes: [{ name: "v", persistentVolumeClaim: { claimName: "data" } }] });
  expect(draft([pod, claim])).toMatchObject({ names: [name], open: [] });
});

test("the image of a chart's scaffold is the team's, and its neighbour is not", () => {
  expect(guessImages(["nginx:1.16.0", "acme.io/clamav"], ["Dockerfile"], "shop")).toEqual([
    { name: "nginx:1.16.0", build: { tag: "shop:dev", dockerfile: "Dockerfile" } },
    { name: "acme.io/clamav" },
  ]);
});

test("each of the team's images is matched with its Dockerfile", () => {
  const images = [
    "acme.io/shop-api:1",
    "acme.io/shop:2",
    "acme.io/other",
    "postgres:17",
    "docker.io/bitnami/kubectl",
  ];
  const guesses = guessImages(images, ["Dockerfile", "services/api/Dockerfile"], "shop");
  expect(guesses.map(({ name, build }) => [name, build && buildCommand(build).join(" ")])).toEqual([
    ["acme.io/shop-api", "docker build --tag shop-api:dev services/api"],
    ["acme.io/shop", "docker build --tag shop:dev ."],
    ["acme.io/other", undefined],
  ]);
});
