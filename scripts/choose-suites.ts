// Chooses the cluster suites of a CI run. Prints their names on stdout, and the reasons on stderr.
//   node scripts/choose-suites.ts [--all-suites]
import { findChanges } from "./tests/changes.ts";
import { CLUSTER_SUITES, chooseSuites } from "./tests/cluster-suites.ts";

if (process.argv.includes("--all-suites")) {
  console.error("every cluster suite runs: --all-suites");
  console.log(CLUSTER_SUITES.map(({ name }) => name).join(" "));
} else {
  const { commit, base, paths } = findChanges(process.cwd(), process.env["FIREDRILL_CI_BASE"]);
  console.error(base === null ? "no earlier commit to compare with" : `paths changed since ${base}: ${paths.length}`);
  const choices = chooseSuites(paths, Number.parseInt(commit.slice(0, 6), 16));
  for (const { name, runs, reason, changed } of choices) {
    const more = changed.length > 1 ? ` and ${changed.length - 1} more` : "";
    const why = changed.length === 0 ? reason : `${reason} (${changed[0]}${more})`;
    console.error(runs ? `${name} runs: ${why}` : `!! SKIPPED: ${name}: ${why}; run it with .ci/turn ${name}`);
  }
  console.log(choices.flatMap(({ name, runs }) => (runs ? [name] : [])).join(" "));
}
