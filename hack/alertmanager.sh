#!/bin/sh
# Prints the directory with Debian's Alertmanager, after unpacking it into bin/ if needed. Run it from there, as
# usr/bin/prometheus-alertmanager.
set -eu
dir=$(realpath "$(dirname "$0")/..")/bin/alertmanager
if [ ! -d "$dir" ]; then
	rm -rf "$dir.new" && mkdir -p "$dir.new" && cd "$dir.new"
	download() { timeout 120 apt-get download prometheus-alertmanager; }
	if ! { download || { apt-get update -qq && download; }; } >log 2>&1; then
		cat log >&2
		echo "apt cannot download Alertmanager. The tests need Debian or Ubuntu." >&2
		exit 1
	fi
	dpkg-deb -x prometheus-alertmanager_*.deb .
	rm -rf usr/share/doc # it has Go files, which ./... would match
	# Debian's build reads its templates from a fixed path. A path of the same length makes it relative.
	LC_ALL=C sed -i 's|/usr/share/prometheus/alertmanager|usr//share/prometheus/alertmanager|g' usr/bin/prometheus-alertmanager
	mv "$dir.new" "$dir"
fi
echo "$dir"
