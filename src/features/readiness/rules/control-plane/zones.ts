// A rule of `firedrill check`, which reads a cluster and reports its weak spots.
import { say } from "../../../../text/say.ts";
import { capNames } from "../../../../util/cap-names.ts";
import { defineRule } from "../../rule.ts";

const MIN_NODES = 3;

export const controlPlaneZones = defineRule({
  id: "control-plane-zones",
  title: say`Control plane spread over failure domains`,
  why: say`If one zone holds most of the control plane, losing that zone stops all writes.`,
  fix: say`Spread control plane nodes across three zones, so the cluster survives a zone outage.`,
  severity: "medium",
  needs: ["planes"],
  source: "https://kubernetes.io/docs/setup/best-practices/multiple-zones/",
  judge: ({ planes: { all, oneMachine } }) => {
    if (oneMachine) return [{ unchecked: say`the whole cluster runs on this one machine` }];
    if (all.length < MIN_NODES)
      return [{ unchecked: say`the API lists fewer than three control plane nodes` }];
    if (all.some(({ zone }) => zone === null))
      return [
        {
          unchecked: say`the control plane nodes have no "topology.kubernetes.io/zone" label: set it to each node's zone, rack or host`,
        },
      ];
    return [...Map.groupBy(all, ({ zone }) => zone ?? "")].flatMap(([zone, planes]) =>
      // Report a zone whose loss would leave no majority.
      planes.length * 2 < all.length
        ? []
        : [
            {
              subject: zone,
              what: say`Zone ${zone} holds ${planes.length} of ${all.length} control plane nodes.`,
              evidence: [capNames(planes.map(({ name }) => name))],
            },
          ],
    );
  },
});
