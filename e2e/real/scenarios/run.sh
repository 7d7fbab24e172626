#!/bin/sh
# The tests of e2e/stories whose names start with TestExtended. Each has clusters of its own, and some need the
# kubeadm providers, Flux, Chromium or Alertmanager.
set -eu
bin/refloat sandbox assets --with kubeadm >/dev/null
sh hack/chromium.sh >/dev/null
ALERTMANAGER=$(sh hack/alertmanager.sh)
export ALERTMANAGER
sh hack/test.sh -tags e2e -timeout 90m -run "${RUN:-^TestExtended}" ./e2e/stories
