import { z } from "zod";
import { defineDrill, type StepPlan } from "../../core/drill.ts";
import { duration } from "../../core/fields.ts";
import { opPermissions } from "../../core/operations/index.ts";
import { say } from "../../text/say.ts";
import { asFingerprint } from "../shared/as-fingerprint.ts";
import { preflight } from "./preflight.ts";
import { proveUpgraded } from "./prove.ts";
import { readVersions, type UpgradeFingerprint } from "./read-state.ts";
import { type NodeOptions, planNode, rollBackOps, rollBackWithinMs, upgradeNode } from "./steps.ts";

/** Upgrades the cluster with kubeadm, node by node, with a snapshot for rollback. */
export const upgradeRehearsal = defineDrill({
  id: "upgrade-rehearsal",
  scenario: "change",
  title: "Rehearse an upgrade",
  summary:
    "Upgrades the cluster with kubeadm. It checks versions and health, takes a verified snapshot, and then drains, upgrades, uncordons and checks one node at a time. If a node fails that health gate, the drill rolls back: it restores binaries and manifests from copies, and etcd from the snapshot. Shows how long an upgrade takes, how it affects availability, and whether the rollback works.",
  needs: ["kube", "kubeProcess", "kubelet", "etcd", "etcdProcess", "etcdData", "upgrade"],
  blastRadius: "cluster",
  params: z.strictObject({
    version: z
      .string()
      .regex(/^v\d+\.\d+\.\d+$/, { error: 'write a version such as "v1.34.4"' })
      .meta({ examples: ["v1.34.4"] })
      .describe("The version to upgrade to, such as v1.34.4."),
    binaries: z
      .string()
      .regex(/^\/[\w./-]+$/, { error: "use an absolute path on the nodes" })
      .optional()
      .describe(
        "Folder on every node that holds kubeadm, kubelet and kubectl of that version; /usr/local/lib/VERSION by default.",
      ),
    nodes: z
      .enum(["first", "control-planes", "all"])
      .default("all")
      .describe("How far to go: the first control plane node, all of them, or workers as well."),
    afterwards: z
      .enum(["keep", "rollBack"])
      .default("keep")
      .describe("What to do after a successful upgrade: keep it, or rehearse the rollback too."),
    ignorePreflightErrors: z
      .array(
        z.string().regex(/^[A-Za-z0-9_-]+$/, {
          error: "write the name of a kubeadm preflight check, such as CreateJob",
        }),
      )
      .default([])
      .describe(
        "kubeadm preflight checks to ignore, such as CreateJob on a cluster that can't run jobs.",
      ),
    drainTimeout: duration()
      .prefault("5m")
      .describe("Time limit for draining a node. The upgrade stops if pods remain after that."),
    nodeTimeout: duration().prefault("10m").describe("Time limit for kubeadm on each node."),
    gateTimeout: duration()
      .prefault("3m")
      .describe(
        "Time limit for a node to pass its health gate. After that, the upgrade fails and is rolled back.",
      ),
    gateCommand: z
      .array(z.string().min(1))
      .min(1)
      .optional()
      .meta({ examples: [["./smoke-test.sh"]] })
      .describe(
        "An extra health gate: a read-only program on the runner's machine, with its arguments. Firedrill appends the node's name, and retries until it exits with 0.",
      ),
    deleteEmptyDirData: z
      .boolean()
      .default(false)
      .describe(
        "Evict pods with emptyDir volumes, and lose that data. With false, the drill refuses a node that has any.",
      ),
    force: z
      .boolean()
      .default(false)
      .describe(
        "Evict pods that no controller will recreate. With false, the drill refuses a node that has any.",
      ),
  }),
  effect:
    "Every selected node is ready, and its kubelet and any API server run the new version. With `afterwards: rollBack`, every node passed its gate and is back on the old version.",
  undoes:
    "If the upgrade has begun, and its last node has not passed the gate: stops the control plane and restores binaries, manifests, certificates and settings from their copies. Then restores etcd from the snapshot on every control plane node, restarts everything and uncordons the nodes. Writes since the snapshot are lost.",
  permissions: () => [
    { verbs: ["list"], on: "nodes", purpose: say`read the nodes' versions` },
    ...opPermissions({ op: "kube.cordon" }),
    ...opPermissions({ op: "kube.drain" }),
    ...opPermissions({ op: "upgrade.node" }),
    ...opPermissions({ op: "upgrade.gate" }),
    ...opPermissions({ op: "wait.nodesReady" }),
  ],
  proveAfter: "recover",
  proves: "event",
  effectWithinMs: 60_000,
  prepare: (context, { version, nodes }) => preflight(context, version, nodes),
  plan: (state, params): StepPlan => {
    const options = toNodeOptions(params);
    const { snapshot, nodes, controlPlanes, tag } = state;
    const [first = ""] = controlPlanes;
    const rollBack = rollBackOps(state);
    const upgrades = nodes.flatMap((node) => upgradeNode(state, node, options));
    return {
      breaks: [
        { op: "snapshot.save", member: state.member, file: snapshot },
        { op: "snapshot.verify", file: snapshot, sentinelPrefix: null },
        ...nodes.map((node) => planNode(node, options)),
        ...nodes.map((node) => ({ op: "upgrade.copyAside", node, tag }) as const),
      ],
      ...(params.afterwards === "rollBack"
        ? { recovers: [...upgrades, ...rollBack] }
        : { recovers: upgrades, noReturn: { at: upgrades.length, finish: [] } }),
      undo: rollBack,
      undoWithinMs: rollBackWithinMs(state),
      cleanup: [
        ...nodes.map((node) => ({ op: "upgrade.discardAside", node, tag }) as const),
        { op: "snapshot.remove", file: snapshot },
      ],
      // Only one node is down at a time, so the first represents them all.
      membersDown: [first],
      membersInTurn: controlPlanes,
      componentsDown: [`apiserver-${first}`, `controller-manager-${first}`, `scheduler-${first}`],
      nodesDown: [first],
      nodesSilent: [],
      notes: [
        'every node must first pass "kubeadm upgrade node phase preflight"; on kind, SystemVerification is always ignored',
      ],
      output: {
        order: nodes,
        from: state.from,
        to: params.version,
        warnings: state.warnings,
        snapshot,
      },
    };
  },
  fingerprint: (context) => readVersions(context),
  prove: (before, after, state, evidence, params) =>
    proveUpgraded(
      asFingerprint<UpgradeFingerprint>(before),
      asFingerprint<UpgradeFingerprint>(after),
      state,
      evidence,
      params,
    ),
});

function toNodeOptions(params: {
  readonly version: string;
  readonly binaries?: string | undefined;
  readonly drainTimeout: number;
  readonly nodeTimeout: number;
  readonly gateTimeout: number;
  readonly deleteEmptyDirData: boolean;
  readonly force: boolean;
  readonly ignorePreflightErrors: readonly string[];
  readonly gateCommand?: readonly string[] | undefined;
}): NodeOptions {
  const {
    version,
    drainTimeout,
    nodeTimeout,
    gateTimeout,
    deleteEmptyDirData,
    force,
    ignorePreflightErrors: ignorePreflight,
  } = params;
  const binaries = params.binaries ?? `/usr/local/lib/${version}`;
  const { gateCommand } = params;
  const limits = { drainMs: drainTimeout, nodeMs: nodeTimeout, gateMs: gateTimeout };
  return { version, binaries, ...limits, deleteEmptyDirData, force, ignorePreflight, gateCommand };
}
