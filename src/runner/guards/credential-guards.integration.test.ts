import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { memoryTarget } from "../../../test/support/memory-target.ts";
import { smallRegistry as registry } from "../../../test/support/small-registry.ts";
import { buildKubeconfig } from "../../clients/kube/kubeconfig-text.ts";
import { parsePlaybook } from "../../playbook/parse.ts";
import { credentialEnds } from "../../targets/cluster/credential-ends.ts";
import { createPki } from "../../targets/local/pki.ts";
import { previewRun } from "../plan/preview.ts";
import { runPlaybook } from "../run-playbook.ts";
import { checkCredentials } from "./credential-guards.ts";

const { signal } = new AbortController();
const dir = mkdtempSync(join(tmpdir(), "fd-credentials-"));
afterAll(() => rmSync(dir, { recursive: true }));
const MINUTE_MS = 60_000;
const YEAR_MS = 366 * 86_400_000;

function file(name: string, text: string): string {
  writeFileSync(join(dir, name), text);
  return join(dir, name);
}

function jwt(issuedMinutesAgo: number, minutesLeft: number): string {
  const now = Math.floor(Date.now() / 1000);
  return `e30.${Buffer.from(JSON.stringify({ iat: now - 60 * issuedMinutesAgo, exp: now + 60 * minutesLeft })).toString("base64url")}.sig`;
}

function eksToken(): string {
  const signed = new Date().toISOString().replace(/[-:]|\.\d+/g, "");
  return `k8s-aws-v1.${Buffer.from(`https://sts.example/?X-Amz-Date=${signed}&X-Amz-Expires=60`).toString("base64url")}`;
}

async function verdicts(
  user: object,
  longestMs: number,
  certFile?: string,
): Promise<readonly boolean[]> {
  const kubeconfig = file("kubeconfig", buildKubeconfig({ server: "https://127.0.0.1:1" }, user));
  const tls = certFile === undefined ? null : { caFile: "", certFile };
  const connection = {
    members: [],
    tls,
    kube: { kubeconfig, context: null, servers: [], front: "" },
  };
  const findings = await checkCredentials(
    { credentialEnds: () => credentialEnds(connection) },
    new Date(),
    longestMs,
  );
  return findings.map(({ ok }) => ok);
}

test.each<[string, () => object, readonly boolean[]]>([
  ["a token that ends first", () => ({ token: jwt(0, 10) }), [false]],
  ["a token that lasts", () => ({ token: jwt(0, 30) }), []],
  ["a token without a readable end", () => ({ token: "opaque" }), []],
  ["a presigned token for EKS", () => ({ token: eksToken() }), [false]],
  ["a plugin", () => ({ exec: { command: "never-run" } }), []],
  [
    "a token that hides a plugin",
    () => ({ token: jwt(0, 10), exec: { command: "never-run" } }),
    [false],
  ],
  ["a fresh token in a file", () => ({ tokenFile: file("token", `${jwt(1, 9)}\n`) }), [true]],
  [
    "a token in a file that nothing has renewed",
    () => ({ tokenFile: file("token", jwt(1430, 10)) }),
    [false],
  ],
  [
    "an ID token alone",
    () => ({ "auth-provider": { name: "oidc", config: { "id-token": jwt(0, 10) } } }),
    [false],
  ],
  [
    "a refresh token",
    () => ({
      "auth-provider": { name: "oidc", config: { "id-token": jwt(0, 10), "refresh-token": "r" } },
    }),
    [],
  ],
])("credential check for a 20-minute run with %s", async (_what, user, expected) => {
  expect(await verdicts(user(), 20 * MINUTE_MS)).toEqual(expected);
});

test("EKS tokens last 15 minutes, whatever their URL claims", async () => {
  expect(await verdicts({ token: eksToken() }, 10 * MINUTE_MS)).toEqual([]);
});

test("client certificate expiry is checked for the API and for etcd", async () => {
  const { clientCertFile } = await createPki(join(dir, "pki"), []);
  const user = { "client-certificate-data": readFileSync(clientCertFile, "base64") };
  expect(await verdicts(user, YEAR_MS, clientCertFile)).toEqual([false, false]);
  expect(await verdicts({ ...user, token: jwt(0, 10) }, 20 * MINUTE_MS, clientCertFile)).toEqual(
    [],
  );
});

test("plan and run refuse credentials that expire one second before the undo may end", async () => {
  const text = `{ apiVersion: firedrill.dev/v2, kind: Playbook, metadata: { name: a, title: A }, spec: { method: [{ name: Crash, drill: crash }] } }`;
  const parsed = parsePlaybook(text, "a.yaml", registry, { set: {} });
  if (!("playbook" in parsed)) throw new Error(JSON.stringify(parsed));
  const memory = memoryTarget();
  const common = { playbook: parsed.playbook, registry, seed: 1 };
  const facts = await memory.facts(signal);
  const { plan } = await previewRun({ ...common, target: memory }, facts, signal);
  const end = {
    what: "the token",
    at: new Date(Date.now() + (plan?.longestMs ?? 0) - 1000),
    mayBeRenewed: false,
  };
  const target = { ...memory, credentialEnds: async () => [end] };
  expect(
    (await previewRun({ ...common, target }, facts, signal)).findings.filter(({ ok }) => !ok),
  ).toMatchObject([{ guard: "credentials" }]);
  const rest = {
    home: dir,
    reportsDir: join(dir, "reports"),
    operator: "ada",
    version: "test",
    approvedPlan: null,
    repeat: null,
  };
  expect(
    await runPlaybook({ ...common, ...rest, target, onEvent: () => undefined }, signal),
  ).toMatchObject({ outcome: "refused" });
  expect(memory.performed).toEqual([]);
});
