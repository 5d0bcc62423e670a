import { PROBES_NAMESPACE } from "../../core/kube/permission.ts";
import type { Playbook } from "../../core/playbook.ts";
import { PROBING_POD_PERMISSIONS } from "../../probes/kinds/service.ts";
import { say } from "../../text/say.ts";
import { type AskedPermission, by, resolveNamespace } from "../guards/permissions.ts";

/** The permissions for checking pods' tokens, Service routes and DNS. */
export function clientPathPermissions({
  clientPaths,
  canaries,
}: Playbook): readonly AskedPermission[] {
  if (clientPaths === undefined) return [];
  return by("client paths", [
    ...PROBING_POD_PERMISSIONS,
    {
      verbs: ["create", "patch"],
      on: "services",
      namespace: PROBES_NAMESPACE,
      purpose: say`see whether nodes and DNS follow a canary Service`,
    },
    {
      verbs: ["create"],
      on: "serviceaccounts/token",
      namespace: PROBES_NAMESPACE,
      name: "default",
      purpose: say`see whether the API servers accept each other's new tokens`,
    },
    {
      verbs: ["get"],
      on: "endpointslices",
      namespace: "default",
      name: "kubernetes",
      purpose: say`find the API servers that pods use`,
    },
  ]).map((each) => resolveNamespace(each, canaries.namespace));
}
