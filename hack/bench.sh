#!/bin/sh
# bench.sh [PART] prints one "name value unit" a line. A part is one of the functions below, or one that
# "go run . -help" lists in e2e/bench. Without a part, it measures all but data and restore.
set -eu
mkdir -p out

# figures PATTERN COMMAND... prints what matches in the output of a command, or all of it if the command fails.
figures() {
	pattern=$1
	shift
	out=$("$@" 2>&1) || {
		echo "$out"
		exit 1
	}
	echo "$out" | grep -o "$pattern"
}

# The time to draw each view of the web page.
views() {
	figures 'page\..*' "$GO" test -vet=off -tags e2e -run '^$' -bench Views -benchtime 1x ./fleet/ui
}

# The time until Argo CD or Flux agrees, alone and with Refloat.
handover() {
	sh e2e/real/gitops/install.sh
	figures '^handover\..*' "$GO" test -vet=off -tags real -v -timeout 0 -run '^$' -bench . -benchtime 1x ./e2e/real/gitops
}

# A rebuild with data, beside the steps of Velero's guide. It needs root.
data() {
	sh e2e/real/data/install.sh
	"$GO" test -vet=off -tags real -v -timeout 0 -run '^$' -bench . -benchtime 1x ./e2e/real/data
}

# The time to restore a management cluster with CLUSTERS kubeadm clusters.
restore() {
	"$BIN/refloat" sandbox assets --with kubeadm >/dev/null
	figures '^restore\..*' "$GO" test -vet=off -tags e2e,real -v -count=1 -timeout 60m -run '^TestManagementClusterLost$' ./e2e/stories \
		-clusters "${CLUSTERS:-20}"
}

parts() {
	"$GO" -C e2e/bench run . -cases "$CASES" -plot "$PWD/out/scale.svg" -only "$1"
}

case ${1:-} in
"")
	parts ""
	views
	handover
	;;
views | handover | data | restore) $1 ;;
*) parts "$1" ;;
esac
