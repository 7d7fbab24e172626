#!/bin/sh
# Comparisons with the libraries of Flux and Argo CD. After a rebuild, Flux's library must find nothing to change, and
# both tools must render the cases as Refloat does. RANDOM_CASES=1000 compares random cases instead.
# REPO=DIR ENTRY=PATH [URL=ADDRESS] compares only that repository. TOOL=flux or TOOL=argocd selects a tool.
set -eu
[ -n "${REPO:-}" ] || (cd e2e/bench && sh ../../hack/test.sh -timeout 20m -run "$RUN" .)
"$GO" build -ldflags "-s -w" -o bin/compat ./e2e/compat/cmd
bin/compat -tool "${TOOL:-}" -random "${RANDOM_CASES:-0}" -repo "${REPO:+$(realpath "$REPO")}" -path "${ENTRY:-.}" -url "${URL:-}"
