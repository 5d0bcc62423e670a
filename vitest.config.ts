// A test file's name or folder decides its suite. CONTRIBUTING.md describes each.
import { availableParallelism } from "node:os";
import { defineConfig, type TestProjectInlineConfiguration } from "vitest/config";
import { NO_METADATA } from "./test/support/no-metadata.ts";
import { totalsReporter } from "./test/support/totals-reporter.ts";

type Suite = NonNullable<TestProjectInlineConfiguration["test"]>;

// Workers, and the programs that they start, inherit these.
Object.assign(process.env, NO_METADATA);

/** Time limits only end a test that hangs. A busy machine must not reach them. */
const minutes = (count: number): Suite => ({
  testTimeout: count * 60_000,
  hookTimeout: count * 60_000,
  expect: { poll: { timeout: 60_000 } },
});

/**
 * Importing the source again for each file would cost more than the tests themselves. Node loads it
 * directly, because Vite's runner turns each use of an import into a getter's call.
 */
const shared: Suite = {
  isolate: false,
  experimental: { viteModuleRunner: false, nodeLoader: false },
  maxWorkers: availableParallelism(),
  ...minutes(2),
};

const real: Suite = {
  globalSetup: ["test/setup/etcd.ts", "test/setup/package.ts"],
  maxWorkers: 1,
  // Tests compare entire cluster states, and the failure message alone must show the difference.
  chaiConfig: { truncateThreshold: 0 },
};

function folder(name: string, options: Suite): Suite {
  return { name, include: [`test/${name}/**/*.test.ts`], ...options };
}

export const SUITES: readonly Suite[] = [
  {
    name: "unit",
    include: ["src/**/*.test.ts"],
    exclude: ["**/*.{integration,simulator}.test.ts"],
    ...shared,
  },
  {
    name: "simulator",
    include: ["test/simulator/*.test.ts", "src/**/*.simulator.test.ts"],
    ...shared,
  },
  folder("crash-points", { ...shared, ...minutes(20) }),
  {
    name: "integration",
    include: ["src/**/*.integration.test.ts", "test/integration/**/*.test.ts"],
    globalSetup: ["test/setup/etcd.ts"],
    // Much of the time is spent waiting for processes and polls.
    maxWorkers: 2 * availableParallelism(),
    ...minutes(3),
  },
  folder("browser", { maxWorkers: 1, ...minutes(3) }),
  folder("release", { maxWorkers: 1, ...minutes(20) }),
  ...["demo", "etcd", "e2e", "interop"].map((name) => folder(name, { ...real, ...minutes(10) })),
  ...[
    "cluster",
    "kind",
    "drafts",
    "releases",
    "ssh",
    "pod",
    "data",
    "disks",
    "sites",
    "rebuild",
    "fleet",
  ].map((name) => folder(name, { ...real, ...minutes(20) })),
];

export default defineConfig({
  test: {
    reporters: [
      process.env["npm_lifecycle_event"] === "test" ? "minimal" : "default",
      totalsReporter,
    ],
    // Suites run one at a time, in this order.
    projects: SUITES.map((suite, index) => ({
      test: { ...suite, setupFiles: ["test/setup/seed.ts"], sequence: { groupOrder: index + 1 } },
    })),
  },
});
