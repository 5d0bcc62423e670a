# Moves the restored data into place, with the data folder's owner and SELinux label.
# shellcheck shell=sh
# shellcheck disable=SC2154 # Set by the code that this is combined with: $fd_data.

set -e
part=$fd_data/__RESTORE_PART__
[ -d "$part/member" ] || { echo "the restore made no member folder" >&2; exit 1; }
chown -R "$(stat -c %u:%g "$fd_data")" "$part/member"
[ ! -e /sys/fs/selinux/enforce ] || chcon -R --reference="$fd_data" "$part/member"
fd_sync "$part"
mv -T "$part/member" "$fd_data/member"
fd_sync "$fd_data"
