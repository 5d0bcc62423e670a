// Mistakes in what is to be deployed are found by the real helm and kubectl, before any cluster.

import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { dirname, join } from "node:path";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { listAllObjects } from "../../src/features/applications/deploy/documents.ts";
import { runProgram } from "../../src/features/applications/deploy/programs.ts";
import { renderSource, resolveSource } from "../../src/features/applications/deploy/render.ts";
import { replaceImages } from "../../src/features/applications/deploy/replace-images.ts";
import { type Cli, root, tempCli } from "../e2e/support/cli.ts";
import { image, whyNoKind } from "../kind/support/lab.ts";
import { CHART } from "../support/example-shop.ts";
import { missingPrograms, needs } from "../support/needs.ts";

const CHART_FILE = "apiVersion: v2\nname: app\nversion: 1.0.0\n";
const MAP = "apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }\n";
const WIDGET = "apiVersion: example.com/v1\nkind: Widget\nmetadata: { name: w }\n";
const DEFINITION = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: widgets.example.com }
spec: { group: example.com, names: { kind: Widget } }
`;

function write(cli: Cli, files: Record<string, string | Buffer>): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(cli.dir, name)), { recursive: true });
    writeFileSync(join(cli.dir, name), text);
  }
}

/** The output of a command that must end before it has created anything. */
async function refuse(cli: Cli, flags: string, env = {}): Promise<string> {
  const args = ["run", "--target", "kind", ...flags.split(" "), "suites/application"];
  const { code, stdout, stderr } = await cli.run(args, { cwd: cli.dir, env });
  expect(code, stdout + stderr).toBe(2);
  expect(stdout + stderr).not.toContain("creating kind cluster");
  return stderr;
}

describe("--deploy", needs((await whyNoKind()) ?? missingPrograms("helm", "kubectl")), () => {
  test("lists every problem in one pass, also in GitHub's summary", async () => {
    await using cli = tempCli();
    write(cli, {
      "chart/Chart.yaml": CHART_FILE,
      "chart/templates/a.yaml": "a: {{ .Values.missing.deep }}\n",
      "parent/Chart.yaml": `${CHART_FILE}dependencies: [{ name: db, version: 1.0.0 }]\n`,
      "overlay/kustomization.yaml": "resources: [gone.yaml]\n",
      "plain/a.yaml": `${MAP}---\nreplicas: 2\n`,
    });
    const summary = cli.file("summary", "");
    const output = await refuse(
      cli,
      "--deploy chart --deploy parent --deploy overlay --deploy plain --deploy gone --load-image never:built",
      { GITHUB_STEP_SUMMARY: summary },
    );
    for (const text of [
      "the set-up has 6 problems",
      "app/templates/a.yaml:1",
      "helm dependency build parent",
      'Kustomize can\'t build "overlay"',
      "plain/a.yaml:5 is not a Kubernetes object",
      '"gone" does not exist',
      '"never:built" is neither an image',
    ])
      expect(output).toContain(text);
    expect(readFileSync(summary, "utf8")).toContain("helm dependency build parent");
  });

  test.each([
    ["--deploy widget.yaml --deploy crd.yaml", 'uses Widget.example.com before "crd.yaml" defines'],
    ["--deploy widget.yaml", "uses Widget.example.com, which the cluster does not know"],
    ["--deploy windows.yaml", 'there is no Service in "windows.yaml"'],
    ["--deploy windows.yaml --values crd.yaml", "is not a chart, so it takes no values"],
    ["--deploy oci://example.com/chart", "is an address"],
    [`--deploy ${CHART} --helm-set image=shop --load-image shop`, 'always pulls "shop"'],
  ])("%s is refused", async (flags, message) => {
    await using cli = tempCli();
    const windows = Buffer.from(`\ufeff${MAP.replaceAll("\n", "\r\n")}`, "utf16le");
    write(cli, { "widget.yaml": WIDGET, "crd.yaml": DEFINITION, "windows.yaml": windows });
    expect(await refuse(cli, flags)).toContain(message);
  });

  test("lists what a new cluster would lack, and warns of what need not stop a pod", async () => {
    await using cli = tempCli();
    write(cli, {
      "chart/Chart.yaml": CHART_FILE,
      "chart/templates/a.yaml": `apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  template:
    spec:
      nodeSelector: { pool: web }
      imagePullSecrets: [{ name: hub }]
      containers: [{ name: web, image: "web:1", envFrom: [{ secretRef: { name: db } }] }]
{{- if .Capabilities.APIVersions.Has "policy/v1beta1" }}
---
{ apiVersion: policy/v1beta1, kind: PodSecurityPolicy, metadata: { name: web } }
{{- end }}
`,
    });
    const args = ["run", "--target", "kind", "--deploy", "chart", "suites/application"];
    const { code, stdout, stderr } = await cli.run(args, { cwd: cli.dir });
    expect([code, stdout], stderr).toEqual([2, expect.stringMatching(/warning: .*default\/hub/s)]);
    expect(stderr).toMatch(/3 problems.*default\/db.*label pool=web.*no Service/s);
    expect(stderr).not.toMatch(/hub|v1beta1/);
  });

  test("secret values reach the chart, but no message and no argument of helm", async () => {
    await using cli = tempCli();
    const spy = `#!/bin/sh\necho "$* $HELM_KUBEAPISERVER" >>${cli.dir}/calls\nPATH=\${PATH#*:} exec helm "$@"\n`;
    write(cli, {
      "chart/Chart.yaml": CHART_FILE,
      "chart/templates/a.yaml":
        '{{ fail (printf "got %s and %s, %d long" .Values.db.password .Values.apiToken (len .Values.apiToken)) }}\n',
      "a,b.yaml": "db: { password: from-the-file }\n",
    });
    mkdirSync(join(cli.dir, "bin"));
    writeFileSync(join(cli.dir, "bin", "helm"), spy, { mode: 0o755 });
    const output = await refuse(
      cli,
      String.raw`--deploy chart --values a,b.yaml --helm-set tag=1,tokenTTL=3600,secrets.db=the-flag,apiToken=from\,the-flag`,
      {
        PATH: `${cli.dir}/bin:${cli.env["PATH"]}`,
        HELM_KUBEAPISERVER: "https://production.invalid",
        TMPDIR: join(cli.dir, "bin"),
      },
    );
    expect(output).toContain("got [redacted] and [redacted], 13 long");
    const calls = readFileSync(join(cli.dir, "calls"), "utf8");
    expect(calls).toContain("--set=tag=1 --set=tokenTTL=3600");
    expect(calls).not.toMatch(/the-flag|production/);
    expect(readdirSync(join(cli.dir, "bin")).filter((name) => name.includes("values"))).toEqual([]);
  });
});

/** A server that counts its requests, and a kubeconfig that leads to it. */
async function listen(cli: Cli, name: string) {
  const seen = { requests: 0 };
  const server = createServer((_request, response) => {
    seen.requests++;
    response.writeHead(403).end();
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const config = {
    clusters: [{ name, cluster: { server: url } }],
    contexts: [{ name, context: { cluster: name } }],
    "current-context": name,
  };
  return { seen, url, kubeconfig: cli.file(name, JSON.stringify(config)) };
}

describe("a shim that names another cluster", needs(missingPrograms("helm", "kubectl")), () => {
  test.each([
    ["helm", ["get", "manifest", "--", "shop"]],
    ["kubectl", ["get", "--raw=/version"]],
  ] as const)("does not lead %s there", async (program, args) => {
    await using cli = tempCli();
    const [kind, other] = [await listen(cli, "kind"), await listen(cli, "other")];
    const variables = `KUBECONFIG=${other.kubeconfig} HELM_KUBEAPISERVER=${other.url} HELM_KUBECONTEXT=other`;
    const shim = `#!/bin/sh\nPATH=\${PATH#*:} ${variables} exec ${program} --kubeconfig=${other.kubeconfig} "$@"\n`;
    writeFileSync(join(cli.dir, program), shim, { mode: 0o755 });
    vi.stubEnv("PATH", `${cli.dir}:${process.env["PATH"]}`);
    onTestFinished(() => void vi.unstubAllEnvs());
    const call = { kubeconfig: kind.kubeconfig, timeoutMs: 60_000 };
    await runProgram(program, args, call, new AbortController().signal);
    expect(other.seen.requests).toBe(0);
    expect(kind.seen.requests).toBeGreaterThan(0);
  });
});

describe("init --deploy", needs((await whyNoKind()) ?? missingPrograms("helm", "kubectl")), () => {
  const example = join(root, "examples", "stand-ins");
  const init = (cli: Cli, ...flags: readonly string[]) =>
    cli.run(["init", "--deploy", "chart", ...flags], { cwd: cli.dir });

  test("drafts a valid suite that lacks only its image, and overwrites nothing", async () => {
    await using cli = tempCli();
    cpSync(example, cli.dir, { recursive: true });
    write(cli, { ".env": "DATABASE_URL=postgres://a:hunter2@db.acme.test/a\n" });
    const first = await init(cli, "--replace-image", "registry.acme.test/notes=never:built");
    expect(first.code, first.stderr).toBe(0);
    expect(first.stdout).toMatch(
      /Still to do:\n.*call telemetry.acme.test, which the seal[^\n]*\n\n/,
    );
    const ran = await cli.run(["run", "firedrill/suite.yaml"], { cwd: cli.dir });
    expect(ran.stderr).toContain('has 1 problem, so no drill was run: "never:built" is neither');
    expect(ran.code).toBe(2);

    const file = join(cli.dir, "firedrill", "stand-ins", "settings.yaml");
    expect(readFileSync(file, "utf8")).not.toContain("hunter2");
    writeFileSync(file, "mine");
    expect(await init(cli)).toMatchObject({
      code: 2,
      stderr: expect.stringContaining("already exists"),
    });
    expect(readFileSync(file, "utf8")).toBe("mine");
  });

  test("writes nothing for a secret value", async () => {
    await using cli = tempCli();
    cpSync(example, cli.dir, { recursive: true });
    const { code, stderr } = await init(cli, "--helm-set", "db.password=hunter2");
    expect([code, stderr.includes("hunter2")]).toEqual([2, false]);
    expect(readdirSync(cli.dir)).not.toContain("firedrill");
  });

  test.each([
    ["--replace-image", "so no drill was run: no manifest"],
    [
      "--upgrade-from chart --from-replace-image",
      "in the old release (--upgrade-from), no manifest",
    ],
  ])("%s is refused if it matches nothing", async (flags, message) => {
    await using cli = tempCli();
    cpSync(CHART, join(cli.dir, "chart"), { recursive: true });
    expect(await refuse(cli, `--deploy chart ${flags} acme/typo=${image}`)).toContain(
      `${message} names the image "acme/typo"`,
    );
  });

  test("helm replaces the image in a hook, an init container and a packed dependency", async () => {
    await using cli = tempCli();
    cpSync(join(example, "chart"), join(cli.dir, "notes"), { recursive: true });
    write(cli, {
      "parent/Chart.yaml": `${CHART_FILE}dependencies: [{ name: notes, version: 0.1.0, alias: other }]\n`,
    });
    execFileSync("helm", ["package", "notes", "--destination", "parent/charts"], { cwd: cli.dir });
    const { signal } = new AbortController();
    const options = { cwd: cli.dir, kubeVersion: null, followsOthers: false };
    const source = resolveSource(
      { path: "parent", namespace: null, release: null, values: [], set: [] },
      cli.dir,
    );
    const written = await renderSource(source, options, signal);
    const edited = await replaceImages(
      written,
      { "registry.acme.test/notes": "mine:1" },
      options,
      signal,
    );
    const before = JSON.stringify(listAllObjects(written.documents));
    expect(before.match(/registry.acme.test/g)).toHaveLength(3);
    expect(JSON.stringify(listAllObjects(edited.documents))).toBe(
      before.replaceAll("registry.acme.test/notes:", "mine:1").replaceAll("Always", "IfNotPresent"),
    );
  });
});
