import { expect, test } from "vitest";
import { memoryTarget } from "../../../test/support/memory-target.ts";
import { resolvePlannedSet } from "../../app/plan/plan-file.ts";
import { listSecrets } from "../../app/playbooks/list-secrets.ts";
import { SHIPPED_PLAYBOOKS } from "../../app/playbooks/load-playbooks.ts";
import { loadRegistry } from "../../app/registry.ts";
import { parsePlaybook } from "../../playbook/parse.ts";
import { readShipped } from "../../playbook/shipped.ts";
import { redactDeep } from "../../util/redact.ts";
import { addSecrets, withSecrets } from "../../util/secrets/known.ts";
import { planDigest } from "./digest.ts";
import { maskPlan } from "./mask-plan.ts";
import { makePlan } from "./plan.ts";

const MIGRATION = `apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: migration, title: Migration }
spec:
  parameters: { password: { type: string, default: "" } }
  method:
    - name: Migrate
      drill: change
      with: { command: "PGPASSWORD=Written7Horse migrate \${{ parameters.password }}" }
`;

async function plan(password: string, env = {}) {
  const registry = await loadRegistry();
  const parsed = parsePlaybook(MIGRATION, "migration.yaml", registry, { set: { password } });
  if (!("playbook" in parsed)) throw new Error(JSON.stringify(parsed));
  const [{ playbook }, target, { signal }] = [parsed, memoryTarget(), new AbortController()];
  return withSecrets(env, async () => {
    addSecrets(listSecrets(playbook));
    const made = maskPlan(await makePlan(playbook, registry, target, 1, signal));
    return { digest: planDigest(made), stored: redactDeep(made) };
  });
}

test("a stored plan holds no secret and matches its digest, which only the same value gives", async () => {
  const { stored, digest } = await plan("Given7Horse");
  expect(JSON.stringify(stored)).not.toContain("7Horse");
  expect(planDigest(stored)).toBe(digest);
  expect((await plan("Given7Horse", { DB_PASSWORD: "Given7Horse" })).digest).toBe(digest);
  expect((await plan("x; rm -rf data")).digest).not.toBe(digest);
});

test("a planned secret has to be given again", () => {
  const set = { url: "http://shop/?token=[redacted:TOKEN]" };
  expect(() => resolvePlannedSet(set)).toThrow('the parameter "url" has a secret');
  expect(withSecrets({ FIREDRILL_SECRET_TOKEN: "abc" }, () => resolvePlannedSet(set))).toEqual({
    url: "http://shop/?token=abc",
  });
});

test("the names of Secrets in shipped playbooks are no secrets", async () => {
  const shipped = await readShipped(SHIPPED_PLAYBOOKS, await loadRegistry());
  expect(shipped.flatMap(({ playbook }) => (playbook ? listSecrets(playbook) : []))).toEqual([]);
});
