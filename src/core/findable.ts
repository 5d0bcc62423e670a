// Parameter values that Firedrill can look up in a cluster, so that a playbook need not assume
// names.

export const FINDABLE = [
  "app.namespace",
  "app.name",
  "app.selector",
  "workloads.namespace",
  "dns.namespace",
  "dns.name",
  "dns.selector",
  "dns.service",
  "zone.selector",
  "rto.measurable",
  "rto.election",
  "application.workloads",
  "application.bystanders",
  "application.node",
  "application.helm-test",
  "application.check",
  "application.check-within",
  "application.cron-jobs",
  "application.cron-job-within",
  "application.rpo",
  // The same as "application.rpo". Teams' copies of the upgrade playbook have it.
  "application.strict-rpo",
  "application.caches",
  "application.stores",
  "rto.node-lost",
] as const;
export type Findable = (typeof FINDABLE)[number];

/** The parameter type that can hold the lookup's result. */
export function typeOfFindable(find: Findable): "boolean" | "duration" | "string" {
  if (find === "application.helm-test" || find === "application.cron-jobs") return "boolean";
  return find.startsWith("rto.") || find.endsWith("-within") ? "duration" : "string";
}

export interface Lookup {
  readonly parameter: string;
  readonly find: Findable;
  /** The default, or the value from --set. */
  readonly value: string;
  /** Set with --set. The value is kept, and narrows the other lookups. */
  readonly isSet: boolean;
}
