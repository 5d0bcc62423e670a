// The options of API calls. Unknown ones are errors: with a misspelt `target`, a drill would pass
// on a disposable cluster instead.
import { z } from "zod";
import { BASELINE_RUNS } from "../app/baseline-runs.ts";
import { createError } from "../core/errors.ts";
import { checkDeployFields, deployFields } from "../playbook/schema/deploy.ts";
import { say } from "../text/say.ts";

const text = z.string().min(1);
const optional = text.optional();
const playbook = {
  playbook: text,
  set: z.record(text, z.union([z.string(), z.number(), z.boolean()]).transform(String)).default({}),
};
const onTarget = {
  ...playbook,
  target: optional,
  configFile: optional,
  seed: z.uint32().optional(),
};

export const OPTIONS = {
  validate: z.strictObject({ ...playbook, playbook: z.union([text, z.array(text).min(1)]) }),
  plan: z.strictObject({ ...onTarget, out: optional }),
  run: z
    .strictObject({
      ...onTarget,
      config: optional,
      ...deployFields,
      plan: optional,
      reports: optional,
      operator: optional,
      retry: z.boolean().default(false),
      repeat: z.int().min(1).max(1000).optional(),
      compare: optional,
      minChange: z.union([text.transform((amount) => [amount]), z.array(text)]).optional(),
      baselineBranch: optional,
      baselineRuns: z.int().min(BASELINE_RUNS.min).max(BASELINE_RUNS.max).optional(),
    })
    .superRefine(checkDeployFields),
  recover: z.strictObject({ run: optional, target: optional, reports: optional }),
  verify: z.strictObject({
    run: text,
    reports: optional,
    key: optional,
    reviewKey: optional,
    allowedSigners: optional,
  }),
};

export function readOptions<Shape extends z.ZodType>(shape: Shape, given: object): z.output<Shape> {
  const parsed = shape.safeParse(given);
  if (parsed.success) return parsed.data;
  const problems = parsed.error.issues.map(({ path, message }) =>
    [...path.map(String), message].join(": "),
  );
  throw createError(
    "USAGE",
    say`invalid options: ${problems.join("; ")}`,
    say`see docs/reference/api.md`,
  );
}
