# Undo through etcd's JSON gateway. test/e2e/kube-undo-contract.test.ts compares its key operations with operations/etcd.
# shellcheck shell=sh
# shellcheck disable=SC2154 # Set by the code that this is combined with: $fd_own, $fd_dir, $fd_data.

# URL CALL JSON SECONDS: prints the reply without the spaces that some versions put in.
dm_etcd_at() {
  reply=$(dm_curl -m "$4" -w '\n%{http_code}' -d "$3" "$1/v3/$2") || return 1
  [ "$(printf %s "$reply" | tail -n 1)" = 200 ] || { printf %s "$reply" | head -n 1 >&2; return 1; }
  printf %s "$reply" | sed '$d' | tr -d ' '
}
# This member is the one under repair, so ask it only if there is no other.
dm_etcd() {
  [ -n "$fd_others" ] || { dm_etcd_at "$fd_own" "$1" "$2" 10; return; }
  for url in $fd_others; do dm_etcd_at "$url" "$1" "$2" 10 && return 0; done
  return 1
}
dm_field() { grep -o "\"$1\":\"[0-9]*" | cut -d '"' -f 4; }
fd_read='{"key":"__PROBE_KEY__"}'
dm_etcd_works() { dm_etcd kv/range "$fd_read"; }
dm_etcd_answers() { dm_etcd_at "$fd_own" maintenance/status '{}' 5; }
dm_etcd_serves() { dm_etcd_at "$fd_own" kv/range "$fd_read" 5; }
dm_others_serve() { for url in $fd_others; do dm_etcd_at "$url" kv/range "$fd_read" 5 || return 1; done; }
dm_etcd_put() { dm_etcd kv/put "{\"key\":\"$1\",\"value\":\"$2\"}"; }
dm_etcd_delete() { dm_etcd kv/deleterange "{\"key\":\"$1\",\"range_end\":\"$2\"}"; }
# Ask every member, because each replies only after compacting its own file.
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

# PLACE: a full etcd can't grant a lock, so members take turns by time. Each waits until the others have served long enough without a break.
dm_await_turn() {
  since=$(dm_seconds)
  while [ -n "$(dm_processes etcd)" ]; do
    if dm_others_serve >/dev/null; then [ $(($(dm_seconds) - since)) -lt $(($1 * __TURN_S__)) ] || break
    elif [ "$(dm_seconds)" -ge __LAST_TURN_S__ ]; then echo "another member is down, so this one is not restarted"; return 1
    else since=$(dm_seconds)
    fi
    sleep 1
  done 2>/dev/null
  echo restart > "$fd_dir/way"
}
# WAYS FUNCTION ARGUMENTS: runs the function if one of these recovery paths was chosen.
dm_if() {
  way=$(cat "$fd_dir/way" 2>/dev/null)
  case " $1 " in *" $way "*) shift; "$@" ;; *) echo skipped ;; esac
}
# Skip all later steps after a failure: started with an empty folder, etcd would create a new cluster.
dm_or_give_up() { "$@" || { rm -f "$fd_dir/way"; return 1; }; }

# PEER-URL: sets $members to a line for each member, and $entry and $id to this one's.
dm_read_members() {
  members=$(dm_etcd cluster/member/list '{"linearizable":true}' || dm_etcd cluster/member/list '{}') || return 1
  members=$(echo "$members" | tr '{' '\n' | grep '"peerURLs"') || return 1
  entry=$(echo "$members" | grep -F "\"$1\"")
  id=$(echo "$entry" | dm_field ID)
}
# PEER-URL OLD-HEX-ID TAG: a voter must keep the data it voted with. A learner has never voted, so it can start over.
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
# PEER-URL NAME FUNCTION ARGUMENTS: etcd matches the other members by URL, so their ids replace names, which may not be unique.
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
}
