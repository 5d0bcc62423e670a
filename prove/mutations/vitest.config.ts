// The tests of `npm test` that run the source in their own process, where Stryker can switch
// mutants.
import { relative } from "node:path";
import { defineConfig } from "vitest/config";
import { BaseSequencer, type TestSpecification, type VitestPluginContext } from "vitest/node";
import { NO_METADATA } from "../../test/support/no-metadata.ts";

Object.assign(process.env, NO_METADATA);

let mutated = "";

/**
 * Stryker names a file once for each of its tests, and has all imports traced again. That takes seconds a mutant.
 */
function skipRepeatedWork({ vitest }: VitestPluginContext): void {
  const start = vitest.start.bind(vitest);
  vitest.start = (files = []) => {
    mutated = vitest.config.related?.[0] ?? "";
    if (files.length > 0) delete vitest.config.related;
    return start([...new Set(files)]);
  };
}

/** A mutant's run ends at its first failure, which is likeliest next to the mutated file. */
class NearestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const distance = ({ moduleId }: TestSpecification): number =>
      moduleId.startsWith(mutated.replace(/\.ts$/, ""))
        ? 0
        : relative(mutated, moduleId).split("/").length;
    return files.toSorted((a, b) => distance(a) - distance(b));
  }
}

export default defineConfig({
  plugins: [{ name: "skip-repeated-work", configureVitest: skipRepeatedWork }],
  test: {
    include: ["src/**/*.test.ts", "test/simulator/**/*.test.ts"],
    exclude: ["**/*.integration.test.ts"],
    setupFiles: ["test/setup/seed.ts", "prove/mutations/setup.ts"],
    isolate: false,
    testTimeout: 300_000,
    sequence: { sequencer: NearestFirst, setupFiles: "list" },
  },
});
