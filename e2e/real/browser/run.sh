#!/bin/sh
# The web page, also behind oauth2-proxy, and the report in headless Chromium.
# SCREENSHOTS=docs/images renews the images of the guides.
set -eu
CHROMIUM=$(sh hack/chromium.sh)
export CHROMIUM
if [ -n "${SCREENSHOTS:-}" ]; then
	export DRILL_REPORT="$PWD/out/drill.html"
	mkdir -p out
	sh e2e/real/browser/drill.sh >"$DRILL_REPORT"
fi
sh hack/test.sh -tags e2e,real -run '^(TestBrowser|TestFirstPagePrints)$' ./fleet/ui ./recovery/report/html \
	-screenshots "${SCREENSHOTS:+$PWD/$SCREENSHOTS}"

# The newest release that conda-forge has of the proxy in the chart.
version=7.15.1
prefix=${XDG_CACHE_HOME:-$HOME/.cache}/refloat/programs/oauth2-proxy-$version
[ -x "$prefix/bin/oauth2-proxy" ] || micromamba create -q -y -p "$prefix" --override-channels -c conda-forge oauth2-proxy=$version || {
	echo "Cannot install oauth2-proxy from conda-forge. The test needs micromamba in PATH." >&2
	exit 1
}
export OAUTH2_PROXY="$prefix/bin/oauth2-proxy" REFLOAT="${REFLOAT:-$PWD/bin/refloat}"
sh hack/test.sh -tags real -run '^TestSingleSignOn$' ./deploy/chart
