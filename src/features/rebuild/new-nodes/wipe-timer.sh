# Has a spare machine wipe itself when its lease ends. The units are files, so they survive a reboot. Needs unit-functions.sh.
# shellcheck shell=sh

set -e
touch -d "+1 hour" __FOLDER__/lease
printf '[Service]\nType=oneshot\nExecStart=/bin/sh __FOLDER__/wipe.sh due\n' >__UNITS__/firedrill-wipe.service
printf '[Timer]\nOnCalendar=minutely\n[Install]\nWantedBy=timers.target\n' >__UNITS__/firedrill-wipe.timer
set_unit firedrill-wipe
sync -f __FOLDER__/lease __UNITS__
