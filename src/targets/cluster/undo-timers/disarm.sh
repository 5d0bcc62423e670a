# Removes the undo timer in the folder $1, after waiting for it if it is firing. Prints "no" if it fired.
# shellcheck shell=sh

dir=$1 unit=$2
if [ -d "$dir" ]; then
  if mv "$dir/armed" "$dir/disarmed" 2>/dev/null || [ -e "$dir/disarmed" ]; then took=yes; else took=no; fi
  while [ "$took" = no ] && [ -e "$dir/firing" ] && kill -0 "$(cat "$dir/firing")" 2>/dev/null; do sleep 0.2; done
  [ -e "$dir/fired" ] || [ -e "$dir/failed" ] || [ -e "$dir/firing" ] || took=yes
else took=none
fi
drop_unit "$unit"
# The sleeping process leads its own session. Killing it is only cleanup: it does nothing once its folder is gone.
if [ "$took" = yes ] && [ -e "$dir/waiter" ]; then
  read -r waiter < "$dir/waiter"
  grep -qF "$dir/run.sh" "/proc/$waiter/cmdline" 2>/dev/null && kill -s TERM -- "-$waiter" 2>/dev/null
fi
rm -rf "$dir"
rmdir "${dir%/*}" 2>/dev/null
rmdir "${dir%/*/*}" 2>/dev/null
echo "$took"
