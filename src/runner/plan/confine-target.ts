// Applies a playbook's `namespaces` to its target, so that no part of a run reads a neighbour's.

import { confineKube, confinePermissions } from "../../core/kube/confine.ts";
import type { Playbook } from "../../core/playbook.ts";
import type { Target } from "../../core/target/target.ts";

export function confineTarget(target: Target, run: Pick<Playbook, "namespaces"> | null): Target {
  const namespaces = run?.namespaces;
  const { kube, precautions, permissions } = target;
  if (namespaces === undefined || kube === null) return target;
  return {
    ...target,
    kube: confineKube(kube, namespaces),
    connection: () => {
      const connection = target.connection();
      return { ...connection, kube: connection.kube && { ...connection.kube, namespaces } };
    },
    residue: (ignoreTags, signal) => target.residue(ignoreTags, signal, namespaces),
    ...(precautions && {
      precautions: {
        ...precautions,
        findings: (signal) => precautions.findings(signal, namespaces),
      },
    }),
    ...(permissions && {
      permissions: { ...permissions, own: confinePermissions(permissions.own, namespaces) },
    }),
  };
}
