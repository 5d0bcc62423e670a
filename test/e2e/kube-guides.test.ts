// The documented commands that need only an API server. Each test's reader has nothing but an
// administrator's kubeconfig.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test, vi } from "vitest";
import type { ExerciseRecord } from "../../src/features/exercises/core/records/exercise-record.ts";
import {
  listExercises,
  readExercise,
} from "../../src/features/exercises/journal/exercise-journal.ts";
import { deployment } from "../../src/operations/kube/sample-workloads.ts";
import { forProduction } from "../fleet/support/fleet.ts";
import { kubectl } from "../ssh/support/lab.ts";
import { fakeBucket } from "../support/fake-bucket.ts";
import { missingPrograms, needs } from "../support/needs.ts";
import { createReader } from "../support/reader.ts";
import { root, tempCli } from "./support/cli.ts";
import { type KubeLab, startKubeLab, whyNoKubernetes } from "./support/kube-lab.ts";
import { shareLab } from "./support/share-lab.ts";

const missing = (await whyNoKubernetes()) ?? missingPrograms("kubectl", "ssh-keygen", "jq", "age");
const WAIT = { timeout: 180_000, interval: 500 };

/** Gives Ada a home of her own beside the reader, who is Bob. */
const TWO_PEOPLE = `mkdir -p ada/.ssh ~/.ssh
  for home in ada ~; do ssh-keygen -q -t ed25519 -N '' -f $home/.ssh/id_ed25519; done
  printf '%s@example.com %s\\n' ada "$(cat ada/.ssh/*.pub)" bob "$(cat ~/.ssh/*.pub)" > allowed_signers`;

describe("the guides", needs(missing), () => {
  let lab: KubeLab;
  shareLab(
    () => startKubeLab(["--members", "1", "--nodes", "3"]),
    async (started) => {
      lab = started;
      // A reader's cluster lacks the namespace that playbooks default to.
      const { kubeconfig } = lab.connection;
      kubectl(kubeconfig, ["create", "namespace", "front"]);
      kubectl(
        kubeconfig,
        ["apply", "-f", "-"],
        JSON.stringify(deployment("front", "web", 2, { app: "web" }, "pause").object),
      );
      kubectl(kubeconfig, ["delete", "namespace", "demo"]);
      kubectl(kubeconfig, ["-n", "front", "rollout", "status", "deployment/web", "--timeout=120s"]);
    },
  );

  function openDesk(...contexts: readonly string[]) {
    const cli = tempCli();
    const reader = createReader(cli);
    reader.useCluster(lab.connection.kubeconfig, ...contexts);
    const read = (name: string): string => readFileSync(join(cli.dir, name), "utf8");
    return {
      cli,
      ...reader,
      read,
      asAda: { env: { HOME: join(cli.dir, "ada") } },
      [Symbol.asyncDispose]: cli[Symbol.asyncDispose],
    };
  }

  test("check reports findings, accepts them, and works with its own role", async () => {
    await using desk = openDesk("prod");
    await desk.shell("firedrill target add prod --no-ssh");
    const ofLab = { env: { FIREDRILL_HOME: lab.cli.home }, code: 1 };
    // Together, because each spends most of its time sampling.
    const outputs = await Promise.all([
      desk.runLine("docs/guides/readiness.md", "firedrill check", { code: 1 }),
      desk.runLine("docs/guides/readiness.md", "check --target cluster:prod", { code: 1 }),
      desk.runLine("docs/guides/readiness.md", "local:lab", ofLab),
      desk.runLine("docs/guides/readiness.md", "--write-baseline", { code: 1 }),
    ]);
    for (const [index, rule] of [
      "backup-age",
      "backup-age",
      "etcd-members",
      "backup-age",
    ].entries())
      expect(outputs[index]).toContain(rule);
    await desk.runBlock("docs/guides/readiness.md", "rbac --check");
    await desk.shell(`kubectl config set-credentials checker --token "$(kubectl -n firedrill create token checker)"
      kubectl config set-context prod --user checker`);
    // These findings depend on the machine's speed.
    const speeds = ["etcd-fsync", "api-latency", "scheduling-time"].map(
      (rule) => `  - { finding: ${rule}*, until: 2999-01-01, by: test, why: test }\n`,
    );
    desk.cli.file("accepted.yaml", desk.read("accepted.yaml") + speeds.join(""));
    await desk.runBlock("docs/guides/readiness.md", "--sarif");
    for (const name of ["accepted.yaml", "check.html", "check.sarif", "check.xml"])
      expect(desk.read(name), name).toContain("backup-age");
  });

  test("a drill confirms the prediction in its plan, and the printed role is enough to predict", async () => {
    await using desk = openDesk("prod");
    const drill = await desk.runBlock("docs/guides/predict-node-loss.md", "plan --predict", {
      env: { FIREDRILL_HOME: lab.cli.home },
      values: { "kind:lab": "local:lab" },
    });
    expect(drill).toContain("predicted, not tested");
    const report = readFileSync(join(desk.cli.newestRun(), "report.md"), "utf8");
    expect(report).toMatch(/front\/deployment\/web.*confirmed/);

    await desk.shell("kubectl label nodes --all --overwrite topology.kubernetes.io/zone=a");
    await desk.runBlock("docs/guides/predict-node-loss.md", "rbac --predict");
    await desk.shell(`kubectl config set-credentials predictor --token "$(kubectl -n firedrill create token predictor)"
      kubectl config set-context prod --user predictor`);
    await desk.runLine("docs/guides/predict-node-loss.md", "kubectl get pods");
    const outputs = [
      await desk.runLine("docs/guides/predict-node-loss.md", "losses.html", { code: 1 }),
      await desk.runLine("docs/guides/predict-node-loss.md", "--from", { code: 1 }),
    ];
    for (const output of outputs)
      expect(output).toContain("If zone a is lost, front/deployment/web");
    expect(desk.read("losses.html")).toContain("What each loss would do");
    expect(await desk.runLine("docs/guides/predict-node-loss.md", "--drain node")).not.toContain(
      "Not checked",
    );
  });

  test("an account with the printed roles may plan its playbooks, and may not read Secrets", async () => {
    await using desk = openDesk("staging", "shop");
    await desk.runBlock("docs/guides/rbac.md", "target add shop");
    expect(desk.read("firedrill.config.yaml")).toContain("context: shop");
    await desk.runBlock("docs/guides/rbac.md", "> roles.yaml");
    await desk.runBlock("docs/guides/rbac.md", "target add drills");
    await desk.shell(
      "firedrill plan --target cluster:drills workloads/pod-loss --set namespace=front",
    );
    expect(await desk.shell("kubectl --context staging-drills get secrets", { code: 1 })).toContain(
      "serviceaccount:firedrill:runner",
    );
  });

  test("each provider's section grants the suite's roles to its user or group", async () => {
    await using desk = openDesk("shop");
    const engine = { "NAMESPACE/NAME": "front/web" };
    const expectGranted = (who: string) =>
      vi.waitFor(() => desk.shell(`kubectl auth can-i patch deployment/web -n front ${who}`), WAIT);
    await desk.runLine("docs/guides/managed.md", "--group firedrill", { values: engine });
    await expectGranted("--as ada --as-group firedrill");
    await desk.runLine("docs/guides/managed.md", "--user EMAIL", {
      values: { ...engine, EMAIL: "ada@example.com" },
    });
    await expectGranted("--as ada@example.com");
    const group = "0d0a6c9e-5f2c-481b-9e00-7f3a9c000000";
    await desk.runLine("docs/guides/managed.md", "--group GROUP_OBJECT_ID", {
      values: { ...engine, GROUP_OBJECT_ID: group },
    });
    await expectGranted(`--as ada --as-group ${group}`);
  });

  test("the shop's exercise gets its target and its roles", async () => {
    await using desk = openDesk("shop");
    await desk.shell(`cp "${root}examples/shop.yaml" .`);
    await desk.runLine("docs/guides/data.md", "target add shop");
    expect(desk.read("firedrill.config.yaml")).toContain("environment: staging");
    const roles = await desk.runLine("docs/guides/data.md", "firedrill rbac");
    for (const group of ["postgresql.cnpg.io", "velero.io"]) expect(roles).toContain(group);
  });

  test("a snapshot is compared with its cluster from a folder and a bucket, and is decrypted by age", async () => {
    await using desk = openDesk("prod");
    using bucket = await fakeBucket();
    await desk.shell("firedrill target add prod --no-ssh; mkdir plain sealed");
    await desk.shell("etcdctl snapshot save plain/etcd.db", { env: lab.etcdctlEnv });
    const answer = (wanted: string) =>
      desk.cli
        .record()
        .steps[0]?.effect?.backup?.answers.find(({ question }) => question === wanted)?.answer;
    await desk.runBlock("docs/guides/readiness.md", "rehearse-backup", {
      values: { "/var/backups/etcd": "plain" },
    });
    expect(answer("right")).toBe("yes");
    bucket.objects.set("etcd/etcd.db", readFileSync(join(desk.cli.dir, "plain", "etcd.db")));
    await desk.runBlock("docs/guides/etcd-backups.md", "--against", {
      values: { "s3://backups": bucket.url },
      env: bucket.env,
    });
    expect(answer("right")).toBe("yes");
    await desk.shell(
      "age-keygen -o ~/backup.key; age -e -i ~/backup.key -o sealed/etcd.db.age plain/etcd.db",
    );
    await desk.runLine("docs/guides/backups.md", "--fetch 'age", {
      values: { "/var/backups/etcd": "sealed" },
    });
    expect(answer("whole")).toBe("yes");
  });

  test("two people drill production, the lease announces it, and the approval is checked afterwards", async () => {
    await using desk = openDesk("prod");
    await desk.shell(
      `${TWO_PEOPLE}; firedrill target add prod --no-ssh --allowed-signers allowed_signers`,
    );
    desk.cli.file("pod-loss.yaml", forProduction("workloads/pod-loss"));
    await desk.runBlock("docs/guides/approvals.md", "firedrill plan");
    await desk.runBlock("docs/guides/approvals.md", "approve --show", desk.asAda);
    await Promise.all([
      desk.runBlock("docs/guides/approvals.md", "firedrill run"),
      vi.waitFor(
        async () =>
          expect(await desk.runBlock("docs/guides/stop-a-drill.md", "describe lease")).toContain(
            "A drill is running",
          ),
        WAIT,
      ),
    ]);
    const verified = await desk.runBlock("docs/guides/approvals.md", "report verify", {
      values: { RUN: desk.cli.record().run.run },
    });
    expect(verified).toMatch(/ada@example.com[^]*bob@example.com/);
    await desk.shell("cp reports/*/events.jsonl .");
    expect(await desk.runBlock("docs/guides/approvals.md", "ssh-keygen")).toContain(
      'Good "firedrill" signature for ada@example.com',
    );
  });

  test("a fleet's round is approved in advance", async () => {
    await using desk = openDesk("shop");
    await desk.shell(
      `${TWO_PEOPLE}; firedrill target add shop --no-ssh --allowed-signers allowed_signers`,
    );
    desk.cli.file("dns.yaml", forProduction("workloads/dns-outage"));
    const suite = {
      apiVersion: "firedrill.dev/v1",
      kind: "Suite",
      metadata: { name: "weekly", title: "Weekly" },
    };
    desk.cli.file("suite.yaml", JSON.stringify({ ...suite, spec: { playbooks: ["dns.yaml"] } }));
    const tomorrow = new Date(Date.now() + 86_400_000).toISOString().slice(0, 10);
    await desk.runBlock("docs/guides/fleet.md", "firedrill approve", {
      values: { "2027-01-11": tomorrow },
    });
    expect(desk.read("approvals/shop.approval.json")).toContain(`${tomorrow}T14:00`);
  });

  test("a first exercise is chosen, approved, steered from a second terminal, and reviewed", async () => {
    await using desk = openDesk("staging");
    await desk.shell(
      `${TWO_PEOPLE}; firedrill target add staging --no-ssh --environment staging --allowed-signers allowed_signers`,
    );
    await desk.shell("etcdctl snapshot save etcd.db", { env: lab.etcdctlEnv });
    await desk.runBlock("docs/start/exercise.md", "firedrill init", {
      values: { "/var/backups/etcd": "etcd.db" },
    });
    // The page skips a third drill, and adopts a finding, which takes a missed limit.
    await desk.shell("firedrill init --from workloads/dns-outage");
    const first =
      "    - { playbook: ../playbooks/workloads/dns-outage.yaml, set: { hold: 10s, rto: 3s } }\n";
    desk.cli.file(
      "exercises/staging.yaml",
      desk.read("exercises/staging.yaml").replace("\n  playbooks:\n", `$&${first}`),
    );
    await desk.runBlock("docs/start/exercise.md", "firedrill plan");
    await desk.runBlock("docs/start/exercise.md", "approve --show", desk.asAda);
    const folder = (): string => listExercises(desk.cli.reports)[0] ?? "";
    const steer = async (): Promise<void> => {
      await vi.waitFor(
        () => expect(readExercise(folder()).events.at(-1)?.type).toBe("drill.asked"),
        WAIT,
      );
      await desk.runBlock("docs/start/exercise.md", "firedrill answer");
      await desk.shell("firedrill answer 4 skip; firedrill answer 1 go");
      await vi.waitFor(
        () =>
          expect(readExercise(folder()).events.at(-1)).toMatchObject({
            type: "drill.asked",
            data: { drill: 2 },
          }),
        WAIT,
      );
      await desk.shell("firedrill answer 2 go");
    };
    await Promise.all([desk.runLine("docs/start/exercise.md", "--step", { code: 1 }), steer()]);
    const { drills } = JSON.parse(
      readFileSync(join(folder(), "exercise.json"), "utf8"),
    ) as ExerciseRecord;
    expect(drills.map(({ status }) => status)).toEqual(["failed", "passed", "skipped", "skipped"]);
    const due = `${new Date().getFullYear() + 1}-01-31`;
    await desk.runBlock("docs/start/exercise.md", "report review", {
      values: { ID: folder().slice(-6), "2027-01-31": due },
    });
    const report = readFileSync(join(folder(), "report.reviewed.html"), "utf8");
    for (const text of [
      "ada@example.com",
      "Signed with key",
      "The page reached on-call",
      "The storage team is away",
      due,
    ])
      expect(report).toContain(text);
  });
});
