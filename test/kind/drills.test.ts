// Every drill on a real kind cluster of three control planes and two workers.
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { drills } from "../../src/drills/index.ts";
import { openKind } from "../../src/targets/kind/open.ts";
import { DRILL_CASES, NOT_HERE } from "../support/drill-cases.ts";
import { drillControls } from "../support/drill-controls.ts";
import { needs } from "../support/needs.ts";
import { ALL, image, QUICK, startKindLab, whyNoKind } from "./support/lab.ts";

const missing = await whyNoKind();
if (missing === null && !ALL)
  console.warn("!! short form: every drill works; the other controls for one of each mark. All of it: npm run test:kind -- --all");

describe("drills on kind", needs(missing), () => {
  drillControls({
    all: ALL,
    cases: DRILL_CASES,
    start: async () => {
      const lab = await startKindLab("ha", image ?? "", QUICK);
      const { cli, name } = lab;
      return {
        ...lab,
        places: {
          rule: `isolate: ${name}-worker`,
          "paused process": `server: apiserver-${name}-control-plane3`,
          manifest: `member: ${name}-control-plane2`,
          "stopped kubelet": `node: ${name}-worker2`,
        },
        snapshots: join(cli.home, "kind", name, "snapshots"),
        open: async (signal) => openKind({ home: cli.home, name, env: cli.env }, signal),
      };
    },
  });
});

test("every drill has a case here or a documented exemption", () => {
  const cases = new Set(DRILL_CASES.map(({ drill }) => drill));
  expect(drills.map(({ id }) => id).filter((id) => !cases.has(id) && !(id in NOT_HERE))).toEqual([]);
});
