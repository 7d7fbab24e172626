#!/bin/sh
# Nodes that run real containers.
set -eu
sh hack/containers.sh bin/refloat
sh hack/test.sh -tags real -timeout 20m -run "$RUN" ./e2e/real/containers
