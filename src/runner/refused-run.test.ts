// A run refused by its steady-state check has already created a namespace for that check.

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { z } from "zod";
import { memoryTarget } from "../../test/support/memory-target.ts";
import { smallRegistry } from "../../test/support/small-registry.ts";
import { withoutDefaults } from "../../test/support/without-defaults.ts";
import { defineAssertion } from "../core/assertion.ts";
import { runNamespace } from "../core/kube/client.ts";
import { ensureNamespace } from "../core/kube/run-namespace.ts";
import { parsePlaybook } from "../playbook/parse.ts";
import { runPlaybook } from "./run-playbook.ts";

test("a refused run deletes its namespace and stays refused", async () => {
  const dir = mkdtempSync(join(tmpdir(), "fd-refused-"));
  const canary = defineAssertion({
    id: "canary",
    title: "A canary lives",
    summary: "Makes a namespace, and does not hold.",
    needs: ["kube"],
    params: z.strictObject({}),
    check: async ({ target, runId, signal }) => {
      if (target.kube !== null) await ensureNamespace(target.kube, runId, signal);
      return { ok: false, observed: "it died" };
    },
  });
  const registry = { ...smallRegistry, assertions: [...smallRegistry.assertions, canary] };
  const text = withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: refused, title: Refused }
spec:
  steadyState: [canary]
  method: [{ name: Crash, drill: crash }]
`);
  const parsed = parsePlaybook(text, "refused.yaml", registry, { set: {} });
  if (!("playbook" in parsed)) throw new Error(JSON.stringify(parsed));
  const target = memoryTarget({ kubernetes: "own" });
  try {
    const result = await runPlaybook(
      {
        playbook: parsed.playbook,
        registry,
        target,
        home: dir,
        reportsDir: join(dir, "reports"),
        operator: "test",
        version: "test",
        seed: 1,
        approvedPlan: null,
        repeat: null,
        onEvent: () => undefined,
      },
      new AbortController().signal,
    );
    expect(result).toMatchObject({ outcome: "refused", exitCode: 5, leftBroken: false });
    expect(target.plane?.kube.calls).toContain(`create namespaces /${runNamespace(result.runId)}`);
    expect(target.performed).toEqual([
      { op: "kube.deleteNamespace", name: runNamespace(result.runId) },
    ]);
  } finally {
    rmSync(dir, { recursive: true, force: true });
  }
});
