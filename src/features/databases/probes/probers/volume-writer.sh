# Appends numbered lines to the ledger on a volume, and records the last one that was synced.
# shellcheck shell=sh

f=__DATA_LEDGER_FILE__
[ -z "$(tail -c 1 "$f" 2>/dev/null)" ] || echo >> "$f"
n=$(grep -E '^[0-9]+ [^ ]+ [^ ]+$' "$f" 2>/dev/null | tail -n 1 | cut -d ' ' -f 1)
n=$((${n:-0} + 1))
while :; do
  line="$n $WRITER $NODE"
  if echo "$line" | dd of="$f" oflag=append conv=notrunc,fsync 2>/dev/null; then
    echo "$line" > __DATA_LEDGER_SYNCED__
    n=$((n + 1))
  fi
  sleep 0.2
done
