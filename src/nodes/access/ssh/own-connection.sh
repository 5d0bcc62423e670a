# Prints SSH_CONNECTION from the nearest ancestor process that has it, because sudo drops the variable.
# shellcheck shell=sh

fd_p=$$
while [ "${fd_p:-0}" -gt 1 ]; do
  tr '\0' '\n' <"/proc/$fd_p/environ" | sed -n 's/^SSH_CONNECTION=//p' | grep . && exit 0
  fd_p=$(sed -n 's/^PPid:[^0-9]*//p' "/proc/$fd_p/status")
done 2>/dev/null
exit 0
