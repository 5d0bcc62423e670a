import { z } from "zod";
import { defineAssertion, type Finding, readRemembered } from "../../core/assertion.ts";
import { errorText } from "../../core/errors.ts";
import { retryRead } from "../../core/patient-read.ts";
import { recordField } from "../../core/records/recorded.ts";
import type { ReadKey } from "../../core/target/target.ts";
import { joinTexts } from "../../text/lists.ts";
import { counted, say, type Text } from "../../text/say.ts";
import { describeMissing, findKeyCauses, type KeyCauses } from "./key-causes.ts";
import { compareKeys, indexKeys, type KeyChanges, type KeyIndex, listKeys } from "./key-index.ts";
import { KUBERNETES_KEYS } from "./keyspace.ts";
import { isLasting } from "./lasting-keys.ts";

const ID = "keys-kept";
/** The share of its keys that a live cluster's own users may well delete during a runbook. */
const MAX_CHURN = 0.02;

type Remembered = KeyIndex | { readonly problem: Text } | undefined;

export const keysKept = defineAssertion({
  id: ID,
  title: "No key is lost or changed",
  summary:
    "Compares etcd's keys with those at the start of the run. Fails if a key is missing, or has a different value without a newer revision. It follows etcd's history, so what your clients delete or write before the fault or after the recovery doesn't count as lost. It ignores Firedrill's keys, keys with a lease, short-lived kinds such as pods, the API server's own flow rules and APIServices, and owned objects other than Secrets and volumes. The result is inconclusive if either a client or the drill could be the cause: the history was compacted before Firedrill read it; a key was deleted during a fault, unless clients routinely delete such keys; or it was deleted during a runbook or command, and clients delete such keys too or up to 2 % are missing on a cluster that isn't disposable. So is an unexplained write to a Secret, or on a disposable cluster to a ConfigMap or non-Kubernetes key. Newer writes to other objects, to encrypted objects and in kube-* namespaces are listed, but don't fail the check.",
  needs: ["etcd"],
  readsAll: true,
  comparesKeys: () => true,
  params: z.strictObject({
    ignore: z
      .array(z.string().min(1))
      .default([])
      .describe(
        "Prefixes of keys that are allowed to change or disappear, such as /registry/configmaps/ci/.",
      ),
  }),
  remember: async ({ target, signal }, { ignore }) => {
    const isWanted = (each: ReadKey): boolean => isLasting(each) && !hasPrefix(each.key, ignore);
    try {
      return await retryRead(() => indexKeys(target.etcd, "", isWanted, signal), signal);
    } catch (error) {
      signal.throwIfAborted();
      return { problem: errorText(error) };
    }
  },
  check: async ({ target, baseline, readKeyHistory, signal }, params) => {
    if (baseline === null)
      return {
        ok: true,
        ...recordField("observed", say`etcd keys will be compared only after the run begins`),
      };
    const before = readRemembered(baseline, ID, params) as Remembered;
    if (before === undefined || "problem" in before)
      return unclear(
        say`could not read the keys when the run began: ${before?.problem ?? say`not checked`}`,
      );
    try {
      const changes = await compareKeys(target.etcd, before, signal);
      const causes = findKeyCauses(before.revision, await readKeyHistory?.(signal));
      return judgeChanges(changes, causes, before.count, target.environment === "disposable");
    } catch (error) {
      return unclear(say`could not read the keys: ${errorText(error)}`);
    }
  },
});

function judgeChanges(
  { missing, changed, rewritten, encrypted }: KeyChanges,
  causes: KeyCauses,
  count: number,
  isDisposable: boolean,
): Finding {
  const overwritten = rewritten.filter(
    (key) => !encrypted.has(key) && isRarelyWritten(key, isDisposable) && !causes.isUpdated(key),
  );
  const gone = causes.sortMissing(missing);
  const parts = [
    say`compared ${counted(count, "key")} with the data at the start of the run`,
    ...describeMissing(gone),
  ];
  if (changed.length > 0)
    parts.push(say`${changed.length} changed to older or damaged values: ${listKeys(changed)}`);
  if (rewritten.length > 0) {
    const names = listKeys([...new Set([...overwritten, ...rewritten])]);
    parts.push(say`${rewritten.length} overwritten during the run: ${names}`);
  }
  const seen = joinTexts(parts, ";");
  if (
    changed.length > 0 ||
    gone.dropped.length > 0 ||
    gone.suspect.length > (isDisposable ? 0 : count * MAX_CHURN)
  )
    return { ok: false, ...recordField("observed", seen) };
  if (missing.length > gone.deleted.length || overwritten.length > 0)
    return unclear(
      say`${seen}; if your own clients changed these keys, list their prefixes under "ignore"`,
    );
  return { ok: true, ...recordField("observed", say`${seen}; none is lost`) };
}

/** Controllers keep writing to most objects, and a live cluster's users to most other keys. */
function isRarelyWritten(key: string, isDisposable: boolean): boolean {
  const kind = /^\/registry\/(secrets|configmaps)\/(?!kube-)/.exec(key)?.[1];
  return (
    kind === "secrets" || (isDisposable && (kind !== undefined || !hasPrefix(key, KUBERNETES_KEYS)))
  );
}

function hasPrefix(key: string, prefixes: readonly string[]): boolean {
  return prefixes.some((prefix) => key.startsWith(prefix));
}

function unclear(why: Text): Finding {
  return { ok: false, unclear: true, ...recordField("observed", why) };
}
