// Every drill on workers, by pod.
import { describe } from "vitest";
import { POD_CASES } from "../support/drill-cases.ts";
import { drillControls } from "../support/drill-controls.ts";
import { needs } from "../support/needs.ts";
import { startPodLab, whyNoCluster } from "./support/lab.ts";

describe("drills by pod", needs(whyNoCluster), () => {
  drillControls({ cases: POD_CASES, start: startPodLab });
});
