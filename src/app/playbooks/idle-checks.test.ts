import { expect, test } from "vitest";
import { parsePlaybook } from "../../playbook/parse.ts";
import { loadRegistry } from "../registry.ts";
import { findIdleChecks, listIdleWarnings } from "./idle-checks.ts";

const registry = await loadRegistry();

function parse(...steps: object[]) {
  const spec = { objectives: [{ rto: "5s" }], method: [{ drill: "etcd-member-crash" }, ...steps] };
  const playbook = {
    apiVersion: "firedrill.dev/v2",
    kind: "Playbook",
    metadata: { name: "p" },
    spec,
  };
  const parsed = parsePlaybook(JSON.stringify(playbook), "p.yaml", registry, { set: {} });
  if ("problems" in parsed) throw new Error(JSON.stringify(parsed.problems));
  return parsed.playbook;
}

const listWarnings = (step: object) => listIdleWarnings(parse(step));

test.each([
  [["true"], true],
  [["/bin/echo", "fine"], true],
  [["sh", "-c", "curl -f web || true"], true],
  [["sh", "-c", "kubectl get pods | wc -l"], true],
  [["sh", "-c", "./smoke; echo done"], true],
  [["sh", "-ec", "./smoke; echo done"], false],
  [["bash", "-o", "pipefail", "-c", "./smoke | tee log"], false],
  [["sh", "-c", "./smoke && echo done"], false],
  [["sh", "-c", "./smoke || exit 1; echo done"], false],
  [["sh", "-c", "kubectl get pods | grep -q '; true'"], false],
  [["./smoke"], false],
  [["sh", "-c", "echo ok > /mnt/shared/probe"], false],
  [["sh", "-c", "echo ok >/dev/null 2>&1"], true],
  [["sh", "-c", `echo "\${URL:?}"`], false],
  [["etcdctl", "get", "/ready", "|", "grep", "yes"], true],
  [["kubectl", "get", "pods", "-A", "&&", "./smoke"], true],
  [["sh", "-c", "etcdctl", "get", "/ready"], true],
  [["sh", "-c", 'test -f "$1"', "sh", "/ready"], false],
  [["ssh", "cp1", "ls", "|", "grep", "ready"], false],
  [["psql", "-F", "|", "shop"], false],
  [["grep", "-q", "|", "table.md"], false],
])("the check %j can't fail: %s", (argv, isIdle) => {
  expect(findIdleChecks(parse({ check: [{ command: { argv } }] }))).toHaveLength(Number(isIdle));
});

test("an idle check is located in the file, despite the undo that Firedrill adds", () => {
  const inPod = (argv: string[]) => ({ "pod-command": { namespace: "a", selector: "b=c", argv } });
  const playbook = parse(
    { drill: "change", with: { command: "./up", check: "./ok || true" } },
    { check: [inPod(["true"]), inPod(["ls", "|", "grep", "a"])] },
  );
  expect(findIdleChecks(playbook).map(({ path }) => path.join("."))).toEqual([
    "spec.method.1.with.check",
    "spec.method.2.check.1",
  ]);
});

test.each([
  [{ drill: "command", with: { argv: ["./cut"] } }, 'add "effect"'],
  [{ drill: "command", with: { argv: ["./cut"], effect: { argv: ["true"] } } }, "always exits"],
  [
    {
      drill: "command",
      with: { argv: ["./cut"], effect: { argv: ["ip", "r", "|", "grep", "a"] } },
    },
    "no shell",
  ],
])("%j is warned of", (step, words) => {
  expect(listWarnings(step)).toEqual([expect.stringContaining(words)]);
});

test("a command with a real effect check is not", () => {
  expect(
    listWarnings({ drill: "command", with: { argv: ["./cut"], effect: { argv: ["./is-cut"] } } }),
  ).toEqual([]);
});
