// The regression gate on real runs, with one bucket for the main branch and its pull requests.

import { createRequire } from "node:module";
import { join } from "node:path";
import { expect, test } from "vitest";
import type * as Api from "../../src/api/types.ts";
import { openBucket } from "../../src/features/buckets/clients/bucket.ts";
import { packageDir, tempCli } from "../e2e/support/cli.ts";
import { fakeBucket } from "../support/fake-bucket.ts";
import { withoutDefaults } from "../support/without-defaults.ts";

/** Loses one write if the file "loses" exists, so the regression doesn't depend on timing. */
const PLAYBOOK = withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: loss, title: A key is deleted }
spec:
  baseline: 2s
  objectives: [{ id: few-lost, rpo: 10 writes }]
  after: { recoveredFor: 1s, soak: 0s }
  method:
    - name: Delete it
      drill: command
      with:
        argv:
          - sh
          - -c
          - touch flag; [ ! -e loses ] || etcdctl del "$(etcdctl get --prefix --keys-only "/firedrill/$FIREDRILL_RUN/s/" | grep . | tail -n 1)"
        undo: [rm, -f, flag]
        effect: { argv: [test, -e, flag], exitCode: 0 }
      hold: 1s
`);

test("a pull request within its limits fails because it is worse than the main branch", async () => {
  await using cli = tempCli();
  using server = await fakeBucket();
  using bucket = openBucket(server.url, server.env);
  const playbook = cli.file("loss.yaml", PLAYBOOK);
  expect(await cli.run(["up", "--name", "lab", "--members", "1"])).toMatchObject({ code: 0 });
  const shared = { target: "local:lab", reports: server.url, compare: server.url, repeat: 4 };
  const flags = Object.entries(shared).flatMap(([flag, value]) => [`--${flag}`, String(value)]);
  const onMain = { ...server.env, GITHUB_REF: "refs/heads/main", GITHUB_HEAD_REF: "" };
  const first = await cli.run(["run", ...flags, playbook], { env: onMain });
  expect(first.code, first.stdout).toBe(0);
  expect(first.stdout).toContain("NOT COMPARED");

  cli.file("loses", "");
  const env = { ...cli.env, ...onMain, GITHUB_HEAD_REF: "fix", GITHUB_BASE_REF: "main" };
  const second = await cli.run(["run", "--json", ...flags, playbook], { env });
  expect(JSON.parse(second.stdout.trim().split("\n").at(-1) ?? "")).toMatchObject({
    type: "comparison",
    verdict: "worse",
    drills: [{ runs: 4, notPassed: 0, baselineRuns: 4 }],
  });
  expect(second.code).toBe(1);

  const api = createRequire(import.meta.url)(join(packageDir, "dist/api/index.cjs")) as typeof Api;
  const result = await api.run(playbook, { ...shared, cwd: cli.dir, env });
  expect(result).toMatchObject({
    ok: false,
    outcome: "passed",
    exitCode: 1,
    summary: expect.stringContaining("went from 0 writes"),
    comparison: { verdict: "worse", objectives: [{ id: "few-lost", baseline: [0, 0, 0, 0] }] },
  });
  const page = result.comparison?.page?.slice(server.url.length + 1) ?? "";
  expect((await bucket.get(page, new AbortController().signal))?.body.toString()).toContain("<svg");
  expect(await api.verify(result.report ?? "", { env })).toMatchObject({ ok: true });
});
