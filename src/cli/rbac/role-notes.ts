// Warnings to read before applying the printed roles. A role replaces any of the same name, and
// some namespaces are only defaults.
import type { Playbook } from "../../core/playbook.ts";
import { displayName } from "../../core/playbook-names.ts";
import { say, type Text } from "../../text/say.ts";
import type { Roles } from "./roles.ts";

/** Lists the warnings. `set` holds the raw `--set` values. */
export function roleNotes(
  playbooks: readonly Playbook[],
  set: Readonly<Record<string, string>>,
  roles: Roles,
  name: string,
): readonly Text[] {
  const hasRole = (namespace: unknown): boolean => roles.byNamespace.has(String(namespace));
  const moved = Object.entries(set).flatMap(([parameter, value]) => {
    const names = playbooks
      .filter(({ parameters }) => parameters[parameter]?.value === value)
      .map(displayName);
    if (names.length < 2 || !hasRole(value)) return [];
    const [given, forOne] = [
      `--set ${parameter}=${value}`,
      `--set ${names[0]}.${parameter}=${value}`,
    ];
    return [
      say`${given} changes the role's namespace for all of these playbooks: ${names.join(", ")}; to change it for only one, use ${forOne}`,
    ];
  });
  const guessed = playbooks.flatMap((playbook) =>
    (playbook.lookups ?? [])
      .filter(
        ({ find, isSet, value }) =>
          !isSet && /^(app|workloads)\.namespace$/.test(find) && hasRole(value),
      )
      .map(({ parameter, value }) => {
        const flag = `--set ${displayName(playbook)}.${parameter}=NAMESPACE`;
        return say`the role for ${displayName(playbook)} is in the playbook's default namespace "${value}". To use another namespace, pass this flag to both "firedrill rbac" and "firedrill run": ${flag}`;
      }),
  );
  const unnamed = playbooks
    .filter(({ namespaces }) => namespaces?.length === 0)
    .map(
      (playbook) =>
        say`these roles can't run ${displayName(playbook)} until you name its namespaces, for example with --set namespaces=shop`,
    );
  const replaces = say`applying these manifests replaces any existing roles named "${name}". To keep the permissions for other playbooks, list all of the service account's playbooks in one command, or choose another --name`;
  return [...moved, ...guessed, ...unnamed, replaces];
}
