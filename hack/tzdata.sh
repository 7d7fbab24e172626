#!/bin/sh
# Renews the built-in time zone data. The argument is the file or URL of a release of IANA; the default is the latest release.
# It needs zic and zip, and for a URL also curl.
set -eu
from=${1:-https://data.iana.org/time-zones/tzdata-latest.tar.gz}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
case $from in
https://*) curl -fsSL --proto '=https' --max-time 120 -o "$work/release.tar.gz" "$from" ;;
*) cp "$from" "$work/release.tar.gz" ;;
esac
(
	cd "$work"
	tar -xzf release.tar.gz
	# Some versions of zic write wrong files in the slim format: see NEWS of release 2026d.
	PATH=$PATH:/usr/sbin zic -b fat -d zoneinfo \
		africa antarctica asia australasia europe northamerica southamerica etcetera factory backward
	cp version zoneinfo/+VERSION
	cd zoneinfo
	# With a fixed time and order, the same release gives the same bytes.
	find . -type f -exec touch -t 200001010000 {} +
	find . -type f | LC_ALL=C sort | zip -q -9 -X ../zoneinfo.zip -@
)
mv "$work/zoneinfo.zip" schedules/cron/zoneinfo.zip
echo "wrote time zone data $(cat "$work/version")"
