import { failedResults } from "../../../measure/checkers/checker.ts";
import type { Collected } from "../../../measure/fold/collect.ts";
import type { Opinion } from "../../../measure/judges/run-judge.ts";
import type { Evidence } from "../../../measure/recovery.ts";
import { say } from "../../../text/say.ts";
import { foldSites } from "./fold.ts";
import { describeSites } from "./words.ts";

export function assessSites(collected: Collected, evidence: Evidence): Opinion {
  const sites = foldSites(collected, evidence);
  if (sites === null) return {};
  const { broken, failures, switches, remarks } = describeSites(sites, collected);
  return {
    directCheckers: { sites: () => failedResults(say`Sites`, failures) },
    broken,
    repairs: switches,
    failedRepairs: failures,
    remarks,
    recordFields: () => ({ sites }),
    fieldsAfter: "remarks",
  };
}
