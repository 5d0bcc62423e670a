// Reads from a playbook's parameters (`rpo`, `caches`, `stores`) whether and how to count the
// writes that an application's stores, such as its databases, lose in a drill.

import type { Findable } from "../../../core/findable.ts";
import type { Playbook } from "../../../core/playbook.ts";
import { SERVICE_PROBE } from "../../../core/records/customers.ts";
import { IMAGES } from "../../../core/versions.ts";
import { parseDuration } from "../../../util/duration.ts";
import { isReleaseStep } from "./release-acts.ts";
import type { LossRules } from "./store-records.ts";

export interface CountSettings {
  readonly choice: Readonly<Record<"workloads" | "bystanders" | "caches" | "stores", string>>;
  readonly image: string;
  /** As the team wrote it. */
  readonly rpo: string;
  readonly rules: LossRules;
}

/**
 * Returns the settings for the count, or null if the playbook asks for none. Parameters are
 * recognized by their `find`, so that another one of the same name writes nothing.
 */
export function readCountSettings({
  lookups = [],
  probes,
  method,
}: Playbook): CountSettings | null {
  const read = (wanted: Findable): string | undefined =>
    lookups.find(({ find }) => find === wanted)?.value.trim();
  const rpo = read("application.rpo") ?? read("application.strict-rpo");
  if (rpo === undefined) return null;
  const probe = probes.find(({ type }) => type === SERVICE_PROBE)?.params;
  const readProbe = (name: string): string =>
    typeof probe?.[name] === "string" ? probe[name] : "";
  return {
    choice: {
      workloads: read("application.workloads") ?? (readProbe("workloads") || "all"),
      bystanders: readProbe("bystanders"),
      caches: read("application.caches") ?? "",
      stores: read("application.stores") ?? "",
    },
    image: readProbe("image") || IMAGES.serviceProbe,
    rpo,
    rules: {
      rpoMs: parseDuration(rpo) ?? null,
      changesRelease: method.some(isReleaseStep),
    },
  };
}
