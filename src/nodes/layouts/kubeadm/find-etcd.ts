// Which etcd a machine runs, and how: read off its process, and where none runs off the manifest or the unit that would start one.

import { posix } from "node:path";
import type { NodeMachine } from "../../access/node-access.ts";
import { askMachine } from "../ask-machine.ts";
import { ETCD_SETTINGS, type EtcdSetting, type FoundEtcd } from "../layout.ts";
import { additionsOf, HELD_FILE } from "../systemd/unit-scripts.ts";
import { HELD, MANIFESTS, ORIGINAL } from "./paths.ts";

const VARIABLES = ETCD_SETTINGS.map((name) => `ETCD_${name.toUpperCase().replaceAll("-", "_")}`).join("\\|");
const LINES = `sed -n -e 's/^ *\\(- \\)\\{0,1\\}--*\\([a-z-]*[=: ]\\)/a \\2/p' -e 's/^"\\{0,1\\}\\(${VARIABLES}\\)=/e \\1=/p'`;

/**
 * Prints a line \`== process UNIT PATH\`, \`== manifest\` or \`== unit UNIT PATH STATE\` for each way in which an etcd of this machine's runs or would be
 * started, and below it \`a NAME=VALUE\` for arguments and settings in a file, \`e VARIABLE=VALUE\` for its environment. \`w FOLDER\` is its working folder.
 * UNIT is "pod" for a container of the kubelet's, and "none" for what neither it nor a unit of its own keeps up.
 */
export const FIND_ETCD: string = `
settings() { ${LINES}; }
# Takes one argument a line, and joins "--name" and "value".
flags() { sed -e ':a' -e '$!N' -e 's/^\\(--*[a-z-]*\\)\\n\\([^-]\\)/\\1=\\2/' -e 'ta' -e 'P' -e 'D'; }
# $1: arguments and environment, $2: root, $3: working folder. With a file of settings etcd reads no others.
effective() {
  file=$(printf '%s\\n' "$1" | sed -n -e 's/^--*config-file=//p' -e 's/^ETCD_CONFIG_FILE=//p' | tr -d '"' | head -n 1)
  case $file in
  '') printf '%s\\n' "$1" | settings; return ;;
  /*) ;;
  *) file=$3/$file ;;
  esac
  sed -e '/^client-transport-security:/,/^[a-z]/s/^ *//' -e 's/  *#.*//' -e 's/^/--/' "$2$file" | settings
}
running=
for dir in /proc/[0-9]*; do
  name=
  { read -r name < "$dir/comm"; } 2>/dev/null
  [ "$name" = etcd ] && [ "$dir/ns/net" -ef /proc/1/ns/net ] || continue
  unit=none
  while read -r line; do
    case $line in
    *kubepods*) [ "$unit" != none ] || unit=pod ;;
    */containerd.service|*/docker.service|*/crio.service|*/ssh.service|*/sshd.service|*/user@*.service) ;;
    *.service) unit=\${line##*/} ;;
    esac
  done 2>/dev/null < "$dir/cgroup"
  running="$running $unit "
  echo "== process $unit $(readlink "$dir/exe")"
  folder=$(readlink "$dir/cwd")
  echo "w $folder"
  effective "$(tr '\\000' '\\n' < "$dir/cmdline" | flags; tr '\\000' '\\n' < "$dir/environ")" "$dir/root" "$folder"
done 2>/dev/null
for file in ${ORIGINAL}/etcd.yaml ${HELD}/etcd.yaml ${MANIFESTS}/etcd.yaml; do
  [ -e "$file" ] || continue
  echo "== manifest"
  sed -n 's/^ *- //p' "$file" | tr -d "\\"'" | flags | settings
  break
done
if command -v systemctl >/dev/null; then
  { grep -lE '^ExecStart=([^ ]*/)?etcd( |$)' /etc/systemd/system/*.service /usr/local/lib/systemd/system/*.service /usr/lib/systemd/system/*.service \\
    /lib/systemd/system/*.service
    # A unit that starts etcd through a script is known only by the hold on it.
    for file in ${additionsOf("*")}/${HELD_FILE}; do [ ! -e "$file" ] || echo "\${file%.d/*}"; done
  } 2>/dev/null | sed 's|.*/||' | sort -u | while read -r unit; do
    case $running in *" $unit "*) continue ;; esac
    state=$(systemctl is-enabled "$unit" 2>/dev/null)
    [ ! -e "${additionsOf("$unit")}/${HELD_FILE}" ] || state=held
    command=$(systemctl show -p ExecStart --value "$unit" | sed -n 's/.*argv\\[\\]=\\(.*\\) ; ignore_errors=.*/\\1/p')
    program=\${command%% *}
    echo "== unit $unit $(command -v "$program" || echo "$program") \${state:-unknown}"
    folder=$(systemctl show -p WorkingDirectory --value "$unit")
    environment=$(
      systemctl show -p Environment --value "$unit" | tr ' ' '\\n'
      systemctl show -p EnvironmentFiles --value "$unit" | sed -n 's/ (ignore_errors=.*//p' | while read -r file; do cat "$file"; echo; done
    )
    # systemd shows the command before it fills in variables.
    for name in $(printf '%s\\n' "$command" | grep -oE '[$][{]?[A-Za-z0-9_]+' | tr -d '{$' | sort -ru); do
      value=$(printf '%s\\n' "$environment" | sed -n "s/^$name=//p" | tail -n 1 | tr -d "\\"'")
      for word in "\\\${$name}" "\\$$name"; do
        case $value in *'$'*) continue ;; esac
        while [ "\${command#*"$word"}" != "$command" ]; do command=\${command%%"$word"*}$value\${command#*"$word"}; done
      done
    done
    echo "w \${folder:-/}"
    effective "$(printf '%s\\n' "$command" | tr -s ' ' '\\n' | flags; printf '%s\\n' "$environment")" "" "$folder"
  done
fi
true
`;

/** The etcd of a machine; null for none. Throws TARGET_UNREACHABLE when it cannot be asked. */
export async function findEtcd(machine: NodeMachine, signal: AbortSignal): Promise<FoundEtcd | null> {
  return chooseEtcd(parseEtcds(await askMachine(machine, FIND_ETCD, signal)));
}

interface Candidate extends FoundEtcd {
  readonly from: "process" | "manifest" | "unit";
  /** Nobody would start it: a unit that a package brought. */
  readonly idle: boolean;
}

/** Pure: what the script printed. */
export function parseEtcds(text: string): readonly Candidate[] {
  return text
    .split(/^== /m)
    .slice(1)
    .map((part): Candidate => {
      const [head = "", ...lines] = part.split("\n");
      const [from = "", unit = "pod", program = "", state = ""] = head.split(" ");
      const settings = new Map<EtcdSetting, string>();
      for (const line of lines) {
        const [, kind, key = "", value = ""] = /^([ae]) ([A-Za-z_-]+)[=: ]\s*(.*)$/.exec(line) ?? [];
        const name = kind === "e" ? key.slice("ETCD_".length).toLowerCase().replaceAll("_", "-") : key;
        const known = ETCD_SETTINGS.find((each) => each === name);
        if (known !== undefined)
          settings.set(
            known,
            value
              .trim()
              .replace(/^(["'])(.*)\1$/, "$2")
              .replace(/"$/, ""),
          );
      }
      const folder = /^w [!-]?(\/.*)$/m.exec(part)?.[1];
      if (folder !== undefined && settings.size > 0)
        settings.set("data-dir", posix.resolve(folder, settings.get("data-dir") || `${settings.get("name") ?? "default"}.etcd`));
      return {
        from: from === "process" || from === "unit" ? from : "manifest",
        partial: from === "unit" && posix.basename(program) !== "etcd",
        idle: from === "unit" && !["enabled", "held"].includes(state),
        service: unit === "none" ? null : unit === "pod" ? { kind: "static-pod", manifest: "etcd.yaml" } : { kind: "unit", unit, program },
        settings,
      };
    });
}

/** Pure: the one that Kubernetes would use. Some keep their events in a second one, on other ports. */
export function chooseEtcd(found: readonly Candidate[]): FoundEtcd | null {
  const usual = found.filter(({ settings }) => !/events/.test(`${settings.get("name")} ${settings.get("data-dir")}`));
  const ranked = (["process", "manifest", "unit"] as const).flatMap((from) => usual.filter((each) => each.from === from && !each.idle));
  const chosen = ranked.find(({ service }) => service !== null) ?? ranked[0];
  if (chosen === undefined) return null;
  // An edited start lacks nothing, but a process of a pod's does not say which file it is from.
  return { service: chosen.service, settings: chosen.settings, partial: chosen.partial };
}
