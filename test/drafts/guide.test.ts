// docs/guides/stand-ins.md as written, on nodes that enforce network policies and bind volumes.
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { root, tempCli } from "../e2e/support/cli.ts";
import { image, whyNoKind } from "../kind/support/lab.ts";
import { useShippedLimits } from "../kind/support/shipped-limits.ts";
import { missingPrograms, needs } from "../support/needs.ts";
import { createReader } from "../support/reader.ts";

const EXAMPLE = join("examples", "stand-ins");
const RESET = `DO 'DECLARE s name; BEGIN FOR s IN SELECT nspname FROM pg_namespace WHERE nspname !~ ''^(pg_|information)''
  LOOP EXECUTE format(''DROP SCHEMA %I CASCADE'', s); END LOOP; END'; CREATE SCHEMA public; CREATE TABLE notes ()`;
const flatten = (text: string) => text.replace(/\s+/g, " ");

describe(
  "a drafted suite",
  needs((await whyNoKind()) ?? missingPrograms("helm", "kubectl")),
  () => {
    test("runs the team's build, names its stand-ins, and fails a release that drops the data", async () => {
      useShippedLimits();
      await using cli = tempCli();
      cpSync(join(root, EXAMPLE), join(cli.dir, EXAMPLE), { recursive: true });
      const reader = createReader(cli, { FIREDRILL_KIND_IMAGE: image ?? "" });
      const cwd = join(cli.dir, "notes");
      await reader.runBlock("docs/guides/stand-ins.md", "init --deploy");
      const green = flatten(
        await reader.runBlock("docs/guides/stand-ins.md", "docker build", { cwd }),
      );
      expect(green).toContain("4 of 4 drills passed");
      expect(green).toContain("calls to telemetry.acme.test, which the seal blocked");
      const { facts, notChecked, workloads } = cli.record();
      expect(facts?.deployed?.images).toContainEqual(
        expect.objectContaining({ name: "notes:dev", replaces: ["registry.acme.test/notes"] }),
      );
      expect(notChecked).toContainEqual({ kind: "policy", names: ["shop/only-prometheus"] });
      expect(notChecked).toContainEqual({
        kind: "stand-in",
        names: expect.arrayContaining(["shop/postgres"]),
      });
      expect(
        workloads?.find(({ name }) => name === "shop/stand-in-postgres")?.writes,
      ).toMatchObject({ status: "counted", lost: 0 });

      await reader.shell(
        "cp -r chart old && (cat Dockerfile; echo ENV OLD=1) | docker build --tag notes:old --file - .",
        { cwd },
      );
      writeFileSync(
        join(cwd, "chart", "values.yaml"),
        `migration: ${JSON.stringify(RESET)}\npreStopSeconds: 5\n`,
      );
      const suite = join(cwd, "firedrill", "suite.yaml");
      const upgrade =
        "    upgradeFrom: [../old]\n    replaceOldImages: { registry.acme.test/notes: notes:old }\n";
      writeFileSync(
        suite,
        readFileSync(suite, "utf8")
          .replace("  target:\n", `$&${upgrade}`)
          .replace(/ {2}playbooks:.*/s, "  playbooks: [application/upgrade]\n"),
      );
      await reader.shell("firedrill run firedrill/suite.yaml", { cwd, code: 1 });
      const lost = cli.record().workloads?.find(({ name }) => name === "shop/stand-in-postgres");
      expect(lost).toMatchObject({ verdict: "missed" });
      expect(lost?.writes?.lost).toBeGreaterThan(0);
    });
  },
);
