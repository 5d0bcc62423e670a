import { CUTS_MARKER, NFT_TABLE } from "../../../../nodes/layouts/own-paths.ts";

/**
 * POSIX shell functions, to be put in front of a script; a node's own dead-man uses them too.
 * `list_rules COMMENT` prints every rule with exactly this comment, with its counters. `heal_rules COMMENT` takes them out, by their own text (iptables)
 * or their handle (nft), whichever of the two holds them; nothing to take out is fine. When no rule of ours is left, the marker goes.
 * With a command in `fd_enter`, both work in the network that it enters.
 */
export const HEAL_FUNCTIONS: string = `
fd_enter=
fd_saved() {
  for fd_v in iptables ip6tables; do
    command -v $fd_v-save >/dev/null 2>&1 || continue
    for fd_t in filter mangle; do "$1" $fd_v $fd_t "$2" || return 1; done
  done
}
fd_lines() { $fd_enter "$1-save" -c -t "$2" 2>/dev/null | grep -F -e "--comment \\"$3\\" " -e "--comment $3 " || :; }
fd_delete() {
  fd_old=$($fd_enter "$1-save" -t "$2" 2>/dev/null | grep -F -e "--comment \\"$3\\" " -e "--comment $3 " | sed -n 's/^-A /-D /p')
  [ -z "$fd_old" ] || printf '*%s\\n%s\\nCOMMIT\\n' "$2" "$fd_old" | $fd_enter "$1-restore" -w 10 --noflush
}
fd_any() { "$1-save" -t "$2" 2>/dev/null | grep -F -e '--comment "firedrill:' -e '--comment firedrill:' || :; }
fd_nft() { command -v nft >/dev/null 2>&1 && $fd_enter nft -a list table ${NFT_TABLE} 2>/dev/null; }

list_rules() {
  fd_saved fd_lines "$1"
  fd_nft | grep -F "comment \\"$1\\" # handle " || :
}
heal_rules() {
  fd_saved fd_delete "$1" || return 1
  if fd_table=$(fd_nft); then
    printf '%s\\n' "$fd_table" | {
      fd_chain=
      while read -r fd_a fd_b fd_rest; do
        if [ "$fd_a" = chain ]; then fd_chain=$fd_b; fi
        case "$fd_a $fd_b $fd_rest" in
          *"comment \\"$1\\" # handle "*) echo "delete rule ${NFT_TABLE} $fd_chain handle \${fd_rest##*# handle }" ;;
        esac
      done
    } | $fd_enter nft -f - || return 1
    if ! fd_nft | grep -qF 'comment "firedrill:'; then $fd_enter nft delete table ${NFT_TABLE} || return 1; fi
  fi
  [ -n "$fd_enter" ] || [ -n "$(fd_saved fd_any -)" ] || fd_nft >/dev/null || rm -f ${CUTS_MARKER}
}
`;
