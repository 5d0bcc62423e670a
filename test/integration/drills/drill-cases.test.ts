// Checks that the long tours for real clusters are valid playbooks.
import { expect, test } from "vitest";
import { loadRegistry } from "../../../src/app/registry.ts";
import { parsePlaybook } from "../../../src/playbook/parse.ts";
import { DRILL_CASES, POD_CASES, TOURS, tourYaml } from "../../support/drill-cases.ts";

test.each(TOURS)("the tour %s is a valid playbook", async (tour) => {
  const cases = [...DRILL_CASES, ...POD_CASES].filter((each) => each.tour === tour);
  const parsed = parsePlaybook(tourYaml(tour, cases), "tour.yaml", await loadRegistry(), {
    set: {},
  });
  expect("problems" in parsed ? parsed.problems : []).toEqual([]);
});
