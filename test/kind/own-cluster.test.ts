// docs/guides/own-cluster.md on a real cluster, with only the permissions that `rbac` prints.
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { IMAGES } from "../../src/core/versions.ts";
import { missingPrograms, needs } from "../support/needs.ts";
import { createReader, type Reader } from "../support/reader.ts";
import { webService } from "../support/shop.ts";
import { type KindLab, startKindLab, whyNoKind } from "./support/lab.ts";
import { useShippedLimits } from "./support/shipped-limits.ts";

const TARGET = ["--target", "cluster:staging"];
const IN_SHOP = ["--set", "namespaces=shop"];

describe(
  "an application on a team's cluster",
  needs((await whyNoKind()) ?? missingPrograms("kubectl")),
  () => {
    let lab: KindLab;
    const adminKubeconfig = (): string => join(lab.cli.home, "kind", lab.name, "kubeconfig");
    const kubectl = (args: readonly string[], input = ""): string =>
      execFileSync("kubectl", ["--kubeconfig", adminKubeconfig(), ...args], {
        input,
        encoding: "utf8",
      });
    const listPods = (namespace: string, app: string): string =>
      kubectl([
        "get",
        "pods",
        "-n",
        namespace,
        "-l",
        `app=${app}`,
        "-o",
        "jsonpath={..metadata.uid}",
      ]);
    let reader: Reader;

    beforeAll(async () => {
      useShippedLimits("own-cluster");
      lab = await startKindLab(join(import.meta.dirname, "support", "two-nodes.yaml"));
      execFileSync("kind", ["load", "docker-image", IMAGES.serviceProbe, "--name", lab.name]);
      const lifecycle = { preStop: { sleep: { seconds: 4 } } };
      const web = webService("web", 2, { terminationGracePeriodSeconds: 5 }, { lifecycle });
      const list = { apiVersion: "v1", kind: "List", items: [...web, ...webService("cart", 1)] };
      for (const namespace of ["shop", "next-door"]) {
        kubectl(["create", "namespace", namespace]);
        kubectl(["apply", "-n", namespace, "-f", "-"], JSON.stringify(list));
      }
      kubectl(["wait", "deployments", "--all", "-A", "--for=condition=Available", "--timeout=3m"]);
      reader = createReader(lab.cli);
      reader.useCluster(adminKubeconfig(), "admin");
    });
    afterAll(() => lab?.[Symbol.asyncDispose]());

    test("an account gets the printed roles, and no access to a neighbour", async () => {
      await reader.runLine("docs/guides/own-cluster.md", "firedrill rbac");
      const config = JSON.parse(kubectl(["config", "view", "--raw", "-o", "json"]));
      config.users[0].user = { token: kubectl(["create", "token", "drill", "-n", "shop"]).trim() };
      lab.cli.file("drill.kubeconfig", JSON.stringify(config));
      await reader.shell("kubectl --kubeconfig drill.kubeconfig get pods -n next-door", {
        code: 1,
      });
      await reader.runBlock("docs/guides/own-cluster.md", "firedrill target add");
    });

    test("evictions replace the pods of web, and no other", async () => {
      const listOthers = () => [listPods("shop", "cart"), listPods("next-door", "web")];
      const [web, others] = [listPods("shop", "web"), listOthers()];
      await reader.runLine("docs/guides/own-cluster.md", "firedrill run");
      const { workloads = [] } = lab.cli.record();
      expect(workloads.map(({ name, verdict }) => `${name} ${verdict}`).toSorted()).toEqual([
        "shop/cart inconclusive",
        "shop/web met",
      ]);
      expect(listPods("shop", "web")).not.toBe(web);
      expect(listOthers()).toEqual(others);
    });

    test.each([
      ["kubectl -n shop rollout restart deploy/web", 0, /shop\/web +0 requests failed/],
      ["true", 3, /changed no pod\s+template/],
    ])("a deploy command that runs %s exits with %i", async (line, code, result) => {
      await reader.shell(`printf '#!/bin/sh\\n${line}\\n' > deploy.sh && chmod +x deploy.sh`);
      const plan = await reader.runLine("docs/guides/own-cluster.md", "own-cluster/deploy");
      const next = /^Next: ([^]+)/m.exec(plan)?.[1] ?? "";
      expect(await reader.shell(next, { code })).toMatch(result);
    });

    test("with access to the nodes, a crash hits one pod of web, and no other", async () => {
      const crash = ["run", "--target", lab.target, ...IN_SHOP, "own-cluster/replica-crash"];
      const { code, stdout, stderr } = await lab.cli.run(crash);
      expect(code, stdout + stderr).toBe(0);
      const columns = ":metadata.namespace,:metadata.labels.app,:..restartCount";
      const pods = kubectl([
        "get",
        "pods",
        "-A",
        "-l",
        "app in (web,cart)",
        "-o",
        `custom-columns=${columns}`,
      ]);
      expect(pods.replaceAll(/ +/g, " ").match(/^(shop|next-door) \w+ [^0].*/gm)).toEqual([
        "shop web 1",
      ]);
    });

    test("recover needs no further permission", async () => {
      const [after, plan] = [lab.cli.newestRun(), join(lab.cli.dir, "killed.json")];
      const args = [...TARGET, ...IN_SHOP, "own-cluster/pod-eviction"];
      const here = { cwd: lab.cli.dir };
      await lab.cli.run(["plan", ...args, "--out", plan], here);
      const { child, ended } = lab.cli.start(["run", ...args, "--plan", plan], here);
      await lab.cli.untilEvent(({ type }) => type === "step.intent", { after, runner: child });
      child.kill("SIGKILL");
      await ended;
      expect((await lab.cli.run(["recover"], here)).code).toBe(0);
    });
  },
);
