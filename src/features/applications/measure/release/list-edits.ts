// Names what a release changed in a workload, for the causes that can point to nothing more exact.

import { abbreviateList } from "../../../../text/lists.ts";
import { say, type Text } from "../../../../text/say.ts";
import type { ReleaseStep } from "./release-steps.ts";

export function listEdits(name: string, { compared }: ReleaseStep): readonly Text[] {
  const edit = compared?.edited?.find(({ workload }) => workload === name);
  const { variables = [], configMaps = [], mounts = [] } = edit ?? {};
  const secrets = (compared?.secrets ?? [])
    .filter(({ workloads }) => workloads.includes(name))
    .map(({ secret }) => secret);
  return [
    edit?.hasNewImage === true && say`image{@edited}`,
    edit?.hasNewCommand === true && say`command or arguments`,
    variables.length > 0 && say`env ${abbreviateList(variables)}{@edited}`,
    configMaps.length > 0 && say`ConfigMap ${abbreviateList(configMaps)}{@edited}`,
    secrets.length > 0 && say`Secret ${abbreviateList(secrets)}{@edited}`,
    mounts.length > 0 && say`volume at ${abbreviateList(mounts)}`,
  ].filter((each) => each !== false);
}
