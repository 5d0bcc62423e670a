// Schemas for steps and check expectations.

import { z } from "zod";
import type { Assertion } from "../../core/assertion.ts";
import type { Drill } from "../../core/drill.ts";
import { FAULT_GOALS } from "../../core/fault-goal.ts";
import { duration } from "../../core/fields.ts";
import type { DoseKind } from "../../core/rise.ts";
import { DURATION_PATTERN, parseDuration } from "../../util/duration.ts";
import { memoize } from "../../util/memoize.ts";
import { makeStrict, siteField, slots, span, text } from "./fields.ts";

export const stepName = z
  .string()
  .min(1)
  .max(120)
  .regex(/^[^\r\n]*$/, { error: "a step's name must be a single line" })
  .meta({ description: "A unique name for the step. Firedrill names a step that has none." });

const HOLD =
  'a duration needs a unit, for example "20s" or "1m30s"; a hold may also be auto or until-recovered';

/** Milliseconds, or a way to find them. */
export const holdField = z
  .string({ error: HOLD })
  .regex(new RegExp(`^(auto|until-recovered)$|${DURATION_PATTERN}`), { error: HOLD })
  .meta({ title: "hold" })
  .transform((given) =>
    given === "auto" || given === "until-recovered" ? given : (parseDuration(given) ?? Number.NaN),
  );

const MAX_DURATION = 'a duration needs a unit, for example "9m"; maxDuration may also be auto';

const maxDurationField = z
  .string({ error: MAX_DURATION })
  .regex(new RegExp(`^auto$|${DURATION_PATTERN}`), { error: MAX_DURATION })
  .meta({ title: "duration" })
  .transform((given) => (given === "auto" ? undefined : (parseDuration(given) ?? 0)));

function riseField(kind: DoseKind) {
  const dose = (description: string) =>
    (kind === "clients" ? z.int().positive() : span()).meta({ description });
  return z
    .strictObject({
      from: dose("The first dose."),
      to: dose("The highest dose."),
      factor: z
        .number()
        .min(1.5)
        .default(2)
        .meta({ description: "The multiplier from one dose (the fault's intensity) to the next." }),
      atLeast: dose(
        "The run fails if an objective is missed at or below this dose. The default is the first dose.",
      ).optional(),
    })
    .optional()
    .meta({
      description:
        "Intensifies the fault in stages, called doses, until an objective is missed, and then undoes it. hold applies to each dose.",
    });
}

/** A step that carries out a drill. Building its schema takes far longer than using it. */
export const drillStep = memoize((drill: Drill) => {
  const own = makeStrict(drill.params);
  const given = own.meta({ description: `Parameters of ${drill.id}.` });
  return z.strictObject({
    name: stepName,
    drill: z.literal(drill.id).meta({ description: drill.title }),
    site: siteField,
    with: own.safeParse({}).success ? given.optional() : given,
    hold: holdField.optional().meta({
      description:
        "How long the fault lasts. until-recovered waits until the service is steady again or its RTO has passed. auto does the same, but only on disposable clusters. The default is auto.",
      examples: ["20s"],
    }),
    minHold: duration()
      .optional()
      .meta({
        description: "The shortest hold with auto or until-recovered. The default is 5s.",
        examples: ["20s"],
      }),
    goal: z.enum(FAULT_GOALS).optional().meta({
      description:
        "With survive, the service must recover while the fault is active. With come-back, it only has to recover after the undo. The default depends on the drill.",
    }),
    // Other drills refuse the key.
    ...((drill.dose === null ? {} : { rise: riseField(drill.dose.kind) }) as {
      rise: ReturnType<typeof riseField>;
    }),
    healsWithin: span()
      .optional()
      .meta({
        description:
          "Instead of hold: wait for something else, such as GitOps or an autoscaler, to end the fault. The run fails if that takes longer.",
        examples: ["3m"],
      }),
    maxDuration: maxDurationField.optional().meta({
      description:
        "Instead of deadline: the longest that the fault may last. The auto-undo timer fires then, or sooner if it can tell that the runner has died. auto: the default deadline.",
      examples: ["9m"],
    }),
    deadline: span()
      .optional()
      .meta({
        description:
          "The time after which the auto-undo timer undoes the step. If you set it, the timer waits this long even if the runner dies.",
        examples: ["2m"],
      }),
  });
});

export const undoStep = z.strictObject({
  name: stepName,
  undo: text().meta({
    description: "Name of the earlier drill step to undo, even if its procedure has completed.",
  }),
});
/** A step that waits. */
export const holdStep = z.strictObject({
  name: stepName,
  hold: span().meta({ description: "How long to wait.", examples: ["10s"] }),
});
export const checkStep = z.strictObject({
  name: stepName,
  check: z
    .array(slots.expectation)
    .min(1)
    .meta({ description: "Assertions that must pass at this point." }),
});

/** Time allowed for an expectation to hold; 0 checks once. */
export const withinField = duration().meta({
  description: "How long to retry until the assertion passes. By default it is checked once.",
  examples: ["30s"],
});

/** Parameters of an assertion, unknown keys refused. */
export function assertionParams(assertion: Assertion): z.ZodObject {
  return makeStrict(assertion.params);
}
