// What runs in the pod. An exec stream would end with the kubelet or a cut, so the agent dials the API itself and takes its scripts from a Secret.

/** The agent connects from these ports, so that a cut can spare it and still silence the kubelet. Linux hands out ports up to 60999 by default. */
export const AGENT_PORTS = { first: 61_000, last: 61_999 } as const;
export const TOKEN_FOLDER = "/firedrill";
/** A process that has sent nothing for this long counts as gone. */
export const HOLD_S = 45;

/** Runs in the image; $1 is the agent. Its own root stays visible from the host through /proc. */
export const ENTER_HOST = `trap 'exit 0' TERM
export FD_ROOT=/proc/$$/root
if command -v nsenter >/dev/null; then enter=nsenter; else enter="busybox nsenter"; fi
$enter -t 1 -m -u -i /bin/sh -c "$1" &
wait $!`;

/** `usage` prints "busy" while a timer or a process needs the pod, "marked" when only a fired timer's record is left, and else "clean". */
const USAGE = `work=$FD_ROOT/dev/shm
usage() {
  for file in "$FD_TIMERS"/*/armed "$FD_TIMERS"/*/firing; do [ ! -e "$file" ] || { echo busy; return; }; done
  for file in "$work"/held.*; do
    [ ! -e "$file" ] || [ $(($(date +%s) - $(stat -c %Y "$file"))) -gt ${HOLD_S} ] || { echo busy; return; }
  done
  for file in "$FD_TIMERS"/*/ops.json; do [ ! -e "$file" ] || { echo marked; return; }; done
  echo clean
}`;

/** Drops the holds that match $1, and prints the usage. */
export const LEAVE: string = `${USAGE}
rm -f "$work"/held.$1 "$work/held.start"
found=$(usage)
[ "$found" = busy ] || : > "$work/left"
echo "$found"`;

/** `take POD.CLIENT.SERIAL.SECONDS.EXPIRY BODY` runs a request at most once, and never after its sender has given up. Wants `work` and `reply`. */
export const TAKE_FUNCTION = `take() {
  job=$work/job.$1
  [ ! -e "$job" ] && : > "$job" || return 0
  IFS=. read -r pod client serial seconds expiry <<FD_KEY
$1
FD_KEY
  echo > "$work/held.$client"
  {
    if [ "$expiry" != 0 ] && [ "$(date +%s)" -gt "$expiry" ]; then answer=null
    else
      printf %s "$2" | base64 -d | gzip -d > "$job.sh" && timeout -s KILL "$seconds" /bin/sh "$job.sh" > "$job.out" 2> "$job.err"
      printf '\\n%s %s %s\\n' "$1" "$?" "$(date +%s)" >> "$job.out"
      answer=\\"$(cat "$job.out" "$job.err" | gzip -1 | base64 -w 0)\\"
    fi
    printf '{"data":{"used":"","q.%s":null,"a.%s":%s}}' "$1" "$1" "$answer" > "$job.out"
    reply "$job.out"
    rm -f "$job.sh" "$job.out" "$job.err"
  } </dev/null >/dev/null 2>&1 &
}`;

/** Runs on the host, with the host's programs. */
export const AGENT: string = `export PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/opt/bin:/home/kubernetes/bin LC_ALL=C
${USAGE}
${TAKE_FUNCTION}
missing=
for tool in curl base64 gzip grep stat timeout systemctl; do command -v $tool >/dev/null || missing="$missing $tool"; done
[ -z "$missing" ] || { echo "the node lacks:$missing"; exit 1; }
host=$KUBERNETES_SERVICE_HOST
case $host in *:*) host="[$host]" ;; esac
api=https://$host:$KUBERNETES_SERVICE_PORT/api/v1/namespaces/$FD_NAMESPACE
call() {
  curl -q -sS -g -A firedrill-node --noproxy '*' --connect-timeout 5 --local-port ${AGENT_PORTS.first}-${AGENT_PORTS.last} \\
    --cacert "$FD_ROOT${TOKEN_FOLDER}/ca.crt" -K "$work/login" "$@"
}
reply() {
  for pause in 1 1 2 4 8 16; do
    call -f -m 15 -X PATCH -H 'Content-Type: application/merge-patch+json' --data-binary "@$1" "$api/secrets/$FD_NAME" && return
    sleep $pause
    [ "$expiry" = 0 ] || [ "$(date +%s)" -le "$expiry" ] || return
  done
}
echo > "$work/held.start"
connected= failures=0
while :; do
  (umask 077; printf 'header = "Authorization: Bearer %s"\\n' "$(cat "$FD_ROOT${TOKEN_FOLDER}/token")" > "$work/login.new")
  mv "$work/login.new" "$work/login"
  status=$(call -N -m 20 -w '\\nstatus"%{http_code}\\n' "$api/secrets?watch=1&timeoutSeconds=15&fieldSelector=metadata.name%3D$FD_NAME" |
    grep --line-buffered -o -e '"q\\.'"$FD_POD"'[0-9a-f.]*":"[^"]*"' -e '^status"[0-9]*' |
    while IFS='"' read -r kind key colon body; do
      if [ "$kind" = status ]; then echo "$key"; else take "\${key#q.}" "$body"; fi
    done)
  [ ! -e "$work/left" ] || exit 0
  case $status:$connected in
    200:*)
      connected=yes failures=0
      case $(usage) in
        clean) call -f -m 15 -o /dev/null -X DELETE "$api/secrets/$FD_NAME" && exit 0 ;;
        marked) call -f -m 15 -o /dev/null -X DELETE "$api/pods/$FD_NAME" && exit 0 ;;
      esac
      continue ;;
    401:*|403:*|*:) failures=$((failures + 1)) ;;
  esac
  [ $failures -lt 5 ] || break
  sleep 2
done
# Locked out for good, so nobody can end a fault here: its timer fires now.
[ -z "$connected" ] || for file in "$FD_TIMERS"/*/armed; do
  unit=\${file%/armed}
  [ ! -e "$file" ] || systemctl start --no-block "\${unit##*/}.service"
done
echo "no access to the API at $host:$KUBERNETES_SERVICE_PORT (HTTP status $status)"
exit 1`;
