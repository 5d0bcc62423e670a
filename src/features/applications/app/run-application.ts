// Runs playbooks against one release. `run-upgrade.ts` has the same stages for two releases.

import type { Group, TargetSession } from "../../../app/run/application-runner.ts";
import { splitByNode } from "./by-node.ts";
import { deployAndOpen } from "./deploy.ts";
import { requireTeamChecks } from "./require-team-checks.ts";
import { shareInstruments } from "./share-instruments.ts";
import { requireKnownStores, requireWellFormedStores } from "./validate-stores.ts";

/** Deploys the application and runs the playbooks. Each stage skips those that don't ask for it. */
export async function runApplication(group: Group, session: TargetSession): Promise<void> {
  const { playbooks } = group;
  requireWellFormedStores(playbooks);
  const { target } = await deployAndOpen(group, session);
  await requireKnownStores(playbooks, target, session.io.interrupted);
  await requireTeamChecks(playbooks, target, session);
  await using instruments = await shareInstruments(target, playbooks, session.io.interrupted);
  await session.run(playbooks, { ...instruments, split: splitByNode });
}
