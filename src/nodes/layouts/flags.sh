# Reads a program's flags and settings files as the program itself does. Flags are printed as lines
# `--NAME=VALUE`, of which the last one wins. They may hold secrets, so filter them on the node.
# shellcheck shell=sh

# Reads one argument a line: `--name=value`, `--name value`, `-name` or `--a_name`. Lines that begin
# with "== " pass through, and `--` ends a flag.
fd_split_flags() (
  name=
  while IFS= read -r word || [ -n "$word" ]; do
    case $word in
    -[a-z]* | --[a-z]* | -- | '== '*) [ -z "$name" ] || echo "--$name=true" ;;
    *) [ -z "$name" ] || printf '%s\n' "--$name=$word"; name=; continue ;;
    esac
    case $word in '== '*) printf '%s\n' "$word"; word= ;; esac
    word=${word#-}; word=${word#-}; name=${word%%=*}
    while [ "${name#*_}" != "$name" ]; do name=${name%%_*}-${name#*_}; done
    case $word in *=*) printf '%s\n' "--$name=${word#*=}"; name= ;; esac
  done
  [ -z "$name" ] || echo "--$name=true"
)

# Reads flags, and prints the value of the one named $1.
fd_flag() { sed -n "s/^--$1=//p" | tail -n 1; }

# Reads etcd's config file, which is YAML or JSON. The two sections for TLS have the same keys.
fd_etcd_config() (
  prefix=
  tr -d '\r' | sed -E -e 's/(^|[[:space:]])#.*//' -e 's/[{,][[:space:]]*("[a-z-]+":|[a-z-]+: )/\n\1/g' | tr -d "\"'" |
    sed -n -e 's/[[:space:],{}]*$//' -e 's/^[[:space:]]*\([a-z][a-z0-9-]*\):[[:space:]]*/\1 /p' |
    while read -r name value || [ -n "$name" ]; do
      case $name in
      client-transport-security) prefix= ;;
      peer-transport-security) prefix=peer- ;;
      cert-file | key-file | client-cert-file | client-key-file | client-cert-auth | trusted-ca-file | auto-tls) name=$prefix$name ;;
      esac
      [ -z "$value" ] || printf '%s\n' "--$name=$value"
    done
)

# Prints etcd's settings. $1: its arguments and $2: its environment, one a line. $3: its root. $4: its
# working folder. With a config file, etcd ignores all other flags and variables.
fd_etcd_flags() (
  given=$(
    printf '%s\n' "$2" | sed -n 's/^ETCD_\([A-Z0-9_]*\)=\(..*\)/\1\n\2/p' |
      while read -r name && IFS= read -r value; do
        printf '%s\n' "--$(echo "$name" | tr 'A-Z_' 'a-z-')=$value"
      done
    printf '%s\n' "$1" | fd_split_flags
  )
  file=$(printf '%s\n' "$given" | fd_flag config-file)
  case $file in
  '') printf '%s\n' "$given"; return ;;
  /*) ;;
  *) file=${4%/}/$file ;;
  esac
  printf '%s\n' "--config-file=$file"
  [ ! -r "$3$file" ] || fd_etcd_config <"$3$file"
)

fd_is_etcd() { grep -qsx etcd "/proc/$1/comm"; }

# Prints the flags of the process $1.
fd_process_flags() (
  words=$(tr '\000' '\n' 2>/dev/null <"/proc/$1/cmdline") || return
  if fd_is_etcd "$1"; then
    fd_etcd_flags "$words" "$(tr '\000' '\n' 2>/dev/null <"/proc/$1/environ")" "/proc/$1/root" "$(readlink "/proc/$1/cwd")"
  else
    printf '%s\n' "$words" | fd_split_flags
  fi
)

# Prints where the next start of the process $1 would find the file $2. A pod keeps a mounted file
# that was replaced or deleted on its machine, until it starts again.
fd_next_path() {
  if grep -qsF "$2//deleted $2 " "/proc/$1/mountinfo"; then printf '%s\n' "$2"; else printf '%s\n' "/proc/$1/root$2"; fi
}

# Prints the environment files of the unit $1. With $2 set to "no", only those that must exist.
fd_environment_files() {
  systemctl show -p EnvironmentFiles --value "$1" | sed -n "s/ (ignore_errors=${2:-.*})\$//p"
}

# Prints the environment that the unit $1 would start with, one variable a line.
fd_unit_environment() {
  {
    # systemd quotes an assignment that has spaces.
    systemctl show -p Environment --value "$1" | grep -oE '("([^"\\]|\\.)*"|[^ "])+'
    fd_environment_files "$1" | while IFS= read -r fd_file; do cat "$fd_file" 2>/dev/null; echo; done
  } | tr -d "\r\"'" | sed -e 's/^[[:space:]]*//' -e 's/[[:space:]]*$//'
}

# Prints the command that the unit $1 would start with, one word a line.
fd_unit_command() (
  command=$(systemctl show -p ExecStart --value "$1" | sed -n 's/.*argv\[\]=\([^;]*\);.*/\1/p')
  environment=$(fd_unit_environment "$1")
  # systemd shows the command before it fills in variables.
  for name in $(printf '%s\n' "$command" | grep -oE '[$][{]?[A-Za-z0-9_]+' | tr -d '{$' | sort -ru); do
    value=$(printf '%s\n' "$environment" | sed -n "s/^$name=//p" | tail -n 1)
    for word in "\${$name}" "\$$name"; do
      case $value in *'$'*) continue ;; esac
      while [ "${command#*"$word"}" != "$command" ]; do command=${command%%"$word"*}$value${command#*"$word"}; done
    done
  done
  printf '%s\n' "$command" | tr ' ' '\n' | sed '/^$/d'
)

# Prints the settings that the etcd of the unit $1 would start with.
fd_etcd_unit_flags() {
  fd_etcd_flags "$(fd_unit_command "$1")" "$(fd_unit_environment "$1")" "" \
    "$(systemctl show -p WorkingDirectory --value "$1" | sed 's/^[!-]//')"
}
