// The site's navigation. Every page in docs must be in it.
import { readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";

/** Pages and sections by their labels. */
export interface Navigation {
  readonly [label: string]: string | Navigation;
}

const ROOT = join(import.meta.dirname, "../..");

const drills = readdirSync(join(ROOT, "docs/reference/drills"))
  .map((file) => basename(file, ".md"))
  .toSorted();

/** Labels each page with its own title. */
function titled(...pages: readonly string[]): Navigation {
  return Object.fromEntries(
    pages.map((page) => [
      /^# (.+)/m.exec(readFileSync(join(ROOT, page), "utf8"))?.[1] ?? page,
      page,
    ]),
  );
}

export const NAVIGATION: Navigation = {
  Guides: {
    Home: "docs/README.md",
    "Start here": titled(
      "docs/start/getting-started.md",
      "docs/start/kind-tutorial.md",
      "docs/explanation/how-it-works.md",
      "docs/start/install.md",
      "docs/troubleshooting.md",
    ),
    "Write a drill": titled(
      "docs/guides/playbooks.md",
      "docs/guides/customers.md",
      "docs/guides/test-alerts.md",
      "docs/guides/measure-change.md",
      "docs/guides/runbooks.md",
      "docs/guides/disks.md",
    ),
    "Connect a cluster": titled(
      "docs/guides/real-clusters.md",
      "docs/guides/managed.md",
      "docs/guides/nodes-without-ssh.md",
      "docs/guides/rbac.md",
    ),
    "Drill staging and production": titled(
      "docs/start/exercise.md",
      "docs/guides/approvals.md",
      "docs/guides/change-freeze.md",
      "docs/guides/stop-a-drill.md",
      "docs/guides/live-page.md",
      "docs/guides/notifications.md",
    ),
    "Test an application": titled(
      "docs/guides/pull-requests.md",
      "docs/guides/stand-ins.md",
      "docs/guides/application.md",
      "docs/guides/upgrades.md",
      "docs/guides/ci-pipeline.md",
      "docs/guides/slower-recovery.md",
      "docs/guides/own-cluster.md",
    ),
    "Test backups": titled(
      "docs/guides/backups.md",
      "docs/guides/etcd-backups.md",
      "docs/guides/database-backups.md",
      "docs/guides/velero.md",
      "docs/guides/rebuild.md",
    ),
    "Test a failover": titled("docs/guides/data.md", "docs/guides/second-site.md"),
    "Find weak spots without a fault": titled(
      "docs/guides/readiness.md",
      "docs/guides/predict-node-loss.md",
    ),
    "Automate drills": titled(
      "docs/guides/fleet.md",
      "docs/guides/reports-in-a-bucket.md",
      "docs/guides/overdue-drills.md",
    ),
    "Results and evidence": titled(
      "docs/guides/results.md",
      "docs/guides/history.md",
      "docs/guides/audit-evidence.md",
      "docs/verify.md",
      "docs/explanation/measuring.md",
      "docs/explanation/trust.md",
    ),
  },
  Reference: {
    "Commands and results": titled(
      "docs/reference/cli.md",
      "docs/reference/api.md",
      "docs/reference/errors.md",
      "docs/reference/verdicts.md",
      "docs/reference/measurement.md",
      "docs/reference/findings.md",
      "docs/reference/evidence.md",
      "docs/reference/glossary.md",
      "docs/reference/environment.md",
      "docs/reference/versions.md",
      "CHANGELOG.md",
    ),
    Playbooks: titled(
      "playbooks/README.md",
      "docs/explanation/outages.md",
      "docs/reference/playbook.md",
      "docs/reference/playbook-defaults.md",
      "docs/reference/probes.md",
      "docs/reference/service-probe.md",
      "docs/reference/assertions.md",
      "docs/reference/cluster-checks.md",
      "docs/reference/alerts.md",
      "docs/reference/runbooks.md",
      "docs/reference/disk-faults.md",
    ),
    Clusters: titled(
      "docs/reference/targets.md",
      "docs/reference/profiles.md",
      "docs/reference/managed-clusters.md",
      "docs/reference/guards.md",
      "docs/reference/auto-undo.md",
      "docs/reference/approvals.md",
      "docs/reference/exercises.md",
      "docs/reference/readiness.md",
      "docs/reference/checks.md",
      "docs/reference/predictions.md",
      "docs/reference/fleet.md",
      "docs/reference/buckets.md",
    ),
    Applications: titled(
      "docs/reference/deploying.md",
      "docs/reference/application-suite.md",
      "docs/reference/limits.md",
      "docs/reference/requests.md",
      "docs/reference/upgrades.md",
      "docs/reference/stores.md",
      "docs/reference/tables.md",
      "docs/reference/causes.md",
      "docs/reference/regression-gate.md",
      "docs/reference/own-cluster.md",
    ),
    "Backups and data": titled(
      "docs/reference/backups.md",
      "docs/reference/rebuild.md",
      "docs/reference/database-writes.md",
      "docs/reference/sites.md",
    ),
    "For auditors": titled(
      "reports/README.md",
      "docs/reference/verification.md",
      "docs/reference/history.md",
      "docs/reference/controls.md",
      "docs/reference/clauses.md",
    ),
    Drills: {
      "All drills": "docs/reference/drills.md",
      ...Object.fromEntries(drills.map((id) => [id, `docs/reference/drills/${id}.md`])),
    },
  },
};

export function listPages(navigation: Navigation = NAVIGATION): readonly string[] {
  return Object.values(navigation).flatMap((entry) =>
    typeof entry === "string" ? [entry] : listPages(entry),
  );
}
