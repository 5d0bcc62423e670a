// Amazon's SDK against a sign-on service, an STS and a node's agent on loopback.
import { createHash } from "node:crypto";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { partition } from "@aws-sdk/core/client";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { fakeApiServer, testPki } from "../../../../test/support/fake-apiserver.ts";
import { type FakeBucket, fakeBucket } from "../../../../test/support/fake-bucket.ts";
import { NO_METADATA } from "../../../../test/support/no-metadata.ts";
import { captureIo } from "../../../../test/support/run-cli.ts";
import { webServer } from "../../../../test/support/web-server.ts";
import { noteRefused } from "../../../app/run/refused.ts";
import { runCli } from "../../../cli/main.ts";
import { writeToBucket } from "../../offsite/app/write-to-bucket.ts";
import { openBucket } from "../clients/bucket.ts";
import { s3Endpoint, stsSettings } from "../clients/s3/aws-endpoints.ts";
import { bucketAccess } from "../clients/s3/aws-settings.ts";

vi.mock("../clients/s3/aws-sdk.ts", { spy: true });

const { signal } = new AbortController();
const HOUR_MS = 3_600_000;
const SSO = `sso_session = firm\nsso_account_id = 1\nsso_role_name = drill
[sso-session firm]\nsso_region = eu-west-1\nsso_start_url = http://127.0.0.1/start`;
const Expiration = new Date(Date.now() + HOUR_MS).toISOString();
const KEYS = {
  AccessKeyId: "borrowed",
  SecretAccessKey: "s",
  SessionToken: "session",
  Token: "session",
  Expiration,
};
const roleCredentials = {
  accessKeyId: "borrowed",
  secretAccessKey: "s",
  sessionToken: "session",
  expiration: Date.parse(Expiration),
};
const JSON_ANSWER = JSON.stringify({
  Version: 1,
  ...KEYS,
  roleCredentials,
  accessToken: "renewed",
  expiresIn: 3600,
});
let server: FakeBucket;
let issuer: Awaited<ReturnType<typeof webServer>>;
let dir: string;
let requests: string[];
let failures: number;

beforeEach(async () => {
  [server, dir, requests, failures] = [
    await fakeBucket(),
    mkdtempSync(join(tmpdir(), "fd-aws-")),
    [],
    0,
  ];
  mkdirSync(join(dir, ".aws/sso/cache"), { recursive: true });
  writeFileSync(join(dir, "token"), "of-the-pod");
  issuer = await webServer((request, response) => {
    void text(request).then((body) => {
      if (failures-- > 0) return response.writeHead(503).end();
      requests.push(`${JSON.stringify(request.headers)} ${body}`);
      const action = new URLSearchParams(body).get("Action");
      const fields = Object.entries(KEYS).map(([name, value]) => `<${name}>${value}</${name}>`);
      const xml = `<${action}Response><${action}Result><Credentials>${fields.join("")}</Credentials></${action}Result></${action}Response>`;
      return response.end(action === null ? JSON_ANSWER : xml);
    });
  });
});
afterEach(() => {
  vi.unstubAllEnvs();
  server[Symbol.dispose]();
  issuer[Symbol.dispose]();
  rmSync(dir, { recursive: true });
});

/** The SDK reads the process's own environment. */
function configure(
  profile: string,
  more: Readonly<Record<string, string>> = {},
): Readonly<Record<string, string>> {
  writeFileSync(join(dir, ".aws/config"), `[profile work]\n${profile}\n`);
  const endpoints = {
    AWS_ENDPOINT_URL: `http://${issuer.host}`,
    AWS_ENDPOINT_URL_STS: `http://${issuer.host}`,
    AWS_ENDPOINT_URL_S3: server.env["AWS_ENDPOINT_URL_S3"] ?? "",
  };
  const env = {
    ...NO_METADATA,
    ...endpoints,
    HTTPS_PROXY: issuer.host,
    HOME: dir,
    AWS_PROFILE: "work",
    FIREDRILL_SEND_WITHIN: "3s",
    ...more,
  };
  for (const name of Object.keys(process.env))
    if (name.startsWith("AWS_")) vi.stubEnv(name, undefined);
  for (const [name, value] of Object.entries(env)) vi.stubEnv(name, value);
  return env;
}

function signOn(forMs: number, more = {}): void {
  const token = { accessToken: "of-the-session", expiresAt: new Date(Date.now() + forMs), ...more };
  writeFileSync(
    join(dir, ".aws/sso/cache", `${createHash("sha1").update("firm").digest("hex")}.json`),
    JSON.stringify(token),
  );
}

/** Writes an object, and returns the key that signed it. */
async function write(env: Readonly<Record<string, string>>): Promise<string | undefined> {
  using bucket = openBucket(server.url, env);
  await bucket.put("a", Buffer.from("a"), {}, signal);
  return /Credential=(\w+)/.exec(server.puts.at(-1)?.headers.authorization ?? "")?.[1];
}

test("an SSO token is refreshed and used with the configured certificate authority", async () => {
  using pki = await testPki();
  await using secure = await fakeApiServer(pki);
  secure.answer = (_request, response) => void response.end(JSON_ANSWER);
  signOn(-1, { clientId: "a", clientSecret: "b", refreshToken: "c" });
  expect(
    await write(
      configure(SSO, { AWS_ENDPOINT_URL: secure.url, AWS_CA_BUNDLE: pki.file("ca.crt") }),
    ),
  ).toBe("borrowed");
});

test.each([
  ["single sign-on", "of-the-session", () => configure(SSO)],
  [
    "an assumed role",
    "Credential=own/",
    () =>
      configure(
        "role_arn = arn:aws:iam::1:role/a\nsource_profile = own\n[profile own]\naws_access_key_id = own\naws_secret_access_key = s",
      ),
  ],
  [
    "a web identity",
    "WebIdentityToken=of-the-pod",
    () => configure("", { AWS_WEB_IDENTITY_TOKEN_FILE: join(dir, "token") }),
  ],
  [
    "a pod identity",
    "of-the-pod",
    () =>
      configure("", {
        AWS_CONTAINER_CREDENTIALS_FULL_URI: `http://${issuer.host}`,
        AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE: join(dir, "token"),
      }),
  ],
])(
  "%s survives a busy issuer, and is exchanged for credentials once",
  async (_what, proof, setUp) => {
    signOn(HOUR_MS);
    failures = 1;
    const env = setUp();
    expect([await write(env), await write(env)]).toEqual(["borrowed", "borrowed"]);
    expect(requests).toEqual([expect.stringContaining(proof)]);
    expect(server.puts[0]?.headers["x-amz-security-token"]).toBe("session");
  },
);

test("a credential_process signs requests, and its failure is reported without its command or output", async () => {
  const env = configure(`credential_process = cat ${join(dir, "keys")}`);
  await expect(write(env)).rejects.toThrow(
    /could not get credentials for the AWS profile "work": credential_process failed$/,
  );
  writeFileSync(join(dir, "keys"), JSON_ANSWER);
  expect(await write(env)).toBe("borrowed");
});

test("a misspelt profile is refused, and a quoted one is read", async () => {
  const pod = { AWS_CONTAINER_CREDENTIALS_FULL_URI: `http://${issuer.host}` };
  await expect(write(configure("", { ...pod, AWS_PROFILE: "wrok" }))).rejects.toThrow(
    'the AWS profile "wrok" was not found in',
  );
  expect(await write(configure("", { ...pod, AWS_PROFILE: "default" }))).toBe("borrowed");
  const quoted = '[profile "my work"]\naws_access_key_id = own\naws_secret_access_key = s';
  expect(await write(configure(quoted, { AWS_PROFILE: "my work" }))).toBe("own");
});

test("the machine's role is looked up only after the bucket refuses an anonymous request", async () => {
  const lookUp = vi.mocked((await import("../clients/s3/aws-sdk.ts")).fetchIdentity).mockClear();
  expect(await write(configure(""))).toBeUndefined();
  expect(lookUp).not.toHaveBeenCalled();
  server.trouble = ({ headers }) =>
    headers.authorization === undefined ? [403, "AccessDenied"] : null;
  await expect(write(configure(""))).rejects.toMatchObject({
    hint: expect.stringContaining("AWS_PROFILE") as string,
  });
  lookUp.mockResolvedValueOnce({ accessKeyId: "machine", secretAccessKey: "s" });
  expect(await write(configure(""))).toBe("machine");
});

test.each(["expired", "missing"])("no run starts if the SSO session is %s", async (state) => {
  if (state === "expired") signOn(-1);
  const { io, ran } = captureIo(dir, { env: configure(SSO) });
  const result = ran(await runCli(["run", "--reports", server.url, "etcd/leader-crash"], io));
  expect(result).toMatchObject({
    code: 3,
    out: "",
    err: expect.stringContaining("aws sso login --profile work") as string,
  });
});

test("an SSO session that expires during a run keeps its result, and the report is sent after a new login", async () => {
  signOn(HOUR_MS);
  const { io, ran } = captureIo(dir, { env: configure(SSO) });
  using bucket = openBucket(server.url, io.env);
  const code = await writeToBucket(io, bucket, { cluster: "shop" }, async (_io, { reportsDir }) => {
    signOn(-1);
    server.trouble = () => [400, "ExpiredToken"];
    await noteRefused(
      io,
      [{ name: "pod-kill" }],
      { target: { type: "cluster", name: "shop" }, reportsDir, operator: "ada" },
      "no",
    );
    return 0;
  });
  expect(ran(code)).toMatchObject({
    code: 0,
    err: expect.stringMatching(/aws sso login --profile work.*report send/) as string,
  });
  signOn(HOUR_MS);
  server.trouble = () => null;
  expect(await runCli(["report", "send"], io)).toBe(0);
  expect(server.objects.has("clusters/shop.json")).toBe(true);
});

test.each([
  "eu-west-1",
  "us-gov-west-1",
  "cn-north-1",
  "eusc-de-east-1",
  "us-iso-east-1",
  "us-isob-east-1",
  "eu-isoe-west-1",
  "us-isof-south-1",
])("%s has the SDK's domain, and its S3 address is not used to log in", (region) => {
  const access = bucketAccess({ HOME: dir, AWS_REGION: region });
  const endpoint = s3Endpoint(access);
  expect(endpoint).toBe(`https://s3.${region}.${partition(region).dnsSuffix}`);
  expect(stsSettings({ ...access, endpoint }, {})).not.toHaveProperty("endpoint");
});

test("AWS_USE_FIPS_ENDPOINT applies to the bucket and the login, unless they have an address", async () => {
  const fips = { AWS_USE_FIPS_ENDPOINT: "true", AWS_WEB_IDENTITY_TOKEN_FILE: join(dir, "token") };
  const access = bucketAccess({ HOME: dir, ...fips });
  expect(s3Endpoint(access)).toBe("https://s3-fips.us-east-1.amazonaws.com");
  expect(stsSettings(access, {}).useFipsEndpoint).toBe(true);
  expect(await write(configure("", fips))).toBe("borrowed");
});

test.each([
  ["a role", ""],
  ["the source of a role", "role_arn = arn:aws:iam::1:role/b\nsource_profile = hop\n[profile hop]"],
])("%s that needs MFA is refused with advice that works", async (_what, chain) => {
  const profile = `${chain}\nrole_arn = arn:aws:iam::1:role/a\nmfa_serial = m\nsource_profile = own
[profile own]\naws_access_key_id = own\naws_secret_access_key = s`;
  await expect(write(configure(profile))).rejects.toMatchObject({
    hint: expect.stringContaining("export-credentials --profile work --format env") as string,
  });
  const exported = { AWS_ACCESS_KEY_ID: "exported", AWS_SECRET_ACCESS_KEY: "s" };
  expect(await write(configure(profile, exported))).toBe("exported");
});
