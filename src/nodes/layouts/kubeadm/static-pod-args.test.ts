import { expect, test } from "vitest";
import { commandOf, withArguments } from "./static-pod-args.ts";

const MANIFEST = `apiVersion: v1
spec:
  containers:
  - command:
    - etcd
    - --initial-cluster=a=https://10.0.0.1:2380
    - --name=a
    image: registry.k8s.io/etcd:3.6.5-0
    livenessProbe:
      failureThreshold: 8
`;

test("an argument of the same name is replaced, a new one goes to the end, and every other byte stays", () => {
  const edited = withArguments(MANIFEST, [
    "--initial-cluster=a=https://10.0.0.1:2380,b=https://10.0.0.2:2380",
    "--initial-cluster-state=existing",
  ]);
  expect(edited).toBe(
    MANIFEST.replace(
      "    - --initial-cluster=a=https://10.0.0.1:2380\n    - --name=a\n",
      "    - --initial-cluster=a=https://10.0.0.1:2380,b=https://10.0.0.2:2380\n    - --name=a\n    - --initial-cluster-state=existing\n",
    ),
  );
});

test("what YAML would read otherwise is quoted", () => {
  expect(withArguments(MANIFEST, ["--log-format={a: b}"])).toContain('    - "--log-format={a: b}"\n');
});

test("the command is what its process is started with, quotes taken off", () => {
  expect(commandOf(withArguments(MANIFEST, ["--log-format={a: b}"]))).toEqual([
    "etcd",
    "--initial-cluster=a=https://10.0.0.1:2380",
    "--name=a",
    "--log-format={a: b}",
  ]);
});

test("text without a command list is refused, not guessed at", () => {
  expect(() => withArguments("kind: Pod\n", ["--x"])).toThrow("no list of arguments");
  expect(() => withArguments(MANIFEST.replace("  - command:\n    - etcd", '  - command: ["etcd"]\n    - etcd'), ["--x"])).toThrow(
    "no list of arguments",
  );
});
