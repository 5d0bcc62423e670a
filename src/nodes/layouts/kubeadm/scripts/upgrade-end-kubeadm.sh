# Ends the kubeadm processes that Firedrill started.
# shellcheck shell=sh

ours() { for p in /proc/[0-9]*; do
  read -r comm < "$p/comm" && [ "$comm" = kubeadm ] && grep -qzx FIREDRILL_UPGRADE=1 "$p/environ" && echo "${p#/proc/}"
done 2>/dev/null; }
for signal in TERM TERM TERM KILL KILL; do
  pids=$(ours)
  [ -z "$pids" ] && exit 0
  # shellcheck disable=SC2086 # Word splitting is intended.
  kill -s $signal $pids 2>/dev/null
  sleep 1
done
[ -z "$(ours)" ]
