# The part of the undo script that is specific to kubeadm.
# shellcheck shell=sh

dm_start_kubelet() { systemctl start kubelet; }
dm_stop() {
  hold_manifest "$1" || return 1
  n=0
  away=0
  # The process must stay gone for two seconds, because the kubelet may restart it once more.
  while [ "$away" -lt 4 ]; do
    found=$(dm_processes "$2")
    if [ -z "$found" ]; then
      away=$((away + 1))
      sleep 0.5
      continue
    fi
    away=0
    n=$((n + 1))
    [ "$n" -le 150 ] || { echo "it still runs"; return 1; }
    printf '%s\n' "$found" | while read -r pid start state; do
      if [ "$3" = kill ]; then dm_signal "$pid" "$start" KILL >/dev/null
      else
        [ "$n" -gt 1 ] || dm_signal "$pid" "$start" TERM >/dev/null
        case $state in T|t) dm_signal "$pid" "$start" CONT >/dev/null ;; esac
      fi
    done
    sleep 0.5
  done
  return 0
}
dm_bring_back() {
  if [ -n "$fd_service" ]; then dm_held=__SERVICE_DROP_INS__/__HELD_FILE__; else dm_held=; fi
  if { [ -n "$dm_held" ] && [ ! -e "$dm_held" ]; } || { [ -z "$dm_held" ] && [ -e "__MANIFESTS__/etcd.yaml" ]; } || [ -n "$(dm_processes etcd)" ]; then
    echo "etcd is not stopped here: its data is not touched"
    return 1
  fi
  bring_back_data "$1"
}
# Frees a stuck kubelet. stuck-kubelet.ts explains how.
dm_nudge() {
  # systemd starts an etcd service, and a kubelet on that machine may be stopped on purpose.
  if [ "$1" = etcd ] && [ -n "$fd_service" ]; then return 0; fi
  if [ "$1" = etcd ]; then
    dm_processes apiserver | while read -r pid start state; do
      case $state in T|t) ;; *) dm_signal "$pid" "$start" KILL >/dev/null ;; esac
    done
  fi
  systemctl restart kubelet >/dev/null 2>&1
}
dm_await() {
  n=0
  due=0
  while [ -z "$(dm_processes "$1")" ]; do
    n=$((n + 1))
    # $n counts half seconds. The times match those in stuck-kubelet.ts.
    case "$1 $n" in
      "etcd 5"|"etcd 30"|"etcd 120") due=$n ;;
      "etcd "*) ;;
      *" 12"|*" 90") due=$n ;;
    esac
    if [ "$due" -gt 0 ] && { [ $((n - due)) -ge 20 ] || ! runtime_busy; }; then
      due=0
      dm_nudge "$1"
    fi
    [ "$n" -le 200 ] || { echo "no process after 100 s"; return 1; }
    sleep 0.5
  done
}
