import { expect, test } from "vitest";
import type { Placing } from "../../src/probes/service/place.ts";
import { drill } from "./drill.ts";
import { placeModelProbe } from "./probes.ts";
import { modelAdapters } from "./simulate.ts";

test.each([
  ["staging", true],
  ["production", false],
] as const)("on %s, a front page is tried unasked: %s", async (environment, isTried) => {
  const tried: boolean[] = [];
  const run = await drill("kubernetes/apiserver-crash", {
    environment,
    isApproved: true,
    edit: (playbook) => ({ ...playbook, environments: [environment] }),
    before: ({ world }) => {
      const placeProbe = (placing: Placing) => {
        tried.push(...placing.destinations.map(({ frontPage }) => frontPage !== undefined));
        return placeModelProbe(world.cluster(), placing);
      };
      return { adapters: { ...modelAdapters(world), placeProbe } };
    },
  });
  expect(tried, run.summary).toEqual([isTried]);
});
