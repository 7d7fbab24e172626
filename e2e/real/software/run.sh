#!/bin/sh
# Rebuilds with cert-manager, metrics-server and Flux in containers.
set -eu
sh hack/containers.sh bin/refloat
sh hack/test.sh -tags real -timeout 90m -run "$RUN" ./e2e/real/software
