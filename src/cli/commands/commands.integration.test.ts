// Runs the commands that need no cluster as a user would, but in-process.
import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterEach, beforeEach, expect, test } from "vitest";
import { type CliResult, captureIo, invokeCommand } from "../../../test/support/run-cli.ts";
import { SHIPPED_PLAYBOOKS } from "../../app/playbooks/load-playbooks.ts";
import type { Command } from "../command.ts";
import * as explain from "./explain.ts";
import { findCommand, groups, listedCommands, listSubcommands } from "./index.ts";
import * as init from "./init.ts";
import * as list from "./list.ts";
import * as schema from "./schema.ts";
import * as validate from "./validate.ts";

let cwd = "";
beforeEach(() => {
  cwd = mkdtempSync(join(tmpdir(), "fd-cli-"));
});
afterEach(() => rmSync(cwd, { recursive: true, force: true }));

async function run(
  command: Command,
  args: readonly string[],
  stdin: string | Uint8Array = "",
): Promise<CliResult<number | string>> {
  const bytes = typeof stdin === "string" ? new TextEncoder().encode(stdin) : stdin;
  return invokeCommand(captureIo(cwd, { stdin: async () => bytes }), command, args);
}

const GOOD = `apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: good, title: It works, cadence: weekly }
spec:
  parameters: { hold: { type: duration, default: 1s } }
  method:
    - name: Kill
      drill: etcd-member-crash
      hold: \${{ parameters.hold }}
`;
const BAD = GOOD.replace("etcd-member-crash", "etcd-member-crsh").replace(
  "name: good",
  "name: bad",
);

function write(name: string, content: string | Uint8Array): void {
  mkdirSync(join(cwd, name, ".."), { recursive: true });
  writeFileSync(join(cwd, name), content);
}

test("validate accepts a valid playbook", async () => {
  write("playbooks/good.yaml", GOOD);
  expect(await run(validate, [])).toEqual({
    code: 0,
    out: "ok  playbooks/good.yaml\n1 playbook, no problems\n",
    err: "",
  });
});

test("validate lists valid and invalid playbooks, and locates each problem", async () => {
  write("p/a.yaml", GOOD);
  write("p/deep/b.yml", BAD);
  write("p/notes.txt", "not looked at");
  expect(await run(validate, ["p"])).toEqual({
    code: 2,
    out: "ok  p/a.yaml\n2 playbooks, 1 with 1 problem\n",
    err: 'p/deep/b.yml:8:14: no drill "etcd-member-crsh" [unknown-drill]\n  8 |       drill: etcd-member-crsh\n    |              ^^^^^^^^^^^^^^^^\n  hint: did you mean "etcd-member-crash"?\n\n',
  });
});

test("validate reports unreadable files and still checks the others", async () => {
  write("latin.yaml", Uint8Array.from([0x61, 0x3a, 0x20, 0xe4]));
  write("large.yaml", "#".repeat(1024 * 1024 + 1));
  write("good.yaml", GOOD);
  const ran = await run(validate, [
    "latin.yaml",
    "large.yaml",
    "godo.yaml",
    "none/*.yaml",
    "good.yaml",
    "./good.yaml",
    "home",
  ]);
  expect(ran.code).toBe(2);
  expect(ran.out).toBe("ok  good.yaml\nok  ./good.yaml\n7 playbooks, 5 with 5 problems\n");
  expect(ran.err.split("\n").filter((line) => line.includes("[unreadable]"))).toEqual([
    "latin.yaml: the file is not UTF-8: see line 1 [unreadable]",
    "large.yaml: the file is larger than 1 MiB [unreadable]",
    "godo.yaml: no such file or folder [unreadable]",
    "none/*.yaml: the pattern matches no file [unreadable]",
    "home: no such file or folder [unreadable]",
  ]);
  expect(ran.err).toContain('did you mean "good.yaml"?');
});

test("validate fails and suggests init if there are no playbooks", async () => {
  const nothing = { code: "USAGE", err: expect.stringContaining("firedrill init") as string };
  expect(await run(validate, [])).toMatchObject(nothing);
  mkdirSync(join(cwd, "playbooks"));
  expect(await run(validate, [])).toMatchObject(nothing);
  expect(JSON.parse((await run(validate, ["--json"])).out)).toMatchObject({
    ok: false,
    problems: [{ file: "playbooks" }],
  });
});

/** Bundled playbooks cannot know a team's agreed objectives, so they print a hint. */
const EXAMPLE_VALUES = /^(hint: .+: objective "\S+" is an example value.*\n)*$/;

test("bundled playbooks resolve by name from any folder, and their names do not depend on the install path", async () => {
  const rows = JSON.parse((await run(list, ["--json"])).out) as readonly {
    readonly name: string;
    readonly file: string;
  }[];
  const files = {
    "etcd/leader-crash": "firedrill/playbooks/etcd/leader-crash.yaml",
    "nodes/node-freeze": "firedrill/playbooks/nodes/node-freeze.yaml",
  };
  for (const [name, file] of Object.entries(files)) {
    expect(rows).toContainEqual(expect.objectContaining({ name, file }));
    const ok = {
      code: 0,
      out: `ok  ${file}\n1 playbook, no problems\n`,
      err: expect.stringMatching(EXAMPLE_VALUES) as string,
    };
    for (const typed of [name, file, join(SHIPPED_PLAYBOOKS, `${name}.yaml`)])
      expect(await run(validate, [typed]), typed).toEqual(ok);
  }
  expect((await run(validate, ["suites/weekly"])).out).toMatch(
    /^(ok {2}firedrill\/playbooks\/[a-z/-]+\.yaml\n){8}8 playbooks, no problems\n$/,
  );
  expect((await run(explain, ["leader-crash"])).out).toContain(
    "firedrill init --from etcd/leader-crash\n",
  );
});

test("a typo or a path from another checkout gets the right name as a suggestion", async () => {
  for (const [typed, meant] of [
    ["leadr-crash", "etcd/leader-crash"],
    ["playbooks/leader-crash.yaml", "etcd/leader-crash"],
    ["node-lost", "nodes/node-freeze"],
  ] as const)
    expect(await run(validate, [typed]), typed).toMatchObject({
      code: 2,
      err: expect.stringContaining(`did you mean "${meant}"`) as string,
    });
});

test("a user's playbook shadows a bundled one with a note, and the bundled one stays available", async () => {
  for (const file of ["playbooks/etcd/leader-crash.yml", "etcd/leader-crash.yaml"]) {
    write(file, GOOD);
    const ran = await run(validate, ["etcd/leader-crash"]);
    expect(ran.out).toBe(`ok  ${file}\n1 playbook, no problems\n`);
    expect(ran.err).toBe(
      `note: using your ${file} for "etcd/leader-crash"; the built-in playbook is firedrill/playbooks/etcd/leader-crash\n`,
    );
  }
  expect(await run(validate, ["firedrill/playbooks/etcd/leader-crash"])).toMatchObject({
    out: "ok  firedrill/playbooks/etcd/leader-crash.yaml\n1 playbook, no problems\n",
    err: expect.stringMatching(EXAMPLE_VALUES) as string,
  });
  // A folder without playbooks does not shadow the name.
  mkdirSync(join(cwd, "etcd/demo"));
  expect((await run(validate, ["etcd/demo"])).out).toContain(
    "ok  firedrill/playbooks/etcd/demo.yaml\n",
  );
});

test("a suite can mix bundled and custom playbooks", async () => {
  write("mine/a.yaml", GOOD);
  const suite =
    "apiVersion: firedrill.dev/v1\nkind: Suite\nmetadata: { name: s, title: S }\nspec: { playbooks: [a, etcd/leader-crash] }\n";
  write("mine/suite.yaml", suite);
  expect((await run(validate, ["mine/suite.yaml"])).out).toBe(
    "ok  mine/a.yaml\nok  firedrill/playbooks/etcd/leader-crash.yaml\n2 playbooks, no problems\n",
  );
});

test("validate accepts globs, standard input and overrides", async () => {
  write("a.yaml", GOOD);
  write("b.yaml", GOOD);
  expect((await run(validate, ["*.yaml"])).out).toBe(
    "ok  a.yaml\nok  b.yaml\n2 playbooks, no problems\n",
  );
  expect(await run(validate, ["-", "--set", "hold=2s"], GOOD)).toMatchObject({
    code: 0,
    out: "ok  <stdin>\n1 playbook, no problems\n",
  });
  expect(await run(validate, ["a.yaml", "--set", "hold=2"])).toMatchObject({
    code: 2,
    err: '--set: "hold" cannot be "2": its type is duration [bad-parameter]\n  hint: for example --set hold=20s\n\n',
  });
});

test("validate --json prints one document", async () => {
  write("b.yaml", BAD);
  const ran = await run(validate, ["b.yaml", "--json"]);
  expect({ ...ran, out: JSON.parse(ran.out) as unknown }).toEqual({
    code: 2,
    err: "",
    out: {
      schema: "firedrill.dev/validation/v1",
      ok: false,
      files: [{ file: "b.yaml", ok: false }],
      problems: [
        {
          file: "b.yaml",
          line: 8,
          column: 14,
          endColumn: 30,
          code: "unknown-drill",
          message: 'no drill "etcd-member-crsh"',
          hint: 'did you mean "etcd-member-crash"?',
        },
      ],
    },
  });
});

test("an unknown option, a missing value and a bad --set are usage errors with a hint", async () => {
  expect(await run(validate, ["--jsn"])).toMatchObject({
    code: "USAGE",
    err: 'unknown option "--jsn"; did you mean "--json"?',
  });
  expect(await run(validate, ["--set"])).toMatchObject({
    code: "USAGE",
    err: '"--set" needs a value: NAME=VALUE; run `firedrill validate --help`',
  });
  expect(await run(validate, ["--json=yes"])).toMatchObject({ code: "USAGE" });
  expect(await run(validate, ["--set", "hold"])).toMatchObject({ code: "USAGE" });
});

test("list shows each playbook's title and cadence, and marks invalid ones", async () => {
  write("playbooks/a.yaml", GOOD);
  write("playbooks/b.yaml", BAD);
  const own =
    "playbooks/a.yaml  weekly  It works\nplaybooks/b.yaml          has 1 problem; run `firedrill validate playbooks/b.yaml`\n";
  expect(await run(list, ["playbooks"])).toEqual({ code: 0, out: own, err: "" });
  expect(await run(list, [])).toEqual({ code: 0, out: own, err: "" });
  expect(JSON.parse((await run(list, ["--json"])).out)).toMatchObject([
    { file: "playbooks/a.yaml" },
    { file: "playbooks/b.yaml" },
  ]);
  expect((await run(list, ["--questions"])).out).toContain(
    `Yours:\n${own}\nWorkloads and nodes:\n`,
  );
  expect((await run(list, ["--all"])).out.startsWith(`Yours:\n${own}\nWith Firedrill:\n`)).toBe(
    true,
  );
  expect((await run(list, ["nowhere"])).code).toBe(2);
});

test.each(["drills", "assertions", "probes", "targets"])(
  "list %s --json has no duplicate ids",
  async (what) => {
    const rows = JSON.parse((await run(list, [what, "--json"])).out) as readonly {
      readonly id: string;
    }[];
    expect(rows.length).toBeGreaterThan(1);
    expect(new Set(rows.map(({ id }) => id)).size).toBe(rows.length);
  },
);

test("explain describes a drill or a field, and suggests a fix for a typo", async () => {
  const drill = (await run(explain, ["etcd-member-crash"])).out;
  expect(drill).toContain("etcd-member-crash (drill): ");
  expect(drill).toContain("member: member (default leader)");
  expect(drill).toContain("    drill: etcd-member-crash\n");
  expect((await run(explain, ["spec.guards"])).out).toContain(
    "  maxDuration: duration (default 30m)\n",
  );
  expect((await run(explain, ["guards"])).out).toContain("  maxDuration: duration (default 30m)\n");
  expect(await run(explain, ["etcd-membr-crash"])).toMatchObject({
    code: "USAGE",
    err: 'unknown name "etcd-membr-crash"; did you mean "etcd-member-crash"?',
  });
});

test("explain: a name that is a drill and an assertion explains both", async () => {
  const { out } = await run(explain, ["command"]);
  expect(out).toContain("command (drill): ");
  expect(out).toContain("command (assertion): ");
});

test("schema prints and writes the same content", async () => {
  const printed = await run(schema, []);
  expect(await run(schema, ["--out", "sub/s.json"])).toEqual({
    code: 0,
    out: "",
    err: "wrote sub/s.json\n",
  });
  expect(readFileSync(join(cwd, "sub/s.json"), "utf8")).toBe(printed.out);
  expect(JSON.parse(printed.out)).toMatchObject({
    $schema: "http://json-schema.org/draft-07/schema#",
    type: "object",
    additionalProperties: false,
  });
});

test("init writes two valid files and never overwrites", async () => {
  expect((await run(init, ["lab"])).code).toBe(0);
  expect((readdirSync(join(cwd, "lab"), { recursive: true }) as string[]).toSorted()).toEqual([
    "playbooks",
    "playbooks/first-drill.yaml",
    "reports",
    "reports/.gitignore",
  ]);
  expect((await run(validate, ["lab/playbooks"])).code).toBe(0);
  write("lab/playbooks/first-drill.yaml", "mine");
  rmSync(join(cwd, "lab/reports"), { recursive: true });
  expect(await run(init, ["lab"])).toMatchObject({ code: "USAGE" });
  expect(readFileSync(join(cwd, "lab/playbooks/first-drill.yaml"), "utf8")).toBe("mine");
  expect(readdirSync(join(cwd, "lab"))).toEqual(["playbooks"]);
});

test("init's objectives count as examples until they have a source", async () => {
  const hint =
    'hint: playbooks/first-drill.yaml: objective "writes-back" is an example value: set your own, and say in "source" where it was agreed\n';
  await run(init, []);
  expect(await run(validate, [])).toMatchObject({ code: 0, err: hint });
  expect(JSON.parse((await run(validate, ["--json"])).out)).toMatchObject({
    ok: true,
    files: [{ hints: [expect.any(String)] }],
  });
  const first = readFileSync(join(cwd, "playbooks/first-drill.yaml"), "utf8");
  writeFileSync(
    join(cwd, "playbooks/second.yaml"),
    first.replace("name: first-drill", "name: second"),
  );
  expect((await run(validate, [])).err).toBe(hint.replace(".yaml", ".yaml, playbooks/second.yaml"));
  rmSync(join(cwd, "playbooks"), { recursive: true });
  await run(init, ["--source", 'SLA 4.2: "writes", # 5 s']);
  expect(await run(validate, [])).toMatchObject({ code: 0, err: "" });
  expect(readFileSync(join(cwd, "playbooks/first-drill.yaml"), "utf8")).toContain(
    'source: "SLA 4.2: \\"writes\\", # 5 s"\n',
  );
});

test("init prompts for the source on a terminal and accepts an empty answer", async () => {
  const asked = async (answer: string): Promise<string> => {
    rmSync(join(cwd, "playbooks"), { recursive: true, force: true });
    await init.run([], { ...captureIo(cwd).io, isTTY: true, ask: async () => answer });
    return readFileSync(join(cwd, "playbooks/first-drill.yaml"), "utf8");
  };
  expect(await asked("BIA row 4")).toContain('source: "BIA row 4"\n');
  expect(await asked("")).toContain("source: Replace this");
});

test("init --from writes a valid copy of a bundled playbook", async () => {
  expect((await run(init, ["--from", "nodes/node-freeze"])).out).toContain(
    "firedrill run playbooks/nodes/node-freeze.yaml\n",
  );
  expect(readFileSync(join(cwd, "playbooks/nodes/node-freeze.yaml"), "utf8")).toMatch(
    /^# yaml-language-server: \$schema=\.\.\/playbook\.schema\.json\n/,
  );
  expect((await run(validate, [])).out).toBe(
    "ok  playbooks/nodes/node-freeze.yaml\n1 playbook, no problems\n",
  );
  expect(await run(init, ["--from", "node-lost"])).toMatchObject({
    code: "USAGE",
    err: expect.stringContaining('"nodes/node-freeze"') as string,
  });
});

test("completion bash: completes commands, their verbs, options, ids, and files after an option with a value", async () => {
  write("firedrill.bash", (await run(await findCommand("completion"), ["bash"])).out);
  const complete = (...words: string[]): readonly string[] => {
    const script = `source ./firedrill.bash; COMP_WORDS=("$@"); COMP_CWORD=$(($# - 1)); _firedrill; printf '%s\\n' "\${COMPREPLY[@]}"`;
    return execFileSync("bash", ["-euc", script, "bash", "firedrill", ...words], {
      cwd,
      encoding: "utf8",
    })
      .trim()
      .split("\n");
  };
  expect(complete("val")).toEqual(["validate"]);
  expect(complete("validate", "--")).toEqual([
    "--set",
    "--target",
    "--config-file",
    "--json",
    "--help",
  ]);
  expect(complete("explain", "etcd-member-cr")).toEqual(["etcd-member-crash"]);
  expect(complete("schema", "--out", "fire")).toEqual(["firedrill.bash"]);
  expect(complete("run", "etcd/leader-c")).toEqual(["etcd/leader-crash"]);
  expect(complete("run", "fire")).toEqual(["firedrill.bash"]);
  expect(complete("plan", "nodes/node-r")).toEqual(["nodes/node-reboot"]);
  // The first word completes to a group, the second to its subcommands.
  expect(complete("rep")).toEqual(["report"]);
  expect(complete("report", "ren")).toEqual(["render"]);
  expect(complete("report", "")).toEqual(
    listSubcommands("report").map(({ name }) => name.slice("report ".length)),
  );
  expect(complete("report", "--")).toEqual(["--help"]);
  expect(complete("report", "render", "--f")).toEqual(["--format"]);
  expect(complete("report", "render", "--reports", "fire")).toEqual(["firedrill.bash"]);
  expect(complete("report", "nothing", "--")).toEqual([""]);
});

test("bash completion looks up targets on demand and does not split them at the colon", async () => {
  write("firedrill.bash", (await run(await findCommand("completion"), ["bash"])).out);
  const complete = (line: string): readonly string[] => {
    const script = `firedrill() { printf '%s\\n' local kind:lab cluster:prod cluster:shop; }; source ./firedrill.bash; COMP_LINE=$1; COMP_POINT=\${#1}; COMP_WORDS=(firedrill run --target x); COMP_CWORD=3; _firedrill; printf '%s\\n' "\${COMPREPLY[@]}"`;
    return execFileSync("bash", ["-euc", script, "bash", line], { cwd, encoding: "utf8" })
      .trim()
      .split("\n");
  };
  expect(complete("firedrill run --target c")).toEqual(["cluster:prod", "cluster:shop"]);
  expect(complete("firedrill run -t cluster:p")).toEqual(["prod"]);
  expect(complete("firedrill run --target ")).toHaveLength(4);
});

test("completion offers a subcommand only after its group", async () => {
  expect(groups).toContain("report");
  const zsh = (await run(await findCommand("completion"), ["zsh"])).out;
  const fish = (await run(await findCommand("completion"), ["fish"])).out;
  expect(zsh + fish).not.toContain("in a wave");
  for (const { name } of listedCommands) {
    const [first = "", verb] = name.split(" ");
    expect(zsh).toContain(`    '${verb ?? first}:`);
    expect(zsh).toContain(`        ${verb ?? first}) _arguments `);
    if (verb !== undefined) expect(zsh).toContain(`        ${first}) _firedrill_${first} ;;`);
    const before = verb === undefined ? "" : ` ${first}`;
    expect(fish).toContain(
      `complete -c firedrill -n '__firedrill_typed${before}' -f -a ${verb ?? first} -d '`,
    );
    expect(fish).toContain(`complete -c firedrill -n '__firedrill_in ${name}' -l help `);
  }
  expect(zsh + fish).toContain("etcd-member-crash");
});

test("completion for another shell is a usage error", async () => {
  expect(await run(await findCommand("completion"), ["tcsh"])).toMatchObject({
    code: "USAGE",
    err: 'no completion for the shell "tcsh"; use bash, zsh or fish',
  });
});

test("commands that need no cluster load none of the heavy clients", () => {
  const entry = fileURLToPath(new URL("../main.ts", import.meta.url));
  write("p.yaml", GOOD);
  const script = `
    import { registerHooks } from "node:module";
    const seen = [];
    registerHooks({ load: (url, context, next) => { seen.push(url); return next(url, context); } });
    process.on("exit", () => process.stderr.write("\\nLOADED " + JSON.stringify(seen)));
    process.argv = [process.argv[0], "firedrill", ...JSON.parse(process.env["ARGS"])];
    const { main } = await import(${JSON.stringify(entry)});
    await main();`;
  const heavy = ["execa", "etcd3", "@grpc", "listr2", "@kubernetes", "@peculiar", "cockatiel"];
  for (const args of [
    ["--help"],
    ["validate", "p.yaml"],
    ["list", "drills"],
    ["explain", "spec"],
    ["schema"],
    ["completion", "bash"],
  ]) {
    const env = { ...process.env, ARGS: JSON.stringify(args) };
    const { stderr, status } = spawnSync(process.execPath, ["--input-type=module", "-e", script], {
      cwd,
      encoding: "utf8",
      env,
    });
    const loaded = JSON.parse(stderr.split("LOADED ")[1] ?? "null") as readonly string[];
    expect(status, args.join(" ")).toBe(0);
    expect(loaded.length, args.join(" ")).toBeGreaterThan(10);
    const packages = loaded.map((url) => url.split("/node_modules/").at(-1) ?? "");
    const unwanted = args[0] === "--help" ? [...heavy, "zod"] : heavy;
    expect(
      packages.filter((name) => unwanted.some((one) => name.startsWith(`${one}/`))),
      args.join(" "),
    ).toEqual([]);
  }
});
