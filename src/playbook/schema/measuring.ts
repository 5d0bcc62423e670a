// Schemas for the sentinel, probes and objectives.

import { z } from "zod";
import { RECOVERY_KINDS } from "../../core/fields.ts";
import type { ProbeKind } from "../../core/probe.ts";
import { ALARM_STAGES, parseAlarm } from "../../core/records/alarm.ts";
import { DURATION_PATTERN, parseDuration } from "../../util/duration.ts";
import { memoize } from "../../util/memoize.ts";
import { id, makeStrict, siteField, span, text } from "./fields.ts";

/** The sentinel writer's settings; `false` turns it off. */
export const sentinelShape = z.strictObject({
  every: span()
    .prefault("50ms")
    .meta({ description: "Time between two writes.", examples: ["50ms"] }),
  deadline: span()
    .prefault("1s")
    .meta({
      description: "How long to wait for a response before a write counts as indeterminate.",
      examples: ["1s"],
    }),
});

/** A probe of one kind: type, rate, deadline and the kind's own parameters side by side. */
export const probeShape = memoize((kind: ProbeKind) => {
  return makeStrict(
    kind.params.extend({
      type: z.literal(kind.id).meta({ description: kind.title }),
      site: siteField,
      every: span()
        .prefault("100ms")
        .meta({ description: "The interval between samples.", examples: ["100ms"] }),
      deadline: span()
        .prefault("1s")
        .meta({
          description: "How long to wait for a response before a sample counts as failed.",
          examples: ["1s"],
        }),
    }),
  );
});

/** A lifeline probes a shared system, so its rate is low. */
export const lifelineShape = memoize((kind: ProbeKind) => {
  return makeStrict(
    probeShape(kind).extend({
      every: span()
        .refine((ms) => ms >= 1000, { error: "a lifeline's interval must be at least 1s" })
        .prefault("5s")
        .meta({
          description: "The interval between requests, at least 1s.",
          examples: ["5s"],
        }),
      deadline: span()
        .prefault("5s")
        .meta({
          description: "How long to wait for a response before a request counts as failed.",
          examples: ["5s"],
        }),
    }),
  );
});

/** Probe kinds that need nothing from the target, since a lifeline is outside it. */
export function lifelineKinds(kinds: readonly ProbeKind[]): readonly ProbeKind[] {
  return kinds.filter(({ needs, writes }) => needs.length === 0 && writes === undefined);
}

const objectiveBase = {
  id: id("an objective's id").meta({
    description: "Names the objective in reports. Defaults to its kind, such as rto.",
  }),
  step: text().optional().meta({
    description: "Name of the drill step that it applies to. Defaults to every fault.",
  }),
  source: text().optional().meta({ description: "Where the limit comes from, such as an SLA." }),
};
const objectiveCommon = {
  ...objectiveBase,
  probes: z.array(text()).default([]).meta({
    description:
      "Ids of the probes that measure it. Defaults to the probes that represent clients.",
  }),
  optional: z.boolean().optional().meta({
    description:
      "Skip this objective if none of its probes has an endpoint or can run on the target.",
  }),
};

/** The alerting rule that an objective tracks. */
const alert = text()
  .superRefine((given, context) => {
    const read = parseAlarm(given);
    if (typeof read === "string")
      context.addIssue({ code: "custom", message: `"${given}" names no alert: ${read}` });
  })
  .meta({
    description:
      'Name of the alerting rule. To match only some of its alerts, add labels as in PromQL: EtcdDown{cluster="prod"}.',
    examples: ["etcdMembersDown"],
  });

/** "0 writes", "14 writes" or a duration. */
export const RPO = new RegExp(`^(\\d+) writes?$|${DURATION_PATTERN}`);
/** "99.9%". */
export const PERCENT = /^(\d{1,2}(?:\.\d+)?|100(?:\.0+)?)%$/;

const FAILED_REQUESTS =
  'failed requests are a whole number or a percentage, for example 20 or "5%"';
const PERCENTILE = "a percentile is a number from 50 to 100, for example 99";

/** The kinds of objective, by the key that tells them apart. */
export const objectiveShapes = {
  rto: z.strictObject({
    ...objectiveCommon,
    rto: span().meta({ description: "Longest time from the fault to recovery.", examples: ["5s"] }),
    of: z
      .enum(RECOVERY_KINDS)
      .default("serviceRestored")
      .meta({ description: "The kind of recovery that the limit applies to." }),
  }),
  rpo: z.strictObject({
    ...objectiveCommon,
    rpo: z
      .string({
        error: 'an RPO is a number of writes or a duration, for example "0 writes" or "5s"',
      })
      .regex(RPO, {
        error: 'an RPO is a number of writes or a duration, for example "0 writes" or "5s"',
      })
      .meta({
        description: "The maximum loss of acknowledged writes, as a count or a time span.",
        examples: ["0 writes"],
      }),
  }),
  detection: z.strictObject({
    ...objectiveBase,
    detection: span().meta({
      description: "Longest time from the fault until the alarm reaches the required stage.",
      examples: ["5m"],
    }),
    alert,
    of: z.enum(ALARM_STAGES).default("received").meta({
      description:
        "The stage that the alarm must reach: pending or firing in Prometheus, received by Firedrill's webhook, or acknowledged by a person.",
    }),
  }),
  availability: z.strictObject({
    ...objectiveCommon,
    availability: z
      .string({ error: 'an availability is a percentage, for example "99.9%"' })
      .regex(PERCENT, { error: 'an availability is a percentage, for example "99.9%"' })
      .meta({
        description:
          "The minimum share of samples that must succeed between the fault and recovery.",
        examples: ["99.9%"],
      }),
  }),
  failedRequests: z.strictObject({
    ...objectiveCommon,
    failedRequests: z
      .union(
        [
          z.int({ error: FAILED_REQUESTS }).min(0, { error: FAILED_REQUESTS }),
          z.string().regex(PERCENT, { error: FAILED_REQUESTS }),
        ],
        {
          error: FAILED_REQUESTS,
        },
      )
      .meta({
        description:
          "The maximum number or percentage of each probe's requests that may fail once the fault starts.",
        examples: [20, "5%"],
      }),
  }),
  latency: z.strictObject({
    ...objectiveCommon,
    latency: span().meta({
      description:
        "The maximum response time at the given percentile. A failed request counts as too slow.",
      examples: ["300ms"],
    }),
    percentile: z
      .number({ error: PERCENTILE })
      .min(50, { error: PERCENTILE })
      .max(100, { error: PERCENTILE })
      .default(99)
      .meta({
        description: "Percentage of requests that must be answered in that time.",
        examples: [99],
      }),
  }),
} as const;

/** Milliseconds of a duration text that the schema has accepted. */
export function acceptedMs(durationText: string): number {
  return parseDuration(durationText) ?? Number.NaN;
}
