#!/bin/sh
# Prints the digest of the tests with real backup tools, and of the product code that only they cover.
# "make test-data" stores it in e2e/data/passed.sha256 when all pass, and CI runs them only if it differs.
set -eu
cd "$(dirname "$0")/.."
find e2e/data recovery/data recovery/controller/act_backup.go recovery/controller/act_restore.go recovery/controller/preflight/data.go \
	manifests/kinds/value.go manifests/kinds/products/velero.yaml manifests/kinds/products/cloudnative-pg.yaml \
	-type f ! -name passed.sha256 ! -name '.*' ! -path 'recovery/data/*_test.go' ! -path 'recovery/data/testdata/*' -print0 |
	LC_ALL=C sort -z | xargs -0 sha256sum | sha256sum | cut -d' ' -f1
