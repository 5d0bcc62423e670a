// docs/guides/pull-requests.md as written, and what goes wrong when an application is deployed.
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdirSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { globSync } from "tinyglobby";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { parse } from "yaml";
import { type Cli, packageDir, root, tempCli } from "../e2e/support/cli.ts";
import { readFences } from "../support/documented-commands.ts";
import { buildShop, CHART, EXAMPLE, SHOP_IMAGE } from "../support/example-shop.ts";
import { missingPrograms, needs } from "../support/needs.ts";
import { createReader } from "../support/reader.ts";
import { webService } from "../support/shop.ts";
import { image, LAB_NAME, whyNoKind } from "./support/lab.ts";
import { useShippedLimits } from "./support/shipped-limits.ts";

const ready = needs((await whyNoKind()) ?? missingPrograms("helm", "kubectl"));
const env = { FIREDRILL_KIND_IMAGE: image ?? "" };
const toList = (items: readonly object[]) =>
  JSON.stringify({ apiVersion: "v1", kind: "List", items });
const listClusters = () => execFileSync("kind", ["get", "clusters"], { encoding: "utf8" });

describe("a new cluster for each command", ready, () => {
  beforeAll(() => {
    useShippedLimits();
    buildShop();
  });

  test("the guide goes from a green run to a red one, and back", async () => {
    await using cli = tempCli();
    cpSync(EXAMPLE, join(cli.dir, "examples", "pull-request"), { recursive: true });
    const reader = createReader(cli, env);
    const before = listClusters();
    const green = await reader.runBlock("docs/guides/pull-requests.md", "docker build");
    expect(green).toContain("4 of 4 drills passed");
    expect(green).toContain("4 playbooks: 4 passed");
    expect(green).toMatch(/default\/web +○ /);
    const losses = globSync("*-worker-loss-*/report.md", {
      cwd: dirname(cli.newestRun()),
      absolute: true,
    });
    expect(losses.map((file) => readFileSync(file, "utf8")).join()).toContain(
      "timer shortened by 30 s",
    );
    expect(green).toContain("paths=default/web=/PAGE");
    expect(listClusters()).toBe(before);
    expect(cli.record().facts?.deployed).toMatchObject({
      sources: [{ type: "chart", chart: "shop 0.1.0", objects: 6 }],
      images: [{ name: SHOP_IMAGE, isLoaded: true }],
    });

    const cwd = join(cli.dir, "shop");
    try {
      await reader.runBlock("docs/guides/pull-requests.md", "preStopSeconds", { cwd });
      await reader.runLine("docs/guides/pull-requests.md", "firedrill up", { cwd });
      const red = await reader.runLine("docs/guides/pull-requests.md", "kind:shop application/", {
        cwd,
        code: 1,
      });
      const [shown = ""] = readFences("docs/guides/pull-requests.md", /^text$/).slice(-1);
      expect(red).toMatch(/Likely cause: default\/\w+ has no time to drain/);
      const patch = shown.slice(shown.indexOf("    apiVersion")).trimEnd().replace(/^ {4}/gm, "");
      expect(readFileSync(join(cli.newestRun(), "report.md"), "utf8")).toContain(patch);
      await reader.runBlock("docs/guides/pull-requests.md", "values.yaml.orig chart", { cwd });

      const upgrade = await reader.runBlock("docs/guides/upgrades.md", "cp -r chart old", {
        cwd,
        code: 1,
      });
      expect(upgrade.replace(/\s+/g, " ")).toMatch(/Likely cause: .*port 80/);
      await reader.runBlock("docs/guides/upgrades.md", "[80, 8080]", { cwd });
    } finally {
      await cli.run(["down", "--all", "--force"]);
    }
  });

  test("a network plugin is deployed first, through the library", async () => {
    await using cli = tempCli();
    const config = cli.file(
      "kind.yaml",
      `${readFileSync(join(root, "kind-configs", "ci-small.yaml"), "utf8")}networking: { disableDefaultCNI: true }\n`,
    );
    // kind's own plugin, as the node image holds it.
    const file = "/kind/manifests/default-cni.yaml";
    const plugin = execFileSync("docker", ["run", "--rm", "--entrypoint=cat", image ?? "", file])
      .toString()
      .replaceAll(/\{\{ ?\.PodSubnet ?\}\}/g, '"10.244.0.0/16"')
      .replaceAll('""10.244.0.0/16""', '"10.244.0.0/16"');
    const api = (await import(
      join(packageDir, "dist/api/index.cjs")
    )) as typeof import("../../src/api/types.ts");
    const web = cli.file("web.json", toList(webService("web", 2)));
    const result = await api.run("application/pod-crash", {
      config,
      deploy: [cli.file("cni.yaml", plugin), { path: web, namespace: "store" }],
      set: { rto: "5m" },
      env: { ...cli.env, ...env },
    });
    expect(result, result.summary).toMatchObject({
      ok: true,
      workloads: [{ name: "store/web", verdict: "met" }],
    });
  });

  test.each(["SIGTERM", "SIGKILL"] as const)(
    "the Action leaves no cluster when %s cancels it during the deployment",
    async (signal) => {
      await using cli = tempCli();
      const before = listClusters();
      const { steps } = parse(readFileSync(join(root, "action.yml"), "utf8")).runs as {
        steps: { id?: string; run?: string }[];
      };
      cpSync(packageDir, join(cli.dir, "firedrill"), { recursive: true });
      const inputs = { PLAYBOOKS: "suites/application", TARGET: "kind", REPORTS: cli.reports };
      const github = { RUNNER_TEMP: cli.dir, GITHUB_OUTPUT: cli.file("outputs", "") };
      const start = (id: string) =>
        spawn("bash", ["-eo", "pipefail", "-c", steps.find((step) => step.id === id)?.run ?? ""], {
          env: { ...cli.env, ...env, ...inputs, ...github, DEPLOY: CHART, LOAD_IMAGE: SHOP_IMAGE },
        });
      const drill = start("drill");
      let output = "";
      for (const stream of [drill.stdout, drill.stderr])
        stream.on("data", (chunk: Buffer) => (output += chunk.toString()));
      await expect.poll(() => output, { timeout: 600_000 }).toContain("waiting for default/");
      expect(listClusters()).not.toBe(before);
      drill.kill(signal);
      await once(drill, "exit");
      if (signal === "SIGTERM") expect(listClusters()).toBe(before);
      for (const id of ["recover", "down"])
        expect(await once(start(id), "exit")).toEqual([0, null]);
      expect(listClusters()).toBe(before);
    },
  );
});

describe("a cluster that stays", ready, () => {
  let cli: Cli;
  const target = `kind:${LAB_NAME}`;
  const kubectl = (...args: string[]) =>
    execFileSync("kubectl", [`--kubeconfig=${cli.home}/kind/${LAB_NAME}/kubeconfig`, ...args]);
  const deploy = async (...flags: string[]) => {
    const { code, stdout, stderr } = await cli.run(
      ["run", "-t", target, ...flags, "--set", "rto=5m", "application/pod-crash"],
      { cwd: cli.dir },
    );
    return { code, output: stdout + stderr };
  };
  const SECRET = {
    apiVersion: "v1",
    kind: "Secret",
    metadata: { name: "db" },
    stringData: { url: "opensesame" },
  };
  const withSecret = (script: string) => ({
    command: ["sh", "-c", script],
    env: [{ name: "URL", valueFrom: { secretKeyRef: { name: "db", key: "url" } } }],
  });

  beforeAll(async () => {
    cli = tempCli();
    const web = cli.file("first.json", toList(webService("first", 2)));
    const up = await cli.run(["up", "-t", target, "--config", "ci-small", "--deploy", web], {
      env,
    });
    expect(up.code, up.stderr).toBe(0);
  });
  afterAll(async () => {
    await cli.run(["down", "--all", "--force"]);
    await cli[Symbol.asyncDispose]();
  });

  test.each([
    [
      "an image that can't be had",
      { image: "never:built", imagePullPolicy: "Never" },
      ['can\'t get the image "never:built"', "ErrImageNeverPull", "--load-image"],
    ],
    [
      "a crash",
      withSecret('echo "no database at $URL"; exit 1'),
      ["keeps crashing", "BackOff", "no database at [redacted]"],
    ],
    [
      "a pod that never gets ready",
      withSecret("echo warming up; sleep 1000"),
      ["broken/web did not become ready", "Readiness probe failed", "warming up"],
    ],
    [
      "a pod that fits nowhere",
      { resources: { requests: { cpu: "500" } } },
      ["no node can run a pod of broken/web", "Insufficient cpu"],
    ],
  ])("%s is a problem of the set-up, with events and log", async (_name, container, texts) => {
    const file = cli.file("broken.json", toList([SECRET, ...webService("web", 1, {}, container)]));
    const flags = ["--deploy", file, "--namespace", "broken", "--deploy-timeout", "80s"];
    const { code, output } = await deploy(...flags);
    kubectl("delete", "namespace", "broken");
    expect(code, output).toBe(3);
    for (const text of ["no drill was run", ...texts]) expect(output).toContain(text);
    expect(output).not.toContain("opensesame");
  });

  test("a chart's hook that can't start ends the wait for helm", async () => {
    mkdirSync(join(cli.dir, "hook", "templates"), { recursive: true });
    cli.file("hook/Chart.yaml", "apiVersion: v2\nname: hook\nversion: 1.0.0\n");
    const containers = [{ name: "migrate", image: "never:built", imagePullPolicy: "Never" }];
    const job = {
      apiVersion: "batch/v1",
      kind: "Job",
      metadata: { name: "migrate", annotations: { "helm.sh/hook": "pre-install" } },
      spec: { template: { spec: { restartPolicy: "Never", containers } } },
    };
    cli.file("hook/templates/job.yaml", JSON.stringify(job, null, 1));
    const { code, output } = await deploy("--deploy", "hook", "--namespace", "hook");
    kubectl("delete", "namespace", "hook");
    expect(code, output).toBe(3);
    expect(output).toContain('hook/migrate can\'t get the image "never:built"');
  });

  test("a hook that failed last time doesn't fail the deployment that fixes it", async () => {
    mkdirSync(join(cli.dir, "again", "templates"), { recursive: true });
    cli.file("again/Chart.yaml", "apiVersion: v2\nname: again\nversion: 1.0.0\n");
    const hook = (name: string, weight: number, script: string) => {
      const containers = [{ name, image: "busybox:1.35", command: ["sh", "-c", script] }];
      const annotations = {
        "helm.sh/hook": "post-install,post-upgrade",
        "helm.sh/hook-weight": String(weight),
      };
      const spec = { backoffLimit: 0, template: { spec: { restartPolicy: "Never", containers } } };
      const job = { apiVersion: "batch/v1", kind: "Job", metadata: { name, annotations }, spec };
      cli.file(`again/templates/${name}.yaml`, JSON.stringify(job, null, 1));
    };
    hook("slow", 1, "sleep 5");
    hook("migrate", 2, "false");
    const broken = await deploy("--deploy", "again");
    hook("migrate", 2, "true");
    const fixed = await deploy("--deploy", "again");
    kubectl("delete", "jobs", "--all");
    expect([broken.code, fixed.code], broken.output + fixed.output).toEqual([3, 0]);
  });

  test("a namespace has its labels before its first pod, and keeps them", async () => {
    const labels = { "pod-security.kubernetes.io/enforce": "restricted" };
    const namespace = { apiVersion: "v1", kind: "Namespace", metadata: { name: "strict", labels } };
    const pod = {
      apiVersion: "v1",
      kind: "Pod",
      metadata: { name: "root", namespace: "strict" },
      spec: { containers: [{ name: "root", image: "busybox:1.35" }] },
    };
    const both = cli.file("both.yaml", `${JSON.stringify(pod)}\n---\n${JSON.stringify(namespace)}`);
    const outputs = [
      (await deploy("--deploy", both)).output,
      (await deploy("--deploy", cli.file("pod.json", JSON.stringify(pod)))).output,
    ];
    kubectl("delete", "namespace", "strict");
    for (const output of outputs) expect(output).toContain("violates PodSecurity");
  });

  test("a definition may follow its resource in one folder, and no secret is recorded", async () => {
    const widget = { apiVersion: "example.com/v1", kind: "Widget", metadata: { name: "w" } };
    const schema = { openAPIV3Schema: { type: "object" } };
    const definition = {
      apiVersion: "apiextensions.k8s.io/v1",
      kind: "CustomResourceDefinition",
      metadata: { name: "widgets.example.com" },
      spec: {
        group: "example.com",
        names: { kind: "Widget", plural: "widgets" },
        scope: "Namespaced",
        versions: [{ name: "v1", served: true, storage: true, schema }],
      },
    };
    mkdirSync(join(cli.dir, "all"));
    cli.file("all/a.json", toList([widget, SECRET]));
    const early = await deploy("--deploy", "all");
    expect(early.code, early.output).toBe(3);
    expect(early.output).toContain("uses Widget (example.com/v1), which the cluster does not know");

    cli.file("all/z.json", JSON.stringify(definition));
    const { code, output } = await deploy("--deploy", "all");
    expect(code, output).toBe(0);
    expect(kubectl("get", "widgets", "-o", "name").toString()).toBe("widget.example.com/w\n");
    expect(cli.record().facts?.deployed?.sources).toMatchObject([{ path: "all", objects: 3 }]);
    const files = readdirSync(cli.newestRun()).map((name) => join(cli.newestRun(), name));
    const all = files.map((file) => readFileSync(file, "utf8")).join();
    expect(all).toContain(cli.record().facts?.deployed?.sources[0]?.digest);
    expect(all).not.toMatch(/opensesame|b3BlbnNlc2FtZQ/);
  });

  test("a check that fails beforehand is a problem of the set-up, and afterwards of the drill", async () => {
    mkdirSync(join(cli.dir, "tested", "templates"), { recursive: true });
    cli.file("tested/Chart.yaml", "apiVersion: v2\nname: tested\nversion: 1.0.0\n");
    const runWith = (script: string, ...flags: string[]) => {
      const containers = [{ name: "test", image: "busybox:1.35", command: ["sh", "-c", script] }];
      const metadata = { name: "smoke", annotations: { "helm.sh/hook": "test" } };
      const pod = {
        apiVersion: "v1",
        kind: "Pod",
        metadata,
        spec: { restartPolicy: "Never", containers },
      };
      cli.file("tested/templates/test.yaml", JSON.stringify(pod, null, 1));
      return deploy("--deploy", "tested", "--set", "helmTest=true", ...flags);
    };
    const before = await runWith("echo no-orders; false");
    expect([before.code, before.output]).toEqual([3, expect.stringContaining("no-orders")]);
    const after = await runWith("true", "--set", 'check=test "$FIREDRILL_RUN" = set-up');
    expect(after.code, after.output).toBe(1);
  });

  test("another home can't deploy to it", async () => {
    await using other = tempCli();
    const file = other.file("web.json", toList(webService("intruder", 1)));
    const ended = await other.run(["run", "-t", target, "--deploy", file, "application/pod-crash"]);
    expect(ended.code, ended.stderr).toBe(5);
    expect(kubectl("get", "deployments", "-o", "name").toString()).not.toContain("intruder");
  });
});
