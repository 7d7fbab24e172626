#!/bin/sh
# refloat try on the oldest and the newest supported Kubernetes. A release that cannot be downloaded is built.
set -eu
unset REFLOAT_OFFLINE
sh hack/test.sh -tags e2e,real -timeout 60m -run '^TestOldestAndNewest$' ./e2e/stories
