#!/bin/sh
# Prints the path of Chromium, after installing what the browser test lacks: Chromium
# with apt, and Playwright with npm. CHROMIUM names a browser that is not on the PATH.
set -eu

browser() {
	command -v "${CHROMIUM:-chromium}" || command -v chromium-browser || command -v google-chrome
}

node=$(node -p 'parseInt(process.versions.node)' 2>/dev/null || echo 0)
if [ "$node" -lt 26 ]; then
	echo "The browser test needs Node.js 26 or later. Install it from nodejs.org, or the package nodejs from conda-forge." >&2
	exit 1
fi
if ! browser >/dev/null; then
	if ! command -v apt-get >/dev/null; then
		echo "The browser test needs Chromium. Install it, or set CHROMIUM." >&2
		exit 1
	fi
	echo "Installing Chromium with apt" >&2
	sudo=
	[ "$(id -u)" = 0 ] || sudo=sudo
	$sudo apt-get update -qq >&2
	$sudo env DEBIAN_FRONTEND=noninteractive apt-get install -qq -y --no-install-recommends chromium fonts-inter >&2
fi

cd "$(dirname "$0")/../fleet/ui/browser"
if [ -z "$(find node_modules/.package-lock.json -newer package-lock.json 2>/dev/null)" ]; then
	npm ci --ignore-scripts --no-audit --no-fund >&2
fi
browser
