// Feeds marked secrets in through every channel, then searches for them in all files, terminal
// output and process arguments.

import { once } from "node:events";
import { readdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { createServer as createPlainServer } from "node:http";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { join, relative } from "node:path";
import { text } from "node:stream/consumers";
import { gunzipSync } from "node:zlib";
import { every, wallNow } from "../src/util/clock.ts";
import { randomHex } from "../src/util/random.ts";
import { tempCli } from "../test/e2e/support/cli.ts";
import { NO_METADATA } from "../test/support/no-metadata.ts";
import { startJudged } from "./judge.ts";
import { playbook, prove } from "./result.ts";
import { startUntil } from "./start-until.ts";

/** The playbook puts these into the arguments of its own commands. */
const IN_COMMANDS = [
  "named parameter",
  "parameter's default",
  "assignment in a command",
  "assignment in an undo",
  "option of a command",
  "query of a URL",
] as const;

const CHANNELS = [
  "kubeconfig",
  "credential plugin",
  "environment",
  "bucket key",
  "parameter",
  "assignment in output",
  "header in output",
  "address in output",
  "short name in the environment",
  "login in a variable",
  "webhook",
  ...IN_COMMANDS,
] as const;

await prove("secrets", 1, async () => {
  await using cli = tempCli();
  await using inputs = tempCli();
  const { dir } = await startJudged(cli);
  const mark = Object.fromEntries(
    CHANNELS.map((channel) => [channel, `mark${randomHex(12)}`]),
  ) as Record<(typeof CHANNELS)[number], string>;
  const keys = readdirSync(join(dir, "pki")).filter((name) => name.endsWith(".key"));
  const keyLines = keys.map(
    (name) =>
      [`key ${name}`, readFileSync(join(dir, "pki", name), "utf8").split("\n")[2] ?? ""] as const,
  );

  // An API server that rejects every request and echoes the credentials it received.
  const [key, cert] = ["key", "crt"].map((ending) =>
    readFileSync(
      join(dir, "pki", (keys.find((name) => !name.startsWith("ca")) ?? "").replace(/key$/, ending)),
    ),
  );
  const server = createServer({ key, cert }, ({ headers }, response) =>
    response.writeHead(401).end(
      JSON.stringify({
        kind: "Status",
        code: 401,
        message: `refused Authorization: ${headers.authorization}`,
      }),
    ),
  );
  await once(server.listen(0, "127.0.0.1"), "listening");
  const address = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const credential = inputs.file(
    "credential",
    JSON.stringify({ kind: "ExecCredential", status: { token: mark["credential plugin"] } }),
  );
  const users = {
    token: { token: mark.kubeconfig },
    plugin: {
      exec: {
        apiVersion: "client.authentication.k8s.io/v1",
        command: "sh",
        args: ["-c", `cat ${credential} >&2; cat ${credential}`],
      },
    },
  };
  const kubeconfig = {
    clusters: [{ name: "c", cluster: { server: address, "insecure-skip-tls-verify": true } }],
    users: Object.entries(users).map(([name, user]) => ({ name, user })),
    contexts: Object.keys(users).map((name) => ({ name, context: { cluster: "c", user: name } })),
  };
  // A shop to probe, a receiver of webhooks, and the record of what it was sent.
  const places = new Map<string, string>();
  const shop = createPlainServer((request, response) => {
    void text(request).then((body) => {
      if (body !== "") places.set(`webhook ${places.size}`, body);
      return response.end("ok");
    });
  });
  await once(shop.listen(0, "127.0.0.1"), "listening");
  const shopUrl = `http://127.0.0.1:${(shop.address() as AddressInfo).port}`;
  const env = {
    MYSQL_PWD: mark["short name in the environment"],
    CACHE_URL: `redis://:${mark["login in a variable"]}@cache`,
    FIREDRILL_WEBHOOK_URL: `${shopUrl}/${mark.webhook}`,
    KUBECONFIG: inputs.file("kubeconfig", JSON.stringify(kubeconfig)),
    SHOP_DB_PASSWORD: mark.environment,
    ...NO_METADATA,
    AWS_ACCESS_KEY_ID: "id",
    AWS_SECRET_ACCESS_KEY: mark["bucket key"],
    AWS_ENDPOINT_URL_S3: address,
  };
  const output = [
    `REGISTRY_TOKEN=${mark["assignment in output"]}`,
    `Authorization: Bearer ${mark["header in output"]}`,
    `postgres://app:${mark["address in output"]}@db/shop`,
  ];
  const leakScript = `cat ${inputs.file("output", output.join("\n"))} ${join(dir, "pki", keys[0] ?? "")}; env | grep -e SHOP_ -e AWS_; printenv SHOP_DB_PASSWORD; set -x; : mysql -p$MYSQL_PWD $CACHE_URL`;
  const password = "${{ parameters.password }}";
  const command = (exitCode: number): string =>
    `[env, PGPASSWORD=${mark["assignment in a command"]}, sh, -c, "(${leakScript}); (${leakScript}) >&2; echo $0 $2 $PGPASSWORD $3 >&2; printenv MYSQL_PWD >&2; touch marker; exit ${exitCode}", "${password}", --token, ${mark["option of a command"]}, "\${{ parameters.apiKey }}"]`;
  // The undo works only with the real values.
  const wanted = inputs.file(
    "wanted",
    `${mark["named parameter"]}${mark["assignment in an undo"]}`,
  );
  const undo = `[sh, -c, "DB_PASS=${mark["assignment in an undo"]}; test ${password}$DB_PASS = $(cat ${wanted}) && rm -f marker"]`;
  const settings = `  parameters:
    dsn: { type: string, default: none }
    password: { type: string, default: "" }
    apiKey: { type: string, default: ${mark["parameter's default"]} }
    url: { type: string, default: "${shopUrl}" }
  probes: { shop: { type: http, url: "\${{ parameters.url }}", every: 200ms } }
`;
  const file = (name: string, exitCode: number): string =>
    inputs.file(
      `${name}.yaml`,
      playbook(
        name,
        [
          `{ name: tell, drill: command, with: { argv: ${command(exitCode)}, undo: ${undo}, effect: { argv: [test, -e, marker] } }, hold: 1s }`,
          "{ name: backup, drill: etcd-snapshot }",
        ],
        settings,
      ),
    );
  const [good, bad] = [file("good", 0), file("bad", 1)];
  const set = [
    `dsn=postgres://app:${mark.parameter}@db/shop`,
    `password=${mark["named parameter"]}`,
    `url=${shopUrl}/cart?access_token=${mark["query of a URL"]}`,
  ].flatMap((each) => ["--set", each]);
  const given = {
    FIREDRILL_SECRET_PASSWORD: mark["named parameter"],
    FIREDRILL_SECRET_DSN: mark.parameter,
    FIREDRILL_SECRET_ACCESS_TOKEN: mark["query of a URL"],
  };
  const lab = ["--target", "local:lab"];

  const argumentsSeen = new Map<string, string>();
  using _watching = every(10, () => {
    for (const pid of readdirSync("/proc").filter((name) => /^\d+$/.test(name))) {
      const args = readOrEmpty(`/proc/${pid}/cmdline`);
      // Skip the command itself, whose arguments contain what the user typed.
      if (!args.includes("\0--set\0"))
        argumentsSeen.set(`the arguments ${args.replaceAll("\0", " ").slice(0, 80)}`, args);
    }
  });
  const wrongEnds: string[] = [];
  let commands = 0;
  /** A null exit code accepts any. */
  const run = async (exitCode: number | null, args: readonly string[], more = {}) => {
    const started = cli.start(args, { cwd: cli.dir, env: { ...env, ...more } });
    const name = `command ${++commands}, ${args[0]}`;
    using _viewing = every(300, () => {
      const [, link] = /To watch only: (\S+)/.exec(started.output()) ?? [];
      if (link !== undefined)
        void fetch(link)
          .then(async (page) => places.set(`the live page ${places.size}`, await page.text()))
          .catch(() => undefined);
    });
    const { code, stdout, stderr } = await started.ended;
    places.set(`the output of ${name}`, stdout + stderr);
    if (exitCode !== null && code !== exitCode)
      wrongEnds.push(`${name}: exit code ${code}: ${(stdout + stderr).slice(-600)}`);
  };
  const killAfterFault = async (): Promise<void> => {
    const runner = await startUntil({ cli, env }, ["run", ...lab, ...set, good], "step.injected");
    runner?.child.kill("SIGKILL");
    await runner?.ended;
  };

  await run(0, ["plan", ...lab, "--verbose", "--out", "plan.json", ...set, good]);
  await run(2, ["run", "--plan", "plan.json"]);
  await run(5, ["run", "--plan", "plan.json"], { ...given, FIREDRILL_SECRET_PASSWORD: "another" });
  await run(0, ["run", "--plan", "plan.json", "--verbose", "--web", ...set]);
  await run(0, ["report", "verify", cli.newestRun()]);
  await run(0, ["plan", ...lab, "--out", "exercise.json", ...set, good, file("again", 0)]);
  await run(0, ["run", "--plan", "exercise.json"], given);
  await run(null, ["run", ...lab, "--json", ...set, bad]);
  await killAfterFault();
  await run(null, ["status", "--json"]);
  await run(0, ["recover"]);
  // As on another machine, the undo's secrets are not at hand.
  await killAfterFault();
  const active = join(cli.home, "active");
  for (const name of readdirSync(active)) if (name.endsWith(".undo")) rmSync(join(active, name));
  await run(4, ["recover"]);
  await run(0, ["recover"], { ...given, FIREDRILL_SECRET_DB_PASS: mark["assignment in an undo"] });
  await run(null, ["run", ...lab, "--reports", "s3://drills", ...set, good]);
  for (const name of Object.keys(users)) {
    await run(null, ["check", "--context", name]);
    await run(null, ["target", "add", name, "--context", name, "--no-ssh"]);
  }
  await run(0, ["report", "index"]);
  const day = (offset: number): string =>
    new Date(wallNow().getTime() + offset * 86_400_000).toISOString().slice(0, 10);
  const pack = ["report", "pack", "--from", day(-1), "--to", day(1)];
  await run(0, [...pack, "--out", "pack.tar.gz"]);
  await run(0, [...pack, "--redact", "--out", "redacted.tar.gz"]);
  await run(0, ["status"]);
  server.close();
  shop.close();
  for (const kind of ["webhook", "the live page"])
    if (![...places.keys()].some((place) => place.startsWith(kind)))
      wrongEnds.push(`nothing was seen of ${kind}`);
  const files = readdirSync(cli.dir, { recursive: true, encoding: "utf8" }).map((name) =>
    join(cli.dir, name),
  );
  const written = files.filter(
    (path) =>
      !path.startsWith(join(dir, "pki")) && statSync(path, { throwIfNoEntry: false })?.isFile(),
  );
  for (const path of written) places.set(relative(cli.dir, path), readOrEmpty(path));
  const marks = [...Object.entries(mark), ...keyLines];
  const found = marks.flatMap(([channel, value]) =>
    [...places, ...(IN_COMMANDS.some((each) => each === channel) ? [] : argumentsSeen)].flatMap(
      ([place, content]) => (content.includes(value) ? [`${channel}: in ${place}`] : []),
    ),
  );
  return {
    figures: [
      `${marks.length} marked values were found ${found.length} times in ${written.length} files, the output of ${commands} commands, webhooks, the live page, and the arguments of all processes`,
    ],
    failures: [...found, ...wrongEnds],
  };
});

function readOrEmpty(file: string): string {
  try {
    const bytes = readFileSync(file);
    return (file.endsWith(".gz") ? gunzipSync(bytes) : bytes).toString("latin1");
  } catch {
    return "";
  }
}
