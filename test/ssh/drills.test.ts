// Every drill on clusters that are reached by a kubeconfig and by ssh: one with etcd on its control
// plane, one whose etcd is a service on other machines.
import { afterAll, beforeAll, describe, test } from "vitest";
import { DRILL_CASES } from "../support/drill-cases.ts";
import { drillControls } from "../support/drill-controls.ts";
import { doesNotApply } from "../support/needs.ts";
import { clusters, kubectl, type Machines, startSshLab, whyNoMachines } from "./support/lab.ts";

/** A real machine can be powered off but not frozen, and a 2 GiB etcd is too large to fill. */
const NOT_HERE: ReadonlySet<string> = new Set(["frozen", "by the cluster's own quota"]);
const cases = DRILL_CASES.filter(({ how }) => !NOT_HERE.has(how));
const ZONE = "topology.kubernetes.io/zone";

function controlDrills(machines: Machines): void {
  const { kubeconfig, planes, workers } = machines;
  // One case powers off zone b, which has a control plane and a worker, as on kind.
  const zoneB = [...planes.slice(1, 2), ...workers.slice(0, 1)];
  beforeAll(() => {
    kubectl(kubeconfig, ["label", "nodes", ...zoneB, `${ZONE}=b`, "--overwrite"]);
  });
  afterAll(() => {
    kubectl(kubeconfig, ["label", "nodes", ...zoneB, `${ZONE}-`]);
  });
  drillControls({ cases, start: async () => startSshLab(machines) });
}

describe("drills over ssh", doesNotApply(whyNoMachines), () => {
  for (const machines of clusters) describe(machines.name, () => controlDrills(machines));
  if (clusters.length === 0) test("every drill", () => undefined);
});
