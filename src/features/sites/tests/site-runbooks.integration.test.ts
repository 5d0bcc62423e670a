// A person's shell has no `set -e`, so a step has to stop by itself.
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";

describe.each(["+e", "-e"])("with set %s", (mode) => {
  /** `answers` are branches of a `case`. Any other call fails, and a wait exits with 99. */
  function paste(name: string, step: number, answers: string) {
    const text = readFileSync(
      new URL(`../../../../playbooks/sites/${name}.md`, import.meta.url),
      "utf8",
    );
    const script = `kubectl() { echo "$*" >&2; case "$*" in ${answers} *) return 1;; esac; }
      old() { kubectl "$@"; }; new() { kubectl "$@"; }; sleep() { exit 99; }
      ${[...text.matchAll(/```sh\n(.*?)```/gs)][step - 1]?.[1]}`;
    return spawnSync("sh", [mode, "-c", script], { encoding: "utf8" });
  }
  const FENCED = "*in_recovery*) echo t;; *SHOW*) echo dr;;";

  test.each([
    ["cnpg-failover", 1, "exec", ""],
    ["cnpg-switchover", 2, "--type=merge", ""],
    ["cnpg-rejoin", 3, "create", ""],
    ["postgres-failover", 1, "reload", ""],
    ["postgres-failover", 2, "in_recovery", ""],
    ["postgres-switchover", 2, "pg_promote", "*replay*) echo f;; *SHOW*) ;;"],
    ["postgres-switchover", 2, "pg_promote", `*replay*) echo t;; ${FENCED}`],
    ["postgres-switchover", 3, "pg_drop", ""],
    ["postgres-rejoin", 1, "pg_create", "*in_recovery*) echo f;; *SHOW*) echo dr;;"],
    ["postgres-rejoin", 1, "pg_basebackup", FENCED],
    ["postgres-rejoin", 1, "pg_drop", `${FENCED} *pg_create*) ;;`],
    ["postgres-rejoin", 2, "wal_receiver", ""],
  ])("%s step %i fails without %s", (name, step, skipped, answers) => {
    const { status, stderr } = paste(name, step, answers);
    expect(status).toBe(1);
    expect(stderr).not.toContain(skipped);
  });

  test("a failed clone drops the slot that it created", () => {
    const { status, stderr } = paste("postgres-rejoin", 1, `${FENCED} *_slot\\(*) echo dr;;`);
    expect(status).toBe(1);
    expect(stderr).toContain("pg_drop_replication_slot('dr')");
  });
});
