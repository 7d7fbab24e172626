#!/bin/sh
# The web page and the report in headless Chromium. SCREENSHOTS=docs/images renews the images of the guides.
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
