// Import rules between layers and features, explained in ARCHITECTURE.md.
import { readdirSync, readFileSync } from "node:fs";
import { basename, dirname, join, relative, resolve, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { DRILL_FOLDERS } from "../../../scripts/drill-folders.ts";
import { SEAMS } from "../../../scripts/features/seams.ts";
import { FEATURES } from "../../../src/features/index.ts";
import { layerOf } from "../../support/layer-of.ts";
import { RULES } from "./layer-rules.ts";

const src = fileURLToPath(new URL("../../../src/", import.meta.url));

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
      "probes/worker.ts",
      "targets/guardian.ts",
      ...["exec", "process-group", "tied-process", "tool-env"].map((name) => `system/${name}.ts`),
      "probes/client-paths/agent.ts",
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
      "probes/client-paths/agent.ts",
      "probes/service/agent.ts",
      "features/databases/probes/writer/loader.ts",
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

function featureOf(file: string): string | undefined {
  return /^features\/([^/]+)/.exec(file)?.[1];
}

/** What a feature adds to a pure layer is pure too. Its other seams may reach any of its layers. */
const PURE_SEAMS: Readonly<Record<string, string>> = {
  assertions: "assertions",
  drills: "drills",
  "event-readers": "measure",
  judges: "measure",
};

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
    const folder = layerOf(file) === "adds" ? PURE_SEAMS[basename(file, ".ts")] : layerOf(file);
    if (folder === undefined || folder === "joined") continue;
    const rule = RULES[folder];
    for (const name of listImports(file)) {
      if (rule === undefined) {
        problems.push(`${file}: folder "${folder}" has no rule`);
      } else if (name.startsWith(".")) {
        const to = layerOf(
          relative(src, resolve(join(src, dirname(file)), name))
            .split(sep)
            .join("/"),
        );
        if (![folder, "joined", ...rule.folders].includes(to))
          problems.push(`${file} imports ${to}`);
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

test("the core imports no feature, and a feature only those that the list gives it", () => {
  const problems = files.flatMap((file) => {
    const own = featureOf(file);
    if (own === "joined") return [];
    const allowed = new Set([undefined, "joined", own, ...(FEATURES[own ?? ""] ?? [])]);
    return listImports(file)
      .filter((name) => name.startsWith(".") && !allowed.has(featureOf(join(dirname(file), name))))
      .map((name) => `${file} imports ${name}`);
  });
  expect(problems).toEqual([]);
});

test.each(Object.entries(FEATURES))(
  "feature %s has a README that names what it needs, and no cycle",
  (name, needs) => {
    const line = /^Needs: .*/m.exec(readFileSync(join(src, "features", name, "README.md"), "utf8"));
    expect(line?.[0]).toBe(`Needs: ${needs.join(", ") || "only the core"}.`);
    const reached = new Set(needs);
    for (const each of reached) for (const other of FEATURES[each] ?? []) reached.add(other);
    expect([...reached]).not.toContain(name);
  },
);

test("every feature is listed, and everything that it adds has a seam", () => {
  expect(readdirSync(join(src, "features")).toSorted()).toEqual(
    [...Object.keys(FEATURES), "README.md", "index.ts", "joined"].toSorted(),
  );
  const added = files
    .filter((file) => layerOf(file) === "adds")
    .map((file) => basename(file, ".ts"));
  expect(new Set(added)).toEqual(new Set(Object.keys(SEAMS)));
});

test("test/ has no loose files", () => {
  const entries = readdirSync(join(src, "../test"), { withFileTypes: true });
  expect(entries.filter((entry) => entry.isFile()).map(({ name }) => name)).toEqual([]);
});

test("only nodes/layouts knows a distribution's file paths and service managers", () => {
  const problems: string[] = [];
  for (const file of files.filter((name) => layerOf(name) !== "nodes/layouts")) {
    for (const name of listImports(file))
      if (/\/layouts\/[^/]+\//.test(name)) problems.push(`${file} imports ${name}: ask the Layout`);
    if (!/^(targets|nodes|clients|operations|backups|system)/.test(layerOf(file))) continue;
    const code = readCode(file);
    if (/"static-pod"|"unit"|\bservice\??\.kind\b/.test(code))
      problems.push(`${file} asks what keeps a component up: ask its Keeper`);
    if (
      layerOf(file) === "targets/cluster" &&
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
  expect(files.filter((file) => layerOf(file) === "app" && writes(file))).toEqual([]);
});

test("shared code never branches on a drill's id", () => {
  const ids = [...DRILL_FOLDERS.keys()];
  const problems: string[] = [];
  for (const file of files.filter((name) => layerOf(name) !== "drills")) {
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
  for (const file of files.filter((name) => featureOf(name) !== "joined")) {
    const top = featureOf(file) ?? file.replace(/\/.*/, "");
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
