# Prints the wanted settings for settings.ts to parse. Secrets stay on the node.
# $1: a salt. $2: the wanted settings, as words ROLE:FLAG:READING. Then pairs of a role and its pid.
# Needs flags.sh and the function print_arguments.
# shellcheck shell=sh

salt=$1
wanted=" $2 "
shift 2
pids=" $* "
export LC_ALL=C

digest() { { printf %s "$salt"; cat; } | sha256sum | cut -c1-32 | grep .; }

# Sets $file to the path $1 as the process of $role sees it. "host:PATH" is the machine's own.
locate() {
  case $pids in
  *" $role "*) pid=${pids##*" $role "}; pid=${pid%% *} ;;
  *) pid=1 ;;
  esac
  case $1 in
  host:*) file=${1#host:} ;;
  /*) file=/proc/$pid/root$1 ;;
  *) file=/proc/$pid/cwd/$1 ;;
  esac
  [ -f "$file" ] && [ -r "$file" ]
}

# Whether $file was written after the process $pid started. Start times count hundredths of a second.
is_newer_than_process() {
  started=$(sed 's/.*) //' "/proc/$pid/stat" | cut -d ' ' -f 20)
  now=$(cut -d ' ' -f 22 /proc/self/stat)
  [ "$(($(date +%s) - $(date -r "$file" +%s) + 1))" -lt "$(((now - started) / 100))" ]
} 2>/dev/null

# Turns arguments into lines `ROLE FLAG VALUE`. The flag "-" says that the role was found.
list_flags() {
  awk '/^== args / { role = $3; found = 0; next } $0 == "" { next } !found { found = 1; print "== " role } { print }' |
    fd_split_flags |
    awk '/^== / { role = $2; print role, "-"; next } { sub(/^--/, ""); sub(/=/, " "); print role, $0 }'
}

# Adds the kubeconfig in the scheduler's file, and notes files that are unreadable or replaced.
add_config_files() {
  while read -r role flag value; do
    printf '%s %s %s\n' "$role" "$flag" "$value"
    case $role:$flag in
    etcd:config-file) locate "$value" || echo "etcd !" ;;
    *:kubeconfig)
      # A pod keeps a mounted file that was replaced, and gets the new one at its next start.
      locate "$value"
      ! grep -qsF "$value//deleted $value " "/proc/$pid/mountinfo" || echo "$role next.kubeconfig host:$value"
      ;;
    apiserver:encryption-provider-config)
      ! locate "$value" || ! is_newer_than_process || echo "$role changed.$flag true"
      ;;
    scheduler:config)
      ! locate "$value" || tr -d "\"'" <"$file" | sed -n 's/^ *kubeconfig: *\([^ ,]*\).*/scheduler config.kubeconfig \1/p'
      ;;
    esac
  done
}

public_key() {
  case $1 in
  *"BEGIN CERTIFICATE"*) printf '%s\n' "$1" | openssl x509 -noout -pubkey ;;
  *"BEGIN RSA PUBLIC KEY"*) printf '%s\n' "$1" | openssl rsa -RSAPublicKey_in -pubout ;;
  *"PUBLIC KEY"*) printf '%s\n' "$1" | openssl pkey -pubin -pubout ;;
  *) printf '%s\n' "$1" | openssl pkey -passin pass: -pubout ;;
  esac
}

print_keys() {
  { tr -d '\r' <"$file"; echo; } | while read -r line; do
    case $line in
    "-----BEGIN "*) block=$line ;;
    "-----END "*"KEY-----" | "-----END CERTIFICATE-----")
      block=$(printf '%s\n%s' "$block" "$line")
      public=$(public_key "$block") && public=$(printf %s "$public" | digest) || public=
      whole=$(printf %s "$block" | tr -d '\n' | digest) && echo "$whole/$public"
      ;;
    *) block="$block
$line" ;;
    esac
  done
}

# Keeps the layout and the format's own words, and replaces every other word with its digest.
print_encryption() {
  awk '{
    rest = $0
    while (match(rest, "[A-Za-z0-9+/=_]+")) {
      print "s" substr(rest, 1, RSTART - 1); print "w" substr(rest, RSTART, RLENGTH)
      rest = substr(rest, RSTART + RLENGTH)
    }
    print "e" rest
  }' "$file" | while IFS= read -r piece; do
    case $piece in
    s*) printf %s "${piece#s}" ;;
    e*) printf '%s\n' "${piece#e}" ;;
    wresources | wproviders | wkeys | wname | wsecret | wapiVersion | wv[12] | wnull) printf %s "${piece#w}" ;;
    widentity | waescbc | waesgcm | wsecretbox | wkms) printf %s "${piece#w}" ;;
    *) printf h%s "$(printf %s "$piece" | digest)" ;;
    esac
  done | base64 | tr -d '\n'
}

print_text() {
  tr -d "\r\"'" <"$file" |
    sed -e 's/^[[:space:]]*#.*//' -e 's/ #.*//' -e 's/: *\/[^ ,]*\.[a-z]*$/:/' -e 's/^[[:space:]-]*//' -e 's/[[:space:]]//g' |
    grep . | sort | digest
}

print_reading() {
  case $1 in
  value) printf '%s\n' "$value" | sed 's#://[^/@,]*@#://#g' ;;
  presence) echo set ;;
  # k3s takes its token with or without the CA's hash and the user name.
  secret) case $value in K10*::*:*) value=${value#*::}; value=${value#*:} ;; esac; printf %s "$value" | digest ;;
  *)
    locate "$value" || return
    case $1 in
    text) print_text ;;
    keys) print_keys ;;
    encryption) echo | digest >/dev/null && print_encryption ;;
    servers) sed 's/#.*//' "$file" | tr -d "\"'" | grep -oE '(^|[ ,{])server: *https?://[^ ,}]+' | sed -e 's/^.\{0,1\}server: *//' -e 's#://[^/@]*@#://#' ;;
    esac
    ;;
  esac
}

print_arguments "$@" 2>/dev/null | list_flags | add_config_files | while read -r role flag value; do
  case $flag in -) echo "+ $role" ;; !) echo "! $role" ;; esac
  case $wanted in *" $role:$flag:"*) ;; *) continue ;; esac
  reading=${wanted#*" $role:$flag:"}
  reading=${reading%% *}
  [ -n "$value" ] || { [ "$reading" != value ] || echo "= $role $flag"; continue; }
  found=$(print_reading "$reading" 2>/dev/null </dev/null)
  [ -n "$found" ] || { echo "? $role $flag"; continue; }
  printf '%s\n' "$found" | while read -r each; do printf '= %s %s %s\n' "$role" "$flag" "$each"; done
done
true
