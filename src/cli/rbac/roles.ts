// Turns permissions into Kubernetes roles, with one rule per resource and all the reasons for it.
import {
  KUBE_VERBS,
  type KubeAccess,
  type KubeVerb,
  mergeAccesses,
  subjectGroup,
  subjectResource,
} from "../../core/kube/permission.ts";
import type { AskedPermission } from "../../runner/guards/permissions.ts";
import { messageText } from "../../text/say.ts";

export interface RoleRule {
  readonly rule: {
    readonly apiGroups?: readonly string[];
    readonly resources?: readonly string[];
    readonly resourceNames?: readonly string[];
    readonly nonResourceURLs?: readonly string[];
    readonly verbs: readonly KubeVerb[];
  };
  /** The parts of a run that need this rule, and their purposes. */
  readonly needs: readonly { readonly by: string; readonly purposes: readonly string[] }[];
}

export interface Roles {
  readonly everywhere: readonly RoleRule[];
  readonly byNamespace: ReadonlyMap<string, readonly RoleRule[]>;
}

/** Open to every user through the built-in roles system:discovery and system:public-info-viewer. */
const PUBLIC: ReadonlySet<string> = new Set(["/readyz", "/version", "/apis"]);

/** Builds roles that grant exactly the required permissions. */
export function rolesFor(asked: readonly AskedPermission[]): Roles {
  const accesses = mergeAccesses(asked).filter(({ access }) => !PUBLIC.has(access.on));
  const places = new Map<
    string,
    {
      readonly first: KubeAccess;
      readonly verbs: Set<KubeVerb>;
      readonly reasons: Set<AskedPermission>;
    }
  >();
  for (const { access, reasons } of accesses) {
    const key = JSON.stringify([
      access.namespace ?? null,
      subjectGroup(access.on),
      subjectResource(access.on),
      access.name ?? null,
    ]);
    const place = places.get(key) ?? { first: access, verbs: new Set(), reasons: new Set() };
    places.set(key, place);
    place.verbs.add(access.verb);
    for (const reason of reasons) place.reasons.add(reason);
  }
  const everywhere: RoleRule[] = [];
  const byNamespace = new Map<string, RoleRule[]>();
  for (const [, { first, verbs, reasons }] of [...places].toSorted(([a], [b]) =>
    a < b ? -1 : 1,
  )) {
    const rule = {
      rule: buildRule(
        first,
        KUBE_VERBS.filter((verb) => verbs.has(verb)),
      ),
      needs: groupReasons([...reasons]),
    };
    if (first.namespace === undefined) everywhere.push(rule);
    else byNamespace.set(first.namespace, [...(byNamespace.get(first.namespace) ?? []), rule]);
  }
  return { everywhere, byNamespace };
}

function buildRule({ on, name }: KubeAccess, verbs: readonly KubeVerb[]): RoleRule["rule"] {
  if (on.startsWith("/")) return { nonResourceURLs: [on], verbs };
  return {
    apiGroups: [subjectGroup(on)],
    resources: [subjectResource(on)],
    ...(name === undefined ? {} : { resourceNames: [name] }),
    verbs,
  };
}

function groupReasons(reasons: readonly AskedPermission[]): RoleRule["needs"] {
  const parts = [...new Set(reasons.map(({ by }) => by))];
  return parts.map((by) => ({
    by,
    purposes: [
      ...new Set(
        reasons.filter((each) => each.by === by).map(({ purpose }) => messageText(purpose)),
      ),
    ],
  }));
}
