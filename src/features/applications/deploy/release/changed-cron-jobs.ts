// Finds the CronJobs that differ between two releases, in their own spec or in a ConfigMap or Secret
// that they use. It compares manifests before an upgrade, and the cluster's objects after it.

import type { ChangedObject } from "../../../../core/application/release.ts";
import { type KubeObject, objectName } from "../../../../core/kube/objects.ts";
import { podReferences } from "../../../../core/kube/pod-references.ts";
import { ownField, stableStringify } from "../../../../util/json.ts";

export interface CronJob extends KubeObject {
  readonly spec?: {
    readonly suspend?: boolean;
    readonly concurrencyPolicy?: string;
    readonly jobTemplate?: Template<{
      readonly suspend?: boolean;
      readonly activeDeadlineSeconds?: number;
      readonly template?: Template<object>;
    }>;
  };
  readonly status?: { readonly active?: readonly { readonly uid?: string }[] };
}

interface Template<Spec> {
  readonly metadata?: Pick<KubeObject["metadata"], "labels" | "annotations">;
  readonly spec?: Spec;
}

export interface CronJobChange {
  readonly name: string;
  readonly old: CronJob | undefined;
  readonly now: CronJob | undefined;
  /** The ConfigMaps and Secrets of its new version whose content differs. */
  readonly inputs: readonly ChangedObject[];
}

/** Lists the CronJobs that were added, changed or removed. Each object needs its kind and namespace. */
export function compareCronJobs(
  before: readonly KubeObject[],
  after: readonly KubeObject[],
): readonly CronJobChange[] {
  const [earlier, later] = [indexByKind(before), indexByKind(after)];
  const differs = (key: string): boolean =>
    readContent(earlier.get(key)) !== readContent(later.get(key));
  const names = [...after, ...before].filter(isCronJob).map(objectName);
  return [...new Set(names)].flatMap((name) => {
    const key = `CronJob ${name}`;
    const [old, now] = [earlier.get(key), later.get(key)];
    const inputs = (now ? listInputs(now) : []).filter((each) =>
      differs(`${each.kind} ${each.name}`),
    );
    return differs(key) || inputs.length > 0 ? [{ name, old, now, inputs }] : [];
  });
}

/** Lists the ConfigMaps and Secrets that a pod or a CronJob uses, also the optional ones. */
export function listInputs(object: KubeObject): readonly ChangedObject[] {
  const required: unknown = JSON.parse(
    JSON.stringify(object, (key, value: unknown) => (key === "optional" ? undefined : value)),
  );
  return podReferences(required)
    .filter(({ kind }) => kind === "ConfigMap" || kind === "Secret")
    .map(({ kind, name }) => ({ kind, name: `${object.metadata.namespace}/${name}` }));
}

export function isSuspended({ spec }: CronJob): boolean {
  return spec?.suspend === true || spec?.jobTemplate?.spec?.suspend === true;
}

/** Other API groups have kinds of the same name. */
function isCronJob({ apiVersion, kind }: KubeObject): boolean {
  return kind === "CronJob" && apiVersion === "batch/v1";
}

function indexByKind(objects: readonly KubeObject[]): ReadonlyMap<string, KubeObject> {
  return new Map(
    objects
      .filter((each) => isCronJob(each) || each.apiVersion === "v1")
      .map((each) => [`${each.kind} ${objectName(each)}`, each]),
  );
}

function readContent(object: KubeObject | undefined): string {
  const fields = ["spec", "data", "stringData", "binaryData"];
  return object === undefined
    ? ""
    : stableStringify(fields.map((key) => ownField(object, key) ?? {}));
}
