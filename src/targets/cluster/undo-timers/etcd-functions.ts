// Undo through etcd's API by the members' own machines: curl and etcd's JSON gateway, since kubeadm nodes have no etcdctl. Keep it in step with targets/etcd.

import type { Layout } from "../../../nodes/layouts/layout.ts";
import { quote } from "../../../system/shell-session.ts";
import type { ClusterMember } from "../context.ts";

/** Between the restarts of two members. */
const TURN_S = 10;
/** Leaves time for the rest before `dm_api` stops retrying. */
const LAST_TURN_S = 180;

/**
 * Defines `dm_curl`, `dm_peer_curl`, `fd_own` and `fd_others` (client URLs) on a member's machine. Empty for any other machine.
 * The peer port offers HTTP/2, and then takes it for gRPC and answers nothing.
 */
export function etcdClientShell(node: string, members: readonly ClusterMember[], { paths }: Layout): string {
  const own = members.find(({ machine }) => machine.name === node);
  if (own === undefined) return "";
  const { etcdAuthority, etcdServer } = paths.keyPairs;
  const { ca = `${etcdAuthority}.crt`, cert = `${etcdServer}.crt`, key = `${etcdServer}.key` } = own.tlsFiles ?? {};
  const tls = own.clientUrl.startsWith("https:") ? ["--cacert", ca, "--cert", cert, "--key", key] : [];
  const peer = paths.etcdPeerKeyPairs;
  const peerTls =
    peer === undefined ? tls : ["--cacert", `${peer.authority}.crt`, "--cert", `${peer.client}.crt`, "--key", `${peer.client}.key`];
  const curl = (options: readonly string[]): string =>
    `curl -q -sS -g --noproxy '*' --connect-timeout 5 ${options.map(quote).join(" ")} "$@"`;
  const others = members.filter((member) => member !== own).map(({ clientUrl }) => clientUrl);
  return `fd_own=${quote(own.clientUrl)} fd_others=${quote(others.join(" "))}
dm_curl() { ${curl(tls)}; }
dm_peer_curl() { ${curl(["--http1.1", ...peerTls])}; }`;
}

/** Keys and values are in base64. `dm_etcd_works` tells whether a machine can do any of this. */
export const ETCD_FUNCTIONS: string = String.raw`
# URL CALL JSON SECONDS: prints the reply without the spaces that some versions put in.
dm_etcd_at() {
  reply=$(dm_curl -m "$4" -w '\n%{http_code}' -d "$3" "$1/v3/$2") || return 1
  [ "$(printf %s "$reply" | tail -n 1)" = 200 ] || { printf %s "$reply" | head -n 1 >&2; return 1; }
  printf %s "$reply" | sed '$d' | tr -d ' '
}
# This member is the one being mended, so it is asked only if it is alone.
dm_etcd() {
  [ -n "$fd_others" ] || { dm_etcd_at "$fd_own" "$1" "$2" 10; return; }
  for url in $fd_others; do dm_etcd_at "$url" "$1" "$2" 10 && return 0; done
  return 1
}
dm_field() { grep -o "\"$1\":\"[0-9]*" | cut -d '"' -f 4; }
fd_read='{"key":"${btoa("/firedrill/")}"}'
dm_etcd_works() { dm_etcd kv/range "$fd_read"; }
dm_etcd_answers() { dm_etcd_at "$fd_own" maintenance/status '{}' 5; }
dm_etcd_serves() { dm_etcd_at "$fd_own" kv/range "$fd_read" 5; }
dm_others_serve() { for url in $fd_others; do dm_etcd_at "$url" kv/range "$fd_read" 5 || return 1; done; }
dm_etcd_put() { dm_etcd kv/put "{\"key\":\"$1\",\"value\":\"$2\"}"; }
dm_etcd_delete() { dm_etcd kv/deleterange "{\"key\":\"$1\",\"range_end\":\"$2\"}"; }
# Every member is asked, because each answers only when its own file is compacted.
dm_etcd_compact() {
  revision=$(dm_etcd_works | dm_field revision) compacted=
  [ -n "$revision" ] || return 1
  for url in $fd_others $fd_own; do
    reply=$(dm_etcd_at "$url" kv/compaction "{\"revision\":\"$revision\",\"physical\":true}" 60 2>&1)
    case $reply in *'"header"'*|*'has been compacted'*) compacted=yes ;; *) echo "$reply" ;; esac
  done
  [ -n "$compacted" ]
}
dm_etcd_defrag() { dm_etcd_at "$fd_own" maintenance/defragment '{}' 110; }
# Succeeds only when it finds nothing left to disarm.
dm_etcd_disarm() {
  alarms=$(dm_etcd maintenance/alarm '{}') || return 1
  alarms=$(echo "$alarms" | tr '{' '\n' | grep "$1") || return 0
  # An alarm for member 0 comes without an id.
  for id in $(echo "$alarms" | dm_field memberID) 0; do
    dm_etcd maintenance/alarm "{\"action\":\"DEACTIVATE\",\"memberID\":\"$id\",\"alarm\":\"$1\"}"
  done
  printf '\n%s is still raised\n' "$1"
  return 1
}

# PLACE: a full etcd takes no lock, so each member waits until the others have served without a break for longer than those before it wait.
dm_await_turn() {
  since=$(dm_seconds)
  while [ -n "$(dm_processes etcd)" ]; do
    if dm_others_serve >/dev/null; then [ $(($(dm_seconds) - since)) -lt $(($1 * ${TURN_S})) ] || break
    elif [ "$(dm_seconds)" -ge ${LAST_TURN_S} ]; then echo "another member is down, so this one is not restarted"; return 1
    else since=$(dm_seconds)
    fi
    sleep 1
  done 2>/dev/null
  echo restart > "$fd_dir/way"
}
# WAYS FUNCTION ARGUMENTS: runs it if one of these ways was chosen.
dm_if() {
  way=$(cat "$fd_dir/way" 2>/dev/null)
  case " $1 " in *" $way "*) shift; "$@" ;; *) echo skipped ;; esac
}
# After a failure nothing more is done: started with an empty folder, etcd would found a cluster of its own.
dm_or_give_up() { "$@" || { rm -f "$fd_dir/way"; return 1; }; }

# PEER-URL: sets $members to a line for each member, and $entry and $id to this one's.
dm_read_members() {
  members=$(dm_etcd cluster/member/list '{"linearizable":true}' || dm_etcd cluster/member/list '{}') || return 1
  members=$(echo "$members" | tr '{' '\n' | grep '"peerURLs"') || return 1
  entry=$(echo "$members" | grep -F "\"$1\"")
  id=$(echo "$entry" | dm_field ID)
}
# PEER-URL OLD-HEX-ID TAG: a voter never loses the data it voted with. A learner has promised nothing, so it starts over.
dm_choose_way() {
  rm -f "$fd_dir/way"
  dm_read_members "$1" || return 1
  if [ "$id" = "$(printf %u "0x$2")" ] && [ -e "$fd_data/.$3/member" ]; then echo old-data
  elif [ -n "$id" ] && [ -e "$fd_data/member" ] && ! echo "$entry" | grep -q '"isLearner":true'; then echo own-data
  else echo join
  fi > "$fd_dir/way"
}
dm_remove_member() {
  dm_read_members "$1" || return 1
  [ -z "$id" ] || dm_etcd cluster/member/remove "{\"ID\":\"$id\"}"
}
dm_add_learner() {
  dm_read_members "$1" || return 1
  [ -n "$id" ] || dm_etcd cluster/member/add "{\"peerURLs\":[\"$1\"],\"isLearner\":true}"
}
dm_empty_data() { [ -z "$(dm_processes etcd)" ] && discard_data_aside "$1-x" && set_data_aside "$1-x" && discard_data_aside "$1-x"; }
# PEER-URL NAME FUNCTION ARGUMENTS: etcd matches the others by URL, so their ids do for names, which may not be unique.
dm_join() {
  dm_read_members "$1" && [ -n "$id" ] || return 1
  name=$2 cluster=$2=$1
  for other in $(echo "$members" | grep -vF "\"$1\"" | dm_field ID); do
    for url in $(echo "$members" | grep "\"ID\":\"$other\"" | sed 's/.*"peerURLs":\["//; s/"\].*//; s/","/ /g'); do cluster=$cluster,$other=$url; done
  done
  shift 2
  "$@" "name=$name" "initial-cluster=$cluster" initial-cluster-state=existing
}
dm_promote() {
  dm_read_members "$1" && [ -n "$id" ] || return 1
  case $entry in *'"isLearner":true'*) dm_etcd cluster/member/promote "{\"ID\":\"$id\"}" ;; esac
}`;
