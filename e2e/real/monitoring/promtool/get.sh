#!/bin/sh
# Writes promtool to the given path. It unpacks Debian's build if apt offers one, without installing
# it. Otherwise it compiles the pinned version, which takes minutes.
set -eu
mkdir -p "$(dirname "$1")"
to=$(realpath "$1")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# Debian 13 has a package for it; before, it was part of prometheus.
for package in promtool prometheus; do
	if (cd "$work" && timeout 60 apt-get download "$package" && dpkg-deb -x "$package"_*.deb . && usr/bin/promtool --version) >/dev/null 2>&1; then
		cp "$work/usr/bin/promtool" "$to"
		exit 0
	fi
done
go build -C "$(dirname "$0")" -tags remove_all_sd -o "$to" github.com/prometheus/prometheus/cmd/promtool
