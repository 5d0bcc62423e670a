// Evidence from real runs through the CLI: signed by run and recover, verified, reviewed with a
// second key, packed and redacted.

import { createHash } from "node:crypto";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { WIDE_PROBE } from "../support/wide-limits.ts";
import { withoutDefaults } from "../support/without-defaults.ts";
import { tempCli } from "./support/cli.ts";
import { isHolding, killAt } from "./support/killing.ts";

const book = (hold: string): string =>
  withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: signed, title: A signed run, cadence: quarterly }
spec:
  objectives: [{ id: writes-back, rto: 5m, of: serviceRestored, probes: [writes], source: test }]
  probes: { writes: { type: etcd-write, ${WIDE_PROBE} } }
  baseline: 500ms
  method:
    - { name: Kill the leader, drill: etcd-member-crash, with: { member: leader }, hold: ${hold} }
  after: { recoveredFor: 1s, soak: 1s }
`);

test("evidence from a normal and a recovered run is signed, verified, reviewed, packed and redacted without leaking a key", {
  timeout: 300_000,
}, async () => {
  await using cli = tempCli();
  const at = (name: string): string => join(cli.dir, name);
  const ok = async (args: readonly string[], env: NodeJS.ProcessEnv = {}): Promise<string> => {
    const ended = await cli.run(args, { env, cwd: cli.dir });
    expect(ended.code, `${args.join(" ")}\n${ended.stdout}${ended.stderr}`).toBe(0);
    return ended.stdout;
  };
  for (const name of ["run", "review"])
    await ok(["keys", "init", "--out", at(`${name}.key`), "--public", at(`${name}.pub`)]);
  await ok(["up", "--name", "lab"]);

  await ok([
    "run",
    "--target",
    "local:lab",
    "--key",
    at("run.key"),
    cli.file("signed.yaml", book("until-recovered")),
  ]);
  const first = cli.newestRun();
  expect(await ok(["report", "verify", "--key", at("run.pub"), first])).not.toContain("not signed");
  // The other key did not sign it.
  expect((await cli.run(["report", "verify", "--key", at("review.pub"), first])).code).toBe(1);

  await killAt(cli, isHolding, book("120s"));
  expect(
    (await cli.run(["report", "verify", "--key", at("run.pub"), cli.newestRun()])).stdout,
  ).toContain("the journal has no seal");
  await ok(["recover"], { FIREDRILL_SIGNING_KEY: readFileSync(at("run.key"), "utf8") });
  const second = cli.newestRun();
  expect(second).not.toBe(first);
  await ok(["report", "verify", "--key", at("run.pub"), second]);

  const digests = (): readonly string[] =>
    readdirSync(first).map(
      (name) =>
        `${name} ${createHash("sha256")
          .update(readFileSync(join(first, name)))
          .digest("hex")}`,
    );
  const before = digests();
  writeFileSync(
    at("review.yaml"),
    "reviewer: Second Person\ndecision: accepted-with-findings\nfindings:\n  - { id: F1, title: Nobody was told, severity: low, owner: platform, due: 2027-01-31 }\n",
  );
  expect(
    (
      await cli.run([
        "report",
        "review",
        first,
        "--file",
        at("review.yaml"),
        "--key",
        at("run.key"),
      ])
    ).code,
  ).toBe(5);
  await ok(["report", "review", first, "--file", at("review.yaml"), "--key", at("review.key")]);
  expect(digests().filter((line) => !line.startsWith("review.json"))).toEqual(before);
  await ok(["report", "verify", "--key", at("run.pub"), "--review-key", at("review.pub"), first]);

  const quarter = JSON.parse(readFileSync(join(first, "run.json"), "utf8")) as {
    readonly startedAt: string;
  };
  const [year = "", month = ""] = quarter.startedAt.split("-");
  const name = `${year}Q${Math.ceil(Number(month) / 3)}`;
  await ok([
    "report",
    "pack",
    "--quarter",
    name,
    "--out",
    at("pack"),
    "--key",
    at("run.pub"),
    "--review-key",
    at("review.pub"),
  ]);
  await ok([
    "report",
    "pack",
    "--quarter",
    name,
    "--out",
    at("redacted"),
    "--redact",
    "--key",
    at("run.pub"),
  ]);
  for (const run of readdirSync(at("redacted")).filter(
    (entry) => entry.endsWith("signed") || /-signed-/.test(entry),
  ))
    await ok(["report", "verify", "--key", at("run.pub"), join(at("redacted"), run)]);
  await ok(["ledger", "verify", cli.reports]);

  const secret = readFileSync(at("run.key"), "utf8").split("\n")[1] ?? "";
  const files = [cli.reports, at("pack"), at("redacted")].flatMap((dir) =>
    readdirSync(dir, { recursive: true, encoding: "utf8" }).map((file) => join(dir, file)),
  );
  for (const file of files) {
    const text = readOrEmpty(file);
    expect(text.includes(secret), `the private key is in ${file}`).toBe(false);
  }
  const host = JSON.parse(readFileSync(join(first, "run.json"), "utf8")) as {
    readonly run: { readonly host: { readonly name: string } };
  };
  for (const file of files.filter((each) => each.startsWith(at("redacted"))))
    expect(readOrEmpty(file).includes(host.run.host.name), `the host's name is in ${file}`).toBe(
      false,
    );
  await ok(["down", "lab"]);
});

function readOrEmpty(file: string): string {
  try {
    return readFileSync(file, "utf8");
  } catch {
    // The path is a folder.
    return "";
  }
}
