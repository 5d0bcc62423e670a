// The site's navigation. Every page in docs must be in it.
import { readdirSync } from "node:fs";
import { basename, join } from "node:path";

/** Pages and sections by their labels. */
export interface Navigation {
  readonly [label: string]: string | Navigation;
}

const drills = readdirSync(join(import.meta.dirname, "../../docs/reference/drills"))
  .map((file) => basename(file, ".md"))
  .toSorted();

export const NAVIGATION: Navigation = {
  Guides: {
    Home: "docs/README.md",
    Install: "docs/start/install.md",
    "Hold the quarter's exercise": {
      "Add your cluster": "docs/guides/real-clusters.md",
      "Run the exercise": "docs/start/exercise.md",
      "Drill production": "docs/guides/approvals.md",
      "Read the result": "docs/guides/results.md",
    },
    "Drill a pull request": {
      "From a chart to a verdict": "docs/guides/pull-requests.md",
      "Secrets, databases and your own image": "docs/guides/stand-ins.md",
      "The application suite": "docs/guides/application.md",
      "Drill it on your own cluster": "docs/guides/own-cluster.md",
      "Upgrades and lost writes": "docs/guides/upgrades.md",
    },
    "Check the evidence": {
      "Verify a report": "docs/verify.md",
      "Runs over time": "docs/guides/history.md",
      "Old passes to repeat": "docs/guides/repeat.md",
      "How a time is measured": "docs/explanation/measuring.md",
      "How Firedrill is tested": "docs/explanation/trust.md",
    },
    "More drills": {
      "Write a playbook": "docs/guides/playbooks.md",
      "What customers saw": "docs/guides/customers.md",
      Runbooks: "docs/guides/runbooks.md",
      "Managed clusters": "docs/guides/managed.md",
      Readiness: "docs/guides/readiness.md",
      Backups: "docs/guides/backups.md",
      "PostgreSQL and Velero backups": "docs/guides/database-backups.md",
      "Rebuild a cluster": "docs/guides/rebuild.md",
      "Your data": "docs/guides/data.md",
      "A second site": "docs/guides/second-site.md",
      Disks: "docs/guides/disks.md",
      "A fleet": "docs/guides/fleet.md",
    },
  },
  Reference: {
    "Command line": "docs/reference/cli.md",
    "Library API": "docs/reference/api.md",
    Targets: "docs/reference/targets.md",
    "Images, stand-ins and the seal": "docs/reference/deploying.md",
    "Limits for single workloads": "docs/reference/limits.md",
    "Your own requests": "docs/reference/requests.md",
    "Failed releases and CronJobs": "docs/reference/releases.md",
    "Causes of a workload's failure": "docs/reference/causes.md",
    "Readiness checks": "docs/reference/checks.md",
    "Your application's tables": "docs/reference/tables.md",
    Errors: "docs/reference/errors.md",
    "Errors and secrets in reports": "docs/reference/evidence.md",
    Glossary: "docs/reference/glossary.md",
    "Versions and stability": "docs/reference/versions.md",
    Changelog: "CHANGELOG.md",
    Playbooks: {
      "Shipped playbooks": "playbooks/README.md",
      "Real outages": "docs/explanation/outages.md",
      "Playbook format": "docs/reference/playbook.md",
      Probes: "docs/reference/probes.md",
      Assertions: "docs/reference/assertions.md",
      Drills: {
        "All drills": "docs/reference/drills.md",
        ...Object.fromEntries(drills.map((id) => [id, `docs/reference/drills/${id}.md`])),
      },
    },
    Audits: {
      "Report files": "reports/README.md",
      Controls: "docs/reference/controls.md",
      Clauses: "docs/reference/clauses.md",
    },
  },
};

export function listPages(navigation: Navigation = NAVIGATION): readonly string[] {
  return Object.values(navigation).flatMap((entry) =>
    typeof entry === "string" ? [entry] : listPages(entry),
  );
}
