// Checks that the parts of a playbook and its sites fit together.
import {
  type Expectation,
  type Playbook,
  type Registry,
  stepExpectations,
} from "../core/playbook.ts";
import { SITE_LEDGER } from "../core/sites/spec.ts";
import { isObject } from "../util/json.ts";
import type { Path, Report } from "./problem.ts";

type Parts = Pick<Playbook, "method" | "probes" | "lifelines" | "steadyState"> & {
  readonly expect: readonly Expectation[];
};

export function checkSites(
  names: readonly string[],
  parts: Parts,
  registry: Registry,
  report: Report,
): void {
  const hint =
    names.length === 0
      ? "name two sites under spec.sites"
      : `write site: ${names.join(" or site: ")}`;
  const check = (site: string | undefined, isNeeded: boolean, ...path: Path): void => {
    if (site === undefined ? !isNeeded || names.length === 0 : names.includes(site)) return;
    const [code, message] =
      site === undefined
        ? (["missing-key", '"site" is missing'] as const)
        : (["bad-value", `no site "${site}"`] as const);
    report({ code, message, hint, path: ["spec", ...path] });
  };
  const needsTarget = (
    known: readonly { readonly id: string; readonly needs: readonly string[] }[],
    id: string,
  ): boolean =>
    known.find((each) => each.id === id)?.needs.some((need) => need !== "sites") === true;
  const checkAll = (all: readonly Expectation[], path: (index: number) => Path): void => {
    for (const [index, { site, assertion }] of all.entries())
      check(site, needsTarget(registry.assertions, assertion), ...path(index));
  };
  const dataLedgers = parts.probes.filter(({ type }) => type === SITE_LEDGER);
  for (const key of ["probes", "lifelines"] as const)
    for (const { id, site, type } of parts[key])
      check(site, needsTarget(registry.probes, type), key, id);
  for (const { id, site, params } of dataLedgers) {
    for (const name of isObject(params["at"]) ? Object.keys(params["at"]) : [])
      check(name, true, "probes", id, "at", name);
    if (site !== undefined || id !== dataLedgers[0]?.id)
      report({
        code: "bad-value",
        message: "one site-ledger covers both sites",
        hint: "keep one, without site",
        path: ["spec", "probes", id],
      });
  }
  checkAll(parts.steadyState, (index) => ["steadyState", index]);
  checkAll(parts.expect, (index) => ["after", "expect", index]);
  for (const [index, step] of parts.method.entries()) {
    checkAll(stepExpectations(step), () => ["method", index]);
    if (step.kind !== "drill" && step.kind !== "runbook") continue;
    check(step.site, true, "method", index);
    const becomes =
      step.kind === "runbook"
        ? step.becomes
        : registry.drills.find(({ id }) => id === step.drill)?.bind(step.with).siteEffect?.becomes;
    if (becomes !== undefined && dataLedgers.length === 0)
      report({
        code: "nothing-measures",
        message: `no probe can confirm that the site becomes the ${becomes}`,
        hint: "add a probe of type site-ledger",
        path: ["spec", "method", index],
      });
  }
}
