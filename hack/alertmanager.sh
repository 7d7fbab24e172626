#!/bin/sh
# Prints the directory with Debian's Alertmanager, after unpacking it into bin/ if needed. Run it from there, as
# usr/bin/prometheus-alertmanager. Prints nothing if apt cannot download it, so that its tests are skipped.
set -eu
dir=$(realpath "$(dirname "$0")/..")/bin/alertmanager
if [ ! -d "$dir" ]; then
	rm -rf "$dir.new" && mkdir -p "$dir.new" && cd "$dir.new"
	if ! timeout 120 apt-get download prometheus-alertmanager >log 2>&1; then
		cat log >&2
		echo "SKIPPED alertmanager: apt cannot download it. On Debian or Ubuntu, run apt-get update first." >&2
		exit 0
	fi
	dpkg-deb -x prometheus-alertmanager_*.deb .
	rm -rf usr/share/doc # it has Go files, which ./... would match
	# Debian's build reads its templates from a fixed path. A path of the same length makes it relative.
	LC_ALL=C sed -i 's|/usr/share/prometheus/alertmanager|usr//share/prometheus/alertmanager|g' usr/bin/prometheus-alertmanager
	mv "$dir.new" "$dir"
fi
echo "$dir"
