import { beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { restoredCopies } from "../../src/features/backups/report/facts.ts";
import type { Cli } from "../e2e/support/cli.ts";
import {
  admin,
  applyIn,
  docker,
  nodesWith,
  PATIENTLY,
  provideDefaultImage,
} from "../pod/support/lab.ts";
import {
  claim,
  damageRepository,
  IMAGE,
  installShareDriver,
  leftovers,
  object,
  patchVelero,
  SHARE,
  SOON,
  startBackup,
  startVeleroLab,
  TARGET,
  untilBackedUp,
  VELERO,
  whyNoVelero,
} from "../pod/support/velero.ts";
import { playbookYaml } from "../support/drill-cases.ts";
import { needs } from "../support/needs.ts";
import { createReader } from "../support/reader.ts";

const LONG = "a-namespace-whose-name-leaves-no-room-for-any-prefix-at-all-ok";
const COPY = "firedrill-copy-store";
const DAY_MS = 86_400_000;
const run = `t${Date.now().toString(36)}`;
/** Each has its own kopia repository, which the test corrupts. */
const CORRUPTED = `rotten-${run}`;

/** By default its container writes a line at each start. */
function podSpec(claimName: string, script = "echo started >> /data/starts"): object {
  const command = ["sh", "-c", `${script}; exec httpd -f -p 8080 -h /data`];
  const container = {
    name: "web",
    image: IMAGE,
    command,
    volumeMounts: [{ name: "data", mountPath: "/data" }],
  };
  return {
    terminationGracePeriodSeconds: 0,
    containers: [container],
    volumes: [{ name: "data", persistentVolumeClaim: { claimName } }],
  };
}

/**
 * A claim, a share that is mounted without one, a host port, and the marks of Argo CD and of a
 * restore hook.
 */
function deployStore(node: string): void {
  const labels = { app: "web", "app.kubernetes.io/instance": "store" };
  const container = {
    name: "web",
    image: IMAGE,
    command: [
      "sh",
      "-c",
      "echo started >> /share/starts; echo started >> /data/starts; exec httpd -f -p 8080 -h /data",
    ],
    ports: [{ containerPort: 8080, hostPort: 18_080 }],
    envFrom: [{ secretRef: { name: "login" } }],
    volumeMounts: ["data", "share"].map((name) => ({ name, mountPath: `/${name}` })),
  };
  const volumes = [
    { name: "data", persistentVolumeClaim: { claimName: "orders" } },
    { name: "share", flexVolume: { driver: "test/share" } },
  ];
  const spec = {
    terminationGracePeriodSeconds: 0,
    nodeSelector: { "kubernetes.io/hostname": node },
    containers: [container],
    volumes,
  };
  const annotations = { "post.hook.restore.velero.io/command": '["touch", "/data/hooked"]' };
  const job = {
    template: {
      spec: {
        restartPolicy: "Never",
        containers: [{ name: "mail", image: IMAGE, command: ["true"] }],
      },
    },
  };
  applyIn(
    "store",
    claim("orders"),
    object("v1", "Secret", "login", { stringData: { PASSWORD: "never-in-a-report" } }),
    object("apps/v1", "Deployment", "web", {
      spec: {
        selector: { matchLabels: labels },
        template: { metadata: { labels, annotations }, spec },
      },
    }),
    object("v1", "Service", "web", {
      spec: {
        type: "LoadBalancer",
        selector: labels,
        ports: [{ port: 80, targetPort: 8080, nodePort: 30_080 }],
      },
    }),
    object("batch/v1", "CronJob", "mail", {
      spec: { schedule: "0 0 29 2 *", jobTemplate: { spec: job } },
    }),
    object("networking.k8s.io/v1", "Ingress", "web", {
      spec: { defaultBackend: { service: { name: "web", port: { number: 80 } } } },
    }),
  );
}

const shareNode = (): string =>
  nodesWith("!node-role.kubernetes.io/control-plane")[0] ||
  (nodesWith("kubernetes.io/os")[0] ?? "");

/**
 * Every byte and name of the original's share and volume, and the version of each of its objects.
 */
function liveState(): string {
  const kinds =
    "pods,pvc,secrets,services,deployments,replicasets,cronjobs,ingresses,serviceaccounts";
  return [
    docker("exec", shareNode(), "sh", "-c", `tar -c --sort=name -C ${SHARE} . | sha256sum`),
    admin("-n", "store", "exec", "deployment/web", "--", "sh", "-c", "ls -A /data; cat /data/*"),
    admin(
      "-n",
      "store",
      "get",
      kinds,
      "-o",
      "jsonpath={range .items[*]}{.kind}/{.metadata.name}@{.metadata.resourceVersion} {end}",
    ),
  ].join("\n");
}

const restore = (more: string, checks = ""): string =>
  playbookYaml(
    "restore",
    `    - { name: restore, drill: velero-restore, with: { image: "${IMAGE}", ${more} } }\n${checks && `    - { name: own, check: [${checks}] }\n`}`,
    "recoveredFor: 1s, soak: 0s",
    "  sentinel: false\n",
  );
const starts = (file: string, prints: string): string =>
  `{ pod-command: { namespace: ${COPY}, selector: app=web, argv: [cat, ${file}], prints: "${prints}" }, within: 20s }`;
const rehearsal = (from: string, ...more: readonly string[]): readonly string[] => [
  "rehearse-backup",
  "-t",
  TARGET,
  "--image",
  IMAGE,
  ...more,
  `velero://${from}`,
];

/** As "QUESTION ANSWER: NOTE", without the one about keys, which no Velero rehearsal checks. */
function problems(cli: Cli): readonly string[] {
  const findings =
    cli.record().steps[0]?.effect?.backup?.answers.flatMap((answer) => answer.findings) ?? [];
  return findings
    .filter(({ question, answer }) => answer !== "yes" && question !== "opens")
    .map((one) => `${one.question} ${one.answer}: ${one.note}`);
}

describe("Velero", needs(whyNoVelero), () => {
  beforeAll(async () => {
    installShareDriver();
    provideDefaultImage();
    deployStore(shareNode());
    applyIn(LONG, object("v1", "Secret", "login", { stringData: { password: "kept" } }));
    applyIn("unused");
    applyIn(
      "emptied",
      claim("data"),
      object("v1", "Pod", "web", { spec: podSpec("data", "true") }),
    );
    applyIn(CORRUPTED, claim("data"), object("v1", "Pod", "web", { spec: podSpec("data") }));
    // Velero's file-system backup skips a claim that no pod mounts, and still calls the backup
    // Completed.
    const pinned = { ...podSpec("pinned"), nodeSelector: { attic: "yes" } };
    applyIn(
      "attic",
      claim("unmounted"),
      claim("pinned"),
      object("v1", "Pod", "pinned", { spec: pinned }),
    );
    admin("label", "--overwrite", "node", shareNode(), "attic=yes");
    admin("-n", "store", "rollout", "status", "deployment/web", "--timeout=240s");
    for (const namespace of ["attic", "emptied", CORRUPTED])
      admin("-n", namespace, "wait", "--for=condition=Ready", "pods", "--all", "--timeout=240s");

    for (const [name, includedNamespaces] of Object.entries({
      good: ["store", LONG],
      stale: [LONG],
      paused: [LONG],
    })) {
      // Twelve hours from now, so that it takes no backup of its own.
      const spec = {
        schedule: `0 ${(new Date().getUTCHours() + 12) % 24} * * *`,
        paused: name === "paused",
        template: { includedNamespaces },
      };
      applyIn(VELERO, object("velero.io/v1", "Schedule", `${run}-${name}`, { spec }));
      startBackup(
        `${run}-${name}`,
        { includedNamespaces },
        { "velero.io/schedule-name": `${run}-${name}` },
      );
    }
    for (const namespace of ["unused", "emptied"])
      startBackup(`${run}-${namespace}`, { includedNamespaces: [namespace] });
    startBackup(`${run}-rotten`, { includedNamespaces: [CORRUPTED] });
    const partOfStore = (name: string, ...excludedResources: readonly string[]): void =>
      startBackup(`${run}-${name}`, {
        includedNamespaces: ["store"],
        excludedResources,
        defaultVolumesToFsBackup: false,
      });
    partOfStore("no-claims", "pods", "persistentvolumeclaims", "persistentvolumes");
    partOfStore("no-secret", "secrets");
    const hooks = {
      resources: [
        { name: "freeze", pre: [{ exec: { command: ["absent"], onError: "Continue" } }] },
      ],
    };
    startBackup(`${run}-attic`, { includedNamespaces: ["attic"], hooks });
    await untilBackedUp();

    admin("label", "nodes", "--all", "attic-");
    patchVelero(`backups.velero.io/${run}-stale`, {
      status: { startTimestamp: new Date(Date.now() - 21 * DAY_MS).toISOString() },
    });
    damageRepository(CORRUPTED);
    // The backup has the earlier version of this file.
    docker("exec", shareNode(), "sh", "-c", `echo "written after backup ${run}" > ${SHARE}/starts`);
    applyIn(
      "store",
      object("v1", "Service", `younger-${run}`, { spec: { ports: [{ port: 80 }] } }),
    );
  });

  test("a good backup passes from a read-only bucket inside the cluster, and live data stays as it was", async () => {
    await using cli = await startVeleroLab();
    const relay = {
      name: "s3",
      image: IMAGE,
      command: ["nc", "-ll", "-p", "9000", "-e", "nc", "velero-s3", "9000"],
    };
    applyIn(
      "bucket",
      {
        apiVersion: "v1",
        kind: "Pod",
        metadata: { name: "s3", labels: { app: "s3" } },
        spec: { containers: [relay] },
      },
      object("v1", "Service", "s3", { spec: { selector: { app: "s3" }, ports: [{ port: 9000 }] } }),
    );
    admin("-n", "bucket", "wait", "--for=condition=Ready", "pod/s3", "--timeout=120s");
    const set = (accessMode: string, publicUrl: string): void =>
      patchVelero("bsl/default", { spec: { accessMode, config: { publicUrl } } });
    const usual = admin(
      "-n",
      VELERO,
      "get",
      "bsl/default",
      "-o",
      "jsonpath={.spec.config.publicUrl}",
    );
    set("ReadOnly", "http://s3.bucket.svc:9000");
    onTestFinished(() => set("ReadWrite", usual));
    const before = liveState();
    const values = { nightly: `${run}-good` };
    const output = await createReader(cli).runLine("docs/guides/velero.md", "velero://schedule/", {
      values,
    });
    expect(liveState()).toBe(before);
    expect(problems(cli), output).toEqual([]);
    const things = restoredCopies(cli.record())[0]?.things.map(({ what, state, note }) =>
      `${what} ${state} ${note}`.trim(),
    );
    expect(things).toEqual(
      expect.arrayContaining([
        "Volume store/orders back 1 file, 8 B",
        expect.stringMatching(/^Volume store\/web\/share back 1 file/),
        "Service store/web back",
        `Secret ${LONG}/login back`,
      ]),
    );
    expect(things?.filter((line) => line.includes("leftOut"))).toEqual([
      expect.stringMatching(/^Ingress store\/web/),
    ]);
    expect(JSON.stringify(cli.record()) + output).not.toContain("never-in-a-report");
    expect(leftovers()).toBe("");
  });

  test("a rehearsal restores only the namespaces that it is given", async () => {
    await using cli = await startVeleroLab();
    await createReader(cli).runLine("docs/guides/velero.md", "--namespaces", {
      values: { BACKUP: `${run}-good` },
    });
    const restored = restoredCopies(cli.record())[0]?.things.flatMap(({ what, state }) =>
      state === "back" ? [what] : [],
    );
    expect(restored).toContain("Service store/web");
    expect(restored).not.toContain(`Secret ${LONG}/login`);
    await expect.poll(leftovers, SOON).toBe("");
  });

  test.each<[string, string, readonly RegExp[], (readonly string[])?]>([
    ["is stale", `schedule/${run}-stale`, [/^recent no: it is 21 days old .*limit 2 days/]],
    ["has a paused schedule", `schedule/${run}-paused`, [/^recent no: the schedule .* is paused/]],
    [
      "holds an empty namespace",
      `${run}-unused`,
      [/^enough no: the backup contains none of your objects/],
    ],
    ["holds an empty volume", `${run}-emptied`, [/^enough no: every volume is empty/]],
    [
      "has no claims",
      `${run}-no-claims`,
      [
        /^enough no: Volume store\/orders: the object is not in the backup, but is needed by Deployment web/,
      ],
    ],
    ["has a damaged volume", `${run}-rotten`, [/^whole no: Volume rotten-\w+\/data: .{1,300}$/]],
    [
      "lacks a Secret, which ends the wait for its pod, and whose volumes were not opted in",
      `${run}-no-secret`,
      [
        /^enough no: Secret store\/login: the object is not in the backup, but is needed by Deployment web/,
        /^enough no: Volume store\/orders: .*not opted in/,
      ],
      ["--workloads", "open"],
    ],
    [
      "partly failed, skipped a volume, and has a pod that fits no node",
      `${run}-attic`,
      [
        /^whole no: Backup .*PartiallyFailed/,
        /^enough no: Volume attic\/unmounted: the backup has no data for this volume/,
        /^whole unknown: Volume attic\/pinned: the volume was not restored/,
        /^whole unknown: Pod attic\/pinned: .*node affinity\/selector/,
      ],
      ["--within", "15s"],
    ],
  ])("the rehearsal fails for a backup that %s", async (_what, from, expected, more = []) => {
    await using cli = await startVeleroLab();
    const { code, stdout, stderr } = await cli.run(rehearsal(from, ...more));
    const matchers = expected.map((pattern): unknown => expect.stringMatching(pattern));
    expect([code, problems(cli)], stdout + stderr).toEqual([1, expect.arrayContaining(matchers)]);
    await expect.poll(leftovers, SOON).toBe("");
  });

  test("when the modifiers fail, the API server rejects the copy, and live data stays as it was", async () => {
    await using cli = await startVeleroLab();
    // Keep Velero busy with an unschedulable pod, so that the rules can be corrupted before it
    // reads them.
    const [busy, ofBusy] = [`busy-${run}`, `--selector=velero.io/restore-name=busy-${run}`];
    applyIn(
      VELERO,
      object("velero.io/v1", "Restore", busy, {
        spec: { backupName: `${run}-attic`, namespaceMapping: { attic: busy } },
      }),
    );
    onTestFinished(() => void admin("delete", "namespace", busy, "--wait=false"));
    const before = liveState();
    const { ended } = cli.start(rehearsal(`${run}-good`, "--namespaces", "store"));
    const found = async (...query: readonly string[]): Promise<string> =>
      vi.waitUntil(() => admin("-n", VELERO, "get", ...query, "-o", "name"), SOON);
    const rule = {
      conditions: { groupResource: "pods" },
      patches: [{ operation: "remove", path: "/spec/absent" }],
    };
    const rules = await found("configmaps", "--selector=firedrill.dev/step");
    const own = JSON.parse(admin("-n", VELERO, "get", rules, "-o", "jsonpath={.data.rules}")) as {
      resourceModifierRules: (typeof rule)[];
    };
    const others = own.resourceModifierRules.filter(
      ({ conditions }) => conditions.groupResource !== "pods",
    );
    patchVelero(rules, {
      data: { rules: JSON.stringify({ ...own, resourceModifierRules: [...others, rule] }) },
    });
    // Pod Security would reject the pod for its host port first.
    admin("label", "namespace", COPY, "pod-security.kubernetes.io/enforce-");
    patchVelero(await found("podvolumerestores", ofBusy), { status: { phase: "Failed" } });
    const { code, stdout, stderr } = await ended;
    expect(liveState()).toBe(before);
    const rejected: unknown = expect.stringMatching(
      /^whole unknown: Pod store\/web-.*may not mount this type of volume/,
    );
    expect([code, problems(cli)], stdout + stderr).toEqual([3, expect.arrayContaining([rejected])]);
  });

  test("an idle copy has the data and runs nothing; after kill -9, recover deletes it", async () => {
    const file = restore(
      `from: "velero://${run}-good", namespaces: store`,
      starts("/restores/data/starts", "started"),
    );
    await using cli = await startVeleroLab(`${file}    - { name: stay, hold: 2m }\n`);
    const { child, ended } = cli.start(["run", "--target", TARGET, "restore.yaml"]);
    await cli.untilEvent(({ type }) => type === "hold", {
      runner: child,
      timeoutMs: PATIENTLY.timeout,
    });
    child.kill("SIGKILL");
    await ended;
    const seen = (kind: string, path: string): string =>
      admin("-n", COPY, "get", kind, "-o", `jsonpath={.items[*].${path}}`);
    expect([
      seen("services", "spec.type"),
      seen("cronjobs", "spec.suspend"),
      seen("ingresses", "kind"),
    ]).toEqual(["ClusterIP", "true", ""]);
    expect(seen("pods", "spec.containers[*].name")).toBe("idle");
    expect(
      admin("-n", COPY, "get", "all", "--selector=app.kubernetes.io/instance", "-o", "name"),
    ).toBe("");
    expect((await cli.run(["recover"])).code).toBe(0);
    expect(cli.record().assertions.map(({ ok }) => ok)).toEqual([true]);
    await expect.poll(leftovers, SOON).toBe("");
  });

  test("workloads start only behind a network policy that is enforced", async () => {
    const before = liveState();
    const served = `{ http: { url: "http://web.${COPY}/starts", throughApi: true }, within: 30s }`;
    const file = restore(
      `from: "velero://${run}-good", namespaces: store, workloads: isolated`,
      `${starts("/data/starts", "started\\nstarted")}, ${served}`,
    );
    await using cli = await startVeleroLab(file);
    const refused = await cli.run(["run", "--target", TARGET, "restore.yaml"]);
    expect([refused.code, cli.record().reasons[0]]).toEqual([
      5,
      expect.stringContaining("doesn't enforce network policies"),
    ]);

    // This cluster's network plugin doesn't enforce policies, so the test does that for the pod
    // that proves isolation.
    const { ended } = cli.start(["run", "--target", TARGET, "restore.yaml"]);
    await vi.waitFor(() => admin("-n", COPY, "get", "networkpolicy", "firedrill"), {
      ...PATIENTLY,
      interval: 500,
    });
    const [node = "", ip = ""] = admin(
      "-n",
      COPY,
      "get",
      "pod",
      "firedrill-fence",
      "-o",
      "jsonpath={.spec.nodeName} {.status.podIP}",
    ).split(" ");
    const rule = (verb: string): string =>
      docker(
        "exec",
        node,
        "iptables",
        verb,
        "FORWARD",
        "-s",
        ip,
        "-p",
        "tcp",
        "--dport",
        "6443",
        "-j",
        "DROP",
      );
    rule("-I");
    const { code, stdout, stderr } = await ended.finally(() => rule("-D"));
    expect(code, stdout + stderr).toBe(0);
    expect(liveState()).toBe(before);
  });
});
