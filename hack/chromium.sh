#!/bin/sh
# Prints the path of Chromium, after installing what the browser test lacks: Chromium and Node.js
# with apt, and Playwright with npm. CHROMIUM names a browser that is not on the PATH.
set -eu

browser() {
	command -v "${CHROMIUM:-chromium}" || command -v chromium-browser || command -v google-chrome
}

missing=
browser >/dev/null || missing="chromium fonts-inter"
command -v npm >/dev/null || missing="$missing nodejs npm"
if [ -n "$missing" ]; then
	if ! command -v apt-get >/dev/null; then
		echo "The browser test needs Chromium and Node.js 20 or later. Install them, or set CHROMIUM." >&2
		exit 1
	fi
	echo "Installing with apt: $missing" >&2
	sudo=
	[ "$(id -u)" = 0 ] || sudo=sudo
	$sudo apt-get update -qq >&2
	# shellcheck disable=SC2086 # one argument for each package
	$sudo env DEBIAN_FRONTEND=noninteractive apt-get install -qq -y --no-install-recommends $missing >&2
fi
if [ "$(node -p 'parseInt(process.versions.node)')" -lt 20 ]; then
	echo "Playwright needs Node.js 20 or later, not $(node --version). Install a newer one." >&2
	exit 1
fi

cd "$(dirname "$0")/../fleet/ui/browser"
if [ -z "$(find node_modules/.package-lock.json -newer package-lock.json 2>/dev/null)" ]; then
	npm ci --ignore-scripts --no-audit --no-fund >&2
fi
browser
