// docs/guides/own-cluster.md on a real cluster, with only the permissions that `rbac` prints.
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { IMAGES } from "../../src/core/versions.ts";
import { missingPrograms, needs } from "../support/needs.ts";
import { webService } from "../support/shop.ts";
import { type KindLab, startKindLab, whyNoKind } from "./support/lab.ts";

const TARGET = ["--target", "cluster:staging"];
const IN_SHOP = ["--set", "namespaces=shop"];

describe(
  "an application on a team's cluster",
  needs((await whyNoKind()) ?? missingPrograms("kubectl")),
  () => {
    let lab: KindLab;
    const kubectl = (args: readonly string[], input = ""): string =>
      execFileSync(
        "kubectl",
        ["--kubeconfig", join(lab.cli.home, "kind", lab.name, "kubeconfig"), ...args],
        { input, encoding: "utf8" },
      );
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
    const planAndRun = async (...args: readonly string[]) => {
      const plan = join(lab.cli.dir, `${args[0]?.replace("/", "-")}.json`);
      await lab.cli.run(["plan", ...TARGET, ...IN_SHOP, ...args, "--out", plan]);
      await lab.cli.run(["run", ...TARGET, ...IN_SHOP, ...args, "--plan", plan]);
      return lab.cli.record();
    };

    beforeAll(async () => {
      lab = await startKindLab("single");
      execFileSync("kind", ["load", "docker-image", IMAGES.serviceProbe, "--name", lab.name]);
      const lifecycle = { preStop: { sleep: { seconds: 4 } } };
      const web = webService("web", 2, { terminationGracePeriodSeconds: 5 }, { lifecycle });
      const list = { apiVersion: "v1", kind: "List", items: [...web, ...webService("cart", 1)] };
      for (const namespace of ["shop", "next-door"]) {
        kubectl(["create", "namespace", namespace]);
        kubectl(["apply", "-n", namespace, "-f", "-"], JSON.stringify(list));
      }
      kubectl(["wait", "deployments", "--all", "-A", "--for=condition=Available", "--timeout=3m"]);
      const roles = await lab.cli.run([
        "rbac",
        "suites/own-cluster",
        "own-cluster/deploy",
        ...IN_SHOP,
        "--service-account",
        "shop/drill",
      ]);
      kubectl(["apply", "-f", "-"], roles.stdout);
      const config = JSON.parse(kubectl(["config", "view", "--raw", "-o", "json"]));
      config.users[0].user = { token: kubectl(["create", "token", "drill", "-n", "shop"]).trim() };
      const kubeconfig = lab.cli.file("drill.kubeconfig", JSON.stringify(config));
      await lab.cli.run([
        "target",
        "add",
        "staging",
        "--kubeconfig",
        kubeconfig,
        "--no-ssh",
        "--environment",
        "staging",
      ]);
    });
    afterAll(() => lab?.[Symbol.asyncDispose]());

    test("evictions replace the pods of web, and no other", async () => {
      const listOthers = () => [listPods("shop", "cart"), listPods("next-door", "web")];
      const [web, others] = [listPods("shop", "web"), listOthers()];
      const { outcome, workloads = [] } = await planAndRun("own-cluster/pod-eviction");
      expect(outcome).toBe("passed");
      expect(workloads.map(({ name, verdict }) => `${name} ${verdict}`).toSorted()).toEqual([
        "shop/cart inconclusive",
        "shop/web met",
      ]);
      expect(listPods("shop", "web")).not.toBe(web);
      expect(listOthers()).toEqual(others);
    });

    test("recover needs no further permission", async () => {
      const [after, plan] = [lab.cli.newestRun(), join(lab.cli.dir, "killed.json")];
      const args = [...TARGET, ...IN_SHOP, "own-cluster/pod-eviction"];
      await lab.cli.run(["plan", ...args, "--out", plan]);
      const { child, ended } = lab.cli.start(["run", ...args, "--plan", plan]);
      await lab.cli.untilEvent(({ type }) => type === "step.intent", { after, runner: child });
      child.kill("SIGKILL");
      await ended;
      expect((await lab.cli.run(["recover"])).code).toBe(0);
    });

    test("a deploy command that changes nothing is inconclusive", async () => {
      const { outcome } = await planAndRun(
        "own-cluster/deploy",
        "--set",
        "command=true",
        "--set",
        "changeWithin=3s",
      );
      expect(outcome).toBe("inconclusive");
    });
  },
);
