// The runner's heartbeat on a node: a small shell there starts the timer's service when the beats stop. Losing that shell leaves the deadline.
import { MAX_SILENCE_MS } from "../../../core/target/heartbeat.ts";
import type { NodeMachine } from "../../../nodes/access/node-access.ts";
import { UNDO_TIMERS_DIR } from "../../../nodes/layouts/own-paths.ts";
import { callOnNode, unitOf } from "./on-node.ts";

const TICK_S = 2;
const BEAT_MS = 8000;

/**
 * It counts its own sleeps instead of reading a clock, so a node that stalls doesn't blame the runner. A timer that is armed again has a new
 * folder without the file `watcher`, which ends it.
 */
const WATCH_SCRIPT = `
dir=$1 unit=$2 missed=0
echo $$ > "$dir/watcher" || exit
while sleep ${TICK_S} && [ -e "$dir/armed" ] && read -r pid < "$dir/watcher" && [ "$pid" = $$ ]; do
  if [ -s "$dir/beat" ]; then missed=0; true > "$dir/beat"; else missed=$((missed + 1)); fi
  [ "$missed" -lt ${MAX_SILENCE_MS / 1000 / TICK_S} ] || systemctl start --no-block "$unit.service"
done`;

/** Prints `armed` or `over`. Only the first beat starts a process. */
export const BEAT_SCRIPT = `
dir=$1 unit=$2
if [ -e "$dir/armed" ]; then
  echo 1 >> "$dir/beat" || exit 1
  if ! { read -r pid < "$dir/watcher" && kill -0 "$pid"; } 2>/dev/null; then
    setsid sh -c '${WATCH_SCRIPT}' firedrill "$dir" "$unit" </dev/null >/dev/null 2>&1 &
  fi
  echo armed
else echo over
fi
`;

/** False when the node's timer is no longer armed. */
export async function beatOnNode(machine: NodeMachine, id: string, signal: AbortSignal): Promise<boolean> {
  const unit = unitOf(id);
  return (await callOnNode(machine, BEAT_SCRIPT, [`${UNDO_TIMERS_DIR}/${unit}`, unit], BEAT_MS, signal)) === "armed";
}
