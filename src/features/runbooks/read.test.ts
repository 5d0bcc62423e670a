import { expect, test } from "vitest";
import { commandBlocks, type Runbook } from "../../core/runbook/document.ts";
import { reviewRunbook } from "./lint.ts";
import { findOtherTargets } from "./other-targets.ts";
import { readOutline } from "./outline.ts";
import { fillPlaceholders, findPlaceholders } from "./placeholders.ts";
import { splitSteps } from "./split.ts";

const fence = (code: string, info = "sh"): string => `~~~${info}\n${code}\n~~~\n`;
const LS = fence("ls /");

function read(text: string): Runbook {
  const outline = readOutline(text);
  if ("tooDeepAt" in outline) throw new Error("too deep");
  return { file: "a.md", sha256: "", ...splitSteps(outline) };
}

test.each([
  [
    `# T\nIntro\n## Before you start\n1. Key\n## 1. A\n1. x\n${LS}## Step 2: B\nCall\n## Owner\nUs\n## Verify\nIt`,
    "A,B,Verify",
  ],
  [`---\ntitle: x\n---\n1. A\n${LS}1. B. More text\n   1. nested`, "A,B"],
  ["- [ ] A\n- [x] B\n\n<!--\n- [ ] C\n-->", "A,B"],
  [`# T\n**Step 1: A**\n${LS}**Step 2: B**`, "A,B"],
  [`# T\n## Why\nx\n## 01-Stop\n${LS}## 2) B\n### 2.1) Case\nx`, "Stop,B"],
  [`# T\n## Prerequisites\n${LS}## A\n${LS}## Rollback\n${LS}`, "Prerequisites,A"],
  [`# T\n## Impact\nx\n## Troubleshooting\n${LS}`, "Troubleshooting"],
  [`## A\n${LS}## Rollback\n${fence("ls", "sh { excludeFromRunAll=false }")}`, "A,Rollback"],
  ["#\u00a0T\r\n\r\n1.\tA\r\n2.\u00a0B\u200b\r\n", "A,B"],
])("splits %j", (text, titles) => {
  expect(
    read(text)
      .steps.map(({ title }) => title)
      .join(),
  ).toBe(titles);
});

test.each([
  ["console", "$ a \\\n> -b\nit's output\n[root@cp1 ~]# c", "a \\\n-b\n\nc"],
  ["bash", "cp-1# ls /\nbin", "ls /"],
  ["console", "# ls /\nbin", "ls /"],
  ["console", "# reboot comes later\n$ ls", "\nls"],
  ["sh", "# reboot\nls", "# reboot\nls"],
  ["sh", "$ cat <<E\nx\nE\nx", "cat <<E\nx\nE"],
  ["sh", "$ a |\n  b\nx", "a |\n  b"],
  ["sh", "$ a \\\n  > out.txt", "a \\\n  > out.txt"],
])("keeps the commands of %s %j on their lines", (info, text, code) => {
  expect(read(fence(text, info)).steps.flatMap(commandBlocks)).toMatchObject([{ line: 2, code }]);
});

test.each([
  [`## Rollback\n${LS}`, "aside"],
  [fence("kubectl get pods", ""), "language"],
  [fence("ls", 'sh {"ignore":"true"}'), "excluded"],
  [`Example output:\n${fence("done (1)")}`, "output"],
  [fence("# systemctl stop etcd"), "comments"],
  [`<details>\n${LS}</details>`, "markup"],
])("says why %j doesn't run", (text, reason) => {
  const { steps, leftOut } = read(`## A\n${LS}${text}`);
  expect(steps.flatMap(commandBlocks)).toHaveLength(1);
  expect(leftOut).toMatchObject([{ reason }]);
});

test("tells placeholders from shell, and fills them", () => {
  const code = `A=1; a <member id> {{ b }} $C $A $HOME \${D:-1} '$E {{end}} {{.x}} <none>' <in 2>&1 # <f>\ncat <<EOF>x\n<g>\nEOF`;
  expect(findPlaceholders(read(fence(code))).map(({ name, line }) => `${name}:${line}`)).toEqual([
    "member-id:2",
    "b:2",
    "C:2",
    "g:4",
  ]);
  expect(
    fillPlaceholders(`a <b> {{b}} $C \${C} $CD <constructor> \${C%x}`, { b: "1", C: "2" }),
  ).toBe(`C=2; a 1 1 2 2 $CD <constructor> \${C%x}`);
});

test.each([
  [`sudo ssh -i key -J jump me@a 'kubectl --context "b" get no'`, "jump,a,b"],
  ["retry 3 ssh a ls; rsync -e ssh f b:; systemctl restart ssh etcd", "a,b"],
  ["scp -p f me@a:/x; rsync -a b:x .; curl -s x", "a,b"],
  ["export KUBECONFIG=a; kubectx b; kubectl config use-context c; kubectl -s d get no", "a,b,c,d"],
  ['x=$(ETCDCTL_ENDPOINTS="a,b" etcdctl member list)', "a,b"],
  ['FLAGS="--endpoints=a"; alias k="kubectl --context b"', "a,b"],
  ["FLAGS=(--endpoints a); ssh b <<E\nssh c ls\nE", "b,c,a"],
  ['kubectl exec p -- sh -c "ETCDCTL_API=3 etcdctl --endpoints a get x"', "a"],
])("finds the destinations of %j", (code, expected) => {
  const found = findOtherTargets({ kind: "block", line: 1, code, runs: true }).map(
    ({ destination }) => destination,
  );
  expect(found.toSorted()).toEqual(expected.split(",").toSorted());
});

function lint(code: string, versions = {}): readonly string[] {
  return reviewRunbook(read(fence(code)), { values: ["n"], versions }).problems.map(
    (one) => `${one.line} ${one.code}: ${one.hint}`,
  );
}

test.each([
  "sudo -u etcd ETCDCTL_API=3 /bin/etcdctl --cacert a",
  "kubectl -n x exec <n> -- env A=1 etcdctl",
  "docker exec -it etcd etcdctl $flags",
  'e() { etcdctl --key a "$@"; }; e',
  'E="etcdctl --key a"; $E',
])("finds the removed restore behind %s", (prefix) => {
  const code = `${prefix} \\\n snapshot restore f --name a`;
  for (const etcd of ["3.6.1", "3.9.0"])
    expect(lint(code, { etcd }).join()).toMatch(
      /^3 unknown-command: use "etcdutl snapshot restore"/,
    );
  expect(lint(code, { etcd: "3.5.9" })).toEqual([]);
});

test.each([
  ["kubectl drain <n> --delete-local-data", "2 unknown-flag"],
  ["kubectl uncordn a", "2 unknown-command"],
  ["kubeadm alpha certs renew all", "2 unknown-command"],
  ["etcd --enable-v2", "2 unknown-flag"],
  ["ls\necho 'a", "3 shell-syntax"],
  ["ls \\ \n --all", "3 shell-syntax"],
  ["ls –all", "2 shell-syntax"],
  ["kubectl get pods\n  -n shop", "3 shell-syntax"],
])("reports %j", (code, expected) => {
  expect(lint(code).join()).toContain(expected);
});

test.each([
  [
    "etcd --experimental-initial-corrupt-check",
    "etcd",
    "3.6.5",
    "3.7.0",
    /unknown-flag: .*--feature-gates/,
  ],
  [
    "kubeadm join phase control-plane-join etcd",
    "kubernetes",
    "v1.34.1",
    "v1.36.1",
    /unknown-command/,
  ],
  ["kubectl drain a --delete-local-data", "kubernetes", "v1.29.4", "v1.31.0", /unknown-flag/],
])("%j works in %s %s, and is gone in %s", (code, program, before, after, problem) => {
  expect(lint(code, { [program]: before })).toEqual([]);
  expect(lint(code, { [program]: after }).join()).toMatch(problem);
});

test("without a version, what only the newest release lacks is a hint", () => {
  const runbook = read(fence("etcd --experimental-initial-corrupt-check"));
  const { problems, notes } = reviewRunbook(runbook, { values: [], versions: {} });
  expect(problems).toEqual([]);
  expect(notes.join()).toContain("etcd 3.7 has no flag");
});

test("accepts plugins, aliases, hidden flags and what another version may have", () => {
  const code = `kubectl cnpg status --x; kubectl top nodes; kubectl apply --record -f -; kubectl get po -Aowide -v=6; kubectl logs -f p --tail -1
kubectl exec -it p -- ls --all; etcdctl compact 5 -w json; kubeadm certs renew admin.conf; kubeadm upgrade apply v1.34.0 -y; kubeadm join a:1 --token b`;
  expect(lint(code)).toEqual([]);
  expect(lint("kubeadm init phase control-plane all --apiserver-extra-args a=b")).toEqual([]);
  expect(lint("etcdctl snapshot restore f --bump-revision 1", { etcd: "3.4.30" })).toEqual([]);
  expect(
    reviewRunbook(read(fence("kubectl get --new")), {
      values: [],
      versions: { kubernetes: "v1.99.0+k3s1" },
    }),
  ).toEqual({
    problems: [],
    notes: [
      expect.stringContaining("could not check line 2"),
      expect.stringContaining("no data for 1.99"),
    ],
  });
});
