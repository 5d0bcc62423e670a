# Fires the undo timer when the runner's heartbeats stop. Use no single quotes: heartbeat.sh wraps this in them.
# shellcheck shell=sh

dir=$1 unit=$2 missed=0
echo $$ > "$dir/watcher" || exit
while sleep __TICK_S__ && [ -e "$dir/armed" ] && read -r pid < "$dir/watcher" && [ "$pid" = $$ ]; do
  if [ -s "$dir/beat" ]; then missed=0; true > "$dir/beat"; else missed=$((missed + 1)); fi
  [ "$missed" -lt __MAX_MISSED__ ] || systemctl start --no-block "$unit.service"
done
