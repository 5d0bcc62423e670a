// Import rules between folders, explained in ARCHITECTURE.md. A folder missing from this table may
// import nothing, which forces a decision.
import { readdirSync, readFileSync } from "node:fs";
import { dirname, join, relative, resolve, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";

const src = fileURLToPath(new URL("../../../src/", import.meta.url));

interface Rule {
  readonly folders: readonly string[];
  /** Third-party packages this folder may import. */
  readonly packages: readonly string[];
  readonly node: boolean;
}

const BASE = ["core", "text", "util"];

const RULES: Readonly<Record<string, Rule>> = {
  text: { folders: [], packages: [], node: false },
  util: { folders: ["text"], packages: ["fastest-levenshtein", "croner"], node: true },
  core: { folders: ["text", "util"], packages: ["zod"], node: false },
  playbook: { folders: [...BASE], packages: ["yaml", "zod", "tinyglobby"], node: true },
  drills: { folders: [...BASE], packages: ["zod"], node: false },
  assertions: { folders: [...BASE], packages: ["zod"], node: false },
  measure: { folders: [...BASE], packages: [], node: false },
  readiness: { folders: [...BASE, "playbook"], packages: ["zod"], node: false },
  runbook: { folders: [...BASE, "system"], packages: ["markdown-it", "unbash"], node: true },
  journal: { folders: [...BASE], packages: ["zod"], node: true },
  system: {
    folders: [...BASE],
    packages: ["execa", "tar", "hpagent", "socks-proxy-agent", "zod"],
    node: true,
  },
  "clients/etcd": {
    folders: [...BASE],
    packages: ["etcd3", "cockatiel", "@grpc/grpc-js"],
    node: true,
  },
  "clients/kube": {
    folders: [...BASE, "system"],
    packages: ["@kubernetes/client-node", "ws", "yaml", "zod"],
    node: true,
  },
  "clients/bucket": {
    folders: [...BASE, "system"],
    packages: [
      "@aws-sdk/credential-provider-ini",
      "@aws-sdk/credential-provider-node",
      "@aws-sdk/credential-provider-web-identity",
      "@azure/core-http-compat",
      "@azure/core-rest-pipeline",
      "@azure/identity",
      "@azure/storage-blob",
      "@googleapis/storage",
    ],
    node: true,
  },
  "clients/sql": { folders: [...BASE, "clients/kube"], packages: ["pg", "mysql2"], node: true },
  operations: {
    folders: [...BASE, "system", "clients/etcd", "clients/kube"],
    packages: ["zod"],
    node: true,
  },
  deploy: { folders: [...BASE, "system"], packages: ["tinyglobby", "yaml"], node: true },
  backups: {
    folders: [...BASE, "system", "operations", "clients/etcd", "clients/kube", "clients/bucket"],
    packages: ["pg", "zod"],
    node: true,
  },
  probes: {
    folders: [...BASE, "system", "clients/etcd", "clients/kube", "clients/sql"],
    packages: ["zod"],
    node: true,
  },
  "nodes/access": { folders: [...BASE, "system", "operations"], packages: ["zod"], node: true },
  "nodes/layouts": {
    folders: [...BASE, "system", "operations", "nodes/access"],
    packages: ["yaml", "zod"],
    node: true,
  },
  rebuild: {
    folders: [...BASE, "system", "backups", "clients/kube", "nodes/access", "nodes/layouts"],
    packages: ["yaml", "zod"],
    node: true,
  },
  "targets/local": {
    folders: [
      ...BASE,
      "system",
      "operations",
      "backups",
      "rebuild",
      "clients/etcd",
      "clients/kube",
    ],
    packages: ["@peculiar/x509", "zod"],
    node: true,
  },
  "targets/cluster": {
    folders: [
      ...BASE,
      "system",
      "operations",
      "clients/kube",
      "nodes/access",
      "nodes/layouts",
      "clients/etcd",
    ],
    packages: ["zod"],
    node: true,
  },
  "targets/kind": {
    folders: [
      ...BASE,
      "deploy",
      "system",
      "operations",
      "clients/kube",
      "nodes/access",
      "nodes/layouts",
      "targets/cluster",
    ],
    packages: ["zod"],
    node: true,
  },
  "targets/profile": {
    folders: [
      ...BASE,
      "system",
      "operations",
      "clients/kube",
      "nodes/access",
      "nodes/layouts",
      "playbook",
      "targets/cluster",
      "targets/local",
    ],
    packages: ["ical.js", "yaml", "zod"],
    node: true,
  },
  "targets/standalone": {
    folders: [
      ...BASE,
      "system",
      "operations",
      "rebuild",
      "targets/local",
      "targets/cluster",
      "targets/profile",
    ],
    packages: [],
    node: true,
  },
  "targets/sites": {
    folders: [...BASE, "system", "operations", "clients/kube", "targets/standalone"],
    packages: [],
    node: true,
  },
  targets: {
    folders: [
      ...BASE,
      "targets/sites",
      "targets/standalone",
      "targets/local",
      "targets/kind",
      "targets/profile",
      "targets/cluster",
    ],
    packages: [],
    node: true,
  },
  report: { folders: [...BASE, "measure"], packages: ["listr2"], node: true },
  predict: {
    folders: [...BASE, "system", "clients/kube", "readiness", "report", "targets/local"],
    packages: ["tinyglobby", "yaml"],
    node: true,
  },
  alarms: { folders: [...BASE, "report"], packages: ["yaml", "zod"], node: true },
  runner: {
    folders: [...BASE, "alarms", "journal", "measure", "probes", "runbook"],
    packages: ["zod"],
    node: true,
  },
  evidence: {
    folders: [...BASE, "system", "journal", "measure", "report", "runner"],
    packages: ["zod"],
    node: true,
  },
  store: {
    folders: [...BASE, "clients/bucket", "journal", "report", "runner", "evidence"],
    packages: ["zod"],
    node: true,
  },
  fleet: {
    folders: [...BASE, "system", "playbook", "clients/kube", "targets/profile"],
    packages: ["zod"],
    node: true,
  },
  web: {
    folders: [...BASE, "system", "journal", "report", "runner", "evidence"],
    packages: ["ws", "zod"],
    node: true,
  },
  app: {
    folders: [
      ...BASE,
      "assertions",
      "backups",
      "clients/kube",
      "clients/bucket",
      "drills",
      "evidence",
      "fleet",
      "journal",
      "measure",
      "operations",
      "playbook",
      "predict",
      "probes",
      "readiness",
      "rebuild",
      "report",
      "runbook",
      "runner",
      "store",
      "system",
      "targets",
      "targets/profile",
      "web",
    ],
    packages: [],
    node: true,
  },
  api: {
    folders: [
      ...BASE,
      "app",
      "clients/bucket",
      "playbook",
      "report",
      "runner",
      "system",
      "targets",
    ],
    packages: ["zod"],
    node: true,
  },
  cli: {
    folders: [
      ...BASE,
      "app",
      "clients/bucket",
      "evidence",
      "journal",
      "measure",
      "playbook",
      "predict",
      "readiness",
      "report",
      "runner",
      "store",
      "system",
      "targets",
      "targets/profile",
      "targets/standalone",
    ],
    packages: [],
    node: true,
  },
};

/** Packages that only one file may import. */
const SOLE_IMPORTERS: Readonly<Record<string, string>> = {
  listr2: "report/progress/tty.ts",
  execa: "system/exec.ts",
  "ical.js": "targets/profile/calendar.ts",
  tar: "system/tar.ts",
  "@kubernetes/client-node": "clients/kube/auth/auth-provider.ts",
};

/** Process globals and clocks, with the files allowed to use them. */
const GLOBALS: readonly {
  readonly pattern: RegExp;
  readonly allowed: readonly string[];
  readonly why: string;
}[] = [
  { pattern: /\bconsole\./, allowed: [], why: "text goes through Io" },
  {
    pattern: /\bprocess\.env\b/,
    // exec.ts passes the environment to programs and extends their PATH. The sandbox filters what
    // they get.
    allowed: [
      "app/process-context.ts",
      "targets/local/supervisor.ts",
      "targets/guardian.ts",
      ...["exec", "tied-process", "tool-env"].map((name) => `system/${name}.ts`),
      "system/sandbox/layout.ts",
      "system/sandbox/sandbox.ts",
    ],
    why: "the environment arrives as Io.env",
  },
  {
    pattern: /\bprocess\.exit\(/,
    // relay.ts contains the source of a separate process.
    allowed: [
      "api/child.ts",
      "cli/main.ts",
      "targets/local/supervisor.ts",
      "targets/guardian.ts",
      "operations/kube/flood/main.ts",
      "probes/service/agent.ts",
      "util/thread.ts",
      "system/sandbox/relay.ts",
    ],
    why: "a library that ends its host has stolen the undo",
  },
  {
    pattern: /\bnew Worker\(/,
    allowed: ["util/thread.ts"],
    why: "a thread that is ended from outside can abort the process",
  },
  {
    pattern: /\bDate\.now\(|\bnew Date\(\)|\bperformance\.now\(/,
    allowed: ["util/clock.ts"],
    why: "time is read in util/clock.ts",
  },
];

const files = (readdirSync(src, { recursive: true }) as string[])
  .filter((name) => name.endsWith(".ts") && !name.endsWith(".test.ts"))
  .map((name) => name.split(sep).join("/"));

function ruleFolder(file: string): string {
  const [first = "", second = ""] = file.split("/");
  return ["targets", "clients", "nodes"].includes(first) && file.split("/").length > 2
    ? `${first}/${second}`
    : first;
}

/** A file without its comments. */
function readCode(file: string): string {
  return readFileSync(join(src, file), "utf8").replace(/^\s*(\/\/|\*|\/\*).*$/gm, "");
}

function listImports(file: string): readonly string[] {
  const text = readFileSync(join(src, file), "utf8");
  return [
    ...text.matchAll(
      /(?:^|\s)(?:import|export)\s[^"';]*?from\s+"([^"]+)"|(?:^|\s)import\s+"([^"]+)"|\bimport\("([^"]+)"\)/g,
    ),
  ].map((match) => match[1] ?? match[2] ?? match[3] ?? "");
}

test("every import goes downward, and packages are imported by the folder that owns them", () => {
  const problems: string[] = [];
  for (const file of files) {
    const folder = ruleFolder(file);
    const rule = RULES[folder];
    for (const name of listImports(file)) {
      if (rule === undefined) {
        problems.push(`${file}: folder "${folder}" has no rule`);
      } else if (name.startsWith(".")) {
        const to = ruleFolder(
          relative(src, resolve(join(src, dirname(file)), name))
            .split(sep)
            .join("/"),
        );
        if (to !== folder && !rule.folders.includes(to)) problems.push(`${file} imports ${to}`);
      } else if (name.startsWith("node:")) {
        if (!rule.node) problems.push(`${file} imports ${name}`);
      } else {
        const bare = name.startsWith("@")
          ? name.split("/").slice(0, 2).join("/")
          : (name.split("/")[0] ?? name);
        if (!rule.packages.includes(bare)) problems.push(`${file} imports package ${bare}`);
        if (SOLE_IMPORTERS[bare] !== undefined && SOLE_IMPORTERS[bare] !== file)
          problems.push(`${file} imports ${bare}, which is ${SOLE_IMPORTERS[bare]}'s`);
      }
    }
  }
  expect(problems).toEqual([]);
});

test("only nodes/layouts knows a distribution's file paths and service managers", () => {
  const problems: string[] = [];
  for (const file of files.filter((name) => ruleFolder(name) !== "nodes/layouts")) {
    for (const name of listImports(file))
      if (/\/layouts\/[^/]+\//.test(name)) problems.push(`${file} imports ${name}: ask the Layout`);
    if (!/^(targets|nodes|clients|operations|backups|system)\//.test(file)) continue;
    const code = readCode(file);
    if (/"static-pod"|"unit"|\bservice\??\.kind\b/.test(code))
      problems.push(`${file} asks what keeps a component up: ask its Keeper`);
    if (
      ruleFolder(file) === "targets/cluster" &&
      /\bLAYOUTS\b|\/etc\/kubernetes|\/var\/lib\/(etcd|kubelet)/.test(code)
    )
      problems.push(`${file} names a distribution or its paths: ask the Layout`);
  }
  expect(problems).toEqual([]);
});

test("process globals and clocks are used where they belong", () => {
  const problems: string[] = [];
  for (const file of files) {
    const code = readCode(file);
    for (const { pattern, allowed, why } of GLOBALS)
      if (pattern.test(code) && !allowed.includes(file))
        problems.push(`${file}: ${String(pattern)}: ${why}`);
  }
  expect(problems).toEqual([]);
});

test("app reports events, and never writes to a stream", () => {
  const writes = (file: string): boolean => /\bstd(out|err)\.write\b/.test(readCode(file));
  expect(files.filter((file) => file.startsWith("app/") && writes(file))).toEqual([]);
});

test("shared code never branches on a drill's id", () => {
  const ids = readdirSync(join(src, "drills"), { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && entry.name !== "shared")
    .map(({ name }) => name);
  const problems: string[] = [];
  for (const file of files.filter((name) => !name.startsWith("drills/"))) {
    const code = readCode(file);
    // Help texts and examples may name a drill, but code may not compare against its id.
    for (const id of ids.filter((name) => name.startsWith("etcd-")))
      if (new RegExp(`[=!]==\\s*"${id}"|case "${id}"`).test(code))
        problems.push(`${file} asks for ${id}`);
  }
  expect(problems).toEqual([]);
});

test("no file imports itself through others, not even for a type", () => {
  const done = new Set<string>();
  const cycles: string[] = [];
  const visit = (file: string, path: readonly string[]): void => {
    if (path.includes(file)) cycles.push([...path.slice(path.indexOf(file)), file].join(" > "));
    if (path.includes(file) || done.has(file)) return;
    for (const name of listImports(file))
      if (/^\..*\.ts$/.test(name)) visit(join(dirname(file), name), [...path, file]);
    done.add(file);
  };
  for (const file of files) visit(file, []);
  expect(cycles).toEqual([]);
});

test("no folder has more than 32 source files, and no top folder more than a fifth of the lines", () => {
  const [counts, lines] = [new Map<string, number>(), new Map<string, number>()];
  for (const file of files) {
    const [top = ""] = file.split("/");
    counts.set(dirname(file), (counts.get(dirname(file)) ?? 0) + 1);
    lines.set(
      top,
      (lines.get(top) ?? 0) + readFileSync(join(src, file), "utf8").split("\n").length,
    );
  }
  const total = [...lines.values()].reduce((sum, each) => sum + each);
  expect([...counts].filter(([, count]) => count > 32)).toEqual([]);
  expect([...lines].filter(([, count]) => count > total / 5)).toEqual([]);
});

test("the file that runs a drill step names no feature", () => {
  const text = readFileSync(join(src, "runner/step.ts"), "utf8");
  expect(text).toContain("function runDrillStep");
  expect(text.match(/(?<!off)site|referee|runbook|build|snapshot|backup/gi)).toBeNull();
});
