// Builds dist and points `npx --no firedrill` at this checkout. Runs after `npm ci` and `npm install` in
// a checkout, and before packing. Plain JavaScript, because the system's Node may be too old for
// TypeScript.
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import {
  chmodSync,
  copyFileSync,
  existsSync,
  lstatSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  unlinkSync,
  writeFileSync,
} from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { readBundled, renderLicences, renderSbom } from "./bundled.js";

const require = createRequire(import.meta.url);
const root = fileURLToPath(new URL("../", import.meta.url));
const fromRoot = (path) => join(root, path);

/**
 * Programs that hold an undo or take measurements are bundled as single files, so they keep running
 * if the package is updated or removed. The CLI loads each command's code on demand. A program
 * `inPod` runs on the Node of the probing image, which users have mirrored and may be older.
 */
const PROGRAMS = [
  { name: "cli/main", sharedWith: ["api/child"], whole: false },
  { name: "api/index", whole: false },
  { name: "probes/worker", whole: true },
  { name: "probes/client-paths/agent", whole: true, inPod: true },
  { name: "probes/service/agent", whole: true, inPod: true },
  {
    name: "probes/writer/loader",
    source: "features/databases/probes/writer/loader",
    whole: true,
    inPod: true,
  },
  {
    name: "probes/writer/agent",
    source: "features/databases/probes/writer/agent",
    whole: true,
    inPod: true,
  },
  { name: "targets/guardian", whole: true },
  { name: "targets/kind/relay", source: "targets/kind/relay/worker", whole: true },
  { name: "targets/kube/flood", source: "operations/kube/flood/main", whole: true },
  { name: "targets/local/supervisor", whole: true },
  { name: "web/worker", source: "features/live-page/web/worker", whole: true },
];

/**
 * No undo and no probe reads a bucket, so the single files leave out these lazy imports and their
 * SDKs.
 */
const CLOUD_ADAPTERS = /^\.\/(aws|azure|google)-sdk\.ts$/;

/**
 * CommonJS starts 25 % faster: an `import` of a Node built-in loads all its lazy parts, which for
 * node:http includes fetch.
 */
const CHUNKED_OUTPUT = {
  format: "cjs",
  strict: true,
  dynamicImportInCjs: false,
  entryFileNames: "[name].cjs",
  chunkFileNames: "chunks/[name]-[hash].cjs",
};

/** Inlines etcd3's protocol as data, because a bundle has no .proto files beside it. */
const etcdProtocol = {
  name: "etcd-protocol",
  transform: {
    filter: { id: /etcd3\/lib\/connection-pool\.js$/ },
    handler(code, id) {
      const call = "loadSync)(`${__dirname}/../proto/rpc.proto`,";
      if (!code.includes(call))
        throw new Error(`${id} no longer reads its protocol as scripts/prepare.js knows it`);
      const protocol = new (require("protobufjs").Root)().loadSync(
        join(dirname(id), "../proto/rpc.proto"),
        { keepCase: true },
      );
      return code.replace(call, () => `fromJSON)(${JSON.stringify(protocol.toJSON())},`);
    },
  },
};

/**
 * Inlines the files that src/system/read-script.ts would read, because a bundle has no files beside
 * it.
 */
const inlineScripts = {
  name: "inline-scripts",
  transform: {
    filter: { id: /\.ts$/, code: "readScript(" },
    handler(code, id) {
      if (id.endsWith("read-script.ts")) return null;
      return code.replace(
        /\breadScript\((?:\s*import\.meta\.url,\s*"([^"]+)")?/g,
        (_call, name) => {
          if (name === undefined)
            throw new Error(`${id}: call readScript with import.meta.url and a literal file name`);
          const text = readFileSync(join(dirname(id), name), "utf8");
          return `/* @__PURE__ */ readScript(${JSON.stringify({ text })}, "${name}"`;
        },
      );
    },
  },
};

async function build() {
  const { rolldown } = await import("rolldown");
  rmSync(fromRoot("dist"), { recursive: true, force: true });
  const modules = new Set();
  for (const { name, source = name, sharedWith = [], whole, inPod = false } of PROGRAMS) {
    // A feature's program goes with its folder.
    const feature = /^features\/[^/]+/.exec(source)?.[0];
    if (feature !== undefined && !existsSync(fromRoot(`src/${feature}`))) continue;
    const bundle = await rolldown({
      cwd: root,
      input: {
        [name]: `src/${source}.ts`,
        ...Object.fromEntries(sharedWith.map((other) => [other, `src/${other}.ts`])),
      },
      platform: "node",
      // Optional dependencies of `ws` and `pg`.
      external: [
        "bufferutil",
        "utf-8-validate",
        "pg-native",
        "cloudflare:sockets",
        ...(whole ? [CLOUD_ADAPTERS] : []),
      ],
      transform: { target: inPod ? "node24" : "node26" },
      // Only its kubeconfig code is used; the rest would make up most of the package.
      treeshake: { moduleSideEffects: [{ test: /@kubernetes\/client-node/, sideEffects: false }] },
      plugins: [etcdProtocol, inlineScripts],
    });
    const { output } = await bundle.write({
      dir: fromRoot("dist"),
      comments: { legal: true, annotation: false, jsdoc: false },
      ...(whole ? { codeSplitting: false } : CHUNKED_OUTPUT),
    });
    await bundle.close();
    for (const { moduleIds = [] } of output) for (const id of moduleIds) modules.add(id);
  }
  copyFileSync(fromRoot("src/api/types.ts"), fromRoot("dist/api/index.d.cts"));
  const bundled = readBundled(modules);
  writeFileSync(fromRoot("dist/LICENSES.txt"), renderLicences(bundled));
  writeFileSync(fromRoot("dist/sbom.cdx.json"), renderSbom(require("../package.json"), bundled));
}

const INPUTS = [
  "src/**",
  "scripts/*.js",
  "{package,package-lock,tsconfig}.json",
  "node_modules/.package-lock.json",
];

async function hashFiles(patterns) {
  const { glob } = await import("tinyglobby");
  const files = await glob(patterns, { cwd: root, ignore: ["**/*.test.ts"] });
  const hash = createHash("sha256");
  for (const file of files.sort()) hash.update(`\0${file}\0`).update(readFileSync(fromRoot(file)));
  return hash.digest("hex");
}

/** The stamp also covers dist, so that a damaged build is replaced. */
async function buildIfChanged() {
  const inputs = await hashFiles(INPUTS);
  const state = async () => `${inputs} ${await hashFiles(["dist/**"])}`;
  const stamp = fromRoot("dist/.built");
  if (existsSync(stamp) && readFileSync(stamp, "utf8") === (await state())) return;
  await build();
  writeFileSync(stamp, await state());
}

/**
 * Works around npm/cli#9406: `npm install -g GIT-URL` also installs its clone "globally". The clone
 * gets no build tools, and a link to it occupies the install path, so the package would be unpacked
 * into the clone and deleted with it.
 */
function repairGlobalClone() {
  const {
    npm_config_global: global,
    npm_config_global_prefix: prefix,
    npm_execpath: npm,
    // npm 11 passes this flag down, and then refuses it for an install inside a project.
    npm_config_allow_scripts: _allowScripts,
    ...env
  } = process.env;
  if (
    global !== "true" ||
    prefix === undefined ||
    npm === undefined ||
    !/[/\\]_cacache[/\\]tmp[/\\]/.test(root)
  )
    return;
  if (!existsSync(fromRoot("node_modules/rolldown")))
    run(
      process.execPath,
      [npm, "ci", "--global=false", "--include=dev", "--ignore-scripts", "--no-audit", "--no-fund"],
      env,
    );
  const link = join(prefix, "lib/node_modules", require("../package.json").name);
  if (
    lstatSync(link, { throwIfNoEntry: false })?.isSymbolicLink() === true &&
    realpathSync(link) === realpathSync(root)
  ) {
    unlinkSync(link);
    mkdirSync(link);
  }
}

function run(file, args, env) {
  const { status } = spawnSync(file, args, { cwd: root, env, stdio: "inherit" });
  if (status !== 0) process.exit(status ?? 1);
}

if (Number.parseInt(process.versions.node, 10) < 26) {
  process.stderr.write(
    `firedrill: Node 26 or newer is needed, and this is v${process.versions.node}\n  next: install a newer Node from https://nodejs.org, as Ubuntu's own may be too old, and run \`npm ci\` again\n`,
  );
  process.exit(1);
}
repairGlobalClone();
if (!existsSync(fromRoot("node_modules/rolldown"))) {
  process.stderr.write(
    "firedrill: the build tools are not installed\n  next: run `npm ci`, with development dependencies\n",
  );
  process.exit(1);
}
await buildIfChanged();
mkdirSync(fromRoot("node_modules/.bin"), { recursive: true });
rmSync(fromRoot("node_modules/.bin/firedrill"), { force: true });
symlinkSync("../../bin/firedrill.js", fromRoot("node_modules/.bin/firedrill"));
chmodSync(fromRoot("bin/firedrill.js"), 0o755);
