// Every drill on clusters that are reached by a kubeconfig and by ssh: one with etcd on its control plane, one whose etcd is a service on other machines.
import { describe, test } from "vitest";
import { DRILL_CASES } from "../support/drill-cases.ts";
import { drillControls } from "../support/drill-controls.ts";
import { needs } from "../support/needs.ts";
import { clusters, startSshLab, whyNoMachines } from "./support/lab.ts";

const ALL = process.env["FIREDRILL_KIND_ALL"] === "1";
/** A real machine can be powered off but not frozen, and a 2 GiB etcd is too large to fill. */
const NOT_HERE: ReadonlySet<string> = new Set(["frozen", "by the cluster's own quota"]);
const cases = DRILL_CASES.filter(({ how }) => !NOT_HERE.has(how)).map((each) => ({ ...each, again: each.how.startsWith("all") }));

/** All kinds of faults at once, and a runner that dies. The kind tests cover the rest, except for SSH access and an etcd that runs as a service. */
const SHORT = { tours: [], controls: ["killed"] } as const;
if (clusters.length > 0 && !ALL)
  console.warn("!! short form: one of each mark, and a runner that dies. Every drill with every control: npm test -- --project ssh --all");

describe("drills over ssh", needs(whyNoMachines), () => {
  for (const machines of clusters)
    describe(machines.name, () => drillControls({ all: ALL, short: SHORT, cases, start: async () => startSshLab(machines) }));
  if (clusters.length === 0) test("every drill", () => undefined);
});
