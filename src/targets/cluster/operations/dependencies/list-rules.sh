# Prints the rules of the outage $1, each after its network.
# shellcheck shell=sh

fd_delays=__OUTAGES__/$1
for file in "$fd_delays"/*.net; do
  [ -e "$file" ] || continue
  net=${file##*/}
  net=${net%.net}
  [ ! -e "$fd_delays/$net.set" ] || fd_delay_runs "$net" || continue
  open_network "$net" && list_rules "__RULE_COMMENT__" | sed "s/^/$net /"
done
true
