import { dirname } from "node:path";
import { FiredrillError } from "../../core/errors.ts";
import { ORIGINAL, STATIC_PODS, type StaticRole, upgradeAside } from "../layouts/kubeadm/paths.ts";
import { additionsOf, EDITED_FILE } from "../layouts/systemd/unit-scripts.ts";
import type { ClusterContext, NodeScan } from "./context.ts";
import { KEPT_ROUTES } from "./own-paths.ts";

/** What one node holds that only a search for leftovers needs, besides what every look tells. */
export interface NodeLeftovers {
  readonly node: string;
  /** What a person puts in front of a command line to run it there. */
  readonly via: string;
  readonly scan: NodeScan;
  /** Whose own settings are kept while others are, or were about to be, in their place: a static pod's manifest, or what a service adds to its unit. */
  readonly edited: readonly StaticRole[];
  /** Tags of routes that were written down. */
  readonly keptRoutes: readonly string[];
  /** Tags of copies from before an upgrade. */
  readonly upgradeAsides: readonly string[];
}

const UPGRADES = dirname(upgradeAside("tag"));
const SCRIPT: string = `
for file in ${ORIGINAL}/*.yaml; do [ -e "$file" ] && echo "o \${file##*/}"; done
for file in ${additionsOf("*")}/${EDITED_FILE}; do [ -e "$file" ] && echo "o etcd.yaml"; done
for dir in ${KEPT_ROUTES}/fd-*; do [ -e "$dir" ] && echo "n \${dir##*/}"; done
for dir in ${UPGRADES}/fd-*; do [ -e "$dir" ] && echo "g \${dir##*/}"; done
true
`;

/** Looks at every node that can be asked. */
export async function lookForLeftovers(
  context: Pick<ClusterContext, "machines" | "scan">,
  signal: AbortSignal,
): Promise<readonly NodeLeftovers[]> {
  const found = await Promise.all(
    context.machines.map(async (machine): Promise<NodeLeftovers | null> => {
      try {
        const [scan, { stdout }] = await Promise.all([context.scan(machine, signal), machine.access.script(SCRIPT, [], {}, signal)]);
        const of = (kind: string): readonly string[] =>
          stdout.split("\n").flatMap((line) => (line.startsWith(`${kind} `) ? [line.slice(2)] : []));
        const originals = of("o");
        const edited = STATIC_PODS.filter(({ manifest }) => originals.includes(manifest)).map(({ role }) => role);
        return { node: machine.name, via: machine.access.via, scan, edited, keptRoutes: of("n"), upgradeAsides: of("g") };
      } catch (error) {
        signal.throwIfAborted();
        if (error instanceof FiredrillError && error.code === "TARGET_UNREACHABLE") return null;
        throw error;
      }
    }),
  );
  return found.filter((each) => each !== null);
}
