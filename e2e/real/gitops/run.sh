#!/bin/sh
# The hand-over to the real controllers of Argo CD and Flux. CONTRIBUTING.md lists the variables.
set -eu
sh e2e/real/gitops/install.sh
sh hack/test.sh -tags real -timeout 0 -run "$RUN" ./e2e/real/gitops
