# Removes the receipts of the step $1, or of all steps if it is empty.
# shellcheck shell=sh
# shellcheck disable=SC2154 # Set by the code that this is combined with: $fd_live.

# shellcheck disable=SC2086 # The pattern is meant to expand.
rm -f "$fd_live"/__DATA_RECEIPT__${1:-fd-*} __PKI_ASIDES__/__PKI_RECEIPT__${1:-fd-*} || exit 1
rmdir __PKI_ASIDES__ 2>/dev/null
exit 0
