#!/bin/sh
# Large fleets and large repositories, and then living clusters with trouble in real time, for SOAK=20m.
# RUN=pattern selects tests of the fleets, and leaves out the rest.
set -eu
sh hack/test.sh -tags e2e,real -timeout 60m -run "$RUN" ./e2e/support/lightfleet
[ -z "$RUN" ] || exit 0
sh hack/test.sh -tags e2e,real -timeout 40m -run '^TestFiveThousandObjects$' ./manifests/apply
sh hack/test.sh -tags e2e,real -timeout 0 -parallel 8 -run '^TestSoak$' ./recovery/detect/controller -soak "${SOAK:-20m}"
