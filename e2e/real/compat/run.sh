#!/bin/sh
# Comparisons with the libraries of Flux and Argo CD. After a rebuild, Flux's library must find nothing to change, and
# both tools must render the cases as Refloat does. RANDOM_CASES=1000 compares random cases instead.
# Argo CD's health checks must give the answers of their own examples when Refloat runs them.
# REPO=DIR ENTRY=PATH [URL=ADDRESS] compares only that repository. TOOL=flux or TOOL=argocd selects a tool.
set -eu
[ -n "${REPO:-}" ] || (cd e2e/bench && sh ../../hack/test.sh -timeout 20m -run "$RUN" .)
if [ -z "${REPO:-}$RUN" ]; then
	module=$("$GO" -C e2e/compat/peers/argocd mod download -json github.com/argoproj/argo-cd/v3)
	ARGOCD_SOURCE=$(echo "$module" | sed -n 's/.*"Dir": "\(.*\)",/\1/p') \
		sh hack/test.sh -tags real -run '^TestExamplesOfArgoCD$' ./manifests/health
fi
"$GO" build -ldflags "-s -w" -o bin/compat ./e2e/compat/cmd
bin/compat -tool "${TOOL:-}" -random "${RANDOM_CASES:-0}" -repo "${REPO:+$(realpath "$REPO")}" -path "${ENTRY:-.}" -url "${URL:-}"
