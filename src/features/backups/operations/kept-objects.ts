// Saves a namespace's objects to a file, to compare a rebuild against and to restore whatever git
// lacks.
import { existsSync, readFileSync, rmSync } from "node:fs";
import { dirname } from "node:path";
import { discoverKinds, listPages, responseMessage } from "../../../clients/kube/inventory.ts";
import { createError } from "../../../core/errors.ts";
import type { KubeClient } from "../../../core/kube/client.ts";
import { isBeingDeleted } from "../../../core/kube/deletion.ts";
import type { KubeObject } from "../../../core/kube/objects.ts";
import { joinTexts } from "../../../text/lists.ts";
import { say } from "../../../text/say.ts";
import { writeFileAtomic } from "../../../util/files/atomic-file.ts";
import { makeFolder } from "../../../util/files/make-folder.ts";
import { type Json, parseJson } from "../../../util/json.ts";
import { reportProgress } from "../../../util/op-progress.ts";
import { poll } from "../../../util/poll.ts";

type Place = { readonly namespace: string; readonly file: string };

type Owners = KubeObject["metadata"]["ownerReferences"];

interface Stored extends KubeObject {
  readonly type?: string;
  readonly data?: Readonly<Record<string, string>>;
  readonly spec?: { readonly clusterIP?: string };
}

export interface KeptObject {
  /** "Deployment shop/web". */
  readonly what: string;
  /** The API path to create it at. */
  readonly path: string;
  readonly object: Stored;
}

const PAGE = 500;
/** Created by Kubernetes itself, plus Jobs, which must not run twice. */
const NOT_KEPT = /^(Endpoints|Job) |^ConfigMap .*\/kube-root-ca\.crt$|^ServiceAccount .*\/default$/;
const GENERATED_SECRETS = new Set(["helm.sh/release.v1", "kubernetes.io/service-account-token"]);
/** Created first, because other objects are rejected without them. */
const FIRST = /^(Namespace|ServiceAccount|Role) /;

export async function listObjects(
  namespace: string,
  kube: KubeClient,
  signal: AbortSignal,
): Promise<readonly KeptObject[]> {
  const own = await kube.get("namespaces", namespace, {}, signal);
  if (own === null) return [];
  const found: KeptObject[] = [
    { what: `Namespace ${namespace}`, path: "/api/v1/namespaces", object: own },
  ];
  for (const {
    kind,
    paths: [path = ""],
  } of await discoverKinds(kube, signal, namespace)) {
    for await (const page of listPages(kube, path, PAGE, signal))
      found.push(
        ...(page as readonly Stored[]).map((object) => ({
          what: `${kind} ${namespace}/${object.metadata.name}`,
          path,
          object,
        })),
      );
  }
  return found.filter(
    ({ what, object }) => !NOT_KEPT.test(what) && !GENERATED_SECRETS.has(object.type ?? ""),
  );
}

/** An owned object is its controller's work, so git isn't expected to have it. */
export function isOwned({ object }: KeptObject): boolean {
  return (object.metadata.ownerReferences ?? []).length > 0;
}

export async function keepObjects(
  { namespace, file }: Place,
  kube: KubeClient,
  signal: AbortSignal,
): Promise<Json> {
  // A controller may be unable to make its Secret again.
  const objects = (await listObjects(namespace, kube, signal)).filter(
    (each) => !isOwned(each) || each.what.startsWith("Secret "),
  );
  makeFolder(dirname(file), 0o700);
  writeFileAtomic(file, JSON.stringify(objects));
  return { objects: objects.length };
}

export function readKept(file: string): readonly KeptObject[] {
  return JSON.parse(readFileSync(file, "utf8")) as readonly KeptObject[];
}

export async function bringObjectsBack(
  { namespace, file }: Place,
  kube: KubeClient,
  signal: AbortSignal,
): Promise<Json> {
  if (!existsSync(file)) return { created: 0 };
  const isSettled = async (): Promise<true | undefined> =>
    !isBeingDeleted((await kube.get("namespaces", namespace, {}, signal)) ?? {}) || undefined;
  await poll(isSettled, { everyMs: 500, signal });
  const found = await listObjects(namespace, kube, signal);
  const present = new Map(found.map(({ what, object }) => [what, object]));
  const missing = readKept(file).filter(({ what }) => !present.has(what));
  keepReplacedSecrets(file, present);
  const refused: string[] = [];
  const create = async ({ what, path, object }: KeptObject, owners?: Owners): Promise<void> => {
    const post = toCreatable(what, object, owners);
    const { status, body } = await kube.raw(path, { post }, signal);
    if (status >= 300 && status !== 409)
      refused.push(`${what}: ${responseMessage(parseJson(body), status)}`);
  };
  for (const each of missing
    .filter((one) => !isOwned(one))
    .toSorted((a, b) => Number(FIRST.test(b.what)) - Number(FIRST.test(a.what))))
    await create(each);
  const owned = missing.filter(isOwned);
  const now = owned.length === 0 ? [] : await listObjects(namespace, kube, signal);
  for (const each of owned) {
    // With its owner's old uid it would be collected as garbage, and without an owner never updated.
    const owners = each.object.metadata.ownerReferences?.flatMap((owner) => {
      const { uid } =
        now.find(({ what }) => what === `${owner.kind} ${namespace}/${owner.name}`)?.object
          .metadata ?? {};
      return uid === undefined ? [] : { ...owner, uid };
    });
    await create(each, owners);
  }
  if (refused.length > 0)
    throw createError(
      "KUBE_CALL_FAILED",
      say`these objects could not be restored: ${joinTexts(refused.slice(0, 5), ";")}`,
      say`create the missing objects by hand from ${file}`,
    );
  rmSync(file);
  return { created: missing.length };
}

/** The rebuilt workloads use a Secret's new value, but data elsewhere may need its old one. */
function keepReplacedSecrets(file: string, present: ReadonlyMap<string, Stored>): void {
  const replaced = readKept(file).filter(({ what, object }) => {
    const now = what.startsWith("Secret ") ? present.get(what) : undefined;
    const values = Object.entries(object.data ?? {});
    return now !== undefined && values.some(([key, value]) => now.data?.[key] !== value);
  });
  if (replaced.length === 0) return;
  const keptIn = `${file}.replaced`;
  writeFileAtomic(keptIn, JSON.stringify(replaced.map(({ object }) => object)));
  const names = joinTexts(replaced.map(({ what }) => what));
  reportProgress(say`the rebuild gave new values to ${names}; the old ones are kept in ${keptIn}`);
}

/** Strips the fields that the cluster assigned. */
function toCreatable(
  what: string,
  { metadata: { name, namespace, labels, annotations = {} }, spec, ...rest }: Stored,
  ownerReferences: Owners,
): object {
  const own = Object.entries(annotations).filter(
    ([key]) => !/^(pv|volume)\.(beta\.)?kubernetes\.io\//.test(key),
  );
  const assigned: Readonly<Record<string, readonly string[]>> = {
    Service: spec?.clusterIP === "None" ? [] : ["clusterIP", "clusterIPs"],
    PersistentVolumeClaim: ["volumeName"],
    Pod: ["nodeName"],
  };
  const dropped = Object.fromEntries(
    (assigned[what.replace(/ .*/, "")] ?? []).map((field) => [field, undefined]),
  );
  return {
    ...rest,
    status: undefined,
    metadata: { name, namespace, labels, ownerReferences, annotations: Object.fromEntries(own) },
    spec: spec && { ...spec, ...dropped },
  };
}
