// Playbooks that replay real outages. Each links to its incident report and passes the guards on a
// healthy cluster of machines.
import { readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { loadRegistry } from "../../../src/app/registry.ts";
import { parsePlaybook } from "../../../src/playbook/parse.ts";
import {
  checkBlastRadius,
  checkCapabilities,
  checkRequires,
} from "../../../src/runner/guards/guards.ts";
import { makePlan } from "../../../src/runner/plan/plan.ts";
import { kubernetes } from "../../support/drill-steps.ts";

const root = fileURLToPath(new URL("../../../", import.meta.url));
const page = readFileSync(`${root}docs/explanation/outages.md`, "utf8");
const registry = await loadRegistry();

test.each(readdirSync(`${root}playbooks/outages`))("%s", async (name) => {
  const file = `playbooks/outages/${name}`;
  const text = readFileSync(root + file, "utf8");
  expect(page).toContain(`](../../${file})`);
  expect(page).toContain(`](${/^# Account: (https:\/\/\S+)$/m.exec(text)?.[1]})`);
  expect(text).toMatch(/^# What differs: /m);

  const parsed = parsePlaybook(text, file, registry, { set: {} });
  if (!("playbook" in parsed)) throw new Error(JSON.stringify(parsed.problems));
  const { signal } = new AbortController();
  const target = kubernetes("kubeadm");
  // Deleting a namespace with an operator's database in it is rightly refused, and the sample
  // workloads have none.
  target.plane?.kube.drop("clusters.postgresql.cnpg.io", "demo", "db");
  target.plane?.kube.drop("backups.postgresql.cnpg.io", "demo", "monday");
  const view = await target.readState(signal);
  const plan = await makePlan(parsed.playbook, registry, target, 1, signal);
  const findings = [
    checkCapabilities(parsed.playbook, registry, target),
    checkRequires(parsed.playbook, view, undefined, view.machines?.length ?? 0),
    checkBlastRadius(parsed.playbook, registry, plan, view),
  ].flat();
  expect(findings.filter(({ ok }) => !ok)).toEqual([]);
});
