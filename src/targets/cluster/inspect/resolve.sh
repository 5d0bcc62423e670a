# Resolves the name $1 three times, because DNS may rotate its answers.
# shellcheck shell=sh

require getent timeout
# shellcheck disable=SC2034 # The variable only counts attempts.
for try in 1 2 3; do timeout 5 getent ahosts "$1" || break; done
true
