# Gives the undo timer in the folder $1 the script and record that lie ready there, in two phases.
# Between "hold" and "go" the timer does nothing if it falls due.
# shellcheck shell=sh

cd "$1" || exit 1
if [ "$2" = hold ]; then
  mv armed disarmed 2>/dev/null || { echo "it has fired"; exit 1; }
  mv run.next run.sh && mv ops.next ops.json || exit 1
else
  mv disarmed armed || exit 1
fi
sync run.sh ops.json . 2>/dev/null || sync
