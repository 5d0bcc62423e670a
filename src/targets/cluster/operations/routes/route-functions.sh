# Saves, drops and restores a node's routes and routing rules.
# shellcheck shell=sh

fd_plain() {
  tr '\\\t' '  ' | sed -e 's/ expires [0-9]*sec//' -e 's/ error -*[0-9]*//' -e 's/ nhid [0-9]*//' -e 's/ linkdown//g' -e 's/ dead//g' \
    -e 's/ rt_offload//g' -e 's/ offload//g' -e 's/ \[detached\]//g' -e 's/   */ /g' -e 's/ *$//'
}
fd_table() {
  if [ "$1" = rule ]; then ip "-$2" -o rule show 2>/dev/null | fd_plain
  else ip "-$2" -o route show table all 2>/dev/null | fd_plain | grep -v ' table local' || :
  fi
}
fd_missing() {
  for fd_of in "rule 4" "rule 6" "route 4" "route 6"; do
    fd_file="$1/${fd_of% *}${fd_of#* }"
    [ -s "$fd_file" ] || continue
    # shellcheck disable=SC2086 # Word splitting is intended.
    fd_table ${fd_of% *} ${fd_of#* } > "$1/now"
    grep -vxF -f "$1/now" "$fd_file" | while IFS= read -r fd_line; do
      fd_dev=${fd_line##* dev }
      case $fd_line in *' dev '*) [ -e "/sys/class/net/${fd_dev%% *}" ] || continue ;; esac
      echo "$fd_of $fd_line"
    done
  done
}
keep_routes() {
  fd_kept=__KEPT_ROUTES__/$1
  [ ! -e "$fd_kept/whole" ] || return 0
  mkdir -p "$fd_kept" || return 1
  for fd_of in "rule 4" "rule 6" "route 4" "route 6"; do
    # shellcheck disable=SC2086 # Word splitting is intended.
    fd_table ${fd_of% *} ${fd_of#* } > "$fd_kept/${fd_of% *}${fd_of#* }" || return 1
  done
  [ -s "$fd_kept/route4" ] || [ -s "$fd_kept/route6" ] || { echo "ip lists no routes" >&2; return 1; }
  printf '%s\n' "$2" > "$fd_kept/service" && : > "$fd_kept/whole"
}
bring_back_routes() {
  fd_kept=__KEPT_ROUTES__/$1
  if [ ! -e "$fd_kept/whole" ]; then rm -rf "$fd_kept"; echo 0; return 0; fi
  read -r fd_network < "$fd_kept/service"
  fd_down=
  # Pods need their routes even if the service fails to start.
  [ -z "$fd_network" ] || systemctl start "$fd_network" || fd_down=yes
  fd_missing "$fd_kept" > "$fd_kept/missing"
  fd_count=$(grep -c . "$fd_kept/missing")
  # A route through a gateway needs the route to that gateway first, so retry failures after the others.
  # shellcheck disable=SC2034 # The variable only counts attempts.
  for fd_try in 1 2 3; do
    : > "$fd_kept/failed"
    set -f
    while read -r fd_kind fd_family fd_line; do
      # shellcheck disable=SC2086 # Word splitting is intended.
      if [ "$fd_kind" = rule ]; then fd_said=$(ip "-$fd_family" rule add pref "${fd_line%%:*}" ${fd_line#*:} 2>&1)
      else fd_said=$(ip "-$fd_family" route add $fd_line 2>&1)
      fi || case $fd_said in *'File exists'*) ;; *) echo "$fd_line: $fd_said" >> "$fd_kept/failed" ;; esac
    done < "$fd_kept/missing"
    set +f
    [ -s "$fd_kept/failed" ] || break
    fd_missing "$fd_kept" > "$fd_kept/missing"
  done
  if [ -s "$fd_kept/failed" ]; then cat "$fd_kept/failed" >&2; return 1; fi
  [ -z "$fd_down" ] || return 1
  rm -rf "$fd_kept"
  rmdir __KEPT_ROUTES__ 2>/dev/null
  echo "$fd_count"
}
drop_routes() {
  fd_dropped=0
  for fd_family in 4 6; do
    fd_spared=$(for fd_client in "$@"; do ip "-$fd_family" -o route show match "$fd_client" 2>/dev/null; done | fd_plain)
    fd_found=$(ip "-$fd_family" -o route show 2>/dev/null | fd_plain | grep ' via ' | grep -v -e '^default ' -e ' proto kernel' -e ' proto static' -e ' proto dhcp' -e ' proto ra')
    set -f
    while IFS= read -r fd_line; do
      [ -n "$fd_line" ] || continue
      if printf '%s\n' "$fd_spared" | grep -qxF -e "$fd_line"; then continue; fi
      # shellcheck disable=SC2086 # Word splitting is intended.
      ip "-$fd_family" route del $fd_line && fd_dropped=$((fd_dropped + 1))
    done <<FD_FOUND
$fd_found
FD_FOUND
    set +f
  done
  echo "$fd_dropped"
}
