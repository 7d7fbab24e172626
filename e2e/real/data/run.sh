#!/bin/sh
# Nights, a drill, failures and a failover with Velero, CloudNativePG and SeaweedFS. NIGHTS=10 runs more nights.
set -eu
sh e2e/real/data/install.sh
# With KEEP, a test says how to reach its sandbox while it waits.
[ -z "${KEEP:-}" ] || export GOTESTSUM_FORMAT=standard-verbose
sh hack/test.sh -tags real -timeout 0 -run "$RUN" ./e2e/real/data
