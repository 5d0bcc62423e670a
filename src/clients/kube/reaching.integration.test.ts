// Kubeconfig connection options: multiple files, proxies, certificate names and credential plugins.

import { chmodSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createServer as createHttpServer } from "node:http";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import {
  type FakeApiServer,
  fakeApiServer,
  refuse,
  type TestPki,
  testPki,
} from "../../../test/support/fake-apiserver.ts";
import type { KubeConnection } from "../../core/kube/client.ts";
import { messageText } from "../../text/say.ts";
import { wallNow } from "../../util/clock.ts";
import { kubeCredentialSource } from "./auth/credentials.ts";
import { readKubeconfig } from "./config.ts";
import { kubeLimits } from "./limits.ts";
import { openTransport } from "./transport.ts";

const never = new AbortController().signal;
const ALWAYS = { notBefore: new Date("2020-01-01"), notAfter: new Date("2999-01-01") };
const AT_ONCE = { pauseMs: 0, pluginMs: 60_000 };
let pki: TestPki;
let server: FakeApiServer;
/** Its certificate is valid only for api.example.test. */
let named: FakeApiServer;
beforeAll(async () => {
  pki = await testPki({ named: { ...ALWAYS, dns: "api.example.test" } });
  [server, named] = await Promise.all([
    fakeApiServer(pki),
    fakeApiServer(pki, { certificate: "named" }),
  ]);
});
afterAll(async () => {
  await Promise.all([server[Symbol.asyncDispose](), named[Symbol.asyncDispose]()]);
  pki[Symbol.dispose]();
});

interface Parts {
  readonly cluster?: object;
  readonly user?: object;
}

/** Writes a kubeconfig for the test server and returns a connection that uses it. */
function writeKubeconfig(
  name: string,
  { cluster = {}, user = { token: "t" } }: Parts,
  to: FakeApiServer = server,
): KubeConnection {
  const file = pki.file(`${name}.conf`);
  const about = { server: to.url, "certificate-authority": "ca.crt", ...cluster };
  const content = {
    clusters: [{ name: "c", cluster: about }],
    users: [{ name: "u", user }],
    contexts: [{ name: "x", context: { cluster: "c", user: "u" } }],
    "current-context": "x",
  };
  writeFileSync(file, JSON.stringify(content));
  return { kubeconfig: file, context: null, servers: [], front: to.url };
}

/** Makes one small request and returns its status, or throws. */
async function requestOnce(
  connection: KubeConnection,
  options: { server?: string; times?: typeof AT_ONCE } = {},
): Promise<number> {
  using transport = openTransport(connection, kubeCredentialSource(connection, options.times));
  return await fetchStatus(transport, options.server);
}

async function fetchStatus(
  transport: ReturnType<typeof openTransport>,
  to: string | null = null,
): Promise<number> {
  const permission = { verb: "get", resource: "/x", namespace: null };
  const request = {
    ask: { verb: "get", what: "/x", server: to, permission },
    method: "GET",
    path: "/x",
  } as const;
  return (await transport.send(request, 5000, never)).status;
}

function program(name: string, script: string): string {
  const file = pki.file(name);
  mkdirSync(join(file, ".."), { recursive: true });
  writeFileSync(file, `#!/bin/sh\n${script}\n`);
  chmodSync(file, 0o755);
  return file;
}

describe("several files, as KUBECONFIG lists them", () => {
  const file = (path: string, content: object): string => {
    mkdirSync(join(pki.file(path), ".."), { recursive: true });
    writeFileSync(pki.file(path), JSON.stringify(content));
    return pki.file(path);
  };

  it("the first file to define a name wins, missing files are skipped, and paths are relative to their file", async () => {
    writeFileSync(pki.file("b-token"), "wrong");
    const a = file("a/config", {
      contexts: [{ name: "x", context: { cluster: "c", user: "u" } }],
      clusters: [{ name: "c", cluster: { server: "https://a/" } }],
    });
    const b = file("b/config", {
      "current-context": "x",
      clusters: [{ name: "c", cluster: { server: "https://b", "tls-server-name": "b" } }],
      users: [{ name: "u", user: { tokenFile: "token" } }],
      contexts: [{ name: "x", context: { cluster: "c", user: "other" } }],
    });
    writeFileSync(pki.file("b/token"), "of-b\n");
    const found = await readKubeconfig({
      kubeconfig: `${a}:/nowhere/config:${b}:${a}`,
      context: null,
    });
    expect(found).toMatchObject({ server: "https://a", tlsServerName: null, user: "u", file: b });
    expect((await found.security()).authorization).toBe("Bearer of-b");
  });

  it("the error names a malformed file, or reports that no file exists", async () => {
    const good = writeKubeconfig("good", {}).kubeconfig;
    writeFileSync(pki.file("bad.conf"), "a: [1\n");
    await expect(
      readKubeconfig({ kubeconfig: `${good}:${pki.file("bad.conf")}`, context: null }),
    ).rejects.toThrow(/bad\.conf" is damaged/);
    await expect(
      readKubeconfig({ kubeconfig: "/nowhere/a:/nowhere/b", context: null }),
    ).rejects.toThrow(/lists no existing file/);
  });
});

describe("server certificate names", () => {
  it("tls-server-name is sent and verified, also at a node's own address", async () => {
    const connection = writeKubeconfig(
      "named",
      { cluster: { "tls-server-name": "api.example.test" } },
      named,
    );
    expect(
      await requestOnce(
        { ...connection, servers: [{ name: "apiserver-1", url: named.url }] },
        { server: "apiserver-1" },
      ),
    ).toBe(200);
    await expect(requestOnce(writeKubeconfig("unnamed", {}, named))).rejects.toMatchObject({
      code: "KUBE_UNAUTHORIZED",
      message: /not accepted/,
    });
  });

  it("a server at its node's address may have the certificate of the front's host name", async () => {
    const connection = {
      ...writeKubeconfig("front", {}, named),
      front: "https://api.example.test:6443",
    };
    expect(
      await requestOnce(
        { ...connection, servers: [{ name: "apiserver-1", url: named.url }] },
        { server: "apiserver-1" },
      ),
    ).toBe(200);
  });

  it("insecure-skip-tls-verify is honoured and reported as a limit", async () => {
    const connection = writeKubeconfig(
      "insecure",
      { cluster: { "insecure-skip-tls-verify": true, "certificate-authority": "" } },
      named,
    );
    expect(await requestOnce(connection)).toBe(200);
    const silent = { raw: async () => ({ status: 404, body: "" }) };
    expect(messageText((await kubeLimits(silent, connection, never))[0] ?? "")).toContain(
      "insecure-skip-tls-verify",
    );
  });
});

describe("credential plugins", () => {
  const credential = (status: string): string =>
    `echo '{"apiVersion":"client.authentication.k8s.io/v1","kind":"ExecCredential","status":${status}}'`;

  it("receive the cluster info and are resolved relative to the kubeconfig", async () => {
    program(
      "bin/plugin",
      `echo "$KUBERNETES_EXEC_INFO" > ${pki.file("info")}; ${credential('{"token":"\'$MINE\'"}')}`,
    );
    const exec = {
      apiVersion: "client.authentication.k8s.io/v1beta1",
      command: "./bin/plugin",
      env: [{ name: "MINE", value: "of-env" }],
      provideClusterInfo: true,
    };
    const extensions = [
      { name: "client.authentication.k8s.io/exec", extension: { audience: "a" } },
    ];
    expect(
      await requestOnce(writeKubeconfig("info", { cluster: { extensions }, user: { exec } })),
    ).toBe(200);
    expect(server.asked.at(-1)?.headers.authorization).toBe("Bearer of-env");
    const ca = readFileSync(pki.file("ca.crt")).toString("base64");
    expect(JSON.parse(readFileSync(pki.file("info"), "utf8"))).toEqual({
      kind: "ExecCredential",
      apiVersion: "client.authentication.k8s.io/v1beta1",
      spec: {
        interactive: false,
        cluster: {
          server: server.url,
          "certificate-authority-data": ca,
          config: { audience: "a" },
        },
      },
    });
  });

  it("may return a certificate", async () => {
    const pem = (name: string): string => JSON.stringify(readFileSync(pki.file(name), "utf8"));
    writeFileSync(
      pki.file("cert.json"),
      `{"status":{"clientCertificateData":${pem("tester.crt")},"clientKeyData":${pem("tester.key")}}}`,
    );
    const connection = writeKubeconfig("plugin-cert", {
      user: { exec: { command: "cat", args: [pki.file("cert.json")] } },
    });
    expect(
      (await kubeCredentialSource(connection).credentials()).identity.certificate?.subject,
    ).toBe("CN=tester");
    expect(await requestOnce(connection)).toBe(200);
  });

  /** A plugin that returns token-1, token-2 and so on, each valid for `lifeMs`. */
  const countingPlugin = (name: string, lifeMs: number): object => {
    const count = pki.file(`${name}.count`);
    const end = new Date(wallNow().getTime() + lifeMs).toISOString();
    const next = `n=$(($(cat ${count} 2>/dev/null || echo 0) + 1)); echo $n > ${count}`;
    return {
      exec: {
        command: program(
          `bin/${name}`,
          `${next}; ${credential(`{"token":"token-'$n'","expirationTimestamp":"${end}"}`)}`,
        ),
      },
    };
  };
  const tokens = (): readonly (string | undefined)[] =>
    server.asked.map(({ headers }) => headers.authorization);

  it("run again only once their credential has expired", async () => {
    const [lasting, ended] = [
      writeKubeconfig("lasting", { user: countingPlugin("lasting", 600_000) }),
      writeKubeconfig("ended", { user: countingPlugin("ended", -1000) }),
    ];
    for (const connection of [lasting, ended]) {
      server.asked.length = 0;
      using transport = openTransport(connection, kubeCredentialSource(connection, AT_ONCE));
      for (let call = 0; call < 3; call += 1) expect(await fetchStatus(transport)).toBe(200);
      const distinct = new Set(tokens()).size;
      if (connection === lasting) expect(distinct).toBe(1);
      else expect(distinct).toBeGreaterThan(1);
    }
  });

  it("run again after a 401 and the call is retried once; a second 401 is reported", async () => {
    const connection = writeKubeconfig("revoked", { user: countingPlugin("revoked", 600_000) });
    using transport = openTransport(connection, kubeCredentialSource(connection, AT_ONCE));
    const [before, good] = [server.answer, new Set(["Bearer token-1"])];
    server.asked.length = 0;
    server.answer = ({ headers }, response) => {
      if (good.has(headers.authorization ?? "")) response.end("{}");
      else refuse(response, 401, "Unauthorized", "Unauthorized");
    };
    try {
      expect(await fetchStatus(transport)).toBe(200);
      good.clear();
      good.add("Bearer token-2");
      expect(await fetchStatus(transport)).toBe(200);
      expect(tokens()).toEqual(["Bearer token-1", "Bearer token-1", "Bearer token-2"]);
      good.clear();
      expect(await fetchStatus(transport)).toBe(401);
      expect(tokens().slice(3)).toEqual(["Bearer token-2", "Bearer token-3"]);
    } finally {
      server.answer = before;
    }
  });

  it.each<[string, object, RegExp, RegExp]>([
    [
      "missing",
      { command: "no-such-plugin", installAdvice: "brew install it" },
      /"no-such-plugin" of user "u" is not on this machine$/,
      /^brew install it$/,
    ],
    [
      "slow",
      { command: "sh", args: ["-c", "exec sleep 9", "s3cret-arg"] },
      /"sh" of user "u" did not finish within 0.2 s$/,
      /log in/,
    ],
    [
      "failing with what it was given",
      {
        command: "sh",
        args: ["-c", "echo cannot use $KEY >&2; exit 1"],
        env: [{ name: "KEY", value: "s3cret-value" }],
      },
      /failed: cannot use \[redacted\]$/,
      /kubectl get nodes/,
    ],
  ])("%s: the error has a hint and leaks no secret", async (name, exec, message, hint) => {
    const error: unknown = await requestOnce(writeKubeconfig(name, { user: { exec } }), {
      times: { pauseMs: 0, pluginMs: name === "slow" ? 200 : 60_000 },
    }).catch((thrown: unknown) => thrown);
    expect(error).toMatchObject({
      code: "KUBE_UNAUTHORIZED",
      message: expect.stringMatching(message) as string,
    });
    expect((error as { hint: string }).hint).toMatch(hint);
    expect(JSON.stringify(error) + String((error as Error).cause)).not.toContain("s3cret");
  });
});

describe("proxies", () => {
  interface Proxy extends Disposable {
    readonly port: number;
    readonly asked: string[];
  }
  const listening = async (
    listener: ReturnType<typeof createServer>,
    asked: string[],
  ): Promise<Proxy> => {
    const sockets = new Set<Socket>();
    listener.on("connection", (socket: Socket) => sockets.add(socket.on("error", () => undefined)));
    await new Promise<void>((done) => listener.listen(0, "127.0.0.1", done));
    const { port } = listener.address() as AddressInfo;
    const close = (): void => {
      listener.close();
      for (const socket of sockets) socket.destroy();
    };
    return { port, asked, [Symbol.dispose]: close };
  };
  /** An HTTP CONNECT proxy that requires a password. */
  const httpProxy = async (): Promise<Proxy> => {
    const asked: string[] = [];
    const listener = createHttpServer();
    listener.on("connect", (request, socket: Socket) => {
      asked.push(request.url ?? "");
      if (
        request.headers["proxy-authorization"] !==
        `Basic ${Buffer.from("joe:s3cret").toString("base64")}`
      ) {
        socket.end("HTTP/1.1 407 Proxy Authentication Required\r\n\r\n");
        return;
      }
      const [host, port] = (request.url ?? "").split(":");
      const to = connect(Number(port), host, () => {
        socket.write("HTTP/1.1 200 OK\r\n\r\n");
        to.pipe(socket).pipe(to);
      });
      to.on("error", () => socket.destroy());
    });
    return listening(listener, asked);
  };
  /** A SOCKS 5 proxy without a password (RFC 1928) that resolves every name to the test server. */
  const socksProxy = async (): Promise<Proxy> => {
    const asked: string[] = [];
    const listener = createServer((socket) => {
      socket.once("data", () => {
        socket.write(Buffer.from([5, 0]));
        socket.once("data", (request: Buffer) => {
          const isName = request[3] === 3;
          asked.push(
            isName
              ? request.subarray(5, 5 + (request[4] ?? 0)).toString()
              : request.subarray(4, 8).join("."),
          );
          const to = connect(Number(new URL(named.url).port), "127.0.0.1", () => {
            socket.write(Buffer.from([5, 0, 0, 1, 0, 0, 0, 0, 0, 0]));
            to.pipe(socket).pipe(to);
          });
          to.on("error", () => socket.destroy());
        });
      });
    });
    return listening(listener, asked);
  };

  it("an HTTP proxy is used with its password on one kept-alive connection, and reported as a limit", async () => {
    using proxy = await httpProxy();
    const connection = writeKubeconfig("by-http", {
      cluster: { "proxy-url": `http://joe:s3cret@127.0.0.1:${proxy.port}` },
    });
    using transport = openTransport(connection);
    expect([await fetchStatus(transport), await fetchStatus(transport)]).toEqual([200, 200]);
    expect(proxy.asked).toEqual([new URL(server.url).host]);
    const silent = { raw: async () => ({ status: 404, body: "" }) };
    expect(messageText((await kubeLimits(silent, connection, never))[0] ?? "")).toContain(
      `the proxy http://127.0.0.1:${proxy.port},`,
    );
  });

  it("a SOCKS 5 proxy resolves host names itself", async () => {
    using proxy = await socksProxy();
    const connection = writeKubeconfig(
      "by-socks",
      { cluster: { "proxy-url": `socks5://127.0.0.1:${proxy.port}` } },
      named,
    );
    using transport = openTransport({ ...connection, front: "https://api.example.test" });
    expect([await fetchStatus(transport), await fetchStatus(transport)]).toEqual([200, 200]);
    expect(proxy.asked).toEqual(["api.example.test"]);
  });

  it("a refusing or unreachable proxy is distinguished from a server that is down", async () => {
    using proxy = await httpProxy();
    const port = proxy.port;
    await expect(
      requestOnce(
        writeKubeconfig("no-password", { cluster: { "proxy-url": `http://127.0.0.1:${port}` } }),
      ),
    ).rejects.toMatchObject({
      code: "KUBE_UNREACHABLE",
      message: expect.stringMatching(
        /the proxy http:\/\/127\.0\.0\.1:\d+ could not connect to 127\.0\.0\.1:\d+: HTTP 407$/,
      ) as string,
    });
    proxy[Symbol.dispose]();
    const gone = requestOnce(
      writeKubeconfig("no-proxy", {
        cluster: { "proxy-url": `http://joe:s3cret@127.0.0.1:${port}` },
      }),
    );
    const error: unknown = await gone.catch((thrown: unknown) => thrown);
    expect(error).toMatchObject({
      message: expect.stringMatching(
        /the proxy http:\/\/127\.0\.0\.1:\d+ cannot be reached: .*ECONNREFUSED/,
      ) as string,
    });
    expect(JSON.stringify(error)).not.toContain("s3cret");
  });
});
