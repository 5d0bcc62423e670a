# Lists and deletes the iptables and nftables rules that have the comment $1.
# shellcheck shell=sh

fd_enter=
fd_saved() {
  for fd_v in iptables ip6tables; do
    command -v $fd_v-save >/dev/null 2>&1 || continue
    for fd_t in filter mangle; do "$1" $fd_v $fd_t "$2" || return 1; done
  done
}
fd_lines() { $fd_enter "$1-save" -c -t "$2" 2>/dev/null | grep -F -e "--comment \"$3\" " -e "--comment $3 " || :; }
fd_delete() {
  fd_old=$($fd_enter "$1-save" -t "$2" 2>/dev/null | grep -F -e "--comment \"$3\" " -e "--comment $3 " | sed -n 's/^-A /-D /p')
  [ -z "$fd_old" ] || printf '*%s\n%s\nCOMMIT\n' "$2" "$fd_old" | $fd_enter "$1-restore" -w 10 --noflush
}
fd_any() { "$1-save" -t "$2" 2>/dev/null | grep -F -e '--comment "firedrill:' -e '--comment firedrill:' || :; }
fd_nft() { command -v nft >/dev/null 2>&1 && $fd_enter nft -a list table __NFT_TABLE__ 2>/dev/null; }

list_rules() {
  fd_saved fd_lines "$1"
  fd_nft | grep -F "comment \"$1\" # handle " || :
}
heal_rules() {
  fd_saved fd_delete "$1" || return 1
  if fd_table=$(fd_nft); then
    printf '%s\n' "$fd_table" | {
      fd_chain=
      while read -r fd_a fd_b fd_rest; do
        if [ "$fd_a" = chain ]; then fd_chain=$fd_b; fi
        case "$fd_a $fd_b $fd_rest" in
          *"comment \"$1\" # handle "*) echo "delete rule __NFT_TABLE__ $fd_chain handle ${fd_rest##*# handle }" ;;
        esac
      done
    } | $fd_enter nft -f - || return 1
    if ! fd_nft | grep -qF 'comment "firedrill:'; then $fd_enter nft delete table __NFT_TABLE__ || return 1; fi
  fi
  [ -n "$fd_enter" ] || [ -n "$(fd_saved fd_any -)" ] || fd_nft >/dev/null || rm -f __CUTS_MARKER__
}
