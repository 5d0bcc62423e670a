import { expect, test } from "vitest";
import { KEYS, kitOf, kubeadm, node, originalOf } from "../../../../test/support/lost-cluster.ts";
import { sha256 } from "../../../util/digest.ts";
import { findDistribution } from "../../backups/kit/original.ts";
import type { CheckContext } from "./checks.ts";
import { checkSettings } from "./settings.ts";

const FLAGS =
  "--audit-policy-file=/site/audit.yaml --authorization-mode=Node,RBAC --feature-gates=A=true,B=true --hook=https://a:hunter2@b --service-account-issuer=z --service-account-issuer=a";

function newNode(name: string, flags: string) {
  const script = async (_script: string, [first = ""]: readonly string[]) => ({
    exitCode: first.includes("gone") ? 1 : 0,
    stdout:
      first === "print_api_server"
        ? `/proc/7/root ${flags}`.replaceAll(" ", "\n")
        : sha256(first.endsWith("/audit.yaml") ? "policy" : "other"),
  });
  return { name, address: "10.0.0.5", access: { script } };
}

async function check(second: string, ignore: readonly string[] = []) {
  const old = `${FLAGS} --advertise-address=10.0.0.5 --runtime-config=`;
  const inputs = await kubeadm(old.split(" "), kitOf(KEYS, { "audit.yaml": "policy" }));
  const nodes = [newNode("new-cp-1", FLAGS), newNode("new-cp-2", second)];
  const copy = { ...inputs, files: inputs.placed, nodes };
  const api = { list: async () => [node("new")] };
  const { answer, note } = await checkSettings({ api, copy, ignore } as unknown as CheckContext);
  return `${answer}: ${note}`;
}

test.each([
  ["is the same", "", "", /^yes.* 4 flags.*not compared.*: --hook$/],
  ["has a list in another order", "A=true,B=true", "B=true,A=true", /^yes/],
  ["has the file elsewhere", "/site/", "/etc/", /^yes/],
  ["has one more flag", /$/, " --profiling=false", /^yes.*only the copy has --profiling;/],
  ["swaps the issuers", /=z (.*)=a/, "=a $1=z", /^no.*value for --service-account-issuer$/],
  ["overrides a gate", /$/, " --feature-gates=A=false", /^no/],
  ["overrides a file", /$/, " --audit-policy-file=/none.yaml", /^no/],
  ["skips admission", /$/, " --disable-admission-plugins=PodSecurity", /^no.*did not have$/],
  ["accepts more tokens", /$/, " --token-auth-file=/tokens", /^no.*did not have$/],
  ["adds a default of kubeadm", /$/, " --enable-bootstrap-token-auth=true", /^yes/],
  ["lacks a flag with a secret", / --hook\S+/, "", /^warning.*lacks --hook,/],
  ["lacks a flag", /^\S+ /, "", /^no: the API server on new-cp-2 lacks --audit-policy-file$/],
  [
    "changes a default",
    "Node,RBAC",
    "AlwaysAllow",
    /^no.*different value for --authorization-mode$/,
  ],
  ["reads another policy", "audit.yaml", "none.yaml", /^no.*differs from the kit's/],
  ["has a file that can't be read", "audit.yaml", "gone.yaml", /^unknown/],
  ["doesn't run", /.*/, "", /^unknown/],
])("the second API server %s", async (_what, part, instead, expected) => {
  expect(await check(FLAGS.replace(part, instead))).toMatch(expected);
});

test("an ignored flag is still named", async () => {
  expect(await check(FLAGS.replace(/^\S+ /, ""), ["Flag audit-policy-file"])).toMatch(
    /^warning.*--audit-policy-file/,
  );
});

test("k3s's settings are read from its Nodes", async () => {
  const server = (name: string, ...args: readonly string[]) =>
    node(name, "v1.35.1+k3s1", { "k3s.io/node-args": JSON.stringify(["server", ...args]) });
  const original = originalOf({
    nodes: [server("old", "--secrets-encryption", "--kube-apiserver-arg", "audit-log-path=/log")],
  });
  const nodes = [newNode("new-cp-1", ""), newNode("new-cp-2", "")];
  const copy = { original, distribution: await findDistribution(original), files: [], nodes };
  const api = { list: async () => [server("new", "--secrets-encryption", "true")] };
  expect((await checkSettings({ api, copy, ignore: [] } as unknown as CheckContext)).note).toBe(
    "the API server on new-cp-1 and new-cp-2 lacks --audit-log-path",
  );
});
