// Schema of the chart's values: the fleet settings plus the pod-only settings.
import { z } from "zod";
import { duration } from "../src/core/fields.ts";
import { FLEET_VALUES } from "../src/features/fleet/settings.ts";
import { toJsonSchema } from "../src/playbook/schema/json-schema.ts";
import { ANY_BUCKET_SCHEME } from "../src/util/files/bucket-address.ts";

const text = z.string();
const strings = z.record(text, text);
const objects = z.array(z.looseObject({}));
const orEmpty = (pattern: string): z.ZodString => text.regex(new RegExp(`^(${pattern})?$`));
const url = orEmpty("https?://[^/ ]+.*");
const resources = z.strictObject({
  requests: z.looseObject({}).optional(),
  limits: z.looseObject({}).optional(),
});
const env = z.array(z.looseObject({ name: text.min(1) }));
const cron = text.regex(
  /^(@(yearly|annually|monthly|weekly|daily|midnight|hourly)|\S+( +\S+){4})$/,
);

const values = z.strictObject({
  ...FLEET_VALUES,
  // Values without a default may be empty here so that the chart lints on its own; the templates
  // require them.
  playbooks: FLEET_VALUES.playbooks.extend({ run: z.array(text.min(1)) }),
  image: z.strictObject({
    repository: orEmpty("[^ @]+"),
    tag: z.union([text, z.int().min(0)]),
    pullPolicy: z.enum(["Always", "IfNotPresent", "Never"]),
  }),
  imagePullSecrets: z.array(z.strictObject({ name: text.min(1) })),
  schedule: cron,
  timeZone: text.min(1),
  suspend: z.boolean(),
  reports: z.strictObject({
    url: orEmpty(`(${ANY_BUCKET_SCHEME})://[^/]+.*`),
    endpoint: url,
    region: text,
    // Absent after `helm upgrade --reuse-values` from an older chart.
    account: orEmpty("[a-z0-9]{3,24}").optional(),
    secret: text,
    encryption: z.enum(["", "AES256", "aws:kms", "aws:kms:dsse"]),
    kmsKey: text,
    lock: orEmpty("[0-9]+[mhd]"),
    lockMode: z.enum(["governance", "strict"]),
    sendWithin: duration(),
  }),
  parallelism: z.int().min(1),
  terminationGracePeriodSeconds: z.int().min(0),
  signingKey: z.strictObject({ secret: text, key: text.min(1) }),
  alarms: z.strictObject({
    pushgateway: url,
    pushSchedule: cron,
    operator: z.literal(["auto", true, false]),
    labels: strings,
    for: text.regex(/^[0-9]+[smhd]$/),
    staleAfterMinutes: z.int().min(1),
  }),
  // Any of these may be absent after `helm upgrade --reuse-values` from an older chart.
  serve: z
    .strictObject({
      enabled: z.boolean(),
      hosts: z.array(text.regex(/^[A-Za-z0-9.-]+$/)),
      loginProxy: z.strictObject({ namespace: text, podLabels: strings }).partial(),
      secret: text,
      serviceAccount: z.strictObject({ annotations: strings }),
      address: z.enum(["0.0.0.0", "::"]),
      resources,
      env,
      podLabels: strings,
      podAnnotations: strings,
    })
    .partial()
    .optional(),
  proxy: z.strictObject({ https: orEmpty("(https?|socks5h?)://[^/ ]+/?"), noProxy: text }),
  authority: z.strictObject({ configMap: text, key: text.min(1) }),
  serviceAccount: z.strictObject({ annotations: strings }),
  networkPolicy: z.strictObject({ enabled: z.boolean(), egress: objects }),
  resources,
  env,
  podLabels: strings,
  podAnnotations: strings,
  nodeSelector: strings,
  tolerations: objects,
  priorityClassName: text,
  // Condition that a parent chart uses to include this one.
  enabled: z.boolean().optional(),
  // Helm adds it when this chart is a dependency of another.
  global: z.looseObject({}).optional(),
});

export function chartValuesSchema(): string {
  return `${JSON.stringify({ $schema: "http://json-schema.org/draft-07/schema#", ...toJsonSchema(values) }, null, 2)}\n`;
}
