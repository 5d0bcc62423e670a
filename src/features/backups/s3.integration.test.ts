import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { databaseFile } from "../../../test/support/backup-files.ts";
import { fakeApiServer, testPki } from "../../../test/support/fake-apiserver.ts";
import { bucketAccess } from "../buckets/clients/s3/aws-settings.ts";
import { objectUrl } from "../buckets/clients/s3/request.ts";
import { signedHeaders } from "../buckets/clients/s3/sign-v4.ts";
import { fetchBackup, findBackup } from "./find.ts";
import { obtainBackup } from "./obtain.ts";

const never = new AbortController().signal;
type Answer = (url: URL, request: IncomingMessage, response: ServerResponse) => void;
let answer: Answer = () => undefined;
let dir = "";
const server = createServer((request, response) =>
  answer(new URL(request.url ?? "", "http://bucket"), request, response),
);
let env: Readonly<Record<string, string>> = {};
beforeEach(async () => {
  dir = mkdtempSync(join(tmpdir(), "fd-s3-"));
  await new Promise<void>((resolve) => void server.listen(0, "127.0.0.1", resolve));
  const { port } = server.address() as AddressInfo;
  env = {
    AWS_ENDPOINT_URL: `http://127.0.0.1:${port}`,
    AWS_ACCESS_KEY_ID: "id",
    AWS_SECRET_ACCESS_KEY: "hidden",
    HOME: dir,
  };
});
afterEach(() => {
  server.close();
  server.closeAllConnections();
  rmSync(dir, { recursive: true, force: true });
});

// The examples of Amazon's guide:
// docs.aws.amazon.com/AmazonS3/latest/API/sig-v4-header-based-auth.html
test.each([
  [
    "https://examplebucket.s3.amazonaws.com/test.txt",
    { range: "bytes=0-9" },
    "f0e8bdb87c964420e857bd35b5d6ed310bd44f0170aba48dd91039c6036bdb41",
  ],
  [
    "https://examplebucket.s3.amazonaws.com/?max-keys=2&prefix=J",
    {},
    "34b48302e7b5fa45bde8084f4b7868a86f0a534bc59db6670ed5711ef69dc6f7",
  ],
])("signs %s as in Amazon's example", (url, headers, signature) => {
  const credentials = {
    accessKeyId: "AKIAIOSFODNN7EXAMPLE",
    secretAccessKey: "wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY",
    sessionToken: null,
  };
  const at = new Date("2013-05-24T00:00:00Z");
  const signed = signedHeaders(
    { method: "GET", url: new URL(url), headers, region: "us-east-1", at },
    credentials,
  );
  expect(signed["authorization"]).toMatch(new RegExp(`Signature=${signature}$`));
});

function listing(keys: readonly (readonly [key: string, hour: number])[], next = ""): string {
  const contents = keys.map(
    ([key, hour]) =>
      `<Contents><Key>${encodeURIComponent(key)}</Key><LastModified>2026-11-21T0${hour}:00:00.000Z</LastModified><Size>5</Size></Contents>`,
  );
  const more = next === "" ? "" : `<NextContinuationToken>${next}</NextContinuationToken>`;
  return `<?xml version="1.0"?><ListBucketResult><EncodingType>url</EncodingType><IsTruncated>${next !== ""}</IsTruncated>${more}${contents.join("")}</ListBucketResult>`;
}

test("the newest backup under a prefix is found across listing pages", async () => {
  const pages: Readonly<Record<string, string>> = {
    "": listing(
      [
        ["etcd/a.db", 1],
        ["etcd/b c&d.db", 3],
      ],
      "p+2=",
    ),
    "p+2=": listing([
      ["etcd/", 9],
      ["etcd/b.db.sha256", 8],
      ["etcd/old.db", 2],
    ]),
  };
  answer = ({ searchParams }, _request, response) =>
    response.end(pages[searchParams.get("continuation-token") ?? ""]);
  expect(await findBackup("s3://backups/etcd/", env, never)).toMatchObject({
    file: "s3://backups/etcd/b c&d.db",
    sizeBytes: 5,
    takenAt: new Date("2026-11-21T03:00:00Z"),
    content: { kind: "other" },
  });
  answer = (_url, _request, response) => response.end(listing([["etcd-of-others", 1]]));
  await expect(findBackup("s3://backups/etcd", env, never)).rejects.toThrow(
    'there is no snapshot in "s3://backups/etcd"',
  );
});

test("an interrupted download resumes and completes", async () => {
  const ranges: (string | undefined)[] = [];
  answer = (_url, { headers: { range } }, response) => {
    ranges.push(range);
    const from = Number(/\d+/.exec(range ?? "0")?.[0]);
    response.writeHead(from === 0 ? 200 : 206, { "content-length": 5 - from });
    response.write("hello".slice(from, from + 3), () =>
      from === 0 ? response.destroy() : response.end(),
    );
  };
  const file = await fetchBackup(
    { file: "s3://backups/a.db", sizeBytes: 5, takenAt: new Date(0) },
    dir,
    env,
    never,
  );
  expect([readFileSync(file, "utf8"), ranges]).toEqual(["hello", [undefined, "bytes=3-"]]);
});

test("a download is not resumed from another version of the object", async () => {
  answer = (_url, { headers }, response) => {
    if (headers.range === undefined)
      response
        .writeHead(200, { "content-length": 5, etag: '"old"' })
        .write("hel", () => response.destroy());
    else
      response
        .writeHead(headers["if-match"] === undefined ? 206 : 412, { etag: '"new"' })
        .end("LO");
  };
  const object = {
    file: "s3://backups/latest.db",
    sizeBytes: 5,
    takenAt: new Date(0),
    etag: '"old"',
  };
  await expect(fetchBackup(object, dir, env, never)).rejects.toThrow(
    "was replaced while it was being read",
  );
});

test.each([
  ["a-2.db", "whole"],
  ["other", "right"],
])(
  "a newer archived object %s is reported as unchecked, with advice to restore it",
  async (name, question) => {
    const list = listing([
      ["k/a-1.db", 1],
      [`k/${name}`, 2],
    ]);
    answer = ({ search, pathname }, _request, response) =>
      pathname.endsWith(name)
        ? response
            .writeHead(403)
            .end(
              "<Error><Code>InvalidObjectState</Code><StorageClass>GLACIER</StorageClass></Error>",
            )
        : response.end(search ? list : databaseFile());
    const { facts } = await obtainBackup(
      { from: "s3://backups/k/", kind: "etcd", env, folder: dir },
      never,
    );
    expect(facts.findings.at(-1)).toMatchObject({
      question,
      answer: "unknown",
      cure: expect.stringContaining("restore-object") as string,
    });
  },
);

test("a bucket's refusal is reported with its message and a hint, without retries or secrets", async () => {
  let asked = 0;
  answer = (_url, _request, response) => {
    asked += 1;
    response
      .writeHead(403)
      .end("<Error><Code>AccessDenied</Code><Message>Not you</Message></Error>");
  };
  const refusal = await findBackup("s3://backups/a.db", env, never).catch(
    (error: unknown) => error,
  );
  expect(refusal).toMatchObject({
    code: "BACKUP_UNREACHABLE",
    message: 'the bucket "backups" refused the request: AccessDenied: Not you',
    hint: expect.stringContaining("s3:ListBucket") as string,
  });
  expect(asked).toBe(1);
  answer = (_url, _request, response) =>
    response.writeHead(301, { "x-amz-bucket-region": "eu-west-1" }).end();
  await expect(findBackup("s3://backups/a.db", env, never)).rejects.toMatchObject({
    hint: "set AWS_REGION=eu-west-1",
  });
});

test("credentials come from a profile's files, as other clients read them", async () => {
  writeFileSync(
    join(dir, "credentials"),
    "\uFEFF[nightly]\r\naws_access_key_id = of-profile\r\naws_secret_access_key=x\r\n",
  );
  writeFileSync(join(dir, "config"), "[profile nightly]\nregion = eu-north-1\n");
  const files = {
    AWS_SHARED_CREDENTIALS_FILE: join(dir, "credentials"),
    AWS_CONFIG_FILE: join(dir, "config"),
  };
  const of = (profile: string) => ({
    ...files,
    AWS_ENDPOINT_URL: env["AWS_ENDPOINT_URL"],
    AWS_PROFILE: profile,
  });
  let authorization = "";
  answer = (_url, { headers }, response) => {
    authorization = headers.authorization ?? "none";
    response.end(listing([["a.db", 1]]));
  };
  await findBackup("s3://backups/a.db", of("nightly"), never);
  expect(authorization).toMatch(/Credential=of-profile\/\d{8}\/eu-north-1\/s3\//);
  await expect(findBackup("s3://backups/a.db", of("nobody"), never)).rejects.toThrow('"nobody"');
});

test("the newest snapshot object is picked, and an object that can only be listed is opaque", async () => {
  const list = listing([
    ["k/on-demand-1", 1],
    ["k/.metadata/on-demand-1", 2],
    ["k/inventory", 3],
  ]);
  answer = ({ search, pathname }, _request, response) => {
    const object = pathname === "/backups/k/on-demand-1" ? databaseFile() : "{}";
    return response.end(search ? list : object);
  };
  expect((await findBackup("s3://backups/k/", env, never)).file).toBe("s3://backups/k/on-demand-1");
  answer = ({ search }, _request, response) => response.writeHead(search ? 200 : 403).end(list);
  expect((await findBackup("s3://backups/k/", env, never)).content.kind).toBe("opaque");
});

test.each([
  ["use_fips_endpoint = True", "https://b.s3-fips.us-east-1.amazonaws.com/k"],
  ["s3 =\n  use_dualstack_endpoint = true", "https://b.s3.dualstack.us-east-1.amazonaws.com/k"],
  [
    "endpoint_url = https://s3-fips.us-east-2.amazonaws.com",
    "https://b.s3-fips.us-east-2.amazonaws.com/k",
  ],
  ["region = cn-north-1", "https://b.s3.cn-north-1.amazonaws.com.cn/k"],
  [
    "endpoint_url = https://oss-cn-hangzhou.aliyuncs.com",
    "https://b.oss-cn-hangzhou.aliyuncs.com/k",
  ],
  [
    "endpoint_url = https://b.cos.ap-beijing.myqcloud.com",
    "https://b.cos.ap-beijing.myqcloud.com/k",
  ],
  ["endpoint_url = https://b.example", "https://b.example/b/k"],
  [
    "endpoint_url = https://s3.example\ns3 =\n  addressing_style = virtual",
    "https://b.s3.example/k",
  ],
  [
    "services = own\n[services own]\ns3 =\n  endpoint_url = https://s3.example\nsts =\n  endpoint_url = https://sts.example",
    "https://s3.example/b/k",
  ],
])("the address of an object with %j", (settings, address) => {
  writeFileSync(join(dir, "config"), `[default]\n${settings}\n`);
  expect(
    objectUrl(
      { scheme: "s3", bucket: "b", key: "k" },
      bucketAccess({ HOME: dir, AWS_CONFIG_FILE: join(dir, "config") }),
    ).href,
  ).toBe(address);
});

test.each([
  ["a.b", "auto"],
  ["b", "path"],
])("FIPS refuses bucket %s with addressing style %s", (bucket, style) => {
  writeFileSync(
    join(dir, "config"),
    `[default]\nuse_fips_endpoint = true\ns3 =\n  addressing_style = ${style}\n`,
  );
  const access = bucketAccess({ HOME: dir, AWS_CONFIG_FILE: join(dir, "config") });
  expect(() => objectUrl({ scheme: "s3", bucket, key: "k" }, access)).toThrow("FIPS endpoint");
});

test("a private certificate authority comes from AWS_CA_BUNDLE", async () => {
  using pki = await testPki();
  await using secure = await fakeApiServer(pki);
  secure.answer = (_request, response) => void response.end(listing([["a.db", 1]]));
  const own = { ...env, AWS_ENDPOINT_URL: secure.url };
  await expect(findBackup("s3://backups/a.db", own, never)).rejects.toMatchObject({
    hint: expect.stringContaining("AWS_CA_BUNDLE") as string,
  });
  expect(
    (await findBackup("s3://backups/a.db", { ...own, AWS_CA_BUNDLE: pki.file("ca.crt") }, never))
      .sizeBytes,
  ).toBe(5);
});
