#!/bin/sh
# The tests of e2e/stories whose names start with TestExtended. Each has clusters of its own, and some need the
# kubeadm providers, Flux, Chromium or Alertmanager. Before them come the slow forms of the tests that make test shortens.
set -eu
[ -n "$RUN" ] || sh hack/test.sh -timeout 30m -run '^TestAgreesWithNaiveReference$' ./schedules/cron -all-zones
[ -n "$RUN" ] || sh hack/test.sh -timeout 30m -run '^Test(Cases|Script|Images|RetiredSources|Sources)$' ./cmd/refloat -processes
bin/refloat sandbox assets --with kubeadm >/dev/null
sh hack/chromium.sh >/dev/null
ALERTMANAGER=$(sh hack/alertmanager.sh)
export ALERTMANAGER
sh hack/test.sh -tags e2e -timeout 90m -run "${RUN:-^TestExtended}" ./e2e/stories
