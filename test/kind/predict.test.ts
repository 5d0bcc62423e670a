// Real drills of a node, a zone and a drain mark the predictions for workloads with the usual traps.

import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { RunRecord } from "../../src/core/records/record.ts";
import { IMAGES } from "../../src/core/versions.ts";
import { needs } from "../support/needs.ts";
import {
  apartBy,
  budget,
  HOSTNAME,
  mounting,
  spreadOver,
  toList,
  unreachableFor,
  volume,
  workload,
  ZONE,
} from "../support/saved-cluster.ts";
import { withoutDefaults } from "../support/without-defaults.ts";
import { image, type KindLab, LAB_NAME, QUICK, startKindLab, whyNoKind } from "./support/lab.ts";

const [VICTIM, OTHER_ZONE] = [`${LAB_NAME}-worker`, `${LAB_NAME}-worker3`];
/** Room that doesn't depend on the machine's size. */
const SLOTS = "example.com/slots";

function listTraps() {
  const preference = { matchExpressions: [{ key: HOSTNAME, operator: "In", values: [VICTIM] }] };
  const nodeAffinity = {
    preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, preference }],
  };
  const running = (limits = {}) => ({
    containers: [{ name: "main", image: IMAGES.pause, resources: { limits } }],
  });
  const usual = { ...running(), tolerations: unreachableFor(2), affinity: { nodeAffinity } };
  const app = (name: string, replicas: number, spec = {}, kind = "Deployment") =>
    workload(kind, name, replicas, { ...usual, ...spec });
  const low = { priorityClassName: "low" };
  return toList(
    volume("local", HOSTNAME, VICTIM),
    volume("zonal", ZONE, "b"),
    app("fits", 1),
    app("elsewhere", 1, { nodeSelector: { [ZONE]: "c" } }),
    app("pinned", 1, { nodeSelector: { [HOSTNAME]: VICTIM } }),
    app("large", 1, { ...running({ [SLOTS]: 2 }), ...low }),
    app("important", 1, running({ [SLOTS]: 1 })),
    app("batch", 1, { ...running({ [SLOTS]: 1 }), ...low, nodeSelector: { [ZONE]: "c" } }),
    app("spread", 3, spreadOver(ZONE, "spread")),
    app("honors", 3, spreadOver(ZONE, "honors", { nodeTaintsPolicy: "Honor" })),
    app("domains", 3, spreadOver(ZONE, "domains", { nodeTaintsPolicy: "Honor", minDomains: 3 })),
    app("apart", 4, { affinity: apartBy(HOSTNAME, "apart") }),
    app("local", 1, mounting("local")),
    app("zonal", 1, mounting("zonal")),
    app("db", 1, {}, "StatefulSet"),
    app("patient", 1, {
      tolerations: [
        { key: "node.kubernetes.io/unreachable", operator: "Exists", effect: "NoExecute" },
      ],
    }),
    app("strict", 1),
    budget("strict", { minAvailable: 1 }),
  );
}

describe("predictions on kind", needs(await whyNoKind()), () => {
  let lab: KindLab;
  const kubectl = (...args: string[]) =>
    execFileSync(
      "kubectl",
      ["--kubeconfig", join(lab.cli.home, "kind", lab.name, "kubeconfig"), "-n", "shop", ...args],
      { encoding: "utf8" },
    );

  beforeAll(async () => {
    lab = await startKindLab(
      join(import.meta.dirname, "support", "three-zones.yaml"),
      image ?? "",
      QUICK,
    );
    const role = "node-role.kubernetes.io/control-plane";
    kubectl("taint", "nodes", "-l", role, `${role}-`);
    for (const [name, slots] of [
      [VICTIM, "3"],
      [OTHER_ZONE, "1"],
    ] as const)
      kubectl(
        "patch",
        "node",
        name,
        "--subresource=status",
        "-p",
        JSON.stringify({
          status: { capacity: { [SLOTS]: slots }, allocatable: { [SLOTS]: slots } },
        }),
      );
    // The sample pods tolerate a lost node for longer than these faults last.
    kubectl("delete", "deployments", "--all", "--namespace=demo");
    // So does CoreDNS, which would postpone the time by which a preemption is due.
    const offVictims = {
      spec: { template: { spec: { nodeSelector: { [HOSTNAME]: OTHER_ZONE } } } },
    };
    const dns = ["deployment/coredns", "--namespace=kube-system"];
    kubectl("patch", ...dns, "-p", JSON.stringify(offVictims));
    kubectl("rollout", "status", ...dns, "--timeout=3m");
    kubectl("create", "namespace", "shop");
    kubectl("create", "priorityclass", "low", "--value=-10");
  });
  afterAll(() => lab?.[Symbol.asyncDispose]());

  const always = {
    fits: "rescheduled",
    pinned: "down",
    large: "down",
    important: "rescheduled",
    batch: "down",
    honors: "degraded",
    apart: "short",
    local: "down",
  };
  test.each([
    [
      "a node",
      `drill: node-offline, with: { node: ${VICTIM}, how: freeze }, hold: 30s`,
      {
        spread: "degraded",
        domains: "degraded",
        zonal: "rescheduled",
        db: "down",
        patient: "down",
        strict: "rescheduled",
      },
    ],
    [
      "a zone",
      `drill: node-offline, with: { selector: "${ZONE}=b", how: freeze }, hold: 40s`,
      {
        spread: "short",
        domains: "short",
        zonal: "down",
        db: "down",
        patient: "down",
        strict: "rescheduled",
      },
    ],
    [
      "a drain",
      `drill: node-drain, with: { node: ${VICTIM}, timeout: 40s }`,
      {
        spread: "degraded",
        domains: "degraded",
        zonal: "rescheduled",
        db: "rescheduled",
        patient: "rescheduled",
        strict: "blocks",
      },
    ],
  ])("the drill of %s confirms every prediction", async (_what, step, own) => {
    kubectl("delete", "deployments,statefulsets,replicasets,pods", "--all");
    kubectl("apply", "-f", lab.cli.file("traps.json", JSON.stringify(listTraps())));
    kubectl("rollout", "status", "deployments,statefulsets", "--timeout=3m");
    const playbook = lab.cli.file(
      "loss.yaml",
      withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: loss, title: Loss }
spec:
  baseline: 1s
  # The preempted workload stays pending after the undo.
  after: { recoveredFor: 1s, recoverWithin: 10s, soak: 0s }
  method: [{ name: Fault, ${step} }]
`),
    );
    const where = ["--target", lab.target];
    const plan = join(lab.cli.dir, "plan.json");
    const planned = await lab.cli.run(["plan", "--predict", ...where, "--out", plan, playbook]);
    expect(planned.code, planned.stdout + planned.stderr).toBe(0);
    expect(planned.stdout).toContain("shop/deployment/pinned stays down: the scheduler says");

    const ran = await lab.cli.run(["run", "--json", ...where, "--plan", plan, playbook]);
    const result = ran.stdout.split("\n").find((line) => line.startsWith('{"type":"result"'));
    const { dir } = JSON.parse(result ?? ran.stderr);
    const { predictions, leftBroken, reasons } = JSON.parse(
      readFileSync(join(dir, "run.json"), "utf8"),
    ) as RunRecord;
    const marked = (predictions?.[0]?.workloads ?? []).filter(({ workload: name }) =>
      name.startsWith("shop/"),
    );
    const seen = marked.map((each) => [
      each.workload.split("/")[2],
      `${each.predicted?.answer} ${each.mark}`,
    ]);
    const expected = Object.entries({ ...always, ...own }).map(([name, answer]) => [
      name,
      `${answer} confirmed`,
    ]);
    expect(Object.fromEntries(seen), JSON.stringify([reasons, predictions])).toEqual(
      Object.fromEntries(expected),
    );
    expect(predictions?.[0]?.unaffected).toBeGreaterThan(0);
    expect(readFileSync(join(dir, "report.html"), "utf8")).toContain("Predicted and measured");
    expect(leftBroken).toBe(false);
    const preempted = await lab.cli.run(["status", lab.target]);
    expect(preempted.stdout).toContain("workload shop/batch is still down");
    expect(preempted.code).toBe(4);
    kubectl("delete", "deployment", "batch");
    const status = await lab.cli.run(["status", lab.target]);
    expect(status.code, status.stdout).toBe(0);
  });
});
