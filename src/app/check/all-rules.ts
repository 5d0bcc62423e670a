import { lossRules } from "../../predict/rules.ts";
import type { Rule } from "../../readiness/rule.ts";
import { rules } from "../../readiness/rules/index.ts";
import { standbyRules } from "../../readiness/standby/rules.ts";

/** With those that only `--against`, `--lose` and `--drain` run. */
export const allRules: readonly Rule[] = [...rules, ...standbyRules, ...lossRules()];
