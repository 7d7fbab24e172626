#!/bin/sh
# The stories of the second tier, and the longer ones that have the build tag real. Together they must use every right
# of the controller. Some need the kubeadm providers, Flux, Chromium or Alertmanager.
# Before them come the slow forms of two tests that make test shortens.
set -eu
[ -n "$RUN" ] || sh hack/test.sh -timeout 30m -run '^TestAgreesWithNaiveReference$' ./schedules/cron -all-zones
[ -n "$RUN" ] || sh hack/test.sh -timeout 30m -run '^Test(Cases|Script|Images|RetiredSources|Sources)$' ./cmd/refloat -processes
bin/refloat sandbox assets --with kubeadm >/dev/null
sh hack/chromium.sh >/dev/null
ALERTMANAGER=$(sh hack/alertmanager.sh)
export ALERTMANAGER
# The guides have sandboxes of their own. TestOldestAndNewest and TestUpgrade have suites of their own.
sh hack/test.sh -tags e2e,real -timeout 90m -run "$RUN" -skip '^Test(Guide.*|Tutorial.*|Readme|OldestAndNewest|Upgrade)$' ./e2e/stories
