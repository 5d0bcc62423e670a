// Guesses a harmless value for a setting from its name.

import { isSecretName } from "../../../util/secrets/names.ts";

/** Every login gets this one, so that a client and its server agree. */
export const TEST_PASSWORD = "firedrill-test";

/** The first pattern that matches decides. Hosts end in .invalid, which no resolver knows. */
const GUESSES: readonly (readonly [RegExp, string])[] = [
  [/SENTRY|APPLICATIONINSIGHTS|NEW_?RELIC|HONEYBADGER|ROLLBAR/, ""],
  [/(?:PASSWORD|PASS|PASSWD|PWD)$/, TEST_PASSWORD],
  [/SSL_?MODE$/, "disable"],
  [/PORT$/, "8080"],
  [/(?:URL|URI|ENDPOINT|ISSUER|ORIGINS?|WEBHOOK)$/, "http://stand-in.invalid"],
  [/(?:HOST|HOSTNAME|DOMAIN|SERVER)S?$/, "stand-in.invalid"],
  [/(?:MAIL|SENDER)$/, "test@stand-in.invalid"],
  [/^(?:ENABLE|DISABLE|USE|IS)_|(?:ENABLED|DEBUG|_SSL|_TLS)$/, "false"],
  [/(?:TIMEOUT|SECONDS|SIZE|COUNT|LIMIT|TTL|INTERVAL)$/, "30"],
  [/LOG_?LEVEL$/, "info"],
  [/REGION$/, "us-east-1"],
  [/(?:TENANT|CLIENT)_?ID$/, "00000000-0000-0000-0000-000000000000"],
  [/_JSON$/, "{}"],
];

export function normalizeName(name: string): string {
  return name
    .replaceAll(/([a-z])([A-Z])/g, "$1_$2")
    .toUpperCase()
    .replaceAll(/[^A-Z\d]+/g, "_");
}

export function guessValue(name: string): string {
  const normal = normalizeName(name);
  const [, value] = GUESSES.find(([pattern]) => pattern.test(normal)) ?? [];
  // 64 digits are long enough for most keys, and valid as hex and as base64.
  return value ?? (isSecretName(name) ? "0123".repeat(16) : "test");
}
