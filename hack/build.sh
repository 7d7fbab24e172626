#!/bin/sh
# Builds the programs of cmd/ into $BIN. The Makefile calls it, and sets GO, BIN, VERSION and the compiler flags.
set -u

fail() {
	echo "$*" >&2
	exit 1
}

needed=$(sed -n 's/^go \(1\.[0-9]*\).*/\1/p' go.mod)
command -v "$GO" >/dev/null || fail "Go is not installed. Install Go $needed or newer."
# An older Go answers for the newer one that it can download, if there is one.
minor=$("$GO" env GOVERSION 2>/dev/null | sed -n 's/.*go1\.\([0-9]*\).*/\1/p')
[ "${minor:-0}" -ge "${needed#1.}" ] ||
	fail "Refloat needs Go $needed or newer, but this is $(cd / && "$GO" version 2>&1 | cut -d' ' -f3). Install a newer Go."

mkdir -p "$BIN" 2>/dev/null && [ -w "$BIN" ] || fail "Cannot write to $PWD/$BIN. Build in a clone that belongs to you."
if command -v flock >/dev/null; then
	exec 9<"$BIN"
	flock -n 9 || { echo "Waiting for another build in $PWD" && flock 9; }
	rm -rf "$BIN"/.build-* # of builds that were killed
fi

# An interrupted Go command leaves its temporary files, which can be a gigabyte.
work=$(cd "$BIN" && pwd)/.build-$$
trap 'rm -rf "$work"' EXIT
trap 'exit 130' HUP INT TERM
mkdir -p "$work" || exit

packages='' missing=''
for program in refloat refloat-sandbox refloat-helper; do
	packages="$packages ./cmd/$program"
	[ -x "$BIN/$program" ] || missing="${missing:+$missing, }$program"
done
[ -z "$missing" ] || echo "Building $missing; with an empty compiler cache this takes a few minutes"

module=github.com/refloat-dev/refloat
# shellcheck disable=SC2086 # one word for each package
if ! GOTMPDIR=$work "$GO" build -buildvcs=false -o "$BIN/" \
	-ldflags "-s -w -X $module/internal/release.version=$VERSION" $packages 2>"$work/log"; then
	cause=$(grep -E 'dial tcp|proxyconnect|TLS handshake|x509:|GOPROXY=off|reading https?://' "$work/log" | sed -n '1s/.*": //;1s/.*@v[^ ]*: //;1p')
	[ -z "$cause" ] || fail "Cannot download the Go modules that the first build needs ($cause). Check the network and GOPROXY."
	grep -v '^go: downloading ' "$work/log" >&2
	exit 1
fi
