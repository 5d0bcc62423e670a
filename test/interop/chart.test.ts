// Tests the chart without a cluster; test/fleet runs it on one.
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";
import { parse, parseAllDocuments } from "yaml";
import { getObjects } from "../../src/core/kube/api-signs.ts";
import { fleetMetrics } from "../../src/features/offsite/report/fleet/metrics.ts";
import { clusterStatus } from "../../src/features/offsite/report/fleet/status.ts";
import { isObject } from "../../src/util/json.ts";
import { findSecrets } from "../../src/util/secrets/find.ts";
import { assignsSecret } from "../../src/util/secrets/names.ts";
import { version } from "../../src/util/version.ts";
import { attempt } from "../support/attempts.ts";
import { needsPrograms } from "../support/needs.ts";

const chart = fileURLToPath(new URL("../../charts/firedrill", import.meta.url));
const REQUIRED = [
  "image.repository=firedrill",
  "reports.url=s3://drills",
  "playbooks.run={pod-kill}",
];

function render(...values: readonly string[]): {
  readonly stdout: string;
  readonly stderr: string;
} {
  return spawnSync(
    "helm",
    ["template", "firedrill", chart, ...values.flatMap((value) => ["--set", value])],
    { encoding: "utf8" },
  );
}

function findPods(value: unknown): readonly Readonly<Record<string, unknown>>[] {
  if (Array.isArray(value)) return value.flatMap(findPods);
  if (!isObject(value)) return [];
  if (typeof value["job.json"] === "string") return findPods(JSON.parse(value["job.json"]));
  return "containers" in value ? [value] : Object.values(value).flatMap(findPods);
}

test("the chart has Firedrill's version", () => {
  expect(parse(readFileSync(`${chart}/Chart.yaml`, "utf8"))).toMatchObject({
    version: version(),
    appVersion: version(),
  });
});

test("the chart's rules only use metrics that overdue exports", () => {
  const limits = { withinMs: 1, backupWithinMs: 1 };
  const cluster = clusterStatus(
    "shop",
    [attempt("2026-12-21", "passed", { restoredBackup: true })],
    null,
    limits,
    0,
  );
  const names = (text: string): readonly string[] =>
    [...new Set(text.match(/\bfiredrill_\w+/g))].toSorted();
  expect(names(readFileSync(`${chart}/templates/rules.yaml`, "utf8"))).toEqual(
    names(fleetMetrics({ url: "", nowMs: 0, clusters: [cluster] })),
  );
});

describe("helm", needsPrograms("helm"), () => {
  test("names every missing or invalid value", () => {
    expect(render().stderr).toMatch(/image.repository.*reports.url.*playbooks.run/s);
    const { stderr } = render(
      ...REQUIRED,
      "parallelism=0",
      "schedul=x",
      "clusters.defaults.environment=prod",
      "reports.lock=long",
    );
    for (const name of ["parallelism", "schedul", "environment", "lock"])
      expect(stderr).toContain(name);
  });

  test.each([
    ["gs", "CLOUDSDK_API_ENDPOINT_OVERRIDES_STORAGE"],
    ["az", "AZURE_STORAGE_SERVICE_ENDPOINT"],
  ])("takes %s:// for reports and backups, but not with S3's lock", (scheme, variable) => {
    const values = [
      ...REQUIRED,
      `reports.url=${scheme}://drills`,
      `clusters.settings.shop.backup=${scheme}://etcd/`,
    ];
    expect(render(...values, "reports.endpoint=https://store").stdout).toContain(
      `name: ${variable}, value: "https://store"`,
    );
    expect(render(...values, "reports.lock=1d").stderr).toContain("only with s3://");
  });

  test("accepts values from a parent chart or pipeline, and refuses to install when disabled", () => {
    const { stdout } = render(
      ...REQUIRED,
      "enabled=true",
      "global.region=north",
      "image.tag=20270111",
      "playbooks.set.pod-kill.namespace=a",
    );
    expect(stdout).toContain('image: "firedrill:20270111"');
    expect(render(...REQUIRED, "enabled=false").stderr).toContain("condition");
  });

  test.each(["", "http://pushgateway:9091"])(
    "gives every pod the pull secrets, proxy and CA (Pushgateway: %s)",
    (gateway) => {
      const values = [
        "imagePullSecrets[0].name=registry",
        "proxy.https=http://proxy:3128",
        "authority.configMap=ca",
        `alarms.pushgateway=${gateway}`,
      ];
      const more = [
        "alarms.operator=true",
        "networkPolicy.enabled=true",
        "networkPolicy.egress[0].ports[0].port=443",
      ];
      const pods = findPods(
        parseAllDocuments(render(...REQUIRED, ...values, ...more).stdout).map(
          (document) => document.toJS() as unknown,
        ),
      );
      expect(pods.map((pod) => pod["imagePullSecrets"])).toEqual(
        Array.from({ length: 4 }, () => [{ name: "registry" }]),
      );
      for (const container of pods.flatMap((pod) => [
        ...getObjects(pod, "initContainers"),
        ...getObjects(pod, "containers"),
      ]))
        expect(JSON.stringify(container)).toMatch(
          /(?=.*HTTPS_PROXY)(?=.*NODE_EXTRA_CA_CERTS)(?=.*"\/etc\/firedrill\/authority")/,
        );
    },
  );
});

test("Prometheus and the kubelet can reach the metrics", needsPrograms("helm"), () => {
  expect(render(...REQUIRED).stdout).toContain('[overdue, --listen, ":9090",');
});

describe("the report server", needsPrograms("helm"), () => {
  const enabled = [...REQUIRED, "reports.secret=writer", "serve.enabled=true"];

  test("is off by default, and in the values of an older chart", () => {
    for (const { stdout } of [render(...REQUIRED), render(...REQUIRED, "serve=null")]) {
      expect(stdout).toContain("firedrill-overdue");
      expect(stdout).not.toContain("firedrill-serve");
    }
  });

  test("needs a host, a login proxy and its own Secret", () => {
    expect(render(...enabled, "serve.secret=writer").stderr).toMatch(
      /serve.hosts.*serve.loginProxy.podLabels.*serve.secret/s,
    );
  });

  test("gets none of the drills' access, and admits only the login proxy", () => {
    const drills = [
      "env[0].name=writer",
      "podLabels.id=writer",
      "podAnnotations.role=writer",
      "serviceAccount.annotations.role=writer",
    ];
    const own = [
      "hosts={drills.example.org}",
      "secret=reader",
      "loginProxy.namespace=auth",
      "loginProxy.podLabels.app=login",
    ];
    const all = parseAllDocuments(
      render(...enabled, ...drills, ...own.map((value) => `serve.${value}`)).stdout,
    );
    const objects = all
      .filter((each) => String(each).includes("firedrill-serve"))
      .map((each) => each.toJS() as unknown);
    const matchLabels = { "app.kubernetes.io/component": "serve" };
    const proxy = {
      namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": "auth" } },
      podSelector: { matchLabels: { app: "login" } },
    };
    expect(objects).toMatchObject([
      {
        kind: "NetworkPolicy",
        spec: { podSelector: { matchLabels }, ingress: [{ from: [proxy] }] },
      },
      { kind: "ServiceAccount" },
      { kind: "Service", spec: { selector: matchLabels } },
      { kind: "Deployment", spec: { template: { metadata: { labels: matchLabels } } } },
    ]);
    expect(JSON.stringify(objects)).not.toContain("writer");
    expect(all.filter((each) => /name: "?reader/.test(String(each)))).toHaveLength(1);
    expect(findPods(objects)).toMatchObject([
      {
        serviceAccountName: "firedrill-serve",
        automountServiceAccountToken: false,
        volumes: [{ name: "tmp" }],
      },
    ]);
  });
});

describe("secrets in set", needsPrograms("helm"), () => {
  test.each([
    ["playbooks.set", "password", "invented"],
    ["playbooks.set.own", "apiKey", "invented"],
    ["clusters.defaults.set", "webhookUrl", "invented"],
    ["clusters.settings.shop.set.own", "token", "invented"],
    ["playbooks.set", "secret", "shop/db-login"],
    ["playbooks.set", "passwordKey", "password"],
    ["playbooks.set", "hold", "20s"],
    ["playbooks.set", "url", "postgres://shop:invented@db/shop"],
    ["playbooks.set", "url", "postgres://shop@db:5432/shop"],
    ["playbooks.set", "command", "PGPASSWORD=invented psql"],
    ["playbooks.set", "command", "PGPASSWORD=$OWN psql"],
    ["playbooks.set", "command", "deploy --token invented"],
  ])("the chart judges %s.%s as masking does", (path, name, value) => {
    const { stdout, stderr } = render(...REQUIRED, `${path}.${name}=${value}`);
    const isSecret = assignsSecret(name, value) || findSecrets(value).length > 0;
    expect([stdout === "", stderr.includes(`remove "${name}"`)], stderr).toEqual([
      isSecret,
      isSecret,
    ]);
  });
});
