// Words the reasons that an application's tables can't be compared, and the ways past them.

import { say, type Text } from "../../../text/say.ts";
import { shellWords } from "../../../util/shell-words.ts";
import type { UncheckedTables } from "./table-records.ts";

/** Both are clauses. */
export function describeObstacle(
  kind: UncheckedTables["kind"],
): Readonly<Record<"why" | "advice", Text>> {
  const widen = say`in the "stores" parameter, set user= and secret= to a superuser`;
  const byCheck = say`compare them with a command of your own (--set check=COMMAND)`;
  return {
    permission: { why: say`no permission{@tables}`, advice: widen },
    "row-security": { why: say`row-level security`, advice: widen },
    timeout: { why: say`locked or too slow`, advice: byCheck },
    "too-many": { why: say`too many tables or databases`, advice: byCheck },
    unreachable: {
      why: say`not reachable{@tables}`,
      advice: say`check that the store is ready, and that its login may connect to each database`,
    },
    job: {
      why: say`a hook or Job was running`,
      advice: say`suspend long Jobs and CronJobs in the values that you test with`,
    },
  }[kind];
}

/** The flag that lets these tables lose their rows, or go uncounted. No names stand for all. */
export function acceptTables(workload: string, names: readonly string[]): string {
  const settings = (names.length === 0 ? ["*"] : names).map((name) => `accept=table ${name}`);
  return shellWords(["--set", `stores=${workload}:${settings.join(",")}`]);
}
