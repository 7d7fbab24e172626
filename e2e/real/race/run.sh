#!/bin/sh
# The concurrent packages under the race detector, which needs a C compiler.
# RUN=pattern leaves out the tests of recovery/controller itself.
set -eu
export CGO_ENABLED=1
# shellcheck disable=SC2046 # one argument for each package
sh hack/test.sh -race -tags e2e -timeout 30m -run "$RUN" -p $(($(nproc) + 2)) \
	./manifests/apply ./recovery/detect/... ./schedules/controller ./recovery/teardown/drain ./recovery/queue ./recovery/engine \
	./recovery/check/... ./providers/capi/... $("$GO" list ./recovery/controller/... | tail -n +2)
[ -z "$RUN" ] || exit 0
# In the tests of recovery/controller only reads are concurrent, so a few runs of each operation suffice.
sh hack/test.sh -race -timeout 30m -run '^Test(KillAtEveryWrite|ErrorAtEveryWrite|FailoverElsewhere)$' ./recovery/controller
# Charts are downloaded, run and parsed in the background. With the detector, one test meets the limit of memory too early.
sh hack/test.sh -race -timeout 30m -skip '^TestInputsOfResourceSets$' ./manifests/gitops ./manifests/render/helm ./manifests/source
