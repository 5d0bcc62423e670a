// Pods whose status could not be read are neither up nor down.
import { expect, test } from "vitest";
import { printedRun } from "../support/printed-run.ts";
import { drill } from "./drill.ts";
import { ownPlaybook } from "./results.ts";

async function stopApi(rto: string) {
  const text = ownPlaybook({
    objectives: [
      { id: "replicas", rto, probes: ["workloads"] },
      { id: "api", rto: "5m", probes: ["api-read", "api-write", "api-connect"] },
    ],
    guards: { allowApiOutage: true },
    method: [{ drill: "apiserver-kill", with: { server: "all" }, hold: "20s" }],
  });
  return (await drill("ours", { text })).events;
}

const SEALED = { head: "", problem: null };

test.each([
  ["60s", "met"],
  ["10s", "inconclusive"],
])(
  "an API outage of 20 s is not an outage of replicas: a limit of %s is %s",
  async (rto, verdict) => {
    const { objectives, harms = [], reasons } = printedRun(await stopApi(rto), SEALED);
    expect(objectives[0]).toMatchObject({ verdict, unseen: true });
    expect(harms.map(({ subject }) => subject)).not.toContain("workloads");
    expect(reasons.join(" ")).toMatch(/Replicas were not measured for 2\d/);
    expect(reasons.join(" ")).not.toMatch(/busy|stayed ready/);
  },
);
