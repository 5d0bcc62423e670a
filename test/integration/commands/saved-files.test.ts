// Keys, lists and settings as editors, shells and CI variables leave them.
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import {
  mergeKubeconfigs,
  readKubeconfigFiles,
} from "../../../src/clients/kube/kubeconfig-files.ts";
import { identifySigner, signWithSsh } from "../../../src/evidence/approval/ssh-signature.ts";
import { findSigner } from "../../../src/evidence/find-signer.ts";
import { generateKey, parseSigner } from "../../../src/evidence/keys.ts";
import { readConfig } from "../../../src/targets/profile/profile.ts";
import { writeTarget } from "../../../src/targets/profile/write.ts";
import { messageText } from "../../../src/text/say.ts";
import { withoutEmpty } from "../../../src/util/files/user-folders.ts";
import { needsPrograms } from "../../support/needs.ts";

const signal = new AbortController().signal;
const dir = mkdtempSync(join(tmpdir(), "fd-saved-"));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

const windows = (text: string): string => `\ufeff${text.replaceAll("\n", "\r\n")}`;

describe.each<readonly [string, (text: string) => Buffer]>([
  ["a byte order mark and CRLF", (text) => Buffer.from(windows(text))],
  ["UTF-16", (text) => Buffer.from(windows(text), "utf16le")],
  ["no last line end", (text) => Buffer.from(text.trimEnd())],
])("with %s", (form, encode) => {
  const save = (name: string, text: string): string => {
    const file = join(dir, `${form}-${name}`);
    writeFileSync(file, encode(text), { mode: 0o600 });
    return file;
  };

  test("a signing key signs", () => {
    const { privatePem, publicPem } = generateKey(undefined);
    const found = findSigner({
      flag: save("run.pem", privatePem),
      cwd: dir,
      env: {},
      variable: "FIREDRILL_SIGNING_KEY",
    });
    expect(found?.signer.publicPem).toBe(publicPem);
  });

  test(
    "an SSH key signs, matches allowed signers, and is rejected once revoked",
    needsPrograms("ssh-keygen"),
    async () => {
      const made = join(dir, `${form}-made`);
      execFileSync("ssh-keygen", ["-q", "-t", "ed25519", "-N", "", "-f", made]);
      execFileSync("ssh-keygen", ["-q", "-k", "-f", `${made}.krl`, `${made}.pub`]);
      const publicKey = readFileSync(`${made}.pub`, "utf8");
      const key = save("ada", readFileSync(made, "utf8"));
      const signature = await signWithSsh(
        "plan",
        { key, role: "approver", notify: () => undefined },
        signal,
      );
      const allowedSigners = save("signers", `ada@example.com ${publicKey}`);
      const signer = async (revokedKeys: string): Promise<string> => {
        const found = await identifySigner(
          "plan",
          { signature, role: "approver" },
          { allowedSigners, revokedKeys },
          signal,
        );
        return "name" in found ? found.name : messageText(found.problem);
      };
      expect(await signer(save("none", "# none yet\n"))).toBe("ada@example.com");
      for (const list of [save("revoked", publicKey), `${made}.krl`])
        expect(await signer(list)).toContain("was revoked");
    },
  );

  test("a kubeconfig is read, even with a trailing ---", async () => {
    const files = await readKubeconfigFiles(save("kubeconfig", "current-context: shop\n---\n"));
    expect((await mergeKubeconfigs(files)).currentContext).toBe("shop");
  });

  test("the clusters file is read and changed, even with a trailing ---", () => {
    const configFile = save(
      "config.yaml",
      "apiVersion: firedrill.dev/v1\nkind: Config\ntargets:\n  shop: {}\n  old: {}\n---\n",
    );
    const targets = (): readonly string[] =>
      Object.keys(readConfig({ cwd: dir, env: {}, configFile })?.targets ?? {});
    expect(targets()).toEqual(["shop", "old"]);
    writeTarget(configFile, "old", null);
    expect(targets()).toEqual(["shop"]);
  });
});

test("a pasted newline is trimmed from our variables but not from other programs'", () => {
  expect(
    withoutEmpty({
      FIREDRILL_REPORTS: "\ufeffs3://drills/a\r\n",
      FIREDRILL_LANG: "\r",
      KUBECONFIG: "/a b\n",
      OTHER: "x\n",
    }),
  ).toEqual({
    FIREDRILL_REPORTS: "s3://drills/a",
    KUBECONFIG: "/a b",
    OTHER: "x\n",
  });
});

test.each([
  ["open sesame", "open sesame\r\n"],
  ["open sesame\n", "open sesame"],
])("a key made with the passphrase %j opens with %j", (made, given) => {
  const { privatePem, publicPem } = generateKey(made);
  expect(parseSigner(privatePem, "the key", given).publicPem).toBe(publicPem);
});
