// Compares the customer view of real faults on kind with a client pod that shares no code with
// Firedrill.
import { execFileSync } from "node:child_process";
import { cpSync, mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { monoMs } from "../src/util/clock.ts";
import { pause } from "../test/e2e/support/cli.ts";
import { image, type KindLab, startKindLab } from "../test/kind/support/lab.ts";
import { ON_EACH_NODE, webService } from "../test/support/shop.ts";
import { compareWithClient, EVERY_MS, QUIET_MS } from "./compare-with-client.ts";
import { playbook, type Result } from "./result.ts";

const NODE_IMAGE = "node:24-bookworm-slim";
const ZONE_B = "topology.kubernetes.io/zone=b";
const MAX_CPU_PERCENT = 5;

/**
 * Containers share this machine's monotonic clock, so the witness needs no offset. It never reuses
 * a source port within two minutes, or the node would route the connection to the same unresponsive
 * pod.
 */
const WITNESS = `
let sent = 0;
const now = () => Number(process.hrtime.bigint()) / 1e6;
for (const name of ["one", "half"]) setInterval(() => {
  const sentMs = now();
  new Promise((done) => {
    const options = { agent: false, family: 4, localPort: 10000 + (sent++ % 20000), signal: AbortSignal.timeout(1000) };
    require("http").get("http://" + name + ".shop.svc.cluster.local./healthz", options, (page) => done(page.resume().statusCode)).on("error", ({ code }) => done(code));
  }).then((answer) => console.log(name, sentMs.toFixed(0), answer, (now() - sentMs).toFixed(0)));
}, 50);`;

const MOVED = "{ name: moved, check: [{ workloads-available: { namespace: shop }, within: 3m }] }";
const UNDO = "{ name: undo, undo: fault }";
const fault = (drill: string, params: string, hold: string): string =>
  `{ name: fault, drill: ${drill}, with: { ${params} }, hold: ${hold} }`;
const FAULTS = {
  "frozen worker": [fault("node-offline", `selector: "${ZONE_B}", how: freeze`, "5s"), MOVED, UNDO],
  "cut zone": [fault("node-offline", `selector: "${ZONE_B}", how: cut`, "5s"), MOVED, UNDO],
  drain: [fault("node-drain", "node: VICTIM", "10s"), MOVED, UNDO],
  "lost DNS": [fault("coredns-outage", "", "15s"), UNDO],
  "stopped API servers": [fault("apiserver-kill", "server: all", "20s"), UNDO],
};
/** Each node's kube-proxy learns of a change at its own time, so probes share the witness's node. */
const WITNESS_LABEL = "witness";
const PROBES = Object.entries(EVERY_MS).map(
  ([name, ms]) =>
    `${name}: { type: service, service: shop/${name}, every: ${ms}ms, deadline: 1s, preferNodes: ${WITNESS_LABEL} }`,
);

type Kubectl = (args: string, input?: object) => string;

export async function customers(only: string): Promise<Result> {
  await using lab = await startKindLab(
    "ci-small",
    image ?? "",
    "  - { role: worker, labels: { topology.kubernetes.io/zone: b } }\n",
  );
  const kubeconfig = lab.cli.file(
    "kubeconfig",
    execFileSync("kind", ["get", "kubeconfig", "--name", lab.name]),
  );
  const kubectl: Kubectl = (args, input) =>
    execFileSync("kubectl", ["--kubeconfig", kubeconfig, ...args.split(" ")], {
      encoding: "utf8",
      input: JSON.stringify(input ?? {}),
      maxBuffer: 2 ** 26,
    });
  const [, spared = "", victim = ""] = lab.nodes();
  execFileSync("kind", [
    "load",
    "docker-image",
    "--name",
    lab.name,
    "--nodes",
    `${spared},${victim}`,
    NODE_IMAGE,
  ]);
  deploy(kubectl, spared, victim);
  const parts: Result[] = [];
  for (const [name, steps] of Object.entries(FAULTS).filter(([each]) => each.includes(only))) {
    await lab.whole();
    // Pods don't move back by themselves.
    kubectl("-n shop rollout restart deployment");
    kubectl("-n shop rollout status deployment --timeout=3m");
    await pause(5000);
    const text = playbook(
      "customers",
      steps,
      `  sentinel: false\n  probes: { ${PROBES.join(", ")} }\n`,
    ).replace("VICTIM", victim);
    const file = lab.cli.file(
      "customers.yaml",
      text.replace("recoveredFor: 1s", `recoveredFor: ${QUIET_MS}ms, recoverWithin: 3m`),
    );
    const { ended } = lab.cli.start(["run", "--target", lab.target, file]);
    if (parts.length === 0) parts.push(await podCpu(lab, spared));
    const { code, stdout } = await ended;
    const log = kubectl("-n witness logs witness");
    const result =
      code === 0
        ? compareWithClient(name, lab.cli.record(), log)
        : { figures: [], failures: [`${name}: the run exited with ${code}\n${stdout}`] };
    parts.push(result);
    console.log(`${name}: ${lab.cli.record().verdict}`);
    if (result.failures.length > 0) keepEvidence(lab.cli.newestRun(), log);
  }
  return {
    figures: parts.flatMap(({ figures }) => figures),
    failures: parts.flatMap(({ failures }) => failures),
  };
}

function keepEvidence(run: string, log: string): void {
  const kept = mkdtempSync(join(tmpdir(), "fd-truth-"));
  cpSync(run, kept, { recursive: true });
  writeFileSync(join(kept, "client.log"), log);
  console.log(`  the run and the client's log are in ${kept}`);
}

function deploy(kubectl: Kubectl, spared: string, victim: string): void {
  const preference = { matchFields: [{ key: "metadata.name", operator: "In", values: [victim] }] };
  const onVictim = {
    affinity: {
      nodeAffinity: {
        preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, preference }],
      },
    },
  };
  const env = [{ name: "UV_THREADPOOL_SIZE", value: "128" }];
  // Without a request, the witness gets almost no CPU while other pods start, and sends late.
  const resources = { requests: { cpu: "500m" } };
  const containers = [
    { name: "witness", image: NODE_IMAGE, command: ["node", "-e", WITNESS], env, resources },
  ];
  const dnsConfig = { options: ["timeout", "attempts"].map((name) => ({ name, value: "1" })) };
  const witness = {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name: "witness" },
    spec: { nodeName: spared, containers, dnsConfig },
  };
  const besideApi = {
    spec: { template: { spec: { nodeSelector: { "node-role.kubernetes.io/control-plane": "" } } } },
  };
  kubectl(`-n kube-system patch deployment coredns -p ${JSON.stringify(besideApi)}`);
  kubectl("-n kube-system rollout status deployment/coredns --timeout=3m");
  for (const namespace of ["shop", "witness"]) kubectl(`create namespace ${namespace}`);
  const items = [...webService("one", 1, onVictim), ...webService("half", 2, ON_EACH_NODE)];
  kubectl("-n shop apply -f -", { apiVersion: "v1", kind: "List", items });
  kubectl("-n shop rollout status deployment --timeout=3m");
  kubectl("-n witness apply -f -", witness);
  kubectl(`label node ${spared} ${WITNESS_LABEL}=true`);
}

/** The probing pod for "one" is the older of the two. */
async function podCpu(lab: KindLab, node: string): Promise<Result> {
  await lab.cli.untilEvent(({ type }) => type === "step.intent", { timeoutMs: 180_000 });
  const found =
    lab.on(node, "sh", "-c", "grep -ls 'input-typ[e]' /proc/[0-9]*/cmdline").match(/\d+/g) ?? [];
  const pid = Math.min(...found.map(Number));
  const ticks = (): number => {
    const [user, system] = lab
      .on(node, "cat", `/proc/${pid}/stat`)
      .replace(/^.*\) /s, "")
      .split(" ")
      .slice(11, 13);
    return Number(user) + Number(system);
  };
  const [before, fromMs] = [ticks(), monoMs()];
  await pause(30_000);
  const percent = ((ticks() - before) * 1000) / (monoMs() - fromMs);
  const figure = `a probing pod took ${percent.toFixed(1)} % of a core at 10 requests a second (goal ${MAX_CPU_PERCENT})`;
  return { figures: [figure], failures: percent <= MAX_CPU_PERCENT ? [] : [figure] };
}
