# What .ci/run and .ci/full share. Sourced in the checkout's root.
# shellcheck shell=bash
work=$(mktemp -d)
chmod 755 "$work" # Some tests start programs from here as another user.
export CI=true PATH=$PWD/node_modules/.bin:$PATH
export AWS_EC2_METADATA_DISABLED=true METADATA_SERVER_DETECTION=none
export AZURE_TOKEN_CREDENTIALS=EnvironmentCredential
# A test that lacks a program fails, and each run of vitest adds a line to the totals.
export FIREDRILL_TEST_STRICT=1 FIREDRILL_TEST_TOTALS=$work/totals
touch "$FIREDRILL_TEST_TOTALS"
# shellcheck source=/dev/null
. .ci/bed.sh

stage() { printf '\n== %s (after %d min %d s)\n' "$1" $((SECONDS / 60)) $((SECONDS % 60)); }
as_root() { if [ "$(id -u)" = 0 ]; then "$@"; else sudo "$@"; fi; }

# install_missing PROGRAM[:PACKAGE]...
install_missing() {
	local each missing=()
	for each; do command -v "${each%:*}" >/dev/null || missing+=("${each#*:}"); done
	[ ${#missing[@]} -gt 0 ] || return 0
	as_root apt-get -qq update
	as_root env DEBIAN_FRONTEND=noninteractive apt-get -qq -o DPkg::Lock::Timeout=300 \
		install -y --no-install-recommends "${missing[@]}" >/dev/null
}

install_programs() {
	install_missing bwrap:bubblewrap cc:build-essential chromium curl jq openssl pgbackrest \
		pg_createcluster:postgresql lsof ps:procps python3 shellcheck ssh-keygen:openssh-client \
		xmllint:libxml2-utils xz:xz-utils zstd ip:iproute2 iptables nft:nftables
	python3 -c 'import ensurepip' 2>/dev/null || install_missing python3-venv
	test/bed/up binaries
}

# The last line is the total. A failure outside the tests counts as one.
finish() {
	local status=$?
	stage "The end"
	awk -v status="$status" '{ passed += $1; failed += $3; skipped += $5 } END {
		if (status && !failed) failed = 1
		printf "%d passed, %d failed, %d skipped\n", passed, failed, skipped
	}' "$FIREDRILL_TEST_TOTALS"
	rm -rf --one-file-system "$work"
}
trap finish EXIT
