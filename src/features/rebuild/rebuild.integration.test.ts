import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { parseAllDocuments } from "yaml";
import { kubeadm } from "../../../test/support/lost-cluster.ts";
import { scratchFolder } from "../../../test/support/scratch-folder.ts";
import { packPrivately } from "../../system/tar.ts";
import { judgeNamedFiles } from "../backups/kit/judge-kit.ts";
import { findEncryptionConfig, openKit } from "../backups/kit-folder.ts";
import { writeYaml } from "../backups/nodes/layouts/steps.ts";

test("a kit is packed so that tar and Firedrill read it, and a cut archive is refused", async () => {
  const dir = mkdtempSync(join(tmpdir(), "kit-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const [file, name] = [join(dir, "kit.tgz"), `etc/${"long".repeat(40)}.yaml`];
  const packed = packPrivately(
    new Map([[name, Buffer.from("kind: EncryptionConfiguration")]]),
    new Date(0),
  );
  writeFileSync(file, packed);
  expect(execFileSync("tar", ["-xOf", file, name])).toEqual(
    await findEncryptionConfig(openKit(file)),
  );
  writeFileSync(file, packed.subarray(0, packed.length / 2));
  await expect(openKit(file).readAll()).rejects.toThrow("cannot be read");
});

test("a procedure keeps a snapshot's text as text", () => {
  const document = { value: `${"long ".repeat(30)}\nEOF\n$(echo run) \`id\`\n\`\`\``, on: "yes" };
  const printed = execFileSync("bash", ["-c", writeYaml("&1", [document])], { encoding: "utf8" });
  expect(parseAllDocuments(printed).map((each) => each.toJS() as unknown)).toEqual([document]);
});

const POLICY = { "audit.yaml": "kind: Policy\nrules: [{ level: None }]" };
const ENCRYPTION = "kind: EncryptionConfiguration";

test.each([
  ["is complete", { ...POLICY, "keys.yaml": ENCRYPTION }, false, "yes"],
  ["has its keys under another name", { ...POLICY, "other.yaml": ENCRYPTION }, false, "yes"],
  ["lacks the policy", { "keys.yaml": ENCRYPTION }, true, "no"],
  ["has a cut policy", { "audit.yaml": "kind: Policy", "keys.yaml": ENCRYPTION }, false, "no"],
  ["lacks the keys", POLICY, false, "no"],
  ["lacks keys that were named apart", POLICY, true, "warning"],
])("a kit that %s", async (_what, files, hasEncryptionConfig, expected) => {
  const kit = scratchFolder();
  for (const [name, text] of Object.entries(files)) writeFileSync(join(kit, name), text);
  const { original } = await kubeadm([
    "--audit-policy-file=/site/audit.yaml",
    "--encryption-provider-config=/site/keys.yaml",
  ]);
  expect(await judgeNamedFiles(original, kit, hasEncryptionConfig)).toMatchObject([
    { answer: expected },
  ]);
});
