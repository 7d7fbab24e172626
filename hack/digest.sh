#!/bin/sh
# digest.sh SUITE prints the digest of the tests in e2e/SUITE, and of the product code that only they cover.
# "make test-SUITE" stores it in e2e/SUITE/passed.sha256 when all pass, and CI runs them only if it differs.
set -eu
cd "$(dirname "$0")/.."
products=manifests/kinds/products
case $1 in
software) cd e2e/software && set -- . ;;
data) set -- e2e/data recovery/data recovery/controller/act_backup.go recovery/controller/act_restore.go recovery/controller/preflight/data.go \
	manifests/kinds/value.go $products/velero.yaml $products/cloudnative-pg.yaml ;;
outside) set -- e2e/outside hack/outside.sh examples/providers/aws-ec2 providers/capi/providers.go providers/capi/observe.go \
	providers/capi/contents.go providers/capi/trouble.go providers/capi/generated.go providers/capi/rename.go recovery/drain recovery/hub/identity.go $products/external-dns.yaml ;;
image) set -- e2e/image deploy/chart/chart.go deploy/chart/files deploy/controller deploy/monitor hack/release.mk ;;
releases) set -- e2e/releases_test.go e2e/testdata/releases.txtar hack/kubernetes.sh manifests/kinds/builtin/*.txt ;;
esac
find "$@" -type f ! -name passed.sha256 ! -name '.*' ! -path 'recovery/*_test.go' ! -path 'recovery/*/testdata/*' -print0 |
	LC_ALL=C sort -z | xargs -0 sha256sum | sha256sum | cut -d' ' -f1
