import { tmpdir } from "node:os";
import { expect, test } from "vitest";
import { captureIo } from "../../../test/support/run-cli.ts";
import { run } from "../commands/rbac.ts";

async function rbac(...set: readonly string[]) {
  const { io, ran } = captureIo(tmpdir());
  return ran(
    await run(
      ["workloads/pod-loss", "workloads/dns-outage", ...set.flatMap((each) => ["--set", each])],
      io,
    ),
  );
}

const SCALES_DNS = /namespace: "kube-system" \}\nrules:\n(?: {2}.*\n)*.*deployments/;

test("a parameter scoped to one playbook does not move the other's roles", async () => {
  const { code, out, err } = await rbac("workloads/pod-loss.namespace=front");
  expect([
    code,
    out.includes('namespace: "front"'),
    out.includes('"demo"'),
    SCALES_DNS.test(out),
  ]).toEqual([0, true, false, true]);
  expect(err).toMatch(
    /^note: applying these manifests replaces any existing roles named "firedrill".*\n$/,
  );
});

test("a note warns about roles that move together or use a default namespace", async () => {
  expect((await rbac("namespace=front")).err).toContain(
    "changes the role's namespace for all of these playbooks: workloads/pod-loss, workloads/dns-outage",
  );
  expect((await rbac()).err).toContain("--set workloads/pod-loss.namespace=NAMESPACE");
});

test.each(["pod-kil.namespace=a", "workloads/pod-loss.hold=1s"])(
  "--set %s is refused",
  async (set) => {
    expect(await rbac(set)).toMatchObject({
      code: 2,
      err: expect.stringContaining("workloads/pod-loss.namespace") as string,
    });
  },
);
