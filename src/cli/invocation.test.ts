import { expect, test } from "vitest";
import { parseOptions } from "./command.ts";
import { help } from "./commands/run.ts";
import { describeInvocation } from "./invocation.ts";

test("a run records its flags in order, but no value that may be a secret", () => {
  const args = "--deploy chart --helm-set password=hunter2 --keep --json --plan old.json drill";
  expect(describeInvocation("run", parseOptions(help, args.split(" ")), {}).flags).toEqual([
    ["deploy", "chart"],
    ["helm-set", "…"],
    ["keep", ""],
  ]);
});
