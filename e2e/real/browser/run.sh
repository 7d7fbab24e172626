#!/bin/sh
# The web page in headless Chromium. SCREENSHOTS=docs/images renews the images of the guides.
set -eu
CHROMIUM=$(sh hack/chromium.sh)
export CHROMIUM
sh hack/test.sh -tags e2e,real -run '^TestBrowser$' ./fleet/ui -screenshots "${SCREENSHOTS:+$PWD/$SCREENSHOTS}"
