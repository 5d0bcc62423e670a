// Building blocks of the playbook schema.
import { z } from "zod";
import { duration } from "../../core/fields.ts";

/** Ids and names are restricted because they become part of keys and folder names. */
const ID = /^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/;
/** An id defined by the playbook. */
export const id = (what: string): z.ZodString =>
  z
    .string()
    .regex(ID, { error: `${what} must be at most 63 lower-case letters, digits and dashes` })
    .meta({ title: "id" });
/** Non-empty text. */
export const text = (): z.ZodString => z.string().min(1);

/** A duration greater than zero. */
export function span(): z.ZodType<number> {
  return duration().refine((ms) => ms > 0, { error: "a duration here must be longer than 0" });
}

/** Parts that depend on the registry, each parsed separately. */
export const slots = {
  parameter: z.unknown(),
  objective: z.unknown(),
  probe: z.unknown(),
  lifeline: z.unknown(),
  expectation: z.unknown(),
  step: z.unknown(),
  sentinel: z.unknown(),
  stopCondition: z.unknown(),
} as const;

/** The same schema, refusing keys it does not know. */
export function makeStrict<T extends z.ZodObject>(
  schema: T,
): z.ZodObject<T["shape"], z.core.$strict> {
  return schema.strict();
}

export const siteField = z
  .string()
  .min(1)
  .optional()
  .meta({ description: "The site that this applies to, in a two-site playbook." });
