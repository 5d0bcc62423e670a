# Starts the held static pod $1 with extra flags. Needs edit-manifest.sh.
# shellcheck shell=sh

start_pod_with() {
  fd_name=$1
  shift
  awk -v settings="$*" '
    inside && item == "" { item = substr($0, 1, index($0, "- ") + 1) }
    inside && index($0, item) != 1 {
      added = split(settings, each, " ")
      for (i = 1; i <= added; i++) print item "--" each[i]
      inside = 0
    }
    !added && /^ *(- )?command: *$/ { inside = 1 }
    { print }
    END { exit !added }' "__HELD__/$fd_name" > "__HELD__/$fd_name.edited" || { rm -f "__HELD__/$fd_name.edited"; return 1; }
  edit_manifest "$fd_name" "__HELD__/$fd_name.edited"
}
