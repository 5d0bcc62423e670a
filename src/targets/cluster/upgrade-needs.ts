// What an upgrade takes, and above all its way back: once kubeadm has begun there is no other.
import type { Op } from "../../core/op.ts";
import { say } from "../../text/say.ts";
import type { NodeMachine } from "../access/node-access.ts";
import { runScript } from "../access/run-script.ts";
import { HELD, MANIFESTS } from "../layouts/kubeadm/paths.ts";
import { OWN } from "../layouts/own.ts";
import type { Found, NeedCheck } from "../tools/need-checks.ts";
import { needsCommand } from "../tools/runner-needs.ts";
import type { ClusterContext, MachineOf } from "./context.ts";
import { needsNodeSpace, needsPrograms } from "./node-needs.ts";
import { restoreNeeds } from "./op-needs.ts";
import { lacksPrograms, programsCure, type UpgradeOp } from "./upgrade-ops.ts";

const ASK_MS = 60_000;
const PROGRAMS = ["kubeadm", "kubelet", "kubectl"];
/** kubeadm keeps a copy of etcd's data and of the manifests in here. */
const KUBEADM_COPIES = "/etc/kubernetes/tmp";

export function upgradeNeeds(op: UpgradeOp, before: readonly Op[], context: ClusterContext, machineOf: MachineOf): readonly NeedCheck[] {
  switch (op.op) {
    case "upgrade.plan":
      return [needsNewPrograms(machineOf(op.node), op)];
    case "upgrade.copyAside": {
      // Packed and unpacked once, side by side for a moment.
      const size = (bytes: number): number => 2 * bytes;
      const machine = machineOf(op.node);
      return [
        needsPrograms(machine, ["tar", "cmp", "find"], "keep what an upgrade changes, and put it back"),
        needsNodeSpace(machine, OWN, "keep what an upgrade changes", size, ["/etc/kubernetes/pki", ...PROGRAMS]),
      ];
    }
    case "upgrade.node": {
      const machine = machineOf(op.node);
      const members = context.members.filter((member) => member.machine === machine);
      return [
        needsNewPrograms(machine, op),
        needsPrograms(machine, ["systemctl"], "restart the kubelet"),
        // kubeadm copies the data of an etcd that it runs itself.
        ...members.map(({ dataDir }) => needsNodeSpace(machine, KUBEADM_COPIES, "upgrade etcd", (bytes) => bytes, [dataDir])),
      ];
    }
    case "upgrade.gate":
      return op.command === undefined ? [] : [needsCommand(op.command, op.surroundings)];
    case "upgrade.rollBack":
      return [
        ...op.controlPlanes.map((node) => needsImages(machineOf(node))),
        ...context.members.flatMap((member) => restoreNeeds(member, op.snapshot, before, context)),
      ];
    case "upgrade.discardAside":
      return [];
  }
}

function needsNewPrograms(machine: NodeMachine, op: Extract<UpgradeOp, { op: "upgrade.plan" | "upgrade.node" }>): NeedCheck {
  return {
    on: machine.name,
    what: `${PROGRAMS.join(", ")} ${op.version}`,
    purpose: "be upgraded",
    find: async (signal): Promise<Found> => {
      const why = await lacksPrograms(machine, op, signal);
      return why === null ? { ok: true, found: op.binaries } : { ok: false, found: why, cure: programsCure(op) };
    },
  };
}

/** Prints each image that a manifest names in full and containerd has not. Other runtimes are not asked. */
const MISSING_IMAGES = `
command -v ctr >/dev/null || exit 0
there=$(ctr --namespace k8s.io images ls -q) || exit 0
sed -n 's/^ *\\(- \\)\\{0,1\\}image: *["'"'"']\\{0,1\\}\\([^"'"'"' ]*\\).*/\\2/p' "$@" 2>/dev/null | sort -u | while read -r image; do
  case $image in *@*) continue ;; *.*/*:*) ;; *) continue ;; esac
  printf '%s\\n' "$there" | grep -qxF -e "$image" || echo "$image"
done`;

/** The old control plane's images: after a roll back the kubelet may have no registry to ask. */
function needsImages(machine: NodeMachine): NeedCheck {
  return {
    on: machine.name,
    what: "the images of its control plane",
    purpose: "go back",
    find: async (signal): Promise<Found> => {
      const names = ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"];
      const manifests = names.flatMap((name) => [`${MANIFESTS}/${name}.yaml`, `${HELD}/${name}.yaml`]);
      const asked = await runScript(machine, MISSING_IMAGES, manifests, { timeoutMs: ASK_MS, what: say`looking for images` }, signal);
      if (asked === "") return { ok: true, found: "found" };
      const missing = asked.split("\n");
      return {
        ok: false,
        found: say`${missing.join(", ")} not on the node`,
        cure: say`pull it there: ctr --namespace k8s.io images pull ${missing[0] ?? ""}`,
      };
    },
  };
}
